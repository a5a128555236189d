#include "model/server_certificate.hpp"

#include <doctest/doctest.h>

#include "render/sample_cluster.hpp"

using namespace pgmahout;

namespace {

constexpr std::int64_t kToday = 1'800'000'000;
constexpr std::int64_t kYearOfSeconds = 365LL * 86400;

}  // namespace

TEST_CASE("a server's certificate names the node, its address and the virtual one") {
  auto cluster = pgmahout::test::sample_cluster();
  cluster.tls.names = {"db.example.com", "fd00::7"};
  const auto authority = model::new_authority("mine", kToday).value();
  const auto server =
      model::new_certificate(&authority, model::server_names(cluster, cluster.nodes[1]), kToday)
          .value();
  CHECK(model::names_missing(server.certificate,
                             {"postgres2", "10.0.0.182", "10.0.0.180", "localhost", "127.0.0.1",
                              "db.example.com", "fd00::7"})
            .empty());
  CHECK(model::names_missing(server.certificate, {"10.0.0.181", "postgres1"}) ==
        std::vector<std::string>{"10.0.0.181", "postgres1"});
}

TEST_CASE("a server is trusted by its authority's certificate alone, also among others") {
  const auto mine = model::new_authority("mine", kToday).value();
  const auto other = model::new_authority("mine", kToday).value();
  const auto server = model::new_certificate(&mine, {.names = {"n1"}}, kToday).value();
  CHECK(model::is_signed_by(server.certificate, mine.certificate));
  CHECK(model::is_signed_by(server.certificate, other.certificate + mine.certificate));
  CHECK_FALSE(model::is_signed_by(server.certificate, other.certificate));
  CHECK_FALSE(model::is_signed_by(server.certificate, ""));
  CHECK_FALSE(model::is_signed_by("", mine.certificate));
  CHECK(model::first_of(other.certificate + mine.certificate) == other.certificate);
}

TEST_CASE("a key fits its own certificate, and signs only with it") {
  const auto mine = model::new_authority("mine", kToday).value();
  const auto other = model::new_authority("mine", kToday).value();
  CHECK(model::fits(mine.certificate, mine.key));
  CHECK_FALSE(model::fits(mine.certificate, other.key));
  CHECK_FALSE(model::fits(mine.certificate, model::Secret("no key")));
  const model::CertificateAndKey mixed{mine.certificate, other.key};
  CHECK_FALSE(model::new_certificate(&mixed, {.names = {"n1"}}, kToday).has_value());
}

TEST_CASE("a certificate is valid from before today, for a host whose clock is behind") {
  const auto server = model::new_certificate(nullptr, {.names = {"n1"}}, kToday).value();
  const auto valid = model::validity_of(server.certificate).value();
  CHECK(valid.from < kToday - 7LL * 86400);
  CHECK(valid.until > kToday + 9 * kYearOfSeconds);
  CHECK_FALSE(model::validity_of("no certificate").has_value());
}
