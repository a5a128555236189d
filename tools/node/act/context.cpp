#include "node/act/context.hpp"

#include <algorithm>

#include "ports/agent/client.hpp"
#include "settings/session_settings.hpp"

namespace pgmahout::act {

namespace {

// A reference cannot be pointed elsewhere, so such a copy names every member.
Context copy_with(const Context& context, const ServerParts& parts, ports::Sql& sql) {
  return {.cluster = parts.cluster,
          .self = parts.self == nullptr ? context.self : *parts.self,
          .layout = parts.layout,
          .shell = context.shell,
          .sql = sql,
          .server = parts.server,
          .pgpool = context.pgpool,
          .watchdog = context.watchdog,
          .addresses = context.addresses,
          .store = parts.store,
          .runner = context.runner,
          .manager = context.manager,
          .deadline = context.deadline,
          .log = context.log,
          .on_primary = context.on_primary,
          .http = context.http,
          .kept_wal = context.kept_wal};
}

}  // namespace

Context within(const Context& context, ports::Duration cap) {
  Context part = context;
  part.deadline = context.deadline.within(cap);
  return part;
}

Context uninterrupted(const Context& context, ports::Duration time) {
  Context lasting = context;
  lasting.deadline = context.deadline.apart(time);
  return lasting;
}

Context with_sql_port(const Context& context, ports::Sql& sql) {
  return copy_with(context, {context.cluster, context.layout, context.server, context.store}, sql);
}

Context with_cluster(const Context& context, const model::Cluster& cluster) {
  return with_parts(context, {cluster, context.layout, context.server, context.store});
}

Context with_parts(const Context& context, const ServerParts& parts) {
  return copy_with(context, parts, context.sql);
}

// Another tool's servers have a CA of their own, and their certificates seldom name an address.
ports::SqlTarget superuser_at(const Context& context, const model::Node& node) {
  const auto& site = context.cluster.other_site;
  const bool is_foreign = site.is_foreign && std::ranges::contains(site.addresses, node.address);
  const std::string theirs =
      site.is_verified ? context.layout.tls + model::kOtherSiteAuthoritiesFile : "";
  return {.node = node.name,
          .host = node.address,
          .port = context.cluster.postgresql.port,
          .user = model::kNodeRole,
          .passfile = passfile(context),
          .authorities_file = is_foreign ? theirs : authorities_file(context),
          .checks_name = !is_foreign,
          .options = settings::session_options(context.cluster),
          .spare_user = context.cluster.postgresql.superuser};
}

ports::SqlTarget local_superuser(const Context& context) {
  auto target = superuser_at(context, context.self);
  target.host = context.layout.postgresql_socket;
  target.spare_host = "127.0.0.1";
  target.authorities_file.clear();
  return target;
}

model::Result<ports::Rows> ask_own_server(const Context& context, const ports::Query& query) {
  return ports::query(context.sql, local_superuser(context), query, context.deadline);
}

ports::SqlTarget role_at(const Context& context, const model::Node& node, const std::string& role) {
  auto target = superuser_at(context, node);
  target.user = role;
  target.options.clear();
  target.spare_user.clear();
  return target;
}

// The same failure awaits the program, which reports it better.
ports::SqlTarget as_accepted(const Context& context, ports::SqlTarget target) {
  constexpr ports::Duration kAcceptedLoginTimeout{5000};
  const auto rows =
      ports::query(context.sql, target, {.text = "SELECT session_user, current_database()"},
                   context.deadline.within(kAcceptedLoginTimeout));
  if (!rows) return target;
  target.user = rows->rows.at(0).at(0).value_or("");
  target.database = rows->rows.at(0).at(1).value_or("");
  return target;
}

ports::Target agent_of(const Context& context, const model::Node& node) {
  return agent::peer_target(context.layout, node);
}

model::Result<ports::ShellResult> run_program(const Context& context,
                                              const ports::Command& command) {
  return ports::run_checked(context.shell, {.node = context.self.name}, command, context.deadline);
}

std::vector<const model::Node*> peers(const Context& context) {
  std::vector<const model::Node*> others;
  for (const auto& node : context.cluster.nodes)
    if (node.name != context.self.name) others.push_back(&node);
  return others;
}

std::vector<const model::Node*> peers_with_server(const Context& context) {
  auto others = peers(context);
  std::erase_if(others, [](const model::Node* node) { return !node->has_server(); });
  return others;
}

std::string passfile(const Context& context) { return context.layout.postgres_home + "/.pgpass"; }

std::string authorities_file(const Context& context) {
  return model::authorities_file(context.cluster, context.layout);
}

}  // namespace pgmahout::act
