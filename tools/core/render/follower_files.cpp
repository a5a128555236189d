#include "render/follower_files.hpp"

#include "model/logical_slots.hpp"
#include "render/quote.hpp"
#include "render/template.hpp"

namespace pgmahout::render {

Files follower_files(const Subject& subject) {
  const auto& [cluster, node, layout] = subject;
  if (!cluster.other_site.exists()) return std::vector<RenderedFile>{};
  const auto directory = quote_sh(cluster.postgresql.data_directory);
  const auto mount = mounts_of_server(subject);
  if (!directory || !mount) return std::unexpected(directory ? mount.error() : directory.error());
  const std::string script = layout.etc + "/follower";
  TemplateData data;
  data.set("name", model::kFollowerService);
  data.set("script", script);
  data.set("mounts", *mount);
  data.set("data", *directory);
  data.set("record", layout.state + "/" + model::kSiteRecord);
  data.set("fence", layout.state + "/" + model::kFollowerFenceRecord);
  data.set("bin", layout.postgresql_bin);
  data.set("configuration", layout.postgresql_conf);
  data.set("mark", model::kFollowersMark);
  if (const auto copier = model::slot_copier(cluster); copier != model::SlotCopier::none)
    data.set("without_slots", copier == model::SlotCopier::postgresql
                                  ? "sync_replication_slots=off"
                                  : "pg_failover_slots.synchronize_slot_names=");
  return std::vector<RenderedFile>{
      {.destination = script, .mode = "0755", .content = fill("follower", data)},
      {.destination = std::string("/etc/systemd/system/") + model::kFollowerService + ".service",
       .content = fill("follower.service", data),
       .on_change = OnChange::daemon_reload}};
}

}  // namespace pgmahout::render
