#pragma once

#include <thread>

namespace pgmahout::ports::local {

/// Tells systemd every second that this process runs, until the thread is destroyed. A unit with
/// WatchdogSec is restarted when that stops. Does nothing outside such a unit.
[[nodiscard]] std::jthread give_signs_of_life();

}  // namespace pgmahout::ports::local
