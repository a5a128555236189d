#pragma once

#include <expected>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "controller/model/new_inventory.hpp"
#include "controller/ports/terminal.hpp"
#include "model/error.hpp"
#include "ports/shell.hpp"

namespace pgmahout::act {

/// The existing server that the new cluster is built from.
struct AdoptServer {
  std::string host;      ///< one of the nodes, by name or address
  std::string instance;  ///< selects one of several servers, e.g. 15/main; empty: the only one
  std::vector<std::string> lost_slots;
  bool keeps_trust = false;
  std::optional<std::filesystem::path> passwords;  ///< ROLE=PASSWORD, one per line
};

/// Inspects the server over SSH, without changing it, and describes it in the inventory. On a
/// terminal, prompts for the passwords that Pgpool-II needs. Errors: refused (it cannot be
/// adopted), invalid (a wrong password for a role), usage, and SSH errors.
[[nodiscard]] std::expected<void, model::Errors> describe_server(model::NewInventory& inventory,
                                                                 const AdoptServer& request,
                                                                 ports::Shell& shell,
                                                                 ports::Terminal& terminal,
                                                                 const ports::Deadline& deadline);

}  // namespace pgmahout::act
