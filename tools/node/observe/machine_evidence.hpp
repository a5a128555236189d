#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "model/layout.hpp"
#include "model/node_evidence.hpp"
#include "ports/shell.hpp"

namespace pgmahout::observe {

/// The filesystem usage of these directories (name and path). Missing ones are left out.
[[nodiscard]] std::vector<model::DiskSpace> disk_space(
    const std::vector<std::pair<std::string, std::string>>& directories);

/// The number of OOM kills, from the text of /proc/vmstat; empty if it has no such counter.
[[nodiscard]] std::optional<std::int64_t> oom_kills_in(const std::string& vmstat);

/// The one-minute load average in percent, from the text of /proc/loadavg; 0 if it cannot be
/// parsed.
[[nodiscard]] std::int64_t load_percent_in(const std::string& loadavg);

/// The result of the last run of each of our systemd units.
[[nodiscard]] std::vector<model::UnitEnd> unit_ends(const model::Layout& layout,
                                                    ports::Shell& shell,
                                                    const ports::Deadline& deadline);

/// The same from the output of systemctl show.
[[nodiscard]] std::vector<model::UnitEnd> parse_unit_ends(const std::string& output);

/// The last lines that our units logged to the systemd journal. Errors: refused, if the OS user
/// postgres may not read it.
[[nodiscard]] model::Result<model::LogTail> journal_tail(const model::Layout& layout,
                                                         ports::Shell& shell,
                                                         const ports::Deadline& deadline);

}  // namespace pgmahout::observe
