#include "node/act/rejoin/missing_wal.hpp"

#include <limits>

#include "model/wal_file.hpp"
#include "node/act/backup/old_wal.hpp"
#include "node/act/backup/repository.hpp"
#include "node/act/clone/tablespaces.hpp"
#include "node/observe/server.hpp"
#include "ports/files.hpp"

namespace pgmahout::act::rejoin {

namespace {

constexpr ports::Duration kOwnStateTimeout{3000};
constexpr ports::Duration kSizeQueryTimeout{60000};

// After a rewind, backup_label has the position: "START WAL LOCATION: 0/3000028 (file ...)".
model::Lsn replay_begins_at(const Context& context, const model::ControlData& control) {
  constexpr std::string_view kStart = "START WAL LOCATION: ";
  const auto label = ports::read_file(context.cluster.postgresql.data_directory + "/backup_label");
  if (!label || !label->starts_with(kStart)) return control.checkpoint.lsn;
  const auto end = label->find(' ', kStart.size());
  return model::parse_lsn(label->substr(kStart.size(), end - kStart.size()))
      .value_or(control.checkpoint.lsn);
}

// A server that was rewound has the primary's newest files, and may lack older ones. It does not
// answer before it has replayed them all.
model::Lsn needed_next(const Context& context, const decide::RejoinFacts& facts) {
  const auto state = observe::ask_server(context.sql, local_superuser(context),
                                         context.deadline.within(kOwnStateTimeout));
  if (state) return state->position().lsn;
  const auto control = context.server.control_data(context.deadline.within(kOwnStateTimeout));
  if (!control) return facts.end.lsn;
  const auto size = control->wal_segment_bytes;
  const auto end = std::max(control->checkpoint.lsn, control->min_recovery.lsn);
  const std::string wal = context.cluster.postgresql.data_directory + "/pg_wal/";
  for (auto number = replay_begins_at(context, *control).bytes / size; number < end.bytes / size;
       ++number)
    if (!std::filesystem::exists(
            wal + model::wal_name(model::file_on(facts.primary.history, number, size), size)))
      return {number * size};
  return end;
}

// If cloning is allowed, fetches no more WAL than there is data: a clone would be faster.
OldWal old_wal(const Context& context, ports::Backups& backups, const model::Node& primary,
               const model::ControlData& control) {
  constexpr std::uint64_t kAlwaysWorthIt = std::uint64_t{1} << 30U;
  auto most = std::numeric_limits<std::uint64_t>::max();
  if (context.cluster.rejoin == model::Rejoin::clone) {
    const auto tablespaces =
        clone::ask_tablespaces(within(context, kSizeQueryTimeout), superuser_at(context, primary));
    most = tablespaces ? clone::total_bytes(*tablespaces) : 0;
  }
  return {context,
          backups,
          context.cluster.postgresql.data_directory,
          control.system_identifier,
          control.wal_segment_bytes,
          std::max(most, kAlwaysWorthIt)};
}

}  // namespace

bool wal_is_gone(const Context& context, const model::Node& primary,
                 const decide::RejoinFacts& facts) {
  if (!facts.control) return false;
  const auto size = facts.control->wal_segment_bytes;
  const auto oldest = oldest_wal_of(context, primary, facts.primary.history, size);
  return oldest && needed_next(context, facts).bytes / size < *oldest;
}

void fetch_wal_to_follow(const Context& context, const model::Node& primary,
                         const decide::RejoinFacts& facts) {
  if (!context.cluster.backup.wanted() || !facts.control || !wal_is_gone(context, primary, facts))
    return;
  const auto from = needed_next(context, facts);
  auto backups = backups_of(context);
  const auto done = old_wal(context, backups, primary, *facts.control)
                        .reach(primary, facts.primary.history, from);
  if (!done) context.log.warn("no old WAL from the backups: {}", to_string(done.error()));
}

bool fetch_wal_to_rewind(const Context& context, const model::Node& primary,
                         const RejoinState& observed, const std::string& complaint,
                         std::uint64_t older) {
  constexpr std::string_view kFolder = "/pg_wal/";
  const auto& facts = observed.facts;
  const auto at = complaint.find(kFolder);
  if (!context.cluster.backup.wanted() || !facts.control || at == std::string::npos) return false;
  const std::string name = complaint.substr(at + kFolder.size(), model::kWalNameLength);
  const auto file = model::parse_wal_name(name, facts.control->wal_segment_bytes);
  const std::string path = context.cluster.postgresql.data_directory + std::string(kFolder) + name;
  if (!file || std::filesystem::exists(path)) return false;
  auto backups = backups_of(context);
  const auto done =
      old_wal(context, backups, primary, *facts.control)
          .fetch_absent(
              facts.history, file->number - std::min(older, file->number - 1),
              std::max(file->number + 1, facts.end.lsn.bytes / facts.control->wal_segment_bytes));
  if (!done) context.log.warn("no old WAL from the backups: {}", to_string(done.error()));
  return std::filesystem::exists(path);
}

}  // namespace pgmahout::act::rejoin
