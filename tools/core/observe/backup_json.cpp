#include "observe/backup_json.hpp"

#include <array>

#include "model/json.hpp"
#include "observe/json_codec.hpp"

namespace pgmahout::model {

inline void to_json(nlohmann::json& to, const StoredBackup& from) {
  to = {{"label", from.label},    {"kind", kBackupKinds.at(static_cast<std::size_t>(from.kind))},
        {"began", from.began},    {"ended", from.ended},
        {"bytes", from.bytes},    {"stored_bytes", from.stored_bytes},
        {"damaged", from.damaged}};
}

inline void from_json(const nlohmann::json& from, StoredBackup& to) {
  const auto kind = std::ranges::find(kBackupKinds, from.at("kind").get<std::string>());
  if (kind == kBackupKinds.end()) throw std::out_of_range("a backup of an unknown kind");
  to = {.label = from.at("label"),
        .kind = static_cast<BackupKind>(kind - kBackupKinds.begin()),
        .began = number<std::int64_t>(from, "began"),
        .ended = number<std::int64_t>(from, "ended"),
        .bytes = number<std::uint64_t>(from, "bytes"),
        .stored_bytes = number<std::uint64_t>(from, "stored_bytes"),
        .damaged = from.at("damaged")};
}

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(StoredCluster, identifier, major_version, bytes, last_backup,
                                   last_write, nodes, is_empty)

inline void from_json(const nlohmann::json& from, WalEnd& to) {
  to = {.cluster = from.at("cluster"),
        .position = {{number<std::uint32_t>(from, "timeline")}, from.at("lsn")}};
}

}  // namespace pgmahout::model

namespace pgmahout::observe {

nlohmann::json backup_to_json(const model::StoredBackup& backup) { return backup; }

model::Result<model::StoredBackup> backup_from_json(const nlohmann::json& document) {
  return read_part<model::StoredBackup>(document);
}

nlohmann::json backups_to_json(const model::StoredBackups& backups,
                               const model::BackupHoles& holes) {
  nlohmann::json document{{"backups", backups}, {"holes", nlohmann::json::array()}};
  for (const auto& hole : holes)
    document["holes"].push_back(nlohmann::json::array({hole.from, hole.to}));
  return document;
}

model::Result<model::BackupHoles> holes_from_json(const nlohmann::json& document) {
  using Pairs = std::vector<std::array<std::int64_t, 2>>;
  const auto pairs = read_part<Pairs>(document.value("holes", nlohmann::json::array()));
  if (!pairs) return std::unexpected(pairs.error());
  model::BackupHoles holes;
  for (const auto& [from, to] : *pairs) holes.push_back({from, to});
  return holes;
}

model::Result<model::StoredBackups> backups_from_json(const nlohmann::json& document) {
  return read_part<model::StoredBackups>(document.value("backups", nlohmann::json()));
}

nlohmann::json clusters_to_json(const std::vector<model::StoredCluster>& clusters) {
  return clusters;
}

model::Result<std::vector<model::StoredCluster>> clusters_from_json(const nlohmann::json& list) {
  return read_part<std::vector<model::StoredCluster>>(list);
}

nlohmann::json wal_end_to_json(const model::WalEnd& end) {
  return {{"cluster", end.cluster},
          {"timeline", end.position.timeline.number},
          {"lsn", end.position.lsn}};
}

model::Result<model::WalEnd> wal_end_from_json(const nlohmann::json& document) {
  return read_part<model::WalEnd>(document);
}

}  // namespace pgmahout::observe
