#pragma once

#include <cstdint>
#include <string>

namespace pgmahout::model {

/// The record of a node's connectivity checks. It is stored next to the server's socket, where it
/// causes no disk I/O and a reboot removes it.
inline constexpr const char* kLinksRecord = ".pgmahout-ways";

/// The check of a connection that a failover depends on, from one node to another or to itself.
struct Link {
  std::string to;            ///< the target node
  std::string by;            ///< "ssh": to its agent; "sql": to its PostgreSQL
  std::string obstacle;      ///< why the connection fails; empty: it works
  std::string next;          ///< what to do about it
  bool silent = false;       ///< no answer: the host may just be down
  bool turned_away = false;  ///< sshd did not accept the login
  std::string since;         ///< wall-clock start of this state; empty: not recorded yet
  std::int64_t tried = 0;    ///< uptime of the checking node, in milliseconds

  [[nodiscard]] bool is_open() const { return obstacle.empty(); }
  bool operator==(const Link&) const = default;
};

}  // namespace pgmahout::model
