#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace pgmahout::decide {

/// The server of a node, as its guard knows it.
struct OwnServer {
  bool runs = false;   ///< there is a postmaster
  bool known = false;  ///< and it has answered the guard recently
  bool is_primary = false;
  bool is_accepted = false;             ///< a failover promoted it, or standbys confirm its commits
  std::int64_t behind = 0;              ///< bytes of WAL that a standby has and has not applied
  std::int64_t without_primary_ms = 0;  ///< since a standby last heard its primary
  bool serves_reads = true;             ///< as a standby, by the inventory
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

}  // namespace pgmahout::decide
