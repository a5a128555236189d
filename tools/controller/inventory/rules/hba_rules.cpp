#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <functional>
#include <optional>

#include "controller/inventory/rules/rule_tables.hpp"
#include "model/lower_case.hpp"
#include "settings/address.hpp"
#include "settings/scalars.hpp"

namespace pgmahout::inventory::rules {

namespace {

using Words = std::span<const std::string_view>;

constexpr std::array<std::string_view, 1> kServerHba{"pgmahout_postgresql_hba"};
constexpr std::array<std::string_view, 2> kServerAndSettings{"pgmahout_postgresql_hba",
                                                             "pgmahout_postgresql_settings"};
constexpr std::array<std::string_view, 1> kPoolHba{"pgmahout_pool_hba"};
constexpr std::array<std::string_view, 2> kServerAndClientCa{"pgmahout_postgresql_hba",
                                                             "pgmahout_tls_client_ca"};
constexpr std::array<std::string_view, 2> kPoolNetworks{"pgmahout_pgpool_networks",
                                                        "pgmahout_haproxy"};
constexpr std::array<std::string_view, 1> kSessionCache{"pgmahout_pgpool_settings"};
constexpr std::array<std::string_view, 4> kSwitchedOn{"on", "true", "yes", "1"};

constexpr std::array<std::string_view, 6> kServerTypes{"local",     "host",       "hostssl",
                                                       "hostnossl", "hostgssenc", "hostnogssenc"};
constexpr std::array<std::string_view, 4> kPoolTypes{"local", "host", "hostssl", "hostnossl"};
constexpr std::array<std::string_view, 13> kServerMethods{
    "trust", "reject", "scram-sha-256", "md5",    "password", "gss", "sspi",
    "ident", "peer",   "ldap",          "radius", "cert",     "pam"};
constexpr std::array<std::string_view, 8> kPoolMethods{"trust",    "reject", "md5", "scram-sha-256",
                                                       "password", "cert",   "pam", "ldap"};

// Hides unknown text: a field may hold a whole pg_hba.conf line, with a password in its options.
std::string quoted(const std::string& word) {
  const bool known =
      std::ranges::contains(kServerTypes, word) || std::ranges::contains(kServerMethods, word);
  return known || settings::is_harmless(word) ? fmt::format("\"{}\"", word) : "(not shown)";
}

// The network that an address field names; nullopt for words, names and "all".
std::optional<settings::Network> network_of(const std::string& address) {
  if (const auto network = settings::parse_network(address)) return network;
  const auto host = settings::parse_address(address);
  return host ? std::optional(settings::Network{*host, host->bits()}) : std::nullopt;
}

bool is_name(const std::string& address) {
  return !address.empty() && std::ranges::all_of(address, [](char character) {
    const auto byte = static_cast<unsigned char>(character);
    return std::isalnum(byte) != 0 || character == '.' || character == '-' || character == '_';
  });
}

// Digits and dots, or colons: meant as an address, not as a host's name.
bool is_numeric(const std::string& address) {
  return address.find_first_not_of("0123456789./") == std::string::npos ||
         address.find(':') != std::string::npos || address.find('/') != std::string::npos;
}

std::string address_fault(const model::HbaRule& rule) {
  if (rule.type == "local")
    return rule.address.empty() ? "" : "is local and must not have an address";
  if (rule.address.empty()) return "needs an address";
  if (network_of(rule.address)) return "";
  if (is_numeric(rule.address) || !is_name(rule.address))
    return fmt::format("has the address {}, which is not valid", quoted(rule.address));
  return "";
}

std::string combination_fault(const model::HbaRule& rule) {
  if (rule.method == "peer" && rule.type != "local") return "uses peer, which is for local only";
  if (rule.method == "cert" && rule.type != "hostssl") return "uses cert, which needs hostssl";
  if ((rule.method == "ident" || rule.method == "gss" || rule.method == "sspi") &&
      rule.type == "local")
    return fmt::format("uses {}, which is not for local", rule.method);
  return "";
}

std::string fault_of(const model::HbaRule& rule, Words types, Words methods) {
  if (!std::ranges::contains(types, rule.type))
    return fmt::format("has the type {}, not one of {}", quoted(rule.type), fmt::join(types, ", "));
  if (!std::ranges::contains(methods, rule.method))
    return fmt::format("has the method {}, not one of {}", quoted(rule.method),
                       fmt::join(methods, ", "));
  const std::string address = address_fault(rule);
  return address.empty() ? combination_fault(rule) : address;
}

// No private network is this large, so the rule admits strangers.
bool is_everywhere(const model::HbaRule& rule) {
  if (rule.type == "local") return false;
  if (rule.address == "all") return true;
  const auto network = network_of(rule.address);
  return network && network->prefix < (network->base.v6 ? 16 : 8);
}

void check(const RuleContext& context, const std::vector<model::HbaRule>& rules, Words types,
           Words methods) {
  for (std::size_t index = 0; index < rules.size(); ++index) {
    const std::string fault = fault_of(rules[index], types, methods);
    if (!fault.empty())
      context.refuse(fmt::format("rule {} {}", index + 1, fault),
                     "a rule has type, database, user, address (not for local) and method");
  }
}

void check_trust(const RuleContext& context, const std::vector<model::HbaRule>& rules) {
  for (std::size_t index = 0; index < rules.size(); ++index)
    if (rules[index].method == "trust" && is_everywhere(rules[index]))
      context.refuse(fmt::format("rule {} lets everybody in from {} without a password", index + 1,
                                 rules[index].address),
                     "use scram-sha-256, or name the hosts that are trusted");
}

void server_rules_well_formed(const RuleContext& context) {
  check(context, context.cluster().postgresql.hba_rules, kServerTypes, kServerMethods);
}

// PostgreSQL and Pgpool-II have the same parameter.
bool has_ssl(const model::Cluster& cluster, const model::Parameters& settings) {
  const auto parameters = model::with_lower_case_names(settings);
  if (parameters.contains("ssl"))
    return std::ranges::contains(kSwitchedOn, model::lower_case(parameters.at("ssl")));
  return cluster.tls.mode != model::TlsMode::off;
}

void encrypted_rules_can_match(const RuleContext& context) {
  const auto& server = context.cluster().postgresql;
  if (has_ssl(context.cluster(), server.settings)) return;
  for (std::size_t index = 0; index < server.hba_rules.size(); ++index)
    if (server.hba_rules[index].type == "hostssl")
      context.refuse(fmt::format("rule {} is for encrypted connections, and ssl is off", index + 1),
                     "switch it on: pgmahout_tls: offered");
}

bool matches_a_node(const model::HbaRule& rule, const model::Cluster& cluster) {
  const auto network = network_of(rule.address);
  if (!network) return rule.address == "all" || rule.address == "samenet";
  return std::ranges::any_of(cluster.nodes, [&](const model::Node& node) {
    const auto address = settings::parse_address(node.address);
    return address && network->contains(*address);
  });
}

// The clients of Pgpool-II come from the nodes. The first rule for all of them decides, and an
// adopted server has our rule before the user's.
void pool_is_let_in(const RuleContext& context) {
  const auto& cluster = context.cluster();
  if (!cluster.adopt.empty() || has_ssl(cluster, cluster.pgpool.settings)) return;
  const auto& rules = cluster.postgresql.hba_rules;
  for (std::size_t index = 0; index < rules.size(); ++index) {
    const auto& rule = rules[index];
    const bool in_clear = rule.type == "hostnossl" || rule.type == "host";
    if (!in_clear || !matches_a_node(rule, cluster)) continue;
    if (rule.method != "reject") return;
    if (rule.type == "hostnossl" && rule.database == "all" && rule.user == "all")
      return context.refuse(
          fmt::format("rule {} rejects every client of Pgpool-II, whose ssl is off", index + 1),
          "switch it on with pgmahout_tls: offered, and without ssl in pgmahout_pgpool_settings");
  }
}

void pool_rules_well_formed(const RuleContext& context) {
  check(context, context.cluster().pgpool.hba_rules, kPoolTypes, kPoolMethods);
}
void server_trusts_few(const RuleContext& context) {
  check_trust(context, context.cluster().postgresql.hba_rules);
}
void pool_trusts_few(const RuleContext& context) {
  check_trust(context, context.cluster().pgpool.hba_rules);
}

void certificates_can_be_checked(const RuleContext& context) {
  const auto& cluster = context.cluster();
  if (!cluster.tls.client_authorities.empty() ||
      model::with_lower_case_names(cluster.postgresql.settings).contains("ssl_ca_file"))
    return;
  const auto& rules = cluster.postgresql.hba_rules;
  for (std::size_t index = 0; index < rules.size(); ++index)
    if (rules[index].method == "cert" || rules[index].options.contains("clientcert"))
      context.warn(fmt::format(
          "rule {} asks for a client's certificate, and admits nobody until pgmahout_tls_client_ca "
          "names the CA",
          index + 1));
}

void clients_have_a_port(const RuleContext& context) {
  if (context.cluster().pgpool.is_for_nodes_only && !context.cluster().proxy.wanted)
    context.refuse("none leaves clients no port that follows the primary",
                   "set pgmahout_haproxy: true, or name their networks");
}

void pool_asks_the_server(const RuleContext& context) {
  auto settings = model::with_lower_case_names(context.cluster().pgpool.settings);
  if (std::ranges::contains(kSwitchedOn, model::lower_case(settings["connection_cache"])))
    context.warn(
        "with connection_cache Pgpool-II reuses sessions, and so admits a role for a while after "
        "PostgreSQL has begun to refuse it");
}

constexpr std::array<Rule, 9> kHbaRules{{
    {"hba-well-formed",
     "Rules of pg_hba.conf have valid, compatible types, addresses and methods: PostgreSQL does "
     "not start with a bad line.",
     kServerHba, server_rules_well_formed},
    {"hba-encryption", "A hostssl rule needs ssl, or it never matches.", kServerAndSettings,
     encrypted_rules_can_match},
    {"hba-behind-pgpool", "A hostnossl rule that rejects everybody needs ssl in Pgpool-II too.",
     kServerHba, pool_is_let_in, model::Stack::pgpool},
    {"hba-client-certificates", "A rule that asks for a certificate has a CA to check it with.",
     kServerAndClientCa, certificates_can_be_checked},
    {"pool-or-proxy", "Clients can use Pgpool-II or HAProxy.", kPoolNetworks, clients_have_a_port,
     model::Stack::pgpool},
    {"pool-new-sessions", "Each client of Pgpool-II gets a new session, which PostgreSQL judges.",
     kSessionCache, pool_asks_the_server, model::Stack::pgpool},
    {"pool-hba-well-formed", "Rules of pool_hba.conf are valid for Pgpool-II.", kPoolHba,
     pool_rules_well_formed},
    {"hba-trusts-few", "No rule of pg_hba.conf trusts everybody from everywhere.", kServerHba,
     server_trusts_few},
    {"pool-hba-trusts-few", "No rule of pool_hba.conf trusts everybody from everywhere.", kPoolHba,
     pool_trusts_few},
}};

}  // namespace

std::span<const Rule> hba_rules() { return kHbaRules; }

}  // namespace pgmahout::inventory::rules
