#pragma once

#include <filesystem>
#include <vector>

#include "controller/ports/host_probe.hpp"
#include "model/bootstrap.hpp"
#include "ports/task_runner.hpp"

namespace pgmahout::act {

/// Fetches the host key of every machine, in parallel.
[[nodiscard]] std::vector<model::Result<model::HostKey>> scan_host_keys(
    ports::HostProbe& host_probe, ports::TaskRunner& runner,
    const std::vector<ports::Target>& targets, const ports::Deadline& deadline);

/// Atomically appends the keys to the file, creating it if needed. Existing lines are kept. A
/// symbolic link is followed, not replaced.
[[nodiscard]] model::Result<void> pin_host_keys(const std::filesystem::path& file,
                                                const std::vector<model::HostKey>& keys);

}  // namespace pgmahout::act
