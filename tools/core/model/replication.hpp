#pragma once

#include <cstdint>

namespace pgmahout::model {

/// The nodes that must confirm a commit before the primary acknowledges it to the client.
enum class Synchronous : std::uint8_t {
  off,       ///< none
  quorum,    ///< any k of the other nodes
  priority,  ///< the first k of the other nodes, in the order of their ids
};

/// A failover's choice when it cannot prove that every acknowledged commit survives.
enum class Durability : std::uint8_t {
  required,   ///< refuse, and try again when a missing node answers
  preferred,  ///< promote, and report what may be lost
};

/// A primary's choice when too few standbys are left to confirm its commits.
enum class StandbysLost : std::uint8_t {
  block,    ///< commits wait
  degrade,  ///< go on alone, and report it
};

/// The cluster's promise about acknowledged commits.
struct Replication {
  Synchronous synchronous = Synchronous::quorum;
  int confirmations = 1;  ///< k: how many other nodes confirm each commit
  Durability durability = Durability::required;
  StandbysLost standbys_lost = StandbysLost::block;

  /// Standbys confirm each commit, and no failover promotes without proof. Only then do the
  /// standbys show which node is the rightful primary.
  [[nodiscard]] bool is_strict() const {
    return synchronous != Synchronous::off && durability == Durability::required;
  }

  bool operator==(const Replication&) const = default;
};

}  // namespace pgmahout::model
