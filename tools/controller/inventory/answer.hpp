#pragma once

#include <string>
#include <vector>

#include "controller/inventory/diagnostics.hpp"

namespace pgmahout::inventory {

/// Shown instead of a file name for a value that Ansible took from a source unknown to us.
inline constexpr const char* kAnsiblePlace = "as Ansible resolves it";

/// One host as Ansible has resolved it.
struct Answer {
  std::string host;
  std::vector<std::string> nodes;   ///< all hosts of the cluster's group, in their order
  std::vector<std::string> groups;  ///< the host's groups
  settings::Value::Map settings;
};

/// Decodes the answer that the role cluster_facts and act::ask_ansible get from Ansible for a host:
/// Base64 of {"host": ..., "nodes": [...], "groups": [...], "settings": {...}}. It is Base64
/// because Ansible evaluates text in a variable as a template again, and a password may contain
/// braces. Errors: invalid.
[[nodiscard]] model::Result<Answer> read_answer(const std::string& text, Diagnostics& diagnostics);

/// A copy of the value in which it and all nested values have the given source position.
[[nodiscard]] settings::ValuePtr at_place(const settings::Value& value,
                                          const settings::Place& place);

}  // namespace pgmahout::inventory
