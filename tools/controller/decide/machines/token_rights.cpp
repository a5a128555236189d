#include "controller/decide/machines/token_rights.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <set>

#include "decide/refuse.hpp"

namespace pgmahout::decide {

bool sees_pool(const model::Cluster& cluster, const model::ProxmoxState& state) {
  const std::string pool = model::pool_path(cluster.proxmox);
  return state.may(pool, "Pool.Audit") && state.may(pool, "VM.Audit");
}

// A token has only the rights that its user has too, so both get them.
model::Result<void> check_rights(const model::Cluster& cluster, const model::ProxmoxState& state) {
  const std::string token = cluster.proxmox.token_id();
  std::vector<std::string> missing;
  std::vector<std::string> commands;
  std::set<std::string> roles;
  if (!sees_pool(cluster, state)) commands.push_back("pveum pool add " + cluster.proxmox.pool);
  for (const auto& [path, role, rights] : needed_rights(cluster, state)) {
    std::vector<std::string> lacking;
    for (const auto& right : rights)
      if (!state.may(path, right)) lacking.push_back(right);
    if (lacking.empty()) continue;
    missing.push_back(fmt::format("{} on {}", fmt::join(lacking, ", "), path));
    if (roles.insert(role).second)
      commands.push_back(fmt::format("pveum role add {} --privs {}", role, fmt::join(rights, ",")));
    commands.push_back(fmt::format("pveum acl modify {} --roles {} --users '{}' --tokens '{}'",
                                   path, role, token.substr(0, token.find('!')), token));
  }
  if (missing.empty()) return {};
  if (roles.contains("pgmahout-bridge"))
    commands.emplace_back("# for a VNet, put its SDN zone in the place of localnetwork");
  return refuse(fmt::format("the token {} lacks {}", token, fmt::join(missing, "; ")),
                fmt::format("run this as root on a Proxmox node; \"already exists\" does no "
                            "harm:\n    {}",
                            fmt::join(commands, "\n    ")));
}

}  // namespace pgmahout::decide
