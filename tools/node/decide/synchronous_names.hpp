#pragma once

#include <cstdint>

#include "model/replication.hpp"

namespace pgmahout::decide {

/// A node's synchronous_standby_names, and the standbys that could confirm its commits.
struct NamesQuestion {
  model::Replication replication;
  bool leads = true;  ///< it is the primary; a standby's names count from its promotion on
  bool set = false;   ///< they are in force, as the cluster wants them
  bool empty = true;  ///< none are in force
  int streaming = 0;  ///< other nodes of the cluster that stream from it now
  /// How long too few standbys have been streaming.
  std::int64_t short_of_standbys_ms = 0;
};

enum class NamesAction : std::uint8_t {
  keep,
  set,    ///< commits wait for the standbys from now on
  clear,  ///< commits stop waiting, as the policy prefers
};

/// Names without a matching standby would block every commit, so they are first set when enough
/// standbys stream. They then stay when standbys are lost, unless the policy says otherwise. A
/// standby always has them: if it were promoted by hand, it would otherwise acknowledge commits
/// alone, beside the primary.
[[nodiscard]] NamesAction decide_names(const NamesQuestion& question);

}  // namespace pgmahout::decide
