#include "node/act/replication/conninfo.hpp"

#include <fmt/format.h>

#include "model/logical_slots.hpp"
#include "ports/agent/client.hpp"

namespace pgmahout::act {

namespace {

std::string patience_of(const Context& context) {
  constexpr int kConnectSeconds = 5;
  return fmt::format(
      "connect_timeout={} keepalives=1 keepalives_idle=5 keepalives_interval=2 keepalives_count=3 "
      "tcp_user_timeout=10000",
      kConnectSeconds * context.cluster.slowness);
}

// Until every server has a certificate, libpq's default applies: encrypted if the server supports
// it.
std::string verified(const Context& context, const model::Node& server) {
  const auto target = superuser_at(context, server);
  if (target.authorities_file.empty()) return "";
  return fmt::format(" sslmode=verify-{} sslrootcert={}", target.checks_name ? "full" : "ca",
                     conninfo_value(target.authorities_file));
}

}  // namespace

std::string conninfo_value(const std::string& text) {
  std::string quoted = "'";
  for (const char c : text) {
    if (c == '\'' || c == '\\') quoted += '\\';
    quoted += c;
  }
  return quoted + "'";
}

std::string primary_conninfo(const Context& context, const model::Node& primary) {
  return primary_conninfo_of(context, context.self, primary);
}

std::string primary_conninfo_of(const Context& context, const model::Node& standby,
                                const model::Node& primary) {
  const std::string home = standby.id == context.self.id
                               ? context.layout.postgres_home
                               : model::layout_of(context.cluster, standby).postgres_home;
  const bool copies_slots = model::slot_copier(context.cluster) == model::SlotCopier::postgresql;
  return fmt::format("host={} port={} user={} passfile={} application_name={} {}",
                     conninfo_value(primary.address), context.cluster.postgresql.port,
                     conninfo_value(context.cluster.postgresql.replication_user),
                     conninfo_value(home + "/.pgpass"), conninfo_value(standby.name),
                     patience_of(context)) +
         verified(context, primary) + (copies_slots ? " dbname=postgres" : "");
}

// The user timeout outlasts the kernel's tcp_retries2 and the keepalives, on both sides. The local
// disk may stall for longer than wal_sender_timeout.
std::string conninfo_for_long_work(const Context& context, const model::Node& primary,
                                   std::string_view name) {
  return primary_conninfo(context, primary) +
         fmt::format(
             " application_name={1} tcp_user_timeout={0}"
             " options='-c wal_sender_timeout=0 -c tcp_user_timeout={0}'",
             agent::kLongestBreak.count(), name);
}

std::string superuser_conninfo(const Context& context, const model::Node& primary) {
  const auto target = as_accepted(context, superuser_at(context, primary));
  return fmt::format("host={} port={} user={} dbname={} passfile={} {}",
                     conninfo_value(target.host), target.port, conninfo_value(target.user),
                     conninfo_value(target.database), conninfo_value(target.passfile),
                     patience_of(context)) +
         verified(context, primary) +
         fmt::format(" application_name={} tcp_user_timeout={}", kRewindName,
                     agent::kLongestBreak.count());
}

}  // namespace pgmahout::act
