#include "controller/act/server_certificates.hpp"

#include "model/server_certificate.hpp"
#include "render/tls_files.hpp"

namespace pgmahout::act {

namespace {

bool serves(const std::string& certificate, const model::Cluster& cluster, const model::Node& node,
            std::int64_t now) {
  const auto valid = model::validity_of(certificate);
  if (!valid || now < valid->from || valid->until - now < (valid->until - valid->from) / 3)
    return false;
  const auto& tls = cluster.tls;
  // Only the first CA counts: the others are being phased out.
  if (!tls.authority_key.empty() &&
      !model::is_signed_by(certificate, model::first_of(tls.authorities)))
    return false;
  return model::names_missing(certificate, model::server_names(cluster, node).names).empty();
}

}  // namespace

model::Result<void> renew_certificates(const model::Cluster& cluster,
                                       std::vector<render::RenderedHost>& hosts, std::int64_t now) {
  const auto& tls = cluster.tls;
  const model::CertificateAndKey authority{tls.authorities, tls.authority_key};
  for (auto& [node, files] : hosts) {
    if (!node->given_certificate.empty()) continue;
    const bool for_postgresql = render::postgresql_has_our_certificate(cluster) &&
                                !serves(node->postgresql_certificate, cluster, *node, now);
    const bool for_pgpool = render::pgpool_has_our_certificate(cluster) &&
                            !serves(node->pgpool_certificate, cluster, *node, now);
    if (!for_postgresql && !for_pgpool) continue;
    const auto server = model::new_certificate(tls.authority_key.empty() ? nullptr : &authority,
                                               model::server_names(cluster, *node), now);
    if (!server) return std::unexpected(server.error());
    const auto layout = model::layout_of(cluster, *node);
    if (for_postgresql) files.push_back(render::postgresql_certificate(layout, *server));
    if (for_pgpool) files.push_back(render::pgpool_certificate(layout, *server));
  }
  return {};
}

}  // namespace pgmahout::act
