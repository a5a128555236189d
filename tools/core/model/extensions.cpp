#include "model/extensions.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "model/lower_case.hpp"

namespace pgmahout::model {

namespace {

struct KnownExtension {
  std::string_view name;
  std::string_view debian;  ///< its package, with {} for the major version; empty: none
  bool is_preloaded = false;
};

// TimescaleDB has two editions, so its package is the user's choice.
constexpr auto kKnownExtensions = std::to_array<KnownExtension>({
    {"hll", "postgresql-{}-hll"},
    {"hypopg", "postgresql-{}-hypopg"},
    {"pg_cron", "postgresql-{}-cron", true},
    {"pg_partman", "postgresql-{}-partman"},
    {"pg_repack", "postgresql-{}-repack"},
    {"pg_stat_statements", "", true},
    {"pgaudit", "postgresql-{}-pgaudit", true},
    {"pgrouting", "postgresql-{}-pgrouting"},
    {"plpython3u", "postgresql-plpython3-{}"},
    {"postgis", "postgresql-{}-postgis-3"},
    {"postgis_raster", "postgresql-{}-postgis-3"},
    {"postgis_topology", "postgresql-{}-postgis-3"},
    {"timescaledb", "", true},
    {"vector", "postgresql-{}-pgvector"},
});

KnownExtension known_extension(std::string_view name) {
  const auto found = std::ranges::find(kKnownExtensions, name, &KnownExtension::name);
  return found == kKnownExtensions.end() ? KnownExtension{} : *found;
}

// The server ignores the case of a parameter's name.
std::string spelling_in(const Parameters& settings, const std::string& name) {
  for (const auto& [given, value] : settings)
    if (lower_case(given) == name) return given;
  return name;
}

}  // namespace

std::vector<ExtensionPackage> extension_packages(const Cluster& cluster, const Node& node) {
  std::vector<ExtensionPackage> packages;
  if (node.os_family != OsFamily::debian || !node.has_server()) return packages;
  const int major = cluster.postgresql.version.major_number;
  for (const auto& extension : cluster.postgresql.extensions)
    if (const auto known = known_extension(extension.name); !known.debian.empty())
      packages.push_back(
          {fmt::format(fmt::runtime(known.debian), major),
           fmt::format("/usr/share/postgresql/{}/extension/{}.control", major, known.name)});
  return packages;
}

Parameters with_extensions(Parameters settings, const std::vector<Extension>& extensions) {
  for (const auto& [name, database] : extensions) {
    if (!needs_preloading(name)) continue;
    // It would store the passwords of CREATE ROLE.
    if (name == "pg_stat_statements")
      settings.try_emplace(spelling_in(settings, "pg_stat_statements.track_utility"), "off");
    auto& libraries = settings[spelling_in(settings, "shared_preload_libraries")];
    if (libraries.contains(name)) continue;
    libraries += (libraries.empty() ? "" : ",") + name;
    if (name != "pg_cron") continue;
    settings.try_emplace(spelling_in(settings, "cron.database_name"), database);
    // Otherwise each job logs in by TCP, and has no password for that.
    settings.try_emplace(spelling_in(settings, "cron.use_background_workers"), "on");
  }
  return settings;
}

bool needs_preloading(std::string_view extension) {
  return known_extension(extension).is_preloaded;
}

}  // namespace pgmahout::model
