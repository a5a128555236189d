#include "render/proxied_access.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ranges>
#include <set>
#include <utility>

#include "model/lower_case.hpp"
#include "model/stack.hpp"
#include "render/quote.hpp"
#include "render/tls_files.hpp"

namespace pgmahout::render {

namespace {

constexpr const char* kAnyPassword = "password";

// No client comes from the server's own host.
bool may_concern(const Access& rule, const AccessField& part) {
  return rule.address.text != "localhost" && rule.address.text != "samehost" &&
         !rule.address.excludes(part);
}

// Equal for two addresses that the server treats alike. A host's name may match either of them.
std::string matching_rules(const AccessList& server, const AccessField& part) {
  std::string marks;
  for (const auto& rule : server) {
    if (rule.address.is_pattern) marks += part.text;
    marks += rule.address.excludes(part) ? '-' : '+';
  }
  return marks;
}

// `widen` takes from a rule what the proxy cannot evaluate, and says whether there was any. Such a
// rule may match or not, so a login must pass with it and without it.
AccessList whether_or_not(const AccessList& rules, const auto& widen) {
  AccessList list;
  for (Access rule : rules | std::views::reverse) {
    rule.is_missed = rule.admits();
    const bool is_uncertain = widen(rule);
    AccessList longer = list;
    longer.insert(longer.begin(), std::move(rule));
    list = is_uncertain ? admitted_by_both(std::move(longer), std::move(list)) : std::move(longer);
  }
  return admitted_by_both(list, list);
}

bool is_for_superusers(const Access& rule) {
  return rule.user.text == std::string("+") + model::kSuperusersGroup;
}

// For `ident` the server would ask HAProxy's host who the client is. Superusers are refused before
// these rules.
AccessList rules_from(AccessList server, const AccessField& part) {
  std::erase_if(server, [&](const Access& rule) {
    return !may_concern(rule, part) || is_for_superusers(rule);
  });
  return whether_or_not(server, [](Access& rule) {
    if (rule.method == "ident") {
      rule.method = "reject";
      rule.options.clear();
    }
    return std::exchange(rule.address, {}).is_pattern;
  });
}

// A pool knows names and networks, and no GSSAPI.
bool widen_for_pool(Access& rule) {
  if ((rule.ways & kInClear) != 0) rule.ways |= kByGss;
  bool is_widened = false;
  for (AccessField* field : {&rule.database, &rule.user, &rule.address})
    if (field->is_pattern && (field != &rule.database || field->text != "sameuser")) {
      *field = {};
      is_widened = true;
    }
  return is_widened;
}

AccessField role_field(const std::string& name) { return {.text = quote_hba(name).value_or(name)}; }

void append(AccessList& list, const AccessList& more) { list.append_range(more); }

/// What the server sees of the clients of a pool.
struct PoolSessions {
  bool are_encrypted = false;
  /// The server judges the pool's session as it would a client from here who encrypts likewise.
  std::vector<AccessField> like_clients_from;
};

// Where the server judges for the pool, the pool need not evaluate a group. That does not hold for
// the cluster's own roles, which the server admits from a pool.
AccessList server_rules_for_pool(const model::Cluster& cluster, AccessList server,
                                 const PoolSessions& sessions) {
  std::erase_if(server,
                [](const Access& rule) { return rule.ways == kByGss || !may_concern(rule, {}); });
  AccessList known = whether_or_not(server, widen_for_pool);
  for (auto& rule : known) rule.is_missed &= !rule.admits();
  if (std::ranges::none_of(server, [](Access rule) { return widen_for_pool(rule); })) return known;
  AccessList list;
  for (const auto& role : {cluster.postgresql.superuser, cluster.pgpool.user}) {
    auto own = admitted_by_both({{.user = role_field(role), .method = kAnyPassword}}, known);
    std::erase_if(own, [&](const Access& rule) { return rule.user.text != role_field(role).text; });
    for (auto& rule : own) rule.is_missed = false;
    append(list, own);
  }
  const unsigned own_way = sessions.are_encrypted ? kByTls : kInClear | kByGss;
  const bool way_matters = std::ranges::any_of(server, [](const Access& rule) {
    return (rule.ways & (kInClear | kByTls)) != (kInClear | kByTls);
  });
  for (const auto& part : sessions.like_clients_from)
    list.push_back(
        {.ways = way_matters ? own_way : kAnyWay, .address = part, .method = kAnyPassword});
  append(list, known);
  return list;
}

bool has_attribute(const model::DatabaseUser& user, std::string_view attribute) {
  return std::ranges::any_of(user.attributes, [&](const std::string& each) {
    return model::lower_case(each) == attribute;
  });
}

// Only the inventory's roles can log in at Pgpool-II, and PgBouncer admits no superuser.
AccessList with_superusers_by_name(const model::Cluster& cluster, const AccessList& server) {
  AccessList list;
  for (Access rule : server) {
    if (!is_for_superusers(rule)) {
      list.push_back(std::move(rule));
      continue;
    }
    for (const auto& user : cluster.postgresql.users) {
      rule.user = role_field(user.name);
      if (has_attribute(user, "superuser")) list.push_back(rule);
    }
  }
  return list;
}

model::Result<AccessList> as_list(const HbaBlock& block, const model::Cluster& cluster) {
  const auto all = with_hashed_roles(block, cluster);
  if (!all) return std::unexpected(all.error());
  return access_list(encrypted({*all}, cluster).front().lines);
}

AccessList only_from(const AccessList& rules, const std::vector<std::string>& networks) {
  AccessList list;
  for (const auto& rule : rules) {
    if (!rule.admits()) {
      list.push_back(rule);
      continue;
    }
    for (const auto& each : networks) {
      const AccessField network = address_field(each);
      if (network.covers(rule.address) || rule.address.covers(network)) list.push_back(rule);
      if (rule.address.covers(network)) list.back().address = network;
    }
  }
  return list;
}

// Pgpool-II would pass a request for replication on, from a node's address.
model::Result<AccessList> pgpool_own_rules(const model::Cluster& cluster) {
  const auto& pgpool = cluster.pgpool;
  const auto users = user_rules(pgpool.hba_rules, "pgmahout_pool_hba");
  auto list = users ? as_list(*users, cluster) : std::unexpected(users.error());
  auto networks = pgpool.networks.empty() ? cluster.networks() : pgpool.networks;
  if (pgpool.is_for_nodes_only) networks.clear();
  networks.insert(networks.end(), loopback_addresses().begin(), loopback_addresses().end());
  const auto rest = as_list(by_password(networks), cluster);
  if (!list || !rest) return list ? rest : list;
  if (pgpool.is_for_nodes_only || !pgpool.networks.empty()) *list = only_from(*list, networks);
  for (auto& rule : *list) rule.is_missed = rule.admits();
  if (cluster.adopt.empty()) append(*list, *rest);
  for (const auto& user : cluster.postgresql.users)
    if (has_attribute(user, "replication") && !has_attribute(user, "superuser"))
      list->insert(list->begin(), {.user = role_field(user.name)});
  return list;
}

std::string who_is_missed(const AccessList& list) {
  std::vector<std::string> logins;
  for (const auto& rule : list) {
    if (rule.admits() || !rule.is_missed) continue;
    std::string login = rule.user.is_all() ? "all other roles" : rule.user.text;
    if (!rule.database.is_all()) login += " in the database " + rule.database.text;
    if (!rule.address.is_all()) login += " from " + rule.address.text;
    if (!std::ranges::contains(logins, login)) logins.push_back(std::move(login));
  }
  return fmt::format("{}", fmt::join(logins, "; "));
}

void add_other_methods(const AccessList& server, const std::vector<std::uint16_t>& pools,
                       std::vector<std::string>& sentences) {
  std::set<std::string> roles;
  for (const auto& rule : server)
    if (rule.admits() && !rule.asks_only_for_password() && may_concern(rule, {}) &&
        !address_field("127.0.0.0/8").covers(rule.address) && rule.address.text != "::1/128")
      roles.insert(fmt::format("{} ({})", rule.user.text,
                               rule.options.contains("clientcert") ? "clientcert" : rule.method));
  if (roles.empty() || pools.empty()) return;
  sentences.push_back(fmt::format(
      "port {} checks only passwords, and refuses those of whom a rule asks more: {}. They need "
      "the port of HAProxy or of PostgreSQL",
      fmt::join(pools, " and port "), fmt::join(roles, ", ")));
}

}  // namespace

ProxiedAccess behind_proxy(const model::Cluster& cluster, const AccessList& server) {
  ProxiedAccess access;
  const auto nodes = cluster_addresses(cluster);
  std::set<std::string> combined;
  for (const auto& part : uniform_parts(client_networks(cluster), server)) {
    if (std::ranges::any_of(nodes,
                            [&](const auto& each) { return address_field(each).covers(part); }))
      continue;
    const AccessList here = rules_from(server, part);
    const bool admits = std::ranges::any_of(here, &Access::admits);
    (admits ? access.admitted : access.refused).push_back(part);
    if (!admits || !combined.insert(matching_rules(server, part)).second) continue;
    access.rules = combined.size() == 1 ? here : admitted_by_both(access.rules, here);
  }
  // Only the nodes are clients, or nobody is.
  if (combined.empty()) access.rules = rules_from(server, address_field(nodes.front()));
  return access;
}

model::Result<AccessList> at_pooler(const model::Cluster& cluster, const AccessList& server) {
  auto own = as_list(by_password(client_networks(cluster)), cluster);
  if (!own) return own;
  const auto proxied = behind_proxy(cluster, server);
  return admitted_by_both(
      *own, server_rules_for_pool(cluster, with_superusers_by_name(cluster, server),
                                  {cluster.tls.mode != model::TlsMode::off, proxied.admitted}));
}

model::Result<AccessList> at_pgpool(const model::Cluster& cluster, const AccessList& server) {
  auto own = pgpool_own_rules(cluster);
  if (!own) return own;
  PoolSessions sessions{.are_encrypted = pgpool_has_our_certificate(cluster)};
  // An adopted server admits everybody from the nodes. With the user's own settings for TLS it is
  // not known whether Pgpool-II encrypts.
  const bool is_known = cluster.tls.mode == model::TlsMode::off
                            ? !cluster.pgpool.settings.contains("ssl")
                            : sessions.are_encrypted && postgresql_has_our_certificate(cluster);
  if (cluster.adopt.empty() && is_known)
    for (const auto& part : uniform_parts(password_networks(cluster), server))
      if (std::ranges::all_of(cluster_addresses(cluster), [&](const std::string& node) {
            return matching_rules(server, address_field(node)) == matching_rules(server, part);
          }))
        sessions.like_clients_from.push_back(part);
  return admitted_by_both(
      *own, server_rules_for_pool(cluster, with_superusers_by_name(cluster, server), sessions));
}

HbaBlock clients_of_pool(AccessList list) {
  while (!list.empty() && !list.back().admits()) list.pop_back();
  return {.title = "The clients whom PostgreSQL would admit too", .lines = lines_of(list)};
}

std::vector<std::string> shut_out_clients(const model::Cluster& cluster) {
  std::vector<std::string> sentences;
  const auto server = rules_for_clients(cluster);
  if (!server) return sentences;
  std::vector<std::uint16_t> pools;
  const auto add_pool = [&](std::uint16_t port, const model::Result<AccessList>& list) {
    pools.push_back(port);
    if (const auto who = list ? who_is_missed(*list) : ""; !who.empty())
      sentences.push_back(fmt::format(
          "port {} refuses {}: it cannot tell that PostgreSQL would admit them. Admit them in "
          "pgmahout_postgresql_hba by role, network and password, before any rule for a group or a "
          "host's name, or send them to port {}",
          port, who, cluster.postgresql.port));
  };
  const auto& proxy = cluster.proxy;
  const auto proxied = proxy.wanted ? behind_proxy(cluster, access_list(*server)) : ProxiedAccess{};
  if (const auto who = who_is_missed(proxied.rules); !who.empty())
    sentences.push_back(fmt::format(
        "ports {} and {}{} refuse {}: the access rules differ within the client networks, and "
        "PostgreSQL sees no address behind HAProxy. Let their rule cover all of "
        "pgmahout_client_networks, narrow that setting, or send them to port {}",
        proxy.write_port, proxy.read_port,
        cluster.pooler.wanted ? fmt::format(", and so {},", cluster.pooler.port) : "", who,
        cluster.postgresql.port));
  if (cluster.pooler.wanted)
    add_pool(cluster.pooler.port, at_pooler(cluster, access_list(*server)));
  if (const auto& pooler = cluster.pooler; pooler.wanted && !pooler.admits_all &&
                                           pooler.users.size() == 1 &&
                                           cluster.postgresql.users.size() > 1)
    sentences.push_back(fmt::format("port {} admits only {}: see pgmahout_pgbouncer_users",
                                    pooler.port, pooler.users.front()));
  if (model::traits_of(cluster).has_pools && !cluster.pgpool.is_for_nodes_only) {
    add_pool(cluster.pgpool.port, at_pgpool(cluster, access_list(*server)));
    if (std::ranges::contains(cluster.pgpool.hba_rules, "trust", &model::HbaRule::method))
      sentences.push_back(
          fmt::format("port {} asks for a password also where pgmahout_pool_hba says trust",
                      cluster.pgpool.port));
  }
  add_other_methods(access_list(*server), pools, sentences);
  return sentences;
}

}  // namespace pgmahout::render
