#pragma once

#include <string>
#include <string_view>

#include "controller/model/machine_facts.hpp"
#include "model/cluster.hpp"
#include "ports/shell.hpp"

namespace pgmahout::observe {

/// A read-only command that probes a machine over plain SSH, as root if possible.
[[nodiscard]] ports::Command machine_question(const model::Cluster& cluster,
                                              const model::Node& node);

/// Parses the script's output. Accepts any input: unknown or malformed lines are ignored, and so
/// are repetitions beyond a limit.
[[nodiscard]] model::MachineProbe read_machine_probe(std::string_view output);

/// Probes one machine. Errors: failed, if the login works but the script cannot run.
[[nodiscard]] model::Result<model::MachineProbe> ask_machine(ports::Shell& shell,
                                                             const ports::Target& target,
                                                             const ports::Command& question,
                                                             const ports::Deadline& deadline);

}  // namespace pgmahout::observe
