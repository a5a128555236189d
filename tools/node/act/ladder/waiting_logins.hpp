#pragma once

#include <map>

#include "node/act/context.hpp"
#include "node/act/stopwatch.hpp"

namespace pgmahout::act {

/// Ends the cluster's own logins that wait for a lock on a catalog. Their clients have given up
/// long ago, but a backend does not notice that, and they would use up max_connections. Also
/// tells `status` of clients' logins that wait, because the probes use no database of theirs.
class WaitingLogins {
 public:
  explicit WaitingLogins(const Context& context) : context_(context) {}

  void poll();

 private:
  void note(const char* topic, bool is_so, const char* what) const;

  const Context& context_;
  Stopwatch clients_wait_;
  std::map<int, ports::TimePoint> since_;  ///< by process
  std::optional<ports::TimePoint> last_seen_;
};

}  // namespace pgmahout::act
