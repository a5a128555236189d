#pragma once

#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "model/node_evidence.hpp"

namespace pgmahout::observe {

/// Limits of a log excerpt: as much as a person reads and one answer can carry.
inline constexpr std::size_t kTailLines = 200;
inline constexpr std::size_t kTailBytes = std::size_t{64} << 10U;

/// The last lines of a text, oldest first, with overlong lines cut. With `torn` the first line may
/// be incomplete and is dropped.
[[nodiscard]] std::vector<std::string> last_lines(std::string_view text, bool torn);

/// The last lines of a file, without reading the rest of it. Errors: failed, when it cannot be
/// read.
[[nodiscard]] model::Result<model::LogTail> log_tail(const std::filesystem::path& path);

/// Returns the rest of the line after the last `lead`, or nothing. It searches the last megabytes,
/// because a busy server writes more lines in a second than a tail has.
[[nodiscard]] std::string after_last(const std::filesystem::path& path, std::string_view lead);

/// That line of PostgreSQL's log from its FATAL or PANIC on, if it may say why the server has
/// ended. Empty for any other, also for the refusals that every start and stop brings.
[[nodiscard]] std::string fatal_in(std::string_view line);

/// The path of PostgreSQL's log: the logging collector's current file, or else the file of Debian's
/// postgresql-common for `server` (such as 15-main). Empty if neither exists, as when the server
/// logs to the systemd journal.
[[nodiscard]] std::filesystem::path postgresql_log(const std::filesystem::path& data_directory,
                                                   const std::filesystem::path& log_directory,
                                                   const std::string& server);

}  // namespace pgmahout::observe
