#pragma once

#include <string>
#include <vector>

#include "controller/decide/outcome.hpp"
#include "model/cluster.hpp"
#include "model/inspection.hpp"

namespace pgmahout::decide {

/// The roles that log in with a password: the cluster's three and the inventory's users.
[[nodiscard]] std::vector<std::string> login_roles(const model::Cluster& cluster);

/// The roles that connect through Pgpool-II, which does not forward replication.
[[nodiscard]] std::vector<std::string> pool_roles(const model::Cluster& cluster);

/// Whether the inventory has only a hash of the password, so that no login can be tried.
[[nodiscard]] bool has_hash_only(const model::Cluster& cluster, const std::string& name);

/// False for such a role, and for one that the access rules may refuse from a node or ask for more.
[[nodiscard]] bool is_tried_by_password(const model::Cluster& cluster, const std::string& name);

/// The result of that login attempt, or null if it was not made.
[[nodiscard]] const model::LoginState* find_login(const model::NodeInspection& state,
                                                  model::LoginKind kind, const std::string& user,
                                                  const std::string& target);

/// Reports an unfinished login as "no answer": a slow machine is not a wrong password.
void add_untried(const std::string& who, Outcome& outcome);

/// Fails unless the login was asked for a password and accepted.
void judge_login(const model::LoginState* login, const std::string& who, Outcome& outcome);

}  // namespace pgmahout::decide
