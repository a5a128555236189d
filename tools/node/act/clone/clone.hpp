#pragma once

#include <functional>
#include <string>

#include "decide/clone_decision.hpp"
#include "node/act/clone/base_backup.hpp"
#include "node/act/clone/workplace.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act::clone {

/// The options of a clone. Everything else comes from the configuration.
struct Request {
  const model::Node& primary;
  bool replace = false;        ///< a data directory of the same cluster may be thrown away
  bool start = false;          ///< start PostgreSQL and wait until it streams
  std::string max_rate;        ///< for pg_basebackup, e.g. "10M"; empty: unlimited
  bool from_backups = false;   ///< copy from the backups, to spare the primary
  bool keeps_old = false;      ///< set the old data directory aside, even if it can be read
  bool discard_first = false;  ///< delete the old data before the copy, unless they are in doubt
  bool spares_link = false;    ///< choose max_rate so that commits keep their share of the link
  bool manager_waits = false;  ///< Patroni has asked for it, and starts no server meanwhile
  OnProgress on_progress;
};

struct Outcome {
  bool changed = false;
  std::string reason;
  std::uint64_t bytes = 0;  ///< copied
};

/// Makes this node a standby of that primary. The base backup goes into a sibling directory, which
/// replaces the data directory only when it is complete and on disk. An interruption leaves the old
/// data intact, and the next run cleans up. Runs on the standby as the OS user postgres.
[[nodiscard]] model::Result<Outcome> run(const Context& context, const Request& request);

/// What run() would do now; changes nothing. Does not check disk space, because run() first removes
/// the leftovers of an earlier run. Refuses where run() would.
[[nodiscard]] model::Result<decide::CloneDecision> foresee(const Context& context,
                                                           const Request& request);

/// The paths that a clone uses on this node.
[[nodiscard]] Workplace workplace_of(const Context& context);

/// run() for a caller that already holds the workplace's lock.
[[nodiscard]] model::Result<Outcome> run_locked(const Context& context, const Workplace& workplace,
                                                const Request& request);

}  // namespace pgmahout::act::clone
