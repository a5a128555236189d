#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "model/error.hpp"
#include "model/node_state.hpp"

namespace pgmahout::decide {

/// The content of the data directory that a clone would replace.
enum class ExistingData : std::uint8_t { nothing, other_files, cluster, unreadable };

/// The observed state of the standby and of the primary.
struct CloneFacts {
  ExistingData existing_data = ExistingData::nothing;
  bool is_mount_point = false;
  bool standby_signal = false;
  bool postmaster_runs = false;
  bool gives_way = false;  ///< Fence::gives_way: another cluster's data may be thrown away, too
  std::optional<model::SystemIdentifier> identifier;  ///< of the cluster that is in the way
  std::optional<model::ServerState> server;           ///< set when the postmaster answered
  model::ServerState primary;
  std::string primary_host;
  int primary_port = 0;
};

struct CloneRequest {
  bool replace = false;  ///< a data directory of the same cluster may be thrown away
  bool start = false;    ///< PostgreSQL is to run and stream afterwards
};

enum class CloneAction : std::uint8_t { nothing, start, copy, stop_and_copy };

struct CloneDecision {
  CloneAction action = CloneAction::nothing;
  std::string reason;

  bool operator==(const CloneDecision&) const = default;
};

/// "copy", as it is sent between nodes.
[[nodiscard]] std::string to_string(CloneAction action);
/// Nothing for any other word.
[[nodiscard]] std::optional<CloneAction> clone_action(std::string_view word);

/// True when that server is a standby that streams from the primary of these facts.
[[nodiscard]] bool streams_from_primary(const CloneFacts& facts);

/// The next step, or an error of kind refused with a way out. It never replaces another cluster's
/// data or a server that accepts writes.
[[nodiscard]] model::Result<CloneDecision> decide_clone(const CloneFacts& facts,
                                                        const CloneRequest& request);

/// Accepts "100", "100k" or "10M" within pg_basebackup's range (32 kB/s to 1 GB/s).
[[nodiscard]] bool is_valid_rate(const std::string& rate);

}  // namespace pgmahout::decide
