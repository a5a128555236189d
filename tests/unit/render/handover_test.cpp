#include <doctest/doctest.h>

#include <algorithm>

#include "render/render.hpp"
#include "sample_cluster.hpp"

using namespace pgmahout;

TEST_CASE("switching the kernel's handover off replaces its rules with an empty table") {
  auto cluster = test::sample_cluster();
  cluster.proxy.wanted = true;
  const auto rules = [&] {
    const auto files = render::render_host(cluster, cluster.nodes.front()).value();
    const auto file =
        std::ranges::find(files, "/etc/pgmahout/handover.nft", &render::RenderedFile::destination);
    REQUIRE(file != files.end());
    return *file;
  };
  CHECK(rules().content.contains("ip saddr set 127.0.0.2"));
  CHECK(rules().validate.contains("nft --check"));
  cluster.proxy.kernel_handover = false;
  CHECK(rules().content.contains("\ndelete table ip pgmahout_handover\n"));
  CHECK_FALSE(rules().content.contains("chain"));
  CHECK(rules().validate.empty());  // the host may have no nftables
}
