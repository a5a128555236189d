#include "node/act/cluster_restore/restore_plan.hpp"

#include "model/moment.hpp"
#include "node/act/backup/repository.hpp"
#include "node/decide/backup/wal_reach.hpp"
#include "ports/files.hpp"

namespace pgmahout::act::cluster_restore {

namespace {

model::Result<model::BackupSurvey> survey_for(const Context& context, ports::Backups& backups,
                                              const Order& order) {
  const auto own = order.is_own() ? std::optional(order.replaced->position.timeline) : std::nullopt;
  return survey(context, backups, order.cluster, {order.timeline, own, order.target});
}

// pg_waldump ends with an error at the end of the WAL.
model::Result<std::optional<model::Lsn>> last_mark_in(const Context& context,
                                                      const std::string& file,
                                                      const std::string& name) {
  constexpr std::string_view kPosition = " lsn: ";
  std::optional<model::Lsn> found;
  ports::Command dump{.argv = {context.layout.postgresql_bin + "/pg_waldump", "--rmgr=XLOG", file},
                      .environment = {{"LC_ALL", "C"}}};
  dump.on_output_line = [&](std::string_view line) {
    if (!line.ends_with("desc: RESTORE_POINT " + name) || !line.contains(kPosition)) return;
    line.remove_prefix(line.find(kPosition) + kPosition.size());
    if (const auto position = model::parse_lsn(line.substr(0, line.find(',')))) found = *position;
  };
  const auto done = context.shell.run({.node = context.self.name}, dump, context.deadline);
  if (!done) return std::unexpected(done.error());
  return found;
}

}  // namespace

model::Result<decide::RestoreSource> plan(const Context& context, ports::Backups& backups,
                                          const Order& order) {
  const auto there = survey_for(context, backups, order);
  if (!there) return std::unexpected(there.error());
  auto source = decide::choose_source(*there, order.target);
  if (!source) return source;
  if (order.is_own()) source->newest = std::max(source->newest, order.replaced->position.timeline);
  if (order.target.by != model::RestoreTarget::By::time || order.has_all_wal() ||
      model::parse_moment(order.target.text) <= there->reach.came)
    return source;
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::refused,
      .what = "the last WAL in the backups is from " + model::moment_in_words(there->reach.came),
      .node = context.self.name,
      .hint = "--latest restores the newest data that they have"});
}

std::string obstacle_to_undo(const Context& context, ports::Backups& own, const Order& order) {
  if (!order.replaced) return "";
  const auto& [cluster, end] = *order.replaced;
  const auto there = survey(context, own, cluster, {.own = end.timeline});
  if (!there) return there.error().what;
  return decide::obstacle_to_undo(*there,
                                  order.primary == nullptr ? std::optional(end) : std::nullopt);
}

model::Result<model::Lsn> find_mark(const Context& context, ports::Backups& own, const Order& order,
                                    const decide::RestoreSource& source) {
  const auto there = survey_for(context, own, order);
  if (!there) return std::unexpected(there.error());
  const auto bytes = there->segment_bytes;
  WantedWal wanted{.segment_bytes = bytes,
                   .data = context.cluster.postgresql.data_directory,
                   .directory = context.layout.state + "/searched_wal"};
  for (auto number = (there->reach.end.bytes + bytes - 1) / bytes;
       number-- > source.backup.end.lsn.bytes / bytes;) {
    const auto name = model::wal_name(model::file_on(there->history, number, bytes), bytes);
    wanted.name =
        decide::whole_name_of(there->reach.beginning) == name ? there->reach.beginning : name;
    const auto fetched = fetch_wal(context, own, order.cluster, wanted);
    const auto found = fetched
                           ? last_mark_in(context, wanted.directory + "/" + name, order.target.text)
                           : std::unexpected(fetched.error());
    if (auto gone = ports::remove_tree(wanted.directory); !gone)
      return std::unexpected(gone.error());
    if (!found) return std::unexpected(found.error());
    if (*found) return **found;
    context.deadline.note_progress();
  }
  return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                      .what = "no node knows a restore point \"" +
                                              order.target.text +
                                              "\", and the WAL since the last backup has none",
                                      .node = context.self.name,
                                      .hint = "check its spelling, or give --to-time"});
}

}  // namespace pgmahout::act::cluster_restore
