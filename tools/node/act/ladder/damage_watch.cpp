#include "node/act/ladder/damage_watch.hpp"

#include <array>

#include "decide/status/evidence.hpp"
#include "model/json.hpp"
#include "node/act/alone/go_alone.hpp"
#include "node/act/journal.hpp"
#include "node/act/rejoin/rejoin_state.hpp"
#include "node/act/self_check/gather_evidence.hpp"
#include "node/act/troubles.hpp"
#include "node/observe/lost_wal.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::act {

namespace {

constexpr const char* kDamageRecord = "damage.json";
constexpr ports::Duration kDamageQueryTimeout{2000};
constexpr ports::Duration kRescueCheckpointTimeout{600000};

// The row without a name counts the shared catalogs.
constexpr const char* kFailedChecksums = R"(
  SELECT string_agg(coalesce('the database ' || datname, 'the shared catalogs'), ', ' ORDER BY datname)
           FILTER (WHERE checksum_failures > 0),
         extract(epoch FROM max(stats_reset))::bigint, extract(epoch FROM now())::bigint
    FROM pg_stat_database)";

}  // namespace

void DamageWatch::poll() {
  auto record = context_.store.read(kDamageRecord);
  if (!record) return;
  if (const auto done = update_record(*record); !done)
    context_.log.warn("damaged pages: {}", to_string(done.error()));
  if (!*record) return note_lacking_files();
  note_trouble(context_, model::kPagesTrouble,
               {.what = model::field<std::string>(model::parse_json(**record), "what",
                                                  "its server has seen a damaged page")});
}

// Without a server, a copy or a rewind may be at work in the directory.
void DamageWatch::note_lacking_files() {
  const auto postmaster = context_.server.postmaster();
  auto files = context_.server.lacking_files();
  const auto lost = postmaster ? observe::lost_wal(sessions_, local_superuser(context_),
                                                   context_.deadline.within(kDamageQueryTimeout))
                               : observe::LostWal::none;
  if (lost != observe::LostWal::none) files.emplace_back("its latest WAL");
  if (files.empty() || !postmaster || context_.server.postmaster() != postmaster)
    return end_trouble(context_, model::kPagesTrouble);
  note_trouble(
      context_, model::kPagesTrouble,
      {.what = "its server would not start again: it cannot read " + decide::listed(files)});
  if (lost == observe::LostWal::of_primary) leave_lost_wal_behind();
}

// The last commits may be nowhere but in the primary's memory. So a pause does not hold this up.
void DamageWatch::leave_lost_wal_behind() const {
  context_.log.error("the server has lost its latest WAL: it writes a checkpoint to a new file");
  Journal(context_, "ladder").note({{"damage", "its server has lost its latest WAL"}});
  // The standbys acknowledge zeros in their place, so no failover may count on them.
  const auto told = announce_alone(
      context_,
      read_alone(context_).value_or(
          Alone{.node = context_.self.name, .since = ports::timestamp(context_.deadline.clock())}));
  if (!told) context_.log.error("the others cannot be told: {}", to_string(told.error()));
  const std::array<ports::Query, 2> queries{{{"SELECT pg_switch_wal()", {}}, {"CHECKPOINT", {}}}};
  const auto done = context_.sql.run(local_superuser(context_), queries,
                                     context_.deadline.within(kRescueCheckpointTimeout));
  if (!done) context_.log.error("no checkpoint: {}", to_string(done.error()));
}

model::Result<void> DamageWatch::update_record(std::optional<std::string>& record) {
  const auto directory = rejoin::directory_number(context_);
  const auto noted = model::parse_json(record.value_or(""));
  const auto rows = ports::query(sessions_, local_superuser(context_), {.text = kFailedChecksums},
                                 context_.deadline.within(kDamageQueryTimeout));
  const ports::Row cells = rows && !rows->rows.empty() ? rows->rows.front() : ports::Row{};
  observe::RowReader row(cells);
  const std::string where = row.text();
  const bool was_reset = where.empty() && row.number() > model::field<std::int64_t>(noted, "at", 0);
  if (record && (was_reset || model::field<std::uint64_t>(noted, "directory", 0) != directory)) {
    record.reset();
    return context_.store.remove(kDamageRecord);
  }
  if (record || where.empty()) return {};
  const std::string page = last_damaged_page(context_);
  const std::string what =
      "its server has seen a damaged page in " + where + (page.empty() ? "" : ": " + page);
  context_.log.error("{}", what);
  Journal(context_, "ladder").note({{"damage", what}});
  std::ignore = row.number();
  record = model::to_line({{"what", what}, {"directory", directory}, {"at", row.number()}}) + "\n";
  return context_.store.write(kDamageRecord, *record);
}

}  // namespace pgmahout::act
