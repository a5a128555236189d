#include "node/act/backup/repository.hpp"

#include <algorithm>
#include <filesystem>

#include "decide/backup/holes.hpp"
#include "model/repositories.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/backup/note.hpp"
#include "node/act/backup/private_server.hpp"
#include "node/act/backup/queue.hpp"
#include "node/act/long_work.hpp"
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

model::Result<void> copy_back(const Context& context, ports::Backups& backups,
                              const model::SystemIdentifier& cluster, ports::RestoreOrder order,
                              std::uint64_t bytes) {
  const Context bounded = within(context, kLongestStandstill);
  WorkReport report(bounded, Work::restore, "restoring the files");
  order.on_progress = [&](const ports::BackupProgress& progress) {
    report.tell(progress.bytes, bytes);
  };
  return backups.restore(cluster, order, bounded.deadline);
}

model::Timeline newest_timeline(const std::vector<model::ArchivedWal>& wal,
                                std::uint64_t segment_bytes) {
  model::Timeline newest{1};
  for (const auto& each : wal)
    for (const auto& name : {each.name, decide::whole_name_of(each.name)})
      if (const auto file = model::parse_wal_name(name, segment_bytes))
        newest = std::max(newest, file->timeline);
  return newest;
}

model::Lsn first_needed(const model::BackupSurvey& found, const SurveyOrder& order) {
  if (order.lists_all && !found.backups.empty()) return found.backups.front().begin;
  if (order.checked && order.checked->timeline == found.history.timeline) return order.checked->lsn;
  const auto backup = decide::choose_backup(found.backups, found.history, order.target);
  return backup ? backup->begin : model::kLastLsn;
}

// Files are pushed several at a time, so a later one may arrive first. Returns the last gap if it
// is near enough to the end for that.
std::optional<model::Lsn> gap_near_the_end(const model::BackupSurvey& found) {
  if (found.holes.empty() || !found.holes.back().is_open() ||
      found.holes.back().begin.bytes + kMostPushedTogether * found.segment_bytes <
          found.reach.end.bytes)
    return std::nullopt;
  return found.holes.back().begin;
}

bool is_on_its_way(const Context& context, const std::string& name) {
  const auto queues =
      ports::at_once(context.runner, context.cluster.nodes, [&](const model::Node& node) {
        return node.has_server() ? queued_at(context, node) : std::nullopt;
      });
  return std::ranges::any_of(
      queues, [&](const auto& queue) { return queue && std::ranges::binary_search(*queue, name); });
}

void judge(model::BackupSurvey& found, const std::vector<model::ArchivedWal>& wal) {
  found.holes =
      decide::holes_in(found.backups, wal, found.history, found.segment_bytes, found.since);
  found.reach = decide::reach_of(wal, found.history, found.segment_bytes);
}

// A file that the primary has sent since the listing is in the next one.
model::Result<void> judge_beside_pushes(const Context& context, ports::Backups& backups,
                                        const model::SystemIdentifier& cluster,
                                        std::vector<model::ArchivedWal> wal,
                                        model::BackupSurvey& found) {
  const auto size = found.segment_bytes;
  judge(found, wal);
  for (std::optional<model::Lsn> gap, before; (gap = gap_near_the_end(found)) && gap != before;
       before = gap) {
    const auto missing = model::file_on(found.history, gap->bytes / size, size);
    if (is_on_its_way(context, model::wal_name(missing, size))) {
      std::erase_if(wal, [&](const model::ArchivedWal& each) {
        return model::parse_wal_name(each.name, size).value_or(missing).number > missing.number;
      });
    } else {
      auto again = backups.wal(cluster, found.since, context.deadline);
      if (!again) return std::unexpected(again.error());
      wal = std::move(again->files);
    }
    judge(found, wal);
  }
  return {};
}

}  // namespace

ports::local::PgBackRest backups_of(const Context& context, const std::string& options) {
  return {
      context.shell,
      {.node = context.self.name,
       .options = options.empty() ? model::backup_options(context.layout, context.cluster.backup)
                                  : options,
       .ssh = context.layout.etc + "/ssh_to_primary",
       .locks = model::backup_locks(context.layout, context.cluster.backup),
       .data_directory = context.cluster.postgresql.data_directory,
       .socket = context.layout.postgresql_socket,
       .port = context.cluster.postgresql.port,
       .superuser = model::kNodeRole,
       .backup_database = context.cluster.backup.is_second ? model::kSecondBackupDatabase : ""}};
}

model::Result<model::SystemIdentifier> data_identifier(const Context& context) {
  const auto control = context.server.control_data(context.deadline);
  if (!control) return std::unexpected(control.error());
  return control->system_identifier;
}

// The first listing of a large archive only shows its newest timeline, on which the backup depends.
model::Result<model::BackupSurvey> survey(const Context& context, ports::Backups& backups,
                                          const model::SystemIdentifier& cluster,
                                          const SurveyOrder& order) {
  const Context bounded = within(context, kSurveyTimeout);
  const auto there = backups.list(cluster, bounded.deadline.within(kListBackupsTimeout));
  if (!there) return std::unexpected(there.error());
  auto wal = backups.wal(cluster, model::kLastLsn, bounded.deadline);
  if (!wal) return std::unexpected(wal.error());
  const auto segment_bytes = segment_bytes_of(context, cluster, *there);
  const auto newest = newest_timeline(wal->files, segment_bytes);
  const auto followed = order.timeline.value_or(std::min(newest, order.own.value_or(newest)));
  const auto text = kept_history(context, backups, cluster, followed);
  if (!text) return std::unexpected(text.error());
  const auto history = model::parse_history(followed, *text);
  if (!history) return std::unexpected(history.error());
  model::BackupSurvey found{
      .backups = *there, .history = *history, .newest = newest, .segment_bytes = segment_bytes};
  if (!wal->is_whole) {
    found.since = first_needed(found, order);
    wal = backups.wal(cluster, found.since, bounded.deadline);
    if (!wal) return std::unexpected(wal.error());
  }
  if (auto done = judge_beside_pushes(bounded, backups, cluster, std::move(wal->files), found);
      !done)
    return std::unexpected(done.error());
  return found;
}

model::Result<model::BackupSurvey> survey_own(const Context& context, ports::Backups& backups,
                                              bool lists_all) {
  const auto cluster = data_identifier(context);
  if (!cluster) return std::unexpected(cluster.error());
  const auto earlier = noted_survey(context, *cluster);
  auto found = survey(context, backups, *cluster,
                      {.own = running_timeline(context, &context.self),
                       .checked = earlier.checked,
                       .lists_all = lists_all});
  if (!found) return found;
  if (const auto& hole = earlier.hole; hole && hole->begin < found->since &&
                                       !found->backups.empty() &&
                                       found->backups.front().begin <= hole->begin)
    found->holes.insert(found->holes.begin(), *hole);
  note_window(context, *cluster, *found);
  return found;
}

model::Result<model::StoredBackups> list_own(const Context& context, ports::Backups& backups) {
  const auto cluster = data_identifier(context);
  if (!cluster) return std::unexpected(cluster.error());
  return backups.list(*cluster, context.deadline.within(kListBackupsTimeout));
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
  auto done = copy_back(context, backups, cluster, order, source.backup.bytes);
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
