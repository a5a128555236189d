#pragma once

#include <string_view>

#include "model/bootstrap.hpp"

namespace pgmahout::observe {

/// Whether the line comes from callback_plugins/pgmahout_progress.py; other lines go to the log.
[[nodiscard]] bool is_playbook_event(std::string_view line);

/// Updates the progress from an event line. A malformed line changes nothing.
void read_playbook_event(std::string_view line, model::PlaybookProgress& progress);

}  // namespace pgmahout::observe
