#pragma once

#include <expected>
#include <map>
#include <set>
#include <string>

#include "controller/model/found_server.hpp"
#include "controller/model/new_inventory.hpp"
#include "model/error.hpp"

namespace pgmahout::decide {

/// The user's choices for adopting an existing server.
struct AdoptionRequest {
  std::string node;                                ///< its host
  std::set<std::string> lost_slots;                ///< logical ones that a failover may lose
  bool keeps_trust = false;                        ///< keep its rules that ask for no password
  std::map<std::string, model::Secret> passwords;  ///< by role; known to be right
};

/// Why the server cannot be adopted, each with a remedy; empty if it can.
[[nodiscard]] model::Errors objections_to_adoption(const model::FoundServer& found,
                                                   const AdoptionRequest& request);

/// The roles whose password Pgpool-II must be given: it cannot log in with what SCRAM stores.
[[nodiscard]] std::vector<model::FoundRole> roles_without_hash(const model::FoundServer& found);

/// The server as the inventory describes it. Only for a server without objections.
[[nodiscard]] model::AdoptedServer adopt(const model::FoundServer& found,
                                         const AdoptionRequest& request);

/// The parameters to carry over so that applications see no change: the server's own settings that
/// pgmahout does not control, and those that pgmahout would set differently.
[[nodiscard]] model::Parameters kept_parameters(const model::FoundServer& found);

/// The pg_hba.conf rules that pool_hba.conf can express.
[[nodiscard]] std::vector<model::HbaRule> pool_rules(const model::FoundServer& found);

}  // namespace pgmahout::decide
