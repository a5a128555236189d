#include "render/render.hpp"

#include <algorithm>
#include <array>

#include "render/follower_files.hpp"
#include "render/subject.hpp"

namespace pgmahout::render {

namespace {

struct Builder {
  Files (*build)(const Subject&);
  model::OnlyFor only = std::nullopt;
  bool needs_server = false;
};

constexpr Builder of_server(Files (*build)(const Subject&), model::OnlyFor only = std::nullopt) {
  return {build, only, true};
}

constexpr auto kBuilders = std::to_array<Builder>({
    {network_conf},
    {certificates},
    {description},
    {known_hosts},
    {pgpass_file},
    {pcppass_file, model::Stack::pgpool},
    {sudoers},
    {drop_ins, model::Stack::pgpool},
    {guard_units},
    of_server(wal_scripts),
    of_server(follower_files),
    of_server(postgresql_service),
    of_server(postgresql_conf),
    of_server(pg_hba),
    {pcp_conf, model::Stack::pgpool},
    {pgpool_conf, model::Stack::pgpool},
    {pool_hba, model::Stack::pgpool},
    {pool_passwd, model::Stack::pgpool},
    of_server(recovery_scripts, model::Stack::pgpool),
    {patroni, model::Stack::patroni},
    {apt_preferences},
    {proxy},
    {pooler},
    of_server(backup),
    {monitoring},
});

}  // namespace

std::string_view to_string(Stage stage) {
  constexpr std::array<std::string_view, 10> names{"system",   "node",  "postgresql", "pgpool",
                                                   "recovery", "proxy", "backup",     "monitoring",
                                                   "etcd",     "pooler"};
  return names.at(static_cast<std::size_t>(stage));
}

std::string_view to_string(OnChange on_change) {
  constexpr std::array<std::string_view, 14> names{"none",
                                                   "reload_postgresql",
                                                   "reload_pgpool",
                                                   "restart_pgpool",
                                                   "daemon_reload",
                                                   "restart_guard",
                                                   "load_network",
                                                   "reload_proxy",
                                                   "prepare_backups",
                                                   "restart_monitoring",
                                                   "reload_monitoring",
                                                   "restart_etcd",
                                                   "reload_pooler",
                                                   "restart_pooler"};
  return names.at(static_cast<std::size_t>(on_change));
}

Files render_host(const model::Cluster& cluster, const model::Node& node) {
  return render_host(cluster, node, model::layout_of(cluster, node));
}

Files render_host(const model::Cluster& cluster, const model::Node& node,
                  const model::Layout& layout) {
  const Subject subject{cluster, node, layout};
  std::vector<RenderedFile> all;
  for (const auto& [build, only, needs_server] : kBuilders) {
    if (!model::applies(only, cluster) || (needs_server && !node.has_server())) continue;
    auto files = build(subject);
    if (!files) {
      if (files.error().node.empty()) files.error().node = node.name;
      return files;
    }
    std::ranges::move(*files, std::back_inserter(all));
  }
  std::ranges::stable_sort(all, {}, &RenderedFile::stage);
  return all;
}

}  // namespace pgmahout::render
