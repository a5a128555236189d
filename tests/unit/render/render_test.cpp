#include "render/render.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <set>

#include "model/expectation.hpp"
#include "render/kernel.hpp"
#include "render/sample_cluster.hpp"

using namespace pgmahout;

namespace {

std::vector<render::RenderedFile> files_of(const model::Cluster& cluster, std::size_t node = 0) {
  auto files = render::render_host(cluster, cluster.nodes.at(node));
  if (!files) FAIL(to_string(files.error()));
  return *files;
}

}  // namespace

TEST_CASE("the same cluster gives the same bytes") {
  CHECK(files_of(test::sample_cluster()) == files_of(test::sample_cluster()));
}

TEST_CASE("Patroni's keys follow from the vault, differ by node, and lie in secret files only") {
  auto cluster = test::sample_cluster();
  cluster.stack = model::Stack::patroni;
  const auto content = [&](std::size_t node, const char* name) {
    for (const auto& file : files_of(cluster, node))
      if (file.destination.ends_with(name)) return file.content;
    return std::string();
  };
  CHECK(files_of(cluster) == files_of(cluster));
  CHECK(content(0, "/member.pem") != content(1, "/member.pem"));
  CHECK(content(0, "/members.crt") == content(1, "/members.crt"));
  CHECK(content(0, "/pgpool.conf").empty());
  for (const auto& file : files_of(cluster))
    if (file.content.contains("PRIVATE KEY")) CHECK((file.secret && file.mode.ends_with("0")));
  const auto before = content(0, "/members.crt");
  cluster.pgpool.password_key = model::Secret("another key");
  CHECK(content(0, "/members.crt") != before);
}

TEST_CASE("the kernel settings follow the profile") {
  auto cluster = test::sample_cluster();
  for (const auto profile : {model::FailoverProfile::fast, model::FailoverProfile::safe}) {
    cluster.failover_profile = profile;
    const auto file = files_of(cluster).front();
    CHECK(file.destination == "/etc/sysctl.d/61-pgmahout-network.conf");
    CHECK(file.on_change == render::OnChange::load_network);
    const auto parameters = render::kernel_parameters(cluster);
    CHECK(parameters.at(model::kTcpRetries) ==
          (profile == model::FailoverProfile::fast ? "4" : "6"));
    for (const auto& [name, value] : parameters)
      CHECK(file.content.find("\n" + name + " = " + value + "\n") != std::string::npos);
  }
}

TEST_CASE("no file is rendered twice, every one has a whole path, a mode and an end of line") {
  std::set<std::string> seen;
  for (const auto& file : files_of(test::sample_cluster())) {
    CAPTURE(file.destination);
    CHECK(seen.insert(file.destination).second);
    CHECK(file.destination.starts_with("/"));
    CHECK(file.mode.size() == 4);
    CHECK(file.content.ends_with("\n"));
    CHECK(file.content.find("{{") == std::string::npos);
  }
}

TEST_CASE("PgBouncer is refused beside TLS settings that leave it without a certificate") {
  for (const char* name : {"ssl", "ssl_cert_file", "SSL_Key_File"}) {
    CAPTURE(name);
    auto cluster = test::sample_cluster();
    cluster.stack = model::Stack::patroni;
    cluster.postgresql.settings[name] = "on";
    CHECK(render::render_host(cluster, cluster.nodes.at(0)).has_value());

    cluster.pooler.wanted = true;
    const auto refused = render::render_host(cluster, cluster.nodes.at(0));
    REQUIRE_FALSE(refused.has_value());
    CHECK(to_string(refused.error()).contains("PgBouncer has no certificate"));

    cluster.tls.mode = model::TlsMode::off;
    CHECK(render::render_host(cluster, cluster.nodes.at(0)).has_value());
  }
}
