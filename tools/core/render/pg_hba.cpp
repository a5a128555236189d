#include "render/pg_hba.hpp"

#include <algorithm>
#include <array>

#include "model/logical_slots.hpp"
#include "model/private_value.hpp"
#include "render/proxied_access.hpp"
#include "render/quote.hpp"
#include "render/subject.hpp"
#include "settings/address.hpp"

namespace pgmahout::render {

namespace {

using model::Error;
using model::ErrorKind;
using model::Result;

constexpr const char* kForEverybody = "scram-sha-256";
constexpr const char* kForHashes = "md5";

Error incomplete(const std::string& key, std::size_t index, const std::string& what) {
  return {.kind = ErrorKind::invalid,
          .what = key + ": rule " + std::to_string(index + 1) + " " + what,
          .hint = "a rule has type, database, user, address (not for local) and method"};
}

std::string missing_field(const model::HbaRule& rule) {
  if (rule.type.empty()) return "has no type";
  if (rule.database.empty()) return "has no database";
  if (rule.user.empty()) return "has no user";
  if (rule.method.empty()) return "has no method";
  if (rule.type != "local" && rule.address.empty()) return "has no address";
  if (rule.type == "local" && !rule.address.empty()) return "is local and has an address";
  return "";
}

// Options are not quoted: they are name=value words whose values may be in quotes already.
Result<std::string> one_line(const std::string& text) {
  if (text.find_first_of(std::string("\n\r\0", 3)) == std::string::npos) return text;
  return std::unexpected(Error{.kind = ErrorKind::invalid, .what = "options contain a line break"});
}

Result<HbaLine> quoted(const model::HbaRule& rule) {
  const std::array<Result<std::string>, 6> fields{
      quote_hba_field(rule.type),
      quote_hba_field(rule.database),
      quote_hba_field(rule.user),
      rule.address.empty() ? Result<std::string>("") : quote_hba_field(rule.address),
      quote_hba_field(rule.method),
      one_line(rule.options)};
  for (const auto& field : fields)
    if (!field) return std::unexpected(field.error());
  return HbaLine{*fields[0], *fields[1], *fields[2], *fields[3], *fields[4], *fields[5]};
}

constexpr const char* kScram = "scram-sha-256";

struct Roles {
  std::string superuser;
  std::string replication;
  std::string pgpool;
  std::string monitoring;
};

Result<Roles> roles(const model::Cluster& cluster) {
  const auto superuser = quote_hba(cluster.postgresql.superuser);
  const auto replication = quote_hba(cluster.postgresql.replication_user);
  const auto pgpool = quote_hba(cluster.pgpool.user);
  const auto monitoring = quote_hba(cluster.monitoring.user);
  for (const auto* role : {&superuser, &replication, &pgpool, &monitoring})
    if (!*role) return std::unexpected(role->error());
  return Roles{*superuser, *replication, *pgpool, *monitoring};
}

HbaLine local_users() { return {"local", "all", "all", "", kScram, ""}; }

// If true, the inventory's "local" rules must precede our catch-all "local" rule.
bool has_local_rules(const model::Cluster& cluster) {
  return !cluster.adopt.empty() ||
         std::ranges::contains(cluster.postgresql.hba_rules, "local", &model::HbaRule::type);
}

// peer maps the OS user to the role of the same name; with another superuser, by pg_ident.conf.
HbaBlock local(const model::Cluster& cluster, const Roles& role) {
  const bool mapped = cluster.postgresql.superuser != "postgres";
  HbaBlock block{
      .title = "The node's own tools and users",
      .lines = {{"local", "all", role.superuser, "", "peer", mapped ? "map=pgmahout" : ""},
                {"local", "all", model::kNodeRole, "", "peer", "map=pgmahout"}}};
  if (cluster.monitoring.wanted())
    block.lines.push_back({"local", "postgres", role.monitoring, "", "peer", "map=pgmahout"});
  if (!has_local_rules(cluster)) block.lines.push_back(local_users());
  return block;
}

HbaBlock nodes(const model::Cluster& cluster, const Roles& role) {
  HbaBlock block{.title = "The cluster's own connections: from the nodes, by address", .lines = {}};
  auto addresses = cluster_addresses(cluster);
  for (const auto& address : loopback_addresses()) addresses.push_back(address);
  for (const auto& address : addresses) {
    block.lines.push_back({"host", "all", role.superuser, address, kScram, ""});
    block.lines.push_back({"host", "all", role.pgpool, address, kScram, ""});
    block.lines.push_back({"host", "replication", role.replication, address, kScram, ""});
    if (model::slot_copier(cluster) != model::SlotCopier::none)
      block.lines.push_back({"host", "all", role.replication, address, kScram, ""});
    block.lines.push_back({"host", "all", model::kNodeRole, address, kScram, ""});
  }
  block.lines.push_back({"host", "all", model::kNodeRole, "all", "reject", ""});
  return block;
}

std::string members_of(const char* group) { return std::string("+") + group; }

// After the user's rules, so that those may be stricter than the network as a whole. Pgpool-II's
// clients come from the nodes, so only the superuser with a rule of its own logs in from there.
HbaBlock network(const model::Cluster& cluster, const std::string& superuser) {
  HbaBlock block = by_password(loopback_addresses());
  block.title = "Everybody else: from the node itself and the networks";
  if (has_local_rules(cluster)) block.lines.insert(block.lines.begin(), local_users());
  if (!cluster.postgresql.superuser_from_network)
    for (const auto& role : {superuser, members_of(model::kSuperusersGroup)})
      block.lines.push_back({"host", "all", role, "all", "reject", ""});
  for (auto& line : by_password(password_networks(cluster)).lines) block.lines.push_back(line);
  return block;
}

// The server cannot see the address of a client behind HAProxy. Such clients must not get the
// access reserved for nodes, nor that of a user's rule for localhost.
HbaBlock kept_from_proxy(const model::Cluster& cluster, const Roles& role) {
  HbaBlock block{.title = "Whoever comes through HAProxy is no node", .lines = {}};
  const auto add = [&](const char* database, const std::string& user, const char* method) {
    block.lines.push_back({"host", database, user, host_network(kProxySource), method, ""});
  };
  if (!cluster.postgresql.superuser_from_network) {
    add("all", role.superuser, "reject");
    add("all", members_of(model::kSuperusersGroup), "reject");
  }
  add("replication", "all", "reject");
  // A session for logical replication may ask for physical replication too.
  if (!model::decodes_wal(cluster)) add("all", members_of(model::kReplicatorsGroup), "reject");
  // Before the inventory's rules, which could lock PgBouncer's lookup and the probes out.
  if (cluster.pooler.wanted) add("all", model::kPoolerRole, kScram);
  add("postgres,template1", role.pgpool, kScram);
  return block;
}

HbaBlock clients_of_proxy(const model::Cluster& cluster, const std::vector<HbaLine>& clients) {
  HbaBlock block{.title = "The clients of HAProxy: what holds in all parts of their networks",
                 .lines = lines_of(behind_proxy(cluster, access_list(clients)).rules)};
  for (auto& line : block.lines) line.address = host_network(kProxySource);
  return block;
}

HbaBlock outside_replica_rules(const model::Cluster& cluster) {
  HbaBlock block{.title = "Replicas outside of the cluster", .lines = {}};
  for (const auto& each : cluster.kubernetes.networks)
    block.lines.push_back({"host", "replication", model::kReplicaRole, each, kScram, ""});
  if (cluster.has_outside_replicas())
    block.lines.push_back({"host", "all", model::kReplicaRole, "all", "reject", ""});
  return block;
}

// Its nodes ask for the servers' state and rewind, so they need the nodes' role too.
HbaBlock other_site(const model::Cluster& cluster) {
  HbaBlock block{.title = "The other site", .lines = {}};
  if (!cluster.other_site.may_follow_us()) return block;
  for (const auto& address : cluster.other_site.addresses) {
    const auto network = host_network(address);
    block.lines.push_back({"host", "replication", model::kReplicaRole, network, kScram, ""});
    block.lines.push_back({"host", "all", model::kNodeRole, network, kScram, ""});
  }
  return block;
}

// An adopted server admits no client that it did not admit before.
Result<std::vector<HbaBlock>> of_users(const model::Cluster& cluster) {
  const auto role = roles(cluster);
  if (!role) return std::unexpected(role.error());
  const auto users = user_rules(cluster.postgresql.hba_rules, "pgmahout_postgresql_hba");
  if (!users) return std::unexpected(users.error());
  if (!cluster.adopt.empty()) return std::vector{*users};
  const auto others = with_hashed_roles(network(cluster, role->superuser), cluster);
  if (!others) return std::unexpected(others.error());
  return std::vector{*users, *others};
}

// A session from a node may be Pgpool-II's, which has judged its client.
Result<HbaBlock> pools_of_nodes(const model::Cluster& cluster, const char* title) {
  HbaBlock block = by_password(cluster_addresses(cluster));
  block.title = title;
  return with_hashed_roles(block, cluster);
}

bool holds_secret(const std::vector<model::HbaRule>& rules) {
  return std::ranges::any_of(
      rules, [](const auto& rule) { return model::shown_options(rule.options) != rule.options; });
}

RenderedFile hba_file(const Subject& subject, const std::string& name, std::string content) {
  return {.stage = Stage::postgresql,
          .destination = subject.layout.postgresql_conf + "/" + name,
          .owner = "postgres",
          .group = "postgres",
          .mode = "0640",
          .content = std::move(content),
          .on_change = OnChange::reload_postgresql};
}

Result<std::string> ident(const model::Cluster& cluster, const Roles& role) {
  TemplateData data;
  data.set("superuser", role.superuser);
  data.set("mapped", cluster.postgresql.superuser != "postgres");
  data.set("node_role", model::kNodeRole);
  data.set("monitoring", role.monitoring);
  data.set("monitored", cluster.monitoring.wanted());
  return fill("pg_ident.conf", data);
}

}  // namespace

std::string text_of(const HbaLine& line) {
  const auto padded = [](std::string text, std::size_t width) {
    text.resize(std::max(text.size(), width), ' ');
    return text;
  };
  std::string text = padded(line.type, 9) + " " + padded(line.database, 15) + " " +
                     padded(line.user, 15) + " " + padded(line.address, 23) + " " + line.method;
  if (!line.options.empty()) text += " " + line.options;
  return text;
}

Result<HbaBlock> user_rules(const std::vector<model::HbaRule>& rules,
                            const std::string& settings_key) {
  HbaBlock block{.title = "Rules of the inventory", .lines = {}};
  for (std::size_t index = 0; index < rules.size(); ++index) {
    if (const auto missing = missing_field(rules[index]); !missing.empty())
      return std::unexpected(incomplete(settings_key, index, missing));
    auto line = quoted(rules[index]);
    if (!line)
      return std::unexpected(incomplete(settings_key, index, "is wrong: " + line.error().what));
    block.lines.push_back(std::move(*line));
  }
  return block;
}

Result<HbaBlock> with_hashed_roles(const HbaBlock& block, const model::Cluster& cluster) {
  HbaBlock all{.title = block.title, .lines = {}};
  for (HbaLine line : block.lines) {
    for (const auto& user : cluster.postgresql.users) {
      const auto name = quote_hba(user.name);
      if (!name) return std::unexpected(name.error());
      if (user.password_hash.empty() || line.method != kForEverybody) continue;
      HbaLine own = line;
      own.user = *name;
      own.method = kForHashes;
      if (line.user == *name) line = own;
      if (line.user == "all") all.lines.push_back(std::move(own));
    }
    all.lines.push_back(std::move(line));
  }
  return all;
}

// "reject" rules must match unencrypted connections too.
std::vector<HbaBlock> encrypted(std::vector<HbaBlock> blocks, const model::Cluster& cluster) {
  if (cluster.tls.mode != model::TlsMode::required) return blocks;
  for (auto& block : blocks)
    for (auto& line : block.lines)
      if (line.type == "host" && line.method != "reject") line.type = "hostssl";
  return blocks;
}

TemplateData hba_data(const std::vector<HbaBlock>& blocks) {
  TemplateData list(TemplateData::type::list);
  for (const auto& block : blocks) {
    if (block.lines.empty()) continue;
    TemplateData lines(TemplateData::type::list);
    for (const auto& line : block.lines) {
      TemplateData row;
      row.set("line", text_of(line));
      lines.push_back(row);
    }
    TemplateData data;
    data.set("title", block.title);
    data.set("lines", lines);
    list.push_back(data);
  }
  TemplateData data;
  data.set("blocks", list);
  return data;
}

std::vector<std::string> cluster_addresses(const model::Cluster& cluster) {
  std::vector<std::string> addresses;
  addresses.reserve(cluster.nodes.size() + 1);
  for (const auto& node : cluster.nodes) addresses.push_back(host_network(node.address));
  if (!cluster.vip.empty()) addresses.push_back(host_network(cluster.vip));
  return addresses;
}

std::vector<std::string> client_networks(const model::Cluster& cluster) {
  auto networks = cluster.proxy.networks.empty() ? cluster.networks() : cluster.proxy.networks;
  // A node that has the floating address connects to it from that address.
  const auto& entrance = cluster.entrance;
  if (!entrance.hook.empty() && settings::parse_address(entrance.address))
    networks.push_back(host_network(entrance.address));
  return networks;
}

const std::vector<std::string>& loopback_addresses() {
  static const std::vector<std::string> addresses{"127.0.0.1/32", "::1/128"};
  return addresses;
}

std::vector<std::string> password_networks(const model::Cluster& cluster) {
  auto networks = cluster.networks();
  for (const auto& more :
       {cluster.proxy.wanted ? client_networks(cluster) : networks, cluster.pgpool.networks})
    for (const auto& each : more)
      if (std::ranges::none_of(networks, [&](const std::string& known) {
            return address_field(known).covers(address_field(each));
          }))
        networks.push_back(each);
  return networks;
}

HbaBlock by_password(const std::vector<std::string>& networks) {
  HbaBlock block;
  for (const auto& each : networks)
    block.lines.push_back(
        {"host", "all", "all", each.contains('/') ? each : host_network(each), kScram, ""});
  return block;
}

Result<std::vector<HbaLine>> rules_for_clients(const model::Cluster& cluster) {
  const auto blocks = of_users(cluster);
  if (!blocks) return std::unexpected(blocks.error());
  std::vector<HbaLine> lines;
  for (const auto& block : encrypted(*blocks, cluster)) lines.append_range(block.lines);
  return lines;
}

Result<std::vector<HbaBlock>> server_rules(const model::Cluster& cluster) {
  const auto role = roles(cluster);
  if (!role) return std::unexpected(role.error());
  const auto users = of_users(cluster);
  const auto clients = rules_for_clients(cluster);
  if (!users || !clients) return std::unexpected(users ? clients.error() : users.error());
  const auto pools =
      pools_of_nodes(cluster, "Everybody who comes through Pgpool-II: from the nodes");
  if (!pools) return std::unexpected(pools.error());
  std::vector blocks{local(cluster, *role), other_site(cluster), nodes(cluster, *role),
                     outside_replica_rules(cluster)};
  if (cluster.proxy.wanted)
    blocks.insert(blocks.end(),
                  {kept_from_proxy(cluster, *role), clients_of_proxy(cluster, *clients)});
  if (!cluster.adopt.empty()) blocks.push_back(*pools);
  blocks.insert(blocks.end(), users->begin(), users->end());
  return encrypted(std::move(blocks), cluster);
}

Files pg_hba(const Subject& subject) {
  const auto& cluster = subject.cluster;
  const auto blocks = server_rules(cluster);
  const auto map = roles(cluster).and_then([&](const Roles& role) { return ident(cluster, role); });
  if (!blocks || !map) return std::unexpected(blocks ? map.error() : blocks.error());
  auto rules = hba_file(subject, "pg_hba.conf", fill("pg_hba.conf", hba_data(*blocks)));
  rules.secret = holds_secret(cluster.postgresql.hba_rules);
  return std::vector{std::move(rules), hba_file(subject, "pg_ident.conf", *map)};
}

Files pool_hba(const Subject& subject) {
  const auto& cluster = subject.cluster;
  const auto server = rules_for_clients(cluster);
  const auto clients =
      server ? at_pgpool(cluster, access_list(*server)) : std::unexpected(server.error());
  if (!clients) return std::unexpected(clients.error());
  auto socket = user_rules(cluster.pgpool.hba_rules, "pgmahout_pool_hba").value_or(HbaBlock{});
  std::erase_if(socket.lines, [](const HbaLine& line) { return line.type != "local"; });
  socket.title = "The node's own users";
  socket.lines.push_back(local_users());
  const auto users = with_hashed_roles(socket, cluster);
  const auto own = pools_of_nodes(cluster, "The nodes, by address");
  if (!users || !own) return std::unexpected(users ? own.error() : users.error());
  const auto blocks = encrypted({*users, *own, clients_of_pool(*clients)}, cluster);
  return std::vector{RenderedFile{.stage = Stage::pgpool,
                                  .destination = subject.layout.pgpool_conf + "/pool_hba.conf",
                                  .owner = "root",
                                  .group = subject.layout.pgpool_conf_group,
                                  .mode = "0640",
                                  .content = fill("pool_hba.conf", hba_data(blocks)),
                                  .secret = holds_secret(cluster.pgpool.hba_rules),
                                  .on_change = OnChange::reload_pgpool}};
}

}  // namespace pgmahout::render
