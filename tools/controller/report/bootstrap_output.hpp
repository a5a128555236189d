#pragma once

#include <string>

#include "model/bootstrap.hpp"

namespace pgmahout::report {

/// The host keys with their fingerprints, one per line.
[[nodiscard]] std::string host_keys_text(const std::vector<model::HostKey>& keys);

/// A playbook run's summary: changes per host (with `check`: pending ones), failures and log file.
[[nodiscard]] std::string playbook_text(const model::PlaybookRun& run, bool check);

/// One JSON object, whose schema is docs/schemas/bootstrap.json. Ends with a newline.
[[nodiscard]] std::string bootstrap_json(const model::Bootstrap& bootstrap);

}  // namespace pgmahout::report
