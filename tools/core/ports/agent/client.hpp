#pragma once

#include <functional>
#include <nlohmann/json.hpp>

#include "model/layout.hpp"
#include "ports/shell.hpp"

namespace pgmahout::agent {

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

 private:
  ports::Shell& shell_;
  std::vector<std::string> argv_;
};

/// Whether the agent answered that it does not know the operation, because its version is older.
[[nodiscard]] bool is_unknown_operation(const model::Error& error);

/// A node as the other nodes reach it: with the key of the OS user postgres.
[[nodiscard]] ports::Target peer_target(const model::Layout& layout, const model::Node& node);

}  // namespace pgmahout::agent
