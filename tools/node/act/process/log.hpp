#pragma once

#include <spdlog/logger.h>

#include <memory>
#include <string>

#include "model/error.hpp"

namespace pgmahout::act {

/// A logger for standard error, which on a node goes to the systemd journal. One line per event,
/// prefixed with tool and level. Never writes to standard output.
[[nodiscard]] std::shared_ptr<spdlog::logger> make_log(const std::string& tool);

/// Logs the error, and returns the exit code that goes with it.
int report(spdlog::logger& log, const model::Error& error);

}  // namespace pgmahout::act
