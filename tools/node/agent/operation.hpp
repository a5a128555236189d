#pragma once

#include <cstdint>
#include <functional>
#include <nlohmann/json.hpp>
#include <span>
#include <string_view>

#include "node/act/context.hpp"
#include "node/agent/request.hpp"

namespace pgmahout::agent {

/// An operation's environment: the node's context and the progress callback.
struct Session {
  const act::Context& context;
  std::function<void(const nlohmann::json&)> progress;

  /// Sends each step as progress. It must not outlive the session.
  [[nodiscard]] act::OnStep on_step() const {
    return [this](const std::string& step) { progress({{"step", step}}); };
  }
};

/// The sender of a request. The controller logs in with its own account and runs the agent by sudo.
/// `node` is a login with another node's key, which commands also use when they run on a node.
enum class Caller : std::uint8_t { controller, node };

/// An operation of the agent. `caller` is the least trusted sender that may request it. `fields`
/// lists the allowed request fields besides version, operation and deadline. `deadline` applies if
/// the request has none.
struct Operation {
  std::string_view name;
  Caller caller;
  std::span<const std::string_view> fields;
  ports::Duration deadline;
  model::Result<nlohmann::json> (*run)(const Request& request, const Session& session);
};

/// All operations. This table is the only place to add one.
[[nodiscard]] std::span<const Operation> operations();

/// Looks up the request's operation. Rejects an unknown operation, an unknown field, and an
/// operation that this asker may not request.
[[nodiscard]] model::Result<const Operation*> find_operation(const Request& request, Caller caller);

}  // namespace pgmahout::agent
