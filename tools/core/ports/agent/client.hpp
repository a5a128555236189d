#pragma once

#include <functional>
#include <nlohmann/json.hpp>

#include "model/layout.hpp"
#include "ports/shell.hpp"

namespace pgmahout::agent {

/// How long a copy waits for a broken connection.
inline constexpr ports::Duration kLongestBreak{120000};

/// Long work is told as {"work": WORDS}.
using OnProgress = std::function<void(const nlohmann::json&)>;

/// Runs a host's agent for one request, passes on its progress, and returns its result or error. It
/// adds the protocol version and the remaining time, in whole seconds, to the request.
class Client {
 public:
  Client(ports::Shell& shell, std::vector<std::string> agent_argv)
      : shell_(shell), argv_(std::move(agent_argv)) {}

  [[nodiscard]] model::Result<nlohmann::json> call(const ports::Target& target,
                                                   nlohmann::json request,
                                                   const ports::Deadline& deadline,
                                                   const OnProgress& on_progress = {});

  /// Like call(), but the work goes on through a break of the connection, and this call finds it
  /// again. When the deadline is over, the work is cancelled.
  [[nodiscard]] model::Result<nlohmann::json> call_as_job(const ports::Target& target,
                                                          const nlohmann::json& request,
                                                          const ports::Deadline& deadline,
                                                          const OnProgress& on_progress);

 private:
  ports::Shell& shell_;
  std::vector<std::string> argv_;
  bool is_cut_off_ = false;  ///< the last call lost its connection, or its time
};

/// A node as the other nodes reach it: with the key of the OS user postgres.
[[nodiscard]] ports::Target peer_target(const model::Layout& layout, const model::Node& node);

}  // namespace pgmahout::agent
