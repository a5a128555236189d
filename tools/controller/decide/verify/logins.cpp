#include "controller/decide/verify/logins.hpp"

#include <algorithm>

namespace pgmahout::decide {

using model::LoginKind;
using model::LoginState;

std::vector<std::string> login_roles(const model::Cluster& cluster) {
  std::vector<std::string> names{cluster.postgresql.superuser, cluster.postgresql.replication_user,
                                 cluster.pgpool.user};
  for (const model::DatabaseUser& user : cluster.postgresql.users) names.push_back(user.name);
  return names;
}

std::vector<std::string> pool_roles(const model::Cluster& cluster) {
  std::vector<std::string> names = login_roles(cluster);
  std::erase(names, cluster.postgresql.replication_user);
  return names;
}

bool has_hash_only(const model::Cluster& cluster, const std::string& name) {
  return std::ranges::any_of(cluster.postgresql.users, [&](const model::DatabaseUser& user) {
    return user.name == name && !user.password_hash.empty();
  });
}

const LoginState* find_login(const model::NodeInspection& state, LoginKind kind,
                             const std::string& user, const std::string& target) {
  const auto found = std::ranges::find_if(state.logins, [&](const LoginState& login) {
    return login.kind == kind && login.user == user && login.target == target;
  });
  return found == state.logins.end() ? nullptr : &*found;
}

void add_untried(const std::string& who, Outcome& outcome) {
  outcome.add(model::Verdict::no_answer,
              "the login of " + who + " did not finish in time; raise --deadline");
}

void judge_login(const LoginState* login, const std::string& who, Outcome& outcome) {
  if (login == nullptr)
    add_untried(who, outcome);
  else if (!login->accepted)
    outcome.fail(who + " cannot log in: " + login->failure);
  else if (!login->password_asked)
    outcome.fail(who + " was let in without a password");
}

}  // namespace pgmahout::decide
