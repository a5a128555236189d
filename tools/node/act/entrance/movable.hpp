#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act {

/// An address that one node at a time holds: the virtual IP, or what the user's hook moves.
struct Movable {
  using Done = model::Result<void>;

  /// `from` is the present holder, which still answers; null: there is none.
  Done (*take)(const Context&, const model::Node* from);
  Done (*give_up)(const Context&);
  /// Makes sure that clients are sent here, whatever an earlier holder has done since.
  Done (*affirm)(const Context&);
  /// The first and the longest pause between two calls of `affirm`.
  ports::Duration first_pause;
  ports::Duration longest_pause;
  /// It is configured on its holder alone, and is announced only by `affirm`.
  bool is_on_host;
};

[[nodiscard]] const Movable& movable_of(const model::Cluster& cluster);

/// Whether this node has the virtual IP, or has had the hook point the address here.
[[nodiscard]] bool holds_entrance(const Context& context);

/// Has that node's agent remove the virtual IP.
void drop_vip_at(const Context& context, const model::Node& node);

}  // namespace pgmahout::act
