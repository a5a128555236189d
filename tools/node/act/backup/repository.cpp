#include "node/act/backup/repository.hpp"

#include <algorithm>

#include "decide/backup/holes.hpp"
#include "node/act/backup/note.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kListBackupsTimeout{45000};
constexpr ports::Duration kSurveyTimeout{300000};

// The node may have no data, or another cluster's.
std::uint64_t segment_bytes_of(const Context& context, const model::SystemIdentifier& cluster,
                               const model::StoredBackups& there) {
  const auto control = context.server.control_data(context.deadline);
  if (control && control->system_identifier == cluster) return control->wal_segment_bytes;
  for (const auto& backup : there)
    if (backup.segment_bytes != model::kUsualSegmentBytes) return backup.segment_bytes;
  return model::kUsualSegmentBytes;
}

}  // namespace

ports::local::PgBackRest backups_of(const Context& context) {
  return {context.shell,
          {.node = context.self.name,
           .options = model::backup_options(context.layout),
           .ssh = context.layout.etc + "/ssh_to_primary",
           .locks = context.layout.state + "/pgbackrest",
           .data_directory = context.cluster.postgresql.data_directory,
           .socket = context.layout.postgresql_socket,
           .port = context.cluster.postgresql.port,
           .superuser = model::kNodeRole}};
}

model::Result<model::SystemIdentifier> data_identifier(const Context& context) {
  const auto control = context.server.control_data(context.deadline);
  if (!control) return std::unexpected(control.error());
  return control->system_identifier;
}

model::Result<model::BackupSurvey> survey(const Context& context, ports::Backups& backups,
                                          const model::SystemIdentifier& cluster,
                                          std::optional<model::Timeline> timeline) {
  const auto deadline = context.deadline.within(kSurveyTimeout);
  const auto there = backups.list(cluster, deadline.within(kListBackupsTimeout));
  if (!there) return std::unexpected(there.error());
  const auto wal = backups.wal(cluster, deadline);
  if (!wal) return std::unexpected(wal.error());
  const auto segment_bytes = segment_bytes_of(context, cluster, *there);
  model::Timeline newest{1};
  for (const auto& each : *wal)
    if (const auto file = model::parse_wal_name(each.name, segment_bytes))
      newest = std::max(newest, file->timeline);
  const auto text = kept_history(context, backups, cluster, timeline.value_or(newest));
  if (!text) return std::unexpected(text.error());
  const auto history = model::parse_history(timeline.value_or(newest), *text);
  if (!history) return std::unexpected(history.error());
  return model::BackupSurvey{.backups = *there,
                             .history = *history,
                             .newest = newest,
                             .holes = decide::holes_in(*there, *wal, *history, segment_bytes)};
}

model::Result<model::BackupSurvey> survey_own(const Context& context, ports::Backups& backups) {
  const auto cluster = data_identifier(context);
  if (!cluster) return std::unexpected(cluster.error());
  auto found = survey(context, backups, *cluster);
  if (found) note_window(context, *found);
  return found;
}

model::Result<decide::RestoreSource> find_source(const Context& context, ports::Backups& backups,
                                                 const model::SystemIdentifier& cluster,
                                                 const model::RestoreTarget& target,
                                                 std::optional<model::Timeline> timeline) {
  const auto found = survey(context, backups, cluster, timeline);
  if (!found) return std::unexpected(found.error());
  return decide::choose_source(*found, target);
}

model::Result<std::string> kept_history(const Context& context, ports::Backups& backups,
                                        const model::SystemIdentifier& cluster,
                                        model::Timeline timeline) {
  if (timeline.number == 1) return "";
  const auto text =
      backups.history(cluster, timeline, context.deadline.within(kListBackupsTimeout));
  if (!text) return std::unexpected(text.error());
  if (*text) return **text;
  return std::unexpected(model::Error{.what = "the backups lack " + history_file_name(timeline),
                                      .node = context.self.name});
}

}  // namespace pgmahout::act
