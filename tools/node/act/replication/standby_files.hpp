#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "node/act/context.hpp"

namespace pgmahout::act::clone {

/// A standby's replication settings, which are stored only in postgresql.auto.conf.
struct StandbyState {
  std::string primary_conninfo;
  std::string primary_slot_name;
};

/// Removes the lines that set an unwanted parameter. `unwanted` gets the name in lower case.
[[nodiscard]] std::string without_parameters(
    std::string_view conf, const std::function<bool(const std::string& name)>& unwanted);

/// A standby's postgresql.auto.conf: the copied file, with all replication and recovery target
/// settings replaced by ours. Other lines are kept.
[[nodiscard]] std::string standby_auto_conf(std::string_view copied, const StandbyState& state);

/// Writes postgresql.auto.conf and standby.signal into that data directory, durably.
[[nodiscard]] model::Result<void> write_standby_files(const std::string& directory,
                                                      const StandbyState& state);

}  // namespace pgmahout::act::clone
