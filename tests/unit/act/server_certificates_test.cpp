#include "controller/act/server_certificates.hpp"

#include <doctest/doctest.h>

#include "model/server_certificate.hpp"
#include "render/sample_cluster.hpp"

using namespace pgmahout;

namespace {

constexpr std::int64_t kNow = 1'800'000'000;
constexpr std::int64_t kOneYear = 365LL * 86400;

std::vector<std::string> renewed(const model::Cluster& cluster, std::int64_t now = kNow) {
  std::vector<render::RenderedHost> hosts{{&cluster.nodes.front(), {}}};
  REQUIRE(act::renew_certificates(cluster, hosts, now).has_value());
  std::vector<std::string> destinations;
  for (const auto& file : hosts.front().files) destinations.push_back(file.destination);
  return destinations;
}

// Its first node has valid certificates.
model::Cluster certified() {
  auto cluster = test::sample_cluster();
  const auto authority = model::new_authority("mine", kNow).value();
  cluster.tls.authorities = authority.certificate;
  cluster.tls.authority_key = authority.key;
  auto& node = cluster.nodes.front();
  node.postgresql_certificate =
      model::new_certificate(&authority, model::server_names(cluster, node), kNow)->certificate;
  node.pgpool_certificate = node.postgresql_certificate;
  return cluster;
}

const std::string kOfPostgresql = "/etc/pgmahout/tls/postgresql.pem";
const std::string kOfPgpool = "/etc/pgmahout/tls/pgpool.pem";
const std::vector<std::string> kBoth{kOfPostgresql, kOfPgpool};

}  // namespace

TEST_CASE("a valid certificate is left alone") { CHECK(renewed(certified()).empty()); }

TEST_CASE("a server without a certificate gets one") {
  auto cluster = certified();
  cluster.nodes.front().pgpool_certificate.clear();
  CHECK(renewed(cluster) == std::vector{kOfPgpool});
  CHECK(renewed(test::sample_cluster()) == kBoth);
}

TEST_CASE("a certificate is renewed when a third of its time is left") {
  CHECK(renewed(certified(), kNow + 6 * kOneYear).empty());
  CHECK(renewed(certified(), kNow + 7 * kOneYear) == kBoth);
}

TEST_CASE("a changed virtual IP or name requires a new certificate") {
  auto cluster = certified();
  cluster.vip = "10.0.0.179";
  CHECK(renewed(cluster) == kBoth);
  cluster = certified();
  cluster.tls.names = {"db.example.com"};
  CHECK(renewed(cluster) == kBoth);
}

TEST_CASE("a new authority signs new certificates while the old one is still trusted") {
  auto cluster = certified();
  const auto next = model::new_authority("next", kNow).value();
  cluster.tls.authorities = next.certificate + cluster.tls.authorities;
  cluster.tls.authority_key = next.key;
  CHECK(renewed(cluster) == kBoth);
}

TEST_CASE("a certificate that the user supplies or has disabled is not replaced") {
  auto cluster = test::sample_cluster();
  cluster.postgresql.settings = {{"SSL_cert_file", "/etc/ssl/mine.pem"}};
  CHECK(renewed(cluster) == std::vector{kOfPgpool});
  cluster.nodes.front().given_certificate = "given";
  CHECK(renewed(cluster).empty());
  cluster = test::sample_cluster();
  cluster.tls.mode = model::TlsMode::off;
  CHECK(renewed(cluster).empty());
}
