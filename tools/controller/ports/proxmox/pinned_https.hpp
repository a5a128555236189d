#pragma once

#include <memory>
#include <string>

#include "model/error.hpp"
#include "model/proxmox.hpp"
#include "ports/clock.hpp"

namespace pgmahout::ports {

struct HttpsAnswer {
  long status = 0;
  std::string reason;  ///< the rest of the status line
  std::string body;
};

/// HTTPS to Proxmox. The token is sent only after the certificate has matched the fingerprint or a
/// CA. No redirect is followed, and no proxy is used.
class PinnedHttps {
 public:
  explicit PinnedHttps(model::Proxmox proxmox) : proxmox_(std::move(proxmox)) {}

  /// `form` is the body of POST and PUT. Errors: refused for the certificate; no_answer;
  /// interrupted; failed without libcurl.
  [[nodiscard]] model::Result<HttpsAnswer> send(const std::string& method, const std::string& path,
                                                const std::string& form, const Deadline& deadline);

 private:
  struct Close {
    void operator()(void* handle) const;
  };

  [[nodiscard]] model::Result<void> open(const Deadline& deadline);
  [[nodiscard]] model::Result<void> pin_public_key(const Deadline& deadline);
  [[nodiscard]] bool set_trust() const;
  [[nodiscard]] model::Result<void> perform(void* handle, const std::string& path,
                                            const Deadline& deadline) const;

  model::Proxmox proxmox_;
  std::string public_key_;               // as libcurl pins it; empty: a CA vouches
  std::unique_ptr<void, Close> handle_;  // keeps the connection between requests
};

}  // namespace pgmahout::ports
