#pragma once

#include <string_view>

#include "controller/model/machine_facts.hpp"
#include "ports/shell.hpp"

namespace pgmahout::observe {

/// Finds the versions of Ansible and its collections on this machine. Unknown values stay empty.
[[nodiscard]] model::ControllerProbe ask_controller(ports::Shell& shell,
                                                    const ports::Deadline& deadline);

/// The version in the first line of `ansible-playbook --version`, or empty. Accepts any input.
[[nodiscard]] std::string read_ansible_version(std::string_view output);

/// Maps name to version, from `ansible-galaxy collection list --format json`. If a collection is
/// installed several times the first one wins, as in Ansible. Accepts any input.
[[nodiscard]] std::map<std::string, std::string> read_collections(std::string_view output);

}  // namespace pgmahout::observe
