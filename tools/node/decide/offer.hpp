#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "model/node_state.hpp"

namespace pgmahout::decide {

/// The server of a node, as its guard knows it.
struct OwnServer {
  bool runs = false;   ///< there is a postmaster
  bool known = false;  ///< and it has answered the guard recently
  bool is_primary = false;
  bool is_accepted = false;  ///< a failover promoted it, or standbys confirm its commits
  std::int64_t behind = 0;   ///< bytes of WAL that a standby has and has not applied
  bool is_fresh = false;     ///< a standby shows what was committed a few seconds ago
  bool serves_reads = true;  ///< as a standby, by the inventory
};

enum class Offer : std::uint8_t {
  yes,
  no,
  unknown,  ///< the server does not answer
};

/// Whether the server has the role that this path of Patroni's REST API asks for; nothing for an
/// unknown path. `most_behind` limits the lag of a standby that serves reads, in bytes.
[[nodiscard]] std::optional<Offer> offer(std::string_view path, const OwnServer& server,
                                         std::int64_t most_behind);

/// The end of the acknowledged commits while no primary answers. Nothing unless every other node
/// that may have acknowledged one answers, and only the primary of the standby `self` does not.
[[nodiscard]] std::optional<model::Lsn> end_without_primary(const model::Observation& seen,
                                                            int self);

}  // namespace pgmahout::decide
