#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "model/bootstrap.hpp"

namespace pgmahout::report {

/// A playbook's progress in one line of at most `width` bytes, without a newline: elapsed and
/// remaining time, step, task and the hosts still running it. Control characters become spaces.
[[nodiscard]] std::string progress_line(const model::PlaybookProgress& progress,
                                        std::int64_t took_ms, std::optional<std::int64_t> left_ms,
                                        int width);

/// The line for a log: the play that has just begun.
[[nodiscard]] std::string play_line(const model::PlaybookProgress& progress, std::int64_t took_ms,
                                    std::optional<std::int64_t> left_ms);

}  // namespace pgmahout::report
