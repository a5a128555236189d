#pragma once

#include <memory>
#include <mutex>
#include <vector>

#include "node/ports/http.hpp"

namespace pgmahout::ports::local {

/// Thread-safe HTTPS through libcurl. Connections stay open, because the guard polls four times a
/// second.
class CurlHttp : public Http {
 public:
  CurlHttp(std::string authority_file, std::string certificate_file)
      : authority_file_(std::move(authority_file)),
        certificate_file_(std::move(certificate_file)) {}

  [[nodiscard]] model::Result<HttpAnswer> send(const HttpRequest& request,
                                               const Deadline& deadline) override;

 private:
  using Handle = std::unique_ptr<void, void (*)(void*)>;

  [[nodiscard]] Handle take();

  std::string authority_file_;
  std::string certificate_file_;
  std::mutex mutex_;
  std::vector<Handle> idle_;
};

}  // namespace pgmahout::ports::local
