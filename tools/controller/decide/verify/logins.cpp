#include "controller/decide/verify/logins.hpp"

#include <algorithm>

#include "model/lower_case.hpp"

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

// A wrong password could also lock an account of the directory.
bool is_tried_by_password(const model::Cluster& cluster, const std::string& name) {
  const auto& server = cluster.postgresql;
  const auto user = std::ranges::find(server.users, name, &model::DatabaseUser::name);
  if (user == server.users.end()) return true;
  if (!user->password_hash.empty()) return false;
  if (!cluster.adopt.empty()) return true;  // its server admits everybody from the nodes
  const auto may_ask_more = [&](const model::HbaRule& rule) {
    const bool may_name =
        rule.user.contains(name) || rule.user.find_first_of("+@/") != std::string::npos;
    if (rule.type == "local" || (rule.method == "reject" && !may_name)) return false;
    const bool is_password = rule.method == "scram-sha-256" || rule.method == "md5" ||
                             rule.method == "password" || rule.method == "trust";
    return (may_name || rule.user == "all") && (!is_password || !rule.options.empty());
  };
  const auto is_super = [](const std::string& each) {
    return model::lower_case(each) == "superuser";
  };
  return std::ranges::none_of(server.hba_rules, may_ask_more) &&
         (server.superuser_from_network || std::ranges::none_of(user->attributes, is_super));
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
