#include "controller/report/backups_output.hpp"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "controller/report/copy_progress.hpp"
#include "controller/report/text_table.hpp"

namespace pgmahout::report {

namespace {

std::string moment(std::int64_t time) {
  return fmt::format("{:%Y-%m-%dT%H:%M:%SZ}", fmt::gmtime(static_cast<std::time_t>(time)));
}

std::string_view kind_of(const model::StoredBackup& backup) {
  return model::kBackupKinds.at(static_cast<std::size_t>(backup.kind));
}

}  // namespace

std::string backup_table(const model::StoredBackups& backups, const TextStyle& style) {
  Table table{
      .columns = {{"backup"}, {"kind"}, {"ended"}, {"took", 3}, {"data", 2}, {"stored", 1}}};
  for (const auto& backup : backups)
    table.rows.push_back(
        {backup.label, std::string(kind_of(backup)) + (backup.damaged ? ", damaged pages" : ""),
         moment(backup.ended), human_time(static_cast<std::uint64_t>(backup.ended - backup.began)),
         human_bytes(backup.bytes), human_bytes(backup.stored_bytes)});
  return table_text(table, style.width);
}

std::string backups_text(const model::StoredBackups& backups, const model::BackupHoles& holes,
                         const TextStyle& style) {
  if (backups.empty()) return "there is no backup yet\n";
  std::string text = backup_table(backups, style) + "\nyou can restore to any moment since " +
                     moment(backups.front().first_moment()) + "\n";
  for (const auto& hole : holes)
    text += "except from " + moment(hole.from) + (hole.to == 0 ? "" : " until " + moment(hole.to)) +
            ": WAL of that time is missing" + (hole.to == 0 ? "; make a backup\n" : "\n");
  return text;
}

std::string backups_json(const std::string& cluster, const model::StoredBackups& backups,
                         const model::BackupHoles& holes) {
  nlohmann::ordered_json missing = nlohmann::ordered_json::array();
  for (const auto& hole : holes) {
    missing.push_back({{"from", moment(hole.from)}, {"to", nullptr}});
    if (hole.to != 0) missing.back()["to"] = moment(hole.to);
  }
  nlohmann::ordered_json rows = nlohmann::ordered_json::array();
  for (const auto& backup : backups)
    rows.push_back({{"label", backup.label},
                    {"kind", kind_of(backup)},
                    {"began", moment(backup.began)},
                    {"ended", moment(backup.ended)},
                    {"bytes", backup.bytes},
                    {"stored_bytes", backup.stored_bytes},
                    {"damaged", backup.damaged}});
  const nlohmann::ordered_json document{{"version", 1},
                                        {"cluster", cluster},
                                        {"backups", std::move(rows)},
                                        {"holes", std::move(missing)}};
  return document.dump(2) + "\n";
}

std::string clusters_text(const std::vector<model::StoredCluster>& clusters,
                          const std::string& present) {
  std::string text;
  for (const auto& cluster : clusters) {
    const auto name = to_string(cluster.identifier);
    text += name + (name == present ? " (this cluster)" : "") + "\n";
    text += fmt::format("  PostgreSQL {}, {}{}\n  last backup {}, last write {}\n  nodes: {}\n",
                        cluster.major_version, human_bytes(cluster.bytes),
                        cluster.is_empty ? ", never had a table" : "", moment(cluster.last_backup),
                        moment(cluster.last_write),
                        cluster.nodes.empty() ? "not recorded" : cluster.nodes);
  }
  return clusters.empty() ? "no cluster has a backup there\n" : text;
}

std::string aside_text(const std::string& node, const std::string& directory,
                       const std::string& last_commit, const std::string& pg_ctl) {
  return fmt::format(
      "on {0} a server is running with the restored data{1}\n"
      "connect there:     sudo -u postgres psql -h {2}\n"
      "stop it:           sudo -u postgres {3} -D {2} stop\n"
      "and remove it:     sudo rm -r {2}\n",
      node, last_commit.empty() ? "" : " up to the commit of " + last_commit, directory, pg_ctl);
}

}  // namespace pgmahout::report
