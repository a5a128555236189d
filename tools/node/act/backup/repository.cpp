#include "node/act/backup/repository.hpp"

#include <algorithm>
#include <filesystem>

#include "decide/backup/holes.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/backup/note.hpp"
#include "node/act/backup/private_server.hpp"
#include "node/decide/backup/wal_reach.hpp"
#include "ports/files.hpp"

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

ports::local::PgBackRest backups_of(const Context& context, const std::string& options) {
  return {context.shell,
          {.node = context.self.name,
           .options = options.empty() ? model::backup_options(context.layout) : options,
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
                                          std::optional<model::Timeline> timeline,
                                          std::optional<model::Timeline> own) {
  const auto deadline = context.deadline.within(kSurveyTimeout);
  const auto there = backups.list(cluster, deadline.within(kListBackupsTimeout));
  if (!there) return std::unexpected(there.error());
  const auto wal = backups.wal(cluster, deadline);
  if (!wal) return std::unexpected(wal.error());
  const auto segment_bytes = segment_bytes_of(context, cluster, *there);
  model::Timeline newest{1};
  for (const auto& each : *wal)
    for (const auto& name : {each.name, decide::whole_name_of(each.name)})
      if (const auto file = model::parse_wal_name(name, segment_bytes))
        newest = std::max(newest, file->timeline);
  const auto followed = timeline.value_or(std::min(newest, own.value_or(newest)));
  const auto text = kept_history(context, backups, cluster, followed);
  if (!text) return std::unexpected(text.error());
  const auto history = model::parse_history(followed, *text);
  if (!history) return std::unexpected(history.error());
  return model::BackupSurvey{.backups = *there,
                             .history = *history,
                             .newest = newest,
                             .holes = decide::holes_in(*there, *wal, *history, segment_bytes),
                             .reach = decide::reach_of(*wal, *history, segment_bytes),
                             .segment_bytes = segment_bytes};
}

model::Result<model::BackupSurvey> survey_own(const Context& context, ports::Backups& backups) {
  const auto cluster = data_identifier(context);
  if (!cluster) return std::unexpected(cluster.error());
  auto found = survey(context, backups, *cluster, {}, running_timeline(context, &context.self));
  if (found) note_window(context, *cluster, *found);
  return found;
}

std::optional<model::Timeline> running_timeline(const Context& context, const model::Node* node) {
  constexpr ports::Duration kTimelineQueryTimeout{3000};
  if (node == nullptr) return std::nullopt;
  const auto state = ask_server(context, *node, kTimelineQueryTimeout);
  if (!state || (state->in_recovery && !state->receiving)) return std::nullopt;
  return state->timeline;
}

model::Result<bool> fetch_wal(const Context& context, ports::Backups& backups,
                              const model::SystemIdentifier& cluster, const WantedWal& wanted) {
  if (auto done = ports::make_directories(wanted.directory); !done)
    return std::unexpected(done.error());
  const auto whole = decide::whole_name_of(wanted.name);
  const auto path = wanted.directory + "/" + (whole.empty() ? wanted.name : whole);
  auto found = backups.fetch(cluster, wanted.data, wanted.name, path, context.deadline);
  if (!found || !*found) return found;
  std::error_code failure;
  std::filesystem::resize_file(path, wanted.segment_bytes, failure);
  if (!failure) return true;
  return std::unexpected(model::Error{.what = "cannot extend " + path + ": " + failure.message(),
                                      .node = context.self.name});
}

model::Result<void> restore_files(const Context& context, ports::Backups& backups,
                                  const model::SystemIdentifier& cluster,
                                  const decide::RestoreSource& source, ports::RestoreOrder order) {
  order.backup = source.backup.label;
  order.timeline = source.timeline;
  order.target = source.target;
  auto done = backups.restore(cluster, order, context.deadline);
  if (!done || source.reach.beginning.empty()) return done;
  const auto found = fetch_wal(context, backups, cluster,
                               {.name = source.reach.beginning,
                                .segment_bytes = source.segment_bytes,
                                .data = order.directory,
                                .directory = order.directory + kUnfinishedWal});
  if (!found || *found) return model::without_value(found);
  return std::unexpected(model::Error{.what = "the backups lack " + source.reach.beginning,
                                      .node = context.self.name});
}

model::Result<std::string> kept_history(const Context& context, ports::Backups& backups,
                                        const model::SystemIdentifier& cluster,
                                        model::Timeline timeline) {
  if (timeline.number == 1) return "";
  const auto text = backups.read(cluster, history_file_name(timeline),
                                 context.deadline.within(kListBackupsTimeout));
  if (!text) return std::unexpected(text.error());
  if (*text) return **text;
  return std::unexpected(model::Error{.what = "the backups lack " + history_file_name(timeline),
                                      .node = context.self.name});
}

}  // namespace pgmahout::act
