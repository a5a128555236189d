#pragma once

#include <string>

#include "model/error.hpp"
#include "ports/clock.hpp"

namespace pgmahout::ports {

struct HttpRequest {
  std::string method = "GET";
  std::string url;
  std::string body;  ///< JSON; empty: none
};

struct HttpAnswer {
  long status = 0;
  std::string body;
};

/// Talks to Patroni and etcd, with this node's certificate.
class Http {
 public:
  virtual ~Http() = default;

  /// Any status is an answer. Kind no_answer: the request may still take effect.
  [[nodiscard]] virtual model::Result<HttpAnswer> send(const HttpRequest& request,
                                                       const Deadline& deadline) = 0;
};

}  // namespace pgmahout::ports
