#pragma once

#include <functional>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/error.hpp"

namespace pgmahout::observe {

/// The newest lines of a node's journal that concern changes of the primary.
struct JournalLines {
  std::vector<nlohmann::json> lines;  ///< the newest first
  std::string since;                  ///< time of the oldest line that was read
  bool complete = false;              ///< no older lines were rotated away or skipped
  std::int64_t not_understood = 0;    ///< number of torn lines and unreadable files
};

/// Reads one file of the journal; returns an empty optional if it does not exist.
using ReadPart = std::function<model::Result<std::optional<std::string>>(const std::string& name)>;

/// Reads the journal and its rotated files (name.1, name.2 ...), newest line first, up to a limit
/// on lines and bytes.
[[nodiscard]] JournalLines read_journal(const std::string& name, const ReadPart& read);

/// Whether it is a time as the journal writes it ("2026-03-01T12:00:00.123Z").
[[nodiscard]] bool is_time(std::string_view text);

/// Whether a line concerns a change of the primary: a promotion, a failover's record or
/// refusal, or WAL that a rejoin discarded.
[[nodiscard]] bool is_primary_change(const nlohmann::json& line);

/// Whether the line records a completed promotion.
[[nodiscard]] bool is_promotion(const nlohmann::json& line);

}  // namespace pgmahout::observe
