#pragma once

#include <cstdint>
#include <string>

#include "model/replication.hpp"
#include "node/model/port_outcome.hpp"

// A node climbs this ladder while clients cannot commit. No rung needs the cause. A part is blamed
// when the same probe passes without it: further in, or on another node.

namespace pgmahout::decide {

/// The first rung.
enum class HelperStep : std::uint8_t {
  nothing,
  reload_proxy,  ///< it answers, so its sessions are kept
  restart_proxy,
  restart_pooler,
  restart_pgpool,
};

struct HelperQuestion {
  model::PortOutcomes ports;
  bool proxy_answers = true;   ///< at its port for statistics
  bool pooler_answers = true;  ///< at its console
  bool tries_first = false;    ///< this node makes the experiment if all have the same fault
};

[[nodiscard]] HelperStep decide_helper(const HelperQuestion& question);

/// The second rung: what the guard and HAProxy say of this node's client ports.
struct DoorVerdict {
  bool is_worse = false;  ///< another node would serve better at the port of HAProxy or PgBouncer
  bool lacks_pgpool = false;  ///< the same for Pgpool-II's
  bool turns_away = false;    ///< a load balancer should send no client here

  bool operator==(const DoorVerdict&) const = default;
};

[[nodiscard]] DoorVerdict judge_door(const model::PortOutcomes& ports);

/// The last rungs, which the primary's own node takes.
enum class PrimaryStep : std::uint8_t {
  nothing,
  switch_over,  ///< it commits, but no node's port leads to it
  step_down,    ///< stop it, and let the failover replace it as after a crash
  restart,      ///< in place, because nobody could take over
};

struct PrimaryQuestion {
  model::PortOutcomes ports;
  model::Replication replication;
  std::int64_t wal_still_ms = 0;  ///< since the server last wrote WAL
  bool disk_hangs = false;        ///< that has a timeout of its own
  bool disk_is_full = false;
  int others = 0;                   ///< nodes that can confirm its commits
  int ready = 0;                    ///< of those: they follow it and answer
  bool has_candidate = false;       ///< one of those may lead
  bool has_open_candidate = false;  ///< and the other nodes' ports would lead to it
  bool standby_runs = false;        ///< one that may lead answers, be it with an error
  std::int64_t unchanged_ms = 0;    ///< since the standbys last came, went or made progress
};

struct PrimaryDecision {
  PrimaryStep step = PrimaryStep::nothing;
  std::string reason;
};

/// Whether the probes alone are a reason to ask the other nodes.
[[nodiscard]] bool is_primary_in_question(const model::PortOutcomes& ports);

[[nodiscard]] PrimaryDecision decide_primary(const PrimaryQuestion& question);

}  // namespace pgmahout::decide
