#pragma once

#include <string>

#include "model/bootstrap.hpp"
#include "model/cluster.hpp"

namespace pgmahout::report {

/// The host keys with their fingerprints, one per line.
[[nodiscard]] std::string host_keys_text(const std::vector<model::HostKey>& keys);

/// A playbook run's summary: changes per host (with `check`: pending ones), failures and log file.
[[nodiscard]] std::string playbook_text(const model::PlaybookRun& run, bool check);

/// One JSON object, whose schema is docs/schemas/bootstrap.json. Ends with a newline.
[[nodiscard]] std::string bootstrap_json(const model::Bootstrap& bootstrap);

/// The last lines of a run that has succeeded: how to connect, and what is still missing.
/// `inventory` are the options that name it.
[[nodiscard]] std::string welcome_text(const model::Cluster& cluster,
                                       const std::vector<std::string>& inventory);

}  // namespace pgmahout::report
