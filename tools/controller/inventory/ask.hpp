#pragma once

#include <filesystem>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "model/error.hpp"

namespace pgmahout::inventory {

/// Asks Ansible to resolve our settings for the hosts of the group postgres, as for site.yml.
struct AnsibleQuestion {
  std::vector<std::filesystem::path> inventories;
  std::vector<std::string> extra_vars;
  std::vector<std::string> vault_ids;
  std::optional<std::filesystem::path> vault_password_file;
  std::filesystem::path playbook_directory;  ///< empty: there is no site.yml
};

/// Returns one answer per host (see read_answer). An error's `what` can be appended to a hint.
using AskAnsible = std::function<model::Result<std::vector<std::string>>(const AnsibleQuestion&)>;

}  // namespace pgmahout::inventory
