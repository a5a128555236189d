#pragma once

#include "node/model/port_outcome.hpp"
#include "ports/sql.hpp"

namespace pgmahout::observe {

/// In bytes, at the usual MTU of 1500.
inline constexpr int kMoreThanOnePacket = 2000;

/// The service that a port promises to its clients.
enum class Expects : std::uint8_t {
  reads,
  writes,
  either,  ///< a server's own port: a primary commits more than one packet, a standby answers
};

struct ProbeWish {
  Expects expects = Expects::writes;
  bool may_commit = true;
  int confirmations = 1;  ///< standbys that a commit waits for
};

struct ProbeAnswer {
  model::Probe probe = model::Probe::passes;
  std::string reason;
  std::string confirmed;  ///< how far the standbys have confirmed; empty: unknown
};

/// Logs in as a client does, sends and receives more than one packet, and commits a transaction
/// that leaves nothing in any table. The role must be a member of pg_monitor.
///
/// With archive_timeout every commit of an idle cluster would cost a WAL file. The probe then
/// commits only while others write or try to.
[[nodiscard]] ProbeAnswer probe_commit(ports::Sql& sql, const ports::SqlTarget& target,
                                       const ProbeWish& wish, const ports::Deadline& deadline);

/// Judges an error of a login or a statement by its meaning for the clients of that port.
[[nodiscard]] model::Probe probe_with(const model::Error& error);

}  // namespace pgmahout::observe
