#include "controller/act/spare_clients.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <functional>

#include "controller/render/admission.hpp"
#include "model/description.hpp"
#include "model/json.hpp"
#include "model/names.hpp"
#include "model/stored_password.hpp"

namespace pgmahout::act {

namespace {

using model::Cluster;
using model::ConnectedClient;

/// A line of the inventory, and what it does.
struct KeptSetting {
  std::string line;
  std::function<void(Cluster&)> apply;
};

std::string with_commas(const std::vector<std::string>& words) {
  return fmt::format("{}", fmt::join(words, ", "));
}

std::vector<KeptSetting> kept_ports(const Cluster& now) {
  const auto port = [](const char* name, std::uint16_t number) {
    return fmt::format("pgmahout_{}_port: {}", name, number);
  };
  return {
      {"pgmahout_haproxy: true",
       [&](Cluster& to) { to.proxy.wanted = to.proxy.wanted || now.proxy.wanted; }},
      {"pgmahout_pgbouncer: true",
       [&](Cluster& to) { to.pooler.wanted = to.pooler.wanted || now.pooler.wanted; }},
      {"pgmahout_stack: " + std::string(model::name_of(now.stack)),
       [&](Cluster& to) { to.stack = now.stack; }},
      {"pgmahout_vip: " + now.vip, [&](Cluster& to) { to.vip = now.vip; }},
      {port("postgresql", now.postgresql.port),
       [&](Cluster& to) { to.postgresql.port = now.postgresql.port; }},
      {port("write", now.proxy.write_port),
       [&](Cluster& to) { to.proxy.write_port = now.proxy.write_port; }},
      {port("read", now.proxy.read_port),
       [&](Cluster& to) { to.proxy.read_port = now.proxy.read_port; }},
      {port("pgbouncer", now.pooler.port), [&](Cluster& to) { to.pooler.port = now.pooler.port; }},
      {port("pgpool", now.pgpool.port), [&](Cluster& to) { to.pgpool.port = now.pgpool.port; }}};
}

// The nodes do not tell the options of these methods, which may hold a secret.
Cluster without_secret_options(Cluster cluster) {
  for (auto* rules : {&cluster.postgresql.hba_rules, &cluster.pgpool.hba_rules})
    for (auto& rule : *rules)
      if (rule.method == "ldap" || rule.method == "radius") rule.options = "(as before)";
  return cluster;
}

std::vector<KeptSetting> kept_rules(const Cluster& now, const std::vector<std::string>& pooled) {
  const auto stored = model::to_json(without_secret_options(now));
  const auto or_own = [&](const std::vector<std::string>& networks) {
    return with_commas(networks.empty() ? now.networks() : networks);
  };
  return {{fmt::format("pgmahout_tls: {}", model::name_of(now.tls.mode)),
           [&](Cluster& to) { to.tls.mode = now.tls.mode; }},
          {"pgmahout_superuser_from_network: true",
           [&](Cluster& to) {
             to.postgresql.superuser_from_network = now.postgresql.superuser_from_network;
           }},
          {"pgmahout_pgbouncer_users: " + with_commas(pooled),
           [&](Cluster& to) {
             if (!now.pooler.wanted || to.pooler.admits_all) return;
             to.pooler.users = pooled;
             to.pooler.admits_all = now.pooler.admits_all;
           }},
          {"pgmahout_pgpool_networks: " + or_own(now.pgpool.networks),
           [&](Cluster& to) {
             to.pgpool.networks = now.pgpool.networks;
             to.pgpool.is_for_nodes_only = now.pgpool.is_for_nodes_only;
           }},
          {"pgmahout_client_networks: " + or_own(now.proxy.networks),
           [&](Cluster& to) { to.proxy.networks = now.proxy.networks; }},
          {"pgmahout_network: " + with_commas(now.networks()),
           [&](Cluster& to) {
             to.network = now.network;
             to.other_networks = now.other_networks;
           }},
          {"pgmahout_adopt: " + now.adopt, [&](Cluster& to) { to.adopt = now.adopt; }},
          {"pgmahout_postgresql_hba: " + model::to_line(stored["postgresql"]["hba_rules"]),
           [&](Cluster& to) { to.postgresql.hba_rules = now.postgresql.hba_rules; }},
          {"pgmahout_pool_hba: " + model::to_line(stored["pgpool"]["hba_rules"]),
           [&](Cluster& to) { to.pgpool.hba_rules = now.pgpool.hba_rules; }}};
}

class ClientsJudge {
 public:
  ClientsJudge(const Cluster& running, const model::ConnectedClients& connected)
      : running_(running), connected_(connected) {}

  [[nodiscard]] std::set<ConnectedClient> shut_out_by(const Cluster& wanted) const {
    const render::Admission next(wanted);
    std::set<ConnectedClient> clients;
    for (auto client : connected_.clients) {
      const auto seen = client;
      // Where it is not known, it does no more than it must.
      if (!client.encrypts && running_.cluster().tls.mode == model::TlsMode::required)
        client.encrypts = true;
      const auto before = running_.method_for(client, groups_of(client));
      const auto after = next.method_for(client, groups_of(client));
      const bool has_moved = next.port_of(client) != running_.port_of(client) ||
                             (client.uses_vip && wanted.vip != running_.cluster().vip);
      if (!before.empty() && (has_moved || (after != before && after != "trust")))
        clients.insert(seen);
    }
    return clients;
  }

  // Of the users that are connected, or may be.
  [[nodiscard]] std::set<std::string> new_passwords(const Cluster& wanted) const {
    std::set<std::string> names;
    for (const auto& user : wanted.postgresql.users) {
      const auto role = connected_.roles.find(user.name);
      if (role != connected_.roles.end() && !role->second.verifier.empty() &&
          !user.password.empty() &&
          (!connected_.silent.empty() ||
           std::ranges::contains(connected_.clients, user.name, &ConnectedClient::user)) &&
          !model::is_password_of(user.name, role->second.verifier, user.password))
        names.insert(user.name);
    }
    return names;
  }

  [[nodiscard]] std::set<ConnectedClient> with_new_password(const Cluster& wanted) const {
    const auto names = new_passwords(wanted);
    auto clients = connected_.clients;
    std::erase_if(clients, [&](const ConnectedClient& each) {
      return !names.contains(each.user) ||
             (each.at == ConnectedClient::At::server &&
              running_.method_for(each, groups_of(each)) != "password");
    });
    return clients;
  }

  // Each of these may shut out a client that nobody names.
  [[nodiscard]] std::vector<std::string> changed_settings(const Cluster& wanted) const {
    const auto pooled = pooled_users(wanted);
    const auto described = model::to_json(without_secret_options(wanted));
    std::vector<std::string> names;
    for (const auto& each : all_kept(pooled)) {
      Cluster tried = wanted;
      each.apply(tried);
      if (model::to_json(without_secret_options(tried)) != described)
        names.push_back(each.line.substr(0, each.line.find(':')));
    }
    for (const auto& user : new_passwords(wanted)) names.push_back("the password of " + user);
    return names;
  }

  // With all settings as they are, nobody is shut out. Those without which that still holds go.
  [[nodiscard]] std::vector<std::string> lines_that_keep(const Cluster& wanted) const {
    const auto pooled = pooled_users(wanted);
    auto kept = all_kept(pooled);
    for (auto at = kept.size(); at-- > 0;) {
      Cluster tried = wanted;
      for (const auto& each : kept)
        if (&each != &kept[at]) each.apply(tried);
      if (shut_out_by(tried).empty()) kept.erase(kept.begin() + static_cast<std::ptrdiff_t>(at));
    }
    return kept | std::views::transform(&KeptSetting::line) | std::ranges::to<std::vector>();
  }

  [[nodiscard]] std::string in_words(const ConnectedClient& client) const {
    std::string text = client.user.empty() ? "a client" : client.user;
    if (!client.database.empty()) text += " in " + client.database;
    if (client.address == render::kProxySource)
      text += " through HAProxy";
    else if (client.address.empty())
      text += " at a local socket";
    else
      text += fmt::format(" from {} at port {}", client.address, running_.port_of(client));
    if (client.at == ConnectedClient::At::pgpool &&
        running_.cluster().tls.mode != model::TlsMode::required)
      return text + " (perhaps without TLS)";
    return client.encrypts == false && !client.address.empty() ? text + " without TLS" : text;
  }

 private:
  [[nodiscard]] std::vector<std::string> pooled_users(const Cluster& wanted) const {
    auto users =
        connected_.silent.empty() ? std::vector<std::string>{} : running_.cluster().pooler.users;
    for (const auto& client : connected_.clients)
      if (client.at == ConnectedClient::At::pooler) users.push_back(client.user);
    auto pooled = wanted.pooler.users;
    for (const auto& user : users)
      if (!std::ranges::contains(pooled, user)) pooled.push_back(user);
    return pooled;
  }

  [[nodiscard]] std::vector<KeptSetting> all_kept(const std::vector<std::string>& pooled) const {
    auto kept = kept_ports(running_.cluster());
    kept.append_range(kept_rules(running_.cluster(), pooled));
    return kept;
  }

  [[nodiscard]] std::vector<std::string> groups_of(const ConnectedClient& client) const {
    const auto role = connected_.roles.find(client.user);
    return role == connected_.roles.end() ? std::vector{client.user} : role->second.groups;
  }

  render::Admission running_;
  const model::ConnectedClients& connected_;
};

constexpr const char* kGoAhead = "To go ahead, add -e pgmahout_shut_out_clients=true";

model::Result<void> check_unknown_clients_stay(const ClientsJudge& judge, const Cluster& wanted,
                                               const std::vector<std::string>& silent) {
  if (silent.empty()) return {};
  const auto changed = judge.changed_settings(wanted);
  if (changed.empty()) return {};
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::refused,
      .what = fmt::format("this run changes {}, and {} does not tell who is connected",
                          with_commas(changed), with_commas(silent)),
      .hint = fmt::format("run it again when that answers, or without that change. {}", kGoAhead)});
}

}  // namespace

model::Result<void> check_clients_stay(const Cluster& running, const Cluster& wanted,
                                       const model::ConnectedClients& connected) {
  constexpr std::size_t kMostNamed = 10;
  if (connected.clients.empty() && connected.silent.empty()) return {};
  const ClientsJudge judge(running, connected);
  auto clients = judge.shut_out_by(wanted);
  std::vector<std::string> remedies;
  if (!clients.empty())
    for (const auto& line : judge.lines_that_keep(wanted)) remedies.push_back("set `" + line + "`");
  for (const auto& client : judge.with_new_password(wanted)) {
    clients.insert(client);
    if (auto remedy = "put the password of " + client.user + " back in pgmahout_users";
        !std::ranges::contains(remedies, remedy))
      remedies.push_back(std::move(remedy));
  }
  if (clients.empty()) return check_unknown_clients_stay(judge, wanted, connected.silent);
  std::vector<std::string> names;
  for (const auto& client : clients | std::views::take(kMostNamed))
    names.push_back(judge.in_words(client));
  if (clients.size() > kMostNamed)
    names.push_back(fmt::format("and {} more", clients.size() - kMostNamed));
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::refused,
      .what = fmt::format("these clients are connected, and could not log in after this run: {}",
                          fmt::join(names, "; ")),
      .hint = fmt::format("to keep them, {}. {}", fmt::join(remedies, " and "), kGoAhead)});
}

}  // namespace pgmahout::act
