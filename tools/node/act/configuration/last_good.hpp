#pragma once

#include <functional>
#include <string>

#include "node/act/context.hpp"
#include "node/act/stopwatch.hpp"

// A node keeps the configuration that is in force on its running server. When a start with other
// files fails, the next start gets the kept ones back, whoever has asked for it.

namespace pgmahout::act {

/// Called before every start. `last_fatal` reads the reason of a failed one from the server's log.
void put_back_after_failed_start(const Context& context,
                                 const std::function<std::string()>& last_fatal);

/// Keeps the files while they are in force, and tells `status` if the next start would fail.
class ConfigurationWatch {
 public:
  explicit ConfigurationWatch(const Context& context) : context_(context) {}

  void poll();

 private:
  const Context& context_;
  std::string judged_;  ///< the server and its files at the last trial
  ports::TimePoint next_trial_;
  Standstill<std::string> rejection_;
};

}  // namespace pgmahout::act
