#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <string>

#include "model/error.hpp"
#include "model/system_identifier.hpp"
#include "model/wal_position.hpp"

namespace pgmahout::model {

/// The content of a data directory's control file. Reliable only while the server is stopped.
struct ControlData {
  SystemIdentifier system_identifier;
  bool shut_down = false;    ///< cleanly shut down as a primary: its WAL ends with the checkpoint
  bool was_standby = false;  ///< it was in recovery when it last ran
  bool consistent = false;   ///< cleanly shut down in either role: needs no crash recovery
  WalPosition checkpoint;    ///< where the latest checkpoint record begins
  Lsn redo;                  ///< where crash recovery starts
  /// How far a standby must replay before it is consistent, and on which timeline; after a
  /// promotion that was not followed by a checkpoint, the new timeline. All 0: not in recovery.
  WalPosition min_recovery;
  std::uint64_t wal_segment_bytes = 0;
  bool checksums = false;         ///< data pages have checksums
  bool hint_bits_logged = false;  ///< wal_log_hints was on
  /// The primary's values of the parameters that must be at least as high on a hot standby.
  std::map<std::string, std::int64_t> limits;

  /// The timeline that its WAL ends on, as far as the control file knows.
  [[nodiscard]] Timeline timeline() const {
    return std::max(checkpoint.timeline, min_recovery.timeline);
  }

  bool operator==(const ControlData&) const = default;
};

/// Reads the output of pg_controldata in the C locale (its labels are translated). Errors: invalid,
/// naming the line that is missing or not understood.
[[nodiscard]] Result<ControlData> parse_control_data(const std::string& output);

/// Whether that "Database cluster state" belongs to a server that last ran in recovery.
[[nodiscard]] bool is_state_of_standby(const std::string& state);

/// Whether a hot standby refuses to start with this parameter lower than on its primary.
[[nodiscard]] bool is_standby_limit(const std::string& parameter);

/// The value after "label:" in that output; empty if there is none.
[[nodiscard]] std::string control_value(const std::string& output, const std::string& label);

}  // namespace pgmahout::model
