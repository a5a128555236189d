#pragma once

#include <functional>
#include <optional>
#include <string>

#include "act/context.hpp"
#include "ports/backups.hpp"

namespace pgmahout::act {

/// Data of an earlier moment that are to be looked at on this node, beside its own server.
struct AsideOrder {
  const model::Node* primary = nullptr;         ///< null: nobody is it, and what is there must do
  std::optional<model::SystemIdentifier> lost;  ///< of a cluster that is no more; none: this one's
  std::optional<model::Timeline> timeline;      ///< to go along; none: the newest way
  std::string directory;
  model::RestoreTarget target;
  std::function<void(const std::string& step)> on_step = [](const std::string&) {};
  std::function<void(int percent)> on_progress = [](int) {};
};

/// Such data, and a server that runs with them.
struct Aside {
  std::string directory;    ///< its socket is in there, too
  std::string last_commit;  ///< as its log says it; empty: it had none to replay
};

/// Brings them back and starts a server that nobody reaches over the network. Kind refused: there
/// is no room, or something is in that directory. Whatever fails, nothing of it is left.
[[nodiscard]] model::Result<Aside> restore_aside(const Context& context, ports::Backups& backups,
                                                 const AsideOrder& order);

}  // namespace pgmahout::act
