#include "render/tls_files.hpp"

#include <algorithm>
#include <array>

#include "model/lower_case.hpp"
#include "model/stack.hpp"

namespace pgmahout::render {

namespace {

constexpr const char* kClientAuthoritiesFile = "/client-ca.crt";

// All or nothing: with the user's certificate and our key the server would not start.
bool user_configures_tls(const model::Parameters& settings) {
  constexpr std::array<std::string_view, 5> kTheirs{"ssl", "ssl_cert_file", "ssl_key_file",
                                                    "ssl_cert", "ssl_key"};
  return std::ranges::any_of(settings, [&](const auto& setting) {
    return std::ranges::contains(kTheirs, model::lower_case(setting.first));
  });
}

// One file, so that a server never reads a key and a certificate that do not match.
std::string as_one_file(const model::CertificateAndKey& server) {
  const std::string between = server.certificate.ends_with('\n') ? "" : "\n";
  return server.certificate + between + server.key.reveal();
}

}  // namespace

bool postgresql_has_our_certificate(const model::Cluster& cluster) {
  return cluster.tls.mode != model::TlsMode::off &&
         !user_configures_tls(cluster.postgresql.settings);
}

bool pgpool_has_our_certificate(const model::Cluster& cluster) {
  return model::traits_of(cluster).has_pools && cluster.tls.mode != model::TlsMode::off &&
         !user_configures_tls(cluster.pgpool.settings);
}

Section postgresql_tls(const Subject& subject) {
  Section section{.title = "Encryption", .note = "", .parameters = {}};
  if (!subject.cluster.tls.client_authorities.empty())
    section.parameters = {{"ssl_ca_file", subject.layout.tls + kClientAuthoritiesFile}};
  if (!postgresql_has_our_certificate(subject.cluster)) return section;
  const std::string file = subject.layout.tls + model::kPostgresqlCertificateFile;
  section.parameters.insert(section.parameters.begin(),
                            {{"ssl", "on"}, {"ssl_cert_file", file}, {"ssl_key_file", file}});
  return section;
}

// No ssl_ca_cert: Pgpool-II continues unencrypted if a server declines TLS, so verifying the
// certificate would not stop a man in the middle.
Section pgpool_tls(const Subject& subject) {
  Section section{.title = "Encryption",
                  .note = "With clients and, where these offer it, with the servers.",
                  .parameters = {}};
  if (!pgpool_has_our_certificate(subject.cluster)) return section;
  const std::string file = subject.layout.tls + model::kPgpoolCertificateFile;
  section.parameters = {{"ssl", "on"}, {"ssl_cert", file}, {"ssl_key", file}};
  return section;
}

RenderedFile postgresql_certificate(const model::Layout& layout,
                                    const model::CertificateAndKey& server) {
  return {.stage = Stage::postgresql,
          .destination = layout.tls + model::kPostgresqlCertificateFile,
          .group = "postgres",
          .mode = "0640",
          .content = as_one_file(server),
          .secret = true,
          .on_change = OnChange::reload_postgresql};
}

RenderedFile pgpool_certificate(const model::Layout& layout,
                                const model::CertificateAndKey& server) {
  return {.stage = Stage::pgpool,
          .destination = layout.tls + model::kPgpoolCertificateFile,
          .group = layout.pgpool_conf_group,
          .mode = "0640",
          .content = as_one_file(server),
          .secret = true,
          .on_change = OnChange::restart_pgpool};
}

Files certificates(const Subject& subject) {
  const auto& [cluster, node, layout] = subject;
  std::vector<RenderedFile> files;
  if (cluster.tls.mode != model::TlsMode::off && !cluster.tls.authorities.empty())
    files.push_back({.stage = Stage::node,
                     .destination = layout.tls + model::kAuthoritiesFile,
                     .content = cluster.tls.authorities});
  if (cluster.other_site.is_verified)
    files.push_back({.stage = Stage::node,
                     .destination = layout.tls + model::kOtherSiteAuthoritiesFile,
                     .content = cluster.other_site.authorities});
  if (!cluster.tls.client_authorities.empty() && node.has_server())
    files.push_back({.stage = Stage::postgresql,
                     .destination = layout.tls + kClientAuthoritiesFile,
                     .content = cluster.tls.client_authorities,
                     .on_change = OnChange::reload_postgresql});
  if (node.given_certificate.empty()) return files;
  const model::CertificateAndKey given{node.given_certificate, node.given_key};
  if (postgresql_has_our_certificate(cluster))
    files.push_back(postgresql_certificate(layout, given));
  if (pgpool_has_our_certificate(cluster)) files.push_back(pgpool_certificate(layout, given));
  return files;
}

}  // namespace pgmahout::render
