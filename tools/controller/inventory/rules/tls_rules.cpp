#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <ctime>

#include "controller/inventory/rules/rule_tables.hpp"
#include "model/entrance.hpp"
#include "model/lower_case.hpp"
#include "model/server_certificate.hpp"

namespace pgmahout::inventory::rules {

namespace {

constexpr std::array<std::string_view, 3> kAuthority{"pgmahout_tls_ca", "pgmahout_tls_ca_key",
                                                     "pgmahout_tls"};
constexpr std::array<std::string_view, 3> kGiven{"pgmahout_tls_certificate", "pgmahout_tls_key",
                                                 "pgmahout_tls_ca"};
constexpr std::array<std::string_view, 3> kRequired{"pgmahout_tls", "pgmahout_tls_ca",
                                                    "pgmahout_postgresql_settings"};

bool is_required(const model::Cluster& cluster) {
  return cluster.tls.mode == model::TlsMode::required;
}

void authority_signs(const RuleContext& context) {
  const auto& tls = context.cluster().tls;
  if (tls.authorities.empty()) {
    if (!tls.authority_key.empty())
      context.refuse("the CA's key is set, but its certificate is not",
                     "set pgmahout_tls_ca as well");
    return;
  }
  if (!model::validity_of(tls.authorities))
    return context.refuse("this is not a certificate", "give it as PEM, whole and without changes");
  if (!tls.authority_key.empty() && !model::fits(tls.authorities, tls.authority_key))
    context.refuse("pgmahout_tls_ca_key is not the key of its first certificate",
                   "put the signing CA first");
}

void given_certificates_serve(const RuleContext& context) {
  const auto& cluster = context.cluster();
  const std::int64_t now = std::time(nullptr);
  for (const auto& node : cluster.nodes) {
    if (node.given_certificate.empty() && node.given_key.empty()) continue;
    const auto valid = model::validity_of(node.given_certificate);
    auto names = model::entrance_hosts(cluster);
    if (!std::ranges::contains(names, node.address)) names.insert(names.begin(), node.address);
    const auto missing = model::names_missing(node.given_certificate, names);
    if (!valid)
      context.refuse(node, valid.error().what, valid.error().hint);
    else if (!model::fits(node.given_certificate, node.given_key))
      context.refuse(node, "pgmahout_tls_key is not its key, or has a passphrase",
                     "give the key that it was made for, without a passphrase");
    else if (valid->until <= now || valid->from > now)
      context.refuse(node, valid->from > now ? "it is not valid yet" : "it has expired",
                     "give one that is valid today");
    else if (!model::is_signed_by(node.given_certificate, cluster.tls.authorities))
      context.refuse(
          node, "none of the authorities in pgmahout_tls_ca has signed it",
          "add its CA there, and append any intermediate certificates to the node's certificate");
    else if (!missing.empty())
      context.refuse(node, fmt::format("it does not name {}", fmt::join(missing, " and ")),
                     "any node may hold the virtual address: list both addresses as subject "
                     "alternative names");
  }
}

// Each of these cases would immediately stop the nodes from connecting to each other.
void required_can_be(const RuleContext& context) {
  const auto& cluster = context.cluster();
  if (!is_required(cluster)) return;
  for (const auto& [name, value] : cluster.postgresql.settings) {
    const std::string plain = model::lower_case(name);
    if (plain == "ssl" || plain == "ssl_cert_file" || plain == "ssl_key_file")
      return context.refuse(
          fmt::format("required cannot be combined with {} in pgmahout_postgresql_settings", name),
          "give the certificate with pgmahout_tls_certificate and pgmahout_tls_key instead");
  }
  if (cluster.tls.authorities.empty())
    return context.refuse(
        "required needs a certificate authority, so that the nodes can verify each other",
        "pgmahout passwords --new creates one; until then use offered");
  // An adopted server gets its certificate before any node connects, and its standbys when they
  // restart.
  const bool is_being_adopted =
      !cluster.adopt.empty() && std::ranges::all_of(cluster.nodes, [](const model::Node& node) {
        return node.pgpool_certificate.empty();
      });
  for (const auto& node : cluster.nodes) {
    if (cluster.tls.authority_key.empty() && node.given_certificate.empty())
      return context.refuse("there is no CA key to sign the certificate of " + node.name,
                            "set pgmahout_tls_ca_key, or pgmahout_tls_certificate for each host");
    if (node.in_use && (!is_being_adopted || node.name == cluster.adopt) &&
        !model::is_signed_by(node.postgresql_certificate, cluster.tls.authorities))
      return context.refuse(
          fmt::format("the server on {} has no certificate of the authority yet", node.name),
          "run site.yml once with -e pgmahout_tls=offered, which installs it, then without");
  }
}

constexpr std::array<Rule, 3> kTlsRules{{
    {"tls-authority", "The authority has a certificate, and the key that belongs to it.",
     kAuthority, authority_signs},
    {"tls-given-certificates",
     "A supplied certificate is valid, has its key, names the node and the virtual address, "
     "and a trusted authority has signed it.",
     kGiven, given_certificates_serve},
    {"tls-required",
     "TLS is required only once every server has a certificate that the others trust.", kRequired,
     required_can_be},
}};

}  // namespace

std::span<const Rule> tls_rules() { return kTlsRules; }

}  // namespace pgmahout::inventory::rules
