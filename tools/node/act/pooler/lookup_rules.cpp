#include "node/act/pooler/lookup_rules.hpp"

#include <fmt/format.h>

#include "ports/sql.hpp"
#include "render/proxied_access.hpp"

namespace pgmahout::act {

namespace {

std::string without_quotes(std::string_view token) {
  if (!token.starts_with('"')) return std::string(token);
  std::string name;
  for (std::size_t at = 1; at + 1 < token.size(); at += token[at] == '"' ? 2U : 1U)
    name += token[at];
  return name;
}

std::string is_member_of(const std::string& group) {
  return fmt::format("pg_has_role(asked.oid, to_regrole(quote_ident({})), 'MEMBER')", group);
}

// A file or a regular expression may match anything.
bool is_left_to_server(const render::AccessField& field) {
  return field.text.starts_with('@') || without_quotes(field.text).starts_with('/');
}

std::string field_matches(const render::AccessField& field, const char* column) {
  if (field.is_all() || is_left_to_server(field)) return "true";
  if (!field.is_pattern)
    return fmt::format("{} = {}", column, ports::sql_literal(without_quotes(field.text)));
  if (field.text.starts_with('+'))
    return is_member_of(ports::sql_literal(without_quotes(field.text.substr(1))));
  return field.text == "sameuser" ? "here.datname = asked.rolname" : is_member_of("here.datname");
}

std::string is_left_out(const model::Pooler& pooler) {
  if (pooler.admits_all) return "false";
  std::string names = "''";
  for (const auto& name : pooler.users) names += ", " + ports::sql_literal(name);
  return "asked.rolname NOT IN (" + names + ")";
}

}  // namespace

// The rules are copied, because pg_hba.conf may be unreadable while the server goes on without it.
std::string passes_access_rules(const model::Cluster& cluster) {
  const auto server = render::rules_for_clients(cluster);
  if (!server) return "NOT (" + is_left_out(cluster.pooler) + ")";
  const unsigned way = cluster.tls.mode == model::TlsMode::off ? render::kInClear : render::kByTls;
  std::string cases = "CASE WHEN " + is_left_out(cluster.pooler) + " THEN false";
  for (const auto& rule : render::behind_proxy(cluster, render::access_list(*server)).rules)
    if ((rule.ways & way) != 0)
      cases += fmt::format(" WHEN {} AND {} THEN {}", field_matches(rule.database, "here.datname"),
                           field_matches(rule.user, "asked.rolname"),
                           rule.asks_only_for_password() || is_left_to_server(rule.database) ||
                               is_left_to_server(rule.user));
  return cases + " END";
}

}  // namespace pgmahout::act
