#include <fmt/format.h>

#include "model/commit_guard_names.hpp"
#include "render/proxied_access.hpp"
#include "render/quote.hpp"
#include "render/subject.hpp"
#include "render/tls_files.hpp"
#include "settings/derived.hpp"

namespace pgmahout::render {

namespace {

// PostgreSQL sees only HAProxy, so PgBouncer itself must judge a client's address and encryption.
model::Result<std::string> pooler_rules(const model::Cluster& cluster) {
  HbaBlock lookup{
      .title =
          "The role that looks passwords up is for the nodes' probes, and the console for nobody",
      .lines = {}};
  for (const auto& node : cluster_addresses(cluster))
    lookup.lines.push_back({"host", "postgres", model::kPoolerRole, node, "scram-sha-256", ""});
  for (const char* role : {model::kPoolerRole, "pgbouncer"})
    for (const char* everybody : {"0.0.0.0/0", "::/0"})
      lookup.lines.push_back({"host", "all", role, everybody, "reject", ""});
  auto sources = cluster_addresses(cluster);
  sources.insert(sources.end(), loopback_addresses().begin(), loopback_addresses().end());
  auto nodes = with_hashed_roles(by_password(sources), cluster);
  const auto server = rules_for_clients(cluster);
  if (!nodes || !server) return std::unexpected(nodes ? server.error() : nodes.error());
  nodes->title = "The nodes";
  const auto clients = at_pooler(cluster, access_list(*server));
  if (!clients) return std::unexpected(clients.error());
  return fill("pgbouncer_hba.conf",
              hba_data(encrypted({lookup, *nodes, clients_of_pool(*clients)}, cluster)));
}

// PgBouncer sets these for each client. It learns of them from the server's reports.
std::string tracked_parameters(const model::Cluster& cluster) {
  constexpr int kReportsReadOnly = 14;
  constexpr int kReportsSearchPath = 18;
  std::string names =
      "application_name client_encoding DateStyle TimeZone standard_conforming_strings";
  if (cluster.pooler.version >= model::Version{1, 20, 0}) names += " IntervalStyle";
  if (cluster.pooler.version < model::Version{1, 26, 0}) return names;
  const int server = cluster.postgresql.version.major_number;
  if (server >= kReportsReadOnly) names += " default_transaction_read_only";
  return server >= kReportsSearchPath ? names + " search_path" : names;
}

TemplateData pooler_data(const Subject& subject) {
  const auto& [cluster, node, layout] = subject;
  TemplateData data;
  data.set("etc", layout.etc);
  data.set("port", std::to_string(cluster.pooler.port));
  data.set("write_port", std::to_string(cluster.proxy.write_port));
  data.set("socket", layout.pooler_socket);
  data.set("role", model::kPoolerRole);
  data.set("pooled", model::commit_guard::kPooled);
  data.set("tracked", tracked_parameters(cluster));
  data.set("pool_size", std::to_string(settings::pooler_pool_size(cluster)));
  data.set("sessions_of_role", std::to_string(settings::pooler_sessions_of_role(cluster)));
  data.set("shares_sessions", cluster.pooler.shares_sessions);
  data.set("lookup_sessions", std::to_string(settings::kSharedLookupSessions));
  data.set("encrypts", cluster.tls.mode != model::TlsMode::off);
  data.set("verifies", cluster.tls.mode == model::TlsMode::required);
  data.set("certificate", layout.tls + model::kPostgresqlCertificateFile);
  data.set("authorities", layout.tls + model::kAuthoritiesFile);
  data.set("name", layout.pooler_service);
  data.set("program", layout.pgbouncer_command);
  data.set("proxy_service", layout.proxy_service);
  data.set("guard_service", layout.guard_service);
  data.set("guard", layout.libexec + "/guard");
  data.set("server_socket", layout.postgresql_socket);
  data.set("home", layout.postgres_home);
  return data;
}

}  // namespace

Files pooler(const Subject& subject) {
  const auto& [cluster, node, layout] = subject;
  if (!cluster.pooler.wanted) return std::vector<RenderedFile>{};
  if (cluster.tls.mode != model::TlsMode::off && !postgresql_has_our_certificate(cluster))
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::invalid,
        .what = "PgBouncer has no certificate, because pgmahout_postgresql_settings configures TLS",
        .hint = "give the certificate as pgmahout_tls_certificate instead"});
  const auto rules = pooler_rules(cluster);
  if (!rules) return std::unexpected(rules.error());
  const auto data_directory = quote_systemd_value("-" + cluster.postgresql.data_directory);
  if (!data_directory) return std::unexpected(data_directory.error());
  auto data = pooler_data(subject);
  data.set("data_directory", *data_directory);
  const auto password = settings::derived_pooler_password(cluster);
  return std::vector{
      // Same stage as .pgpass, from which the server gets this password. PgBouncer reads it only
      // at a reload, which the roles passwords and pgbouncer order.
      RenderedFile{.stage = Stage::node,
                   .destination = layout.etc + "/pgbouncer_login",
                   .group = "postgres",
                   .mode = "0640",
                   .content = fmt::format("\"{}\" \"{}\"\n", model::kPoolerRole, password.reveal()),
                   .secret = true},
      RenderedFile{.stage = Stage::pooler,
                   .destination = layout.etc + "/pgbouncer.ini",
                   .content = fill("pgbouncer.ini", data),
                   .on_change = OnChange::reload_pooler},
      RenderedFile{.stage = Stage::pooler,
                   .destination = layout.etc + "/pgbouncer.ini.rendered",
                   .content = fill("pgbouncer.ini", data),
                   .on_change = OnChange::reload_pooler},
      RenderedFile{.stage = Stage::pooler,
                   .destination = layout.etc + "/pgbouncer_hba.conf",
                   .content = *rules,
                   .on_change = OnChange::reload_pooler},
      RenderedFile{.stage = Stage::pooler,
                   .destination = "/etc/systemd/system/" + layout.pooler_service + ".service",
                   .content = fill("pooler.service", data),
                   .on_change = OnChange::restart_pooler}};
}

}  // namespace pgmahout::render
