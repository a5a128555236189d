#include "model/extensions.hpp"

#include <doctest/doctest.h>

using namespace pgmahout::model;

TEST_CASE("an extension's library joins those that the user preloads") {
  const std::vector<Extension> wanted{{"vector", "app"}, {"pg_cron", "app"}};
  CHECK(with_extensions({{"Shared_Preload_Libraries", "auto_explain"}}, wanted) ==
        Parameters{{"Shared_Preload_Libraries", "auto_explain,pg_cron"},
                   {"cron.database_name", "app"},
                   {"cron.use_background_workers", "on"}});
  const Parameters own{{"shared_preload_libraries", "pg_cron"}};
  CHECK(with_extensions(own, wanted) == own);
  CHECK(with_extensions({}, {{"vector", "app"}}).empty());
}

TEST_CASE("an extension's package is that of the cluster's major version") {
  Cluster cluster;
  cluster.postgresql.version.major_number = 17;
  cluster.postgresql.extensions = {{"citext", "app"}, {"vector", "app"}};
  const auto packages = extension_packages(cluster, {.os_family = OsFamily::debian});
  REQUIRE(packages.size() == 1);
  CHECK(packages.front().name == "postgresql-17-pgvector");
  CHECK(extension_packages(cluster, {.witness = true}).empty());
}
