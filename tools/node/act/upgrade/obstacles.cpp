#include "node/act/upgrade/obstacles.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <set>
#include <sstream>

#include "model/lower_case.hpp"
#include "model/parse.hpp"
#include "node/act/clone/tablespaces.hpp"
#include "node/act/upgrade/mirror.hpp"
#include "node/act/upgrade/pg_upgrade.hpp"
#include "node/act/upgrade/server_beside.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::act::upgrade {

namespace {

using model::UpgradeStage;

// The rows of these queries are the id of a precondition and what breaks it.

// From 17 on pg_upgrade takes along the slots whose clients have read everything.
constexpr const char* kClusterObstacles = R"(
  SELECT 'upgrade.slots', slot_name::text FROM pg_replication_slots
   WHERE slot_type = 'logical' AND NOT temporary AND NOT starts_with(slot_name, 'pgmahout_upgrade_')
     AND ($1::bool OR current_setting('server_version_num')::int < 170000)
  UNION ALL
  SELECT 'upgrade.subscriptions', subname FROM pg_subscription WHERE subname <> 'pgmahout_upgrade'
  UNION ALL
  SELECT 'upgrade.transactions', format('the prepared transaction %L', gid) FROM pg_prepared_xacts
   WHERE prepared < now() - interval '15 s'
  UNION ALL
  SELECT 'upgrade.transactions', format('process %s of %s has written for %s', pid, usename, date_trunc('second', now() - xact_start))
    FROM pg_stat_activity WHERE $1 AND backend_xid IS NOT NULL AND xact_start < now() - interval '15 s'
  UNION ALL
  SELECT 'upgrade.wal_level', 'it is ' || setting FROM pg_settings WHERE $1 AND name = 'wal_level' AND setting <> 'logical'
  UNION ALL
  SELECT 'upgrade.copyable', format('the tablespace %I', spcname) FROM pg_tablespace WHERE $1 AND oid >= 16384
  UNION ALL
  SELECT 'upgrade.copyable', 'the jobs of ' || library[1]
    FROM regexp_matches(current_setting('shared_preload_libraries'), 'pg_cron|timescaledb|citus|pglogical|\w+_bgw', 'g')
      AS library WHERE $1
  UNION ALL
  SELECT 'upgrade.capacity', format('%s is %s, and %s are needed', name, setting, databases + more)
    FROM (SELECT count(*) FROM pg_database WHERE datallowconn AND NOT datistemplate) AS counted (databases),
         (SELECT count(*) + 1 FROM pg_replication_slots WHERE NOT starts_with(slot_name, 'pgmahout_upgrade_')) AS used (slots),
         LATERAL (VALUES ('max_replication_slots', slots), ('max_wal_senders', slots + 1), ('max_worker_processes', 2))
           AS needs (name, more)
    JOIN pg_settings USING (name) WHERE $1 AND setting::int < databases + more)";

// A subscriber finds a row of a table with the identity FULL by comparing every column.
constexpr const char* kDatabaseObstacles = R"(
  WITH tables AS ({})
  SELECT 'upgrade.identity', name FROM tables t
   WHERE relpersistence = 'p' AND relreplident <> 'f' AND NOT EXISTS (
     SELECT FROM pg_index WHERE indrelid = t.oid AND indimmediate AND indisvalid
        AND CASE relreplident WHEN 'd' THEN indisprimary WHEN 'i' THEN indisreplident END)
  UNION ALL
  SELECT 'upgrade.identity', format('%s (its column %I cannot be compared, so it needs a key)', name, attname)
    FROM tables t JOIN pg_attribute ON attrelid = t.oid AND attnum > 0 JOIN pg_type y ON y.oid = atttypid
   WHERE relreplident = 'f' AND coalesce(nullif(typbasetype, 0), atttypid)::regtype::text
         ~ '^(json|jsonpath|xml|point|line|lseg|box|path|polygon|circle)(\[\])?$'
  UNION ALL
  SELECT 'upgrade.unlogged', name FROM tables WHERE relpersistence = 'u'
  UNION ALL
  SELECT 'upgrade.large_objects', count(*) || ' of them' FROM pg_largeobject_metadata HAVING count(*) > 0
  UNION ALL
  SELECT 'upgrade.copyable', format('the trigger %I on %s, which fires on replicas', tgname, name)
    FROM tables t JOIN pg_trigger ON tgrelid = t.oid WHERE tgenabled IN ('A', 'R') AND NOT tgisinternal)";

constexpr const char* kMirrorObstacles = R"(
  SELECT 'upgrade.follows', CASE WHEN slot_name IS NULL THEN 'it has no slot'
                                 WHEN wal_status = 'lost' THEN 'its slot has lost WAL'
                                 ELSE 'its subscription does not run' END
    FROM current_database() AS datname LEFT JOIN pg_replication_slots ON slot_name = {}
   WHERE active IS NOT TRUE OR wal_status = 'lost'
  UNION ALL
  SELECT 'upgrade.follows', 'it does not refuse DDL'
   WHERE (SELECT count(*) FROM pg_event_trigger WHERE evtname ~ '^pgmahout_upgrade_' AND evtenabled = 'A') <> 3)";

constexpr const char* kExtensionFiles =
    "SELECT '/extension/' || extname || '.control' FROM pg_extension";

std::vector<std::string> preloaded_libraries(const model::Cluster& cluster) {
  std::string list =
      model::with_lower_case_names(cluster.postgresql.settings)["shared_preload_libraries"];
  std::ranges::replace_if(list, [](char letter) { return letter == ',' || letter == '"'; }, ' ');
  std::vector<std::string> files;
  std::istringstream names(list);
  for (std::string name; names >> name;)
    files.push_back("/lib/" + std::filesystem::path(name).stem().string() + ".so");
  return files;
}

// Where Debian's packages put it.
std::string installed_path(int major, const std::string& file) {
  return fmt::format("/usr/{}/postgresql/{}{}", file.starts_with("/lib/") ? "lib" : "share", major,
                     file);
}

/// One check of one node.
class Survey {
 public:
  Survey(const Context& context, const Record& wanted, model::UpgradeFacts facts)
      : context_(context), wanted_(wanted), facts_(std::move(facts)) {}

  [[nodiscard]] model::Result<model::UpgradeFacts> run() {
    if (context_.self.witness) return facts_;
    const auto is_primary = ask_if_primary(context_);
    if (!is_primary) return std::unexpected(is_primary.error());
    Done done;
    if (!facts_.record) look_at_places();
    if (!wanted_.is_switched()) done = look_at_packages();
    if (done && wanted_.stage != UpgradeStage::built) done = look_at_room();
    if (done && *is_primary) done = look_at_data();
    if (done && wanted_.stage != UpgradeStage::preparing) done = try_other_version(*is_primary);
    if (!done) return std::unexpected(done.error());
    return facts_;
  }

 private:
  void add(const std::string& rule, const std::string& what) {
    facts_.obstacles[rule].push_back(what);
  }
  void add_here(const std::string& rule, const std::string& what) {
    add(rule, context_.self.name + ": " + what);
  }

  [[nodiscard]] Done add_rows(ports::SqlSession& session, const ports::Query& query,
                              const std::string& prefix) {
    const auto rows = session.run(query, context_.deadline);
    if (!rows) return std::unexpected(rows.error());
    for (const auto& cells : rows->rows) {
      observe::RowReader row(cells);
      const std::string rule = row.text();
      add(rule, prefix + row.text());
    }
    return {};
  }

  // Empty if the program fails.
  [[nodiscard]] std::string output_of(std::vector<std::string> argv) const {
    const auto result = run_program(context_, {.argv = std::move(argv)});
    return result ? result->output : "";
  }

  // A cancelled upgrade removes what is in these directories.
  void look_at_places() {
    const std::string configuration =
        fmt::format("/etc/postgresql/{}/{}", wanted_.to, context_.cluster.postgresql.instance);
    std::error_code failure;
    for (const auto& place : {wanted_.data_directory, wanted_.archive_directory, configuration})
      if (std::filesystem::exists(place, failure) && !std::filesystem::is_empty(place, failure))
        add_here("upgrade.places", place + " is not empty");
    // The preparation makes those that are missing, and changes the owner of none.
    for (const auto& place : {std::filesystem::path(wanted_.data_directory).parent_path().string(),
                              wanted_.archive_directory})
      if (::access(place.c_str(), W_OK | X_OK) != 0 && errno != ENOENT)
        add_here("upgrade.places", "postgres may not write in " + place);
    // The end of the upgrade removes the old data directory.
    if (wanted_.data_directory.starts_with(facts_.data_directory + "/"))
      add_here("upgrade.places", wanted_.data_directory + " lies in the present data directory");
    if (!output_of({context_.layout.ss_command, "-Hltn", fmt::format("sport = :{}", wanted_.port)})
             .empty())
      add_here("upgrade.places", fmt::format("the port {} is in use", wanted_.port));
    if (context_.self.os_family != model::OsFamily::debian)
      add_here("upgrade.supported", "it does not run Debian or Ubuntu");
  }

  // The old version's package tells the name of the new one's.
  void look_for(const std::string& file) {
    std::error_code failure;
    const std::string owner =
        output_of({"dpkg-query", "--search", installed_path(wanted_.from, file)});
    const std::string prefix = fmt::format("postgresql-{}", wanted_.from);
    const std::string server = fmt::format("postgresql-{}", wanted_.to);
    const std::string package =
        owner.starts_with(prefix)
            ? server + owner.substr(prefix.size(), owner.find(':') - prefix.size())
            : "";
    const bool is_there = std::filesystem::exists(installed_path(wanted_.to, file), failure);
    if (!package.empty() && !policies_.contains(package))
      policies_[package] = output_of({"env", "LC_ALL=C", "apt-cache", "policy", package});
    const std::string policy = package.empty() ? "" : policies_[package];
    const bool can_come =
        policy.contains("Installed: (none)") && !policy.contains("Candidate: (none)");
    if (!is_there && !can_come)
      add_here("upgrade.packages",
               fmt::format("{} is missing for PostgreSQL {}{}",
                           std::filesystem::path(file).stem().string(), wanted_.to,
                           package.empty() ? "" : ", and apt has no " + package + " with it"));
    else if (!package.empty() && package != server && !package.ends_with("-pgpool2") &&
             std::ranges::count(facts_.packages, package) == 0)
      facts_.packages.push_back(package);
  }

  [[nodiscard]] Done look_at_packages() {
    std::set<std::string> files;
    for (const auto& file : preloaded_libraries(context_.cluster)) files.insert(file);
    const auto done = in_each_database(
        context_,
        [&](const std::string&, ports::SqlSession& session) {
          const auto found = ask_column(context_, session, {.text = kExtensionFiles});
          if (found) files.insert(found->begin(), found->end());
          const auto count = ask_column(
              context_, session, {.text = "SELECT count(*) FROM pg_class WHERE oid >= 16384"});
          if (count)
            facts_.relations += model::parse_number<std::int64_t>(count->at(0)).value_or(0);
          ++facts_.databases;
          return model::without_value(found);
        },
        true);
    for (const auto& file : files) look_for(file);
    return done;
  }

  // archive_wal drops WAL when only 2 GiB are free. A build replaces the data of an earlier one.
  [[nodiscard]] Done look_at_room() {
    constexpr std::uint64_t kSpare = std::uint64_t{2} << 30U;
    constexpr int kTenth = 10;
    auto tablespaces = clone::ask_tablespaces(context_, local_superuser(context_));
    if (!tablespaces) return std::unexpected(tablespaces.error());
    clone::TablespaceMap in_place;
    for (auto& tablespace : *tablespaces) {
      facts_.bytes += static_cast<std::int64_t>(tablespace.bytes);
      tablespace.bytes += tablespace.bytes / kTenth + (tablespace.location.empty() ? kSpare : 0);
      if (!tablespace.location.empty()) in_place[tablespace.location] = tablespace.location;
    }
    std::error_code failure;
    if (facts_.record && std::filesystem::exists(wanted_.data_directory, failure)) return {};
    if (const auto fits = clone::check_space(*tablespaces, in_place, wanted_.data_directory); !fits)
      add_here("upgrade.room", fits.error().what);
    return {};
  }

  [[nodiscard]] Done look_at_data() {
    const auto session = open_session(context_);
    if (!session) return std::unexpected(session.error());
    auto done = add_rows(**session, {kClusterObstacles, {wanted_.online ? "t" : "f"}}, "");
    if (!done || !wanted_.online) return done;
    return in_each_database(context_, [&](const std::string& database, ports::SqlSession& in) {
      auto added =
          add_rows(in, {.text = fmt::format(kDatabaseObstacles, kUsersTables)}, database + ": ");
      if (!added || wanted_.stage != UpgradeStage::built) return added;
      return add_rows(in, {.text = fmt::format(kMirrorObstacles, slot_name_sql(wanted_.serving))},
                      database + ": ");
    });
  }

  [[nodiscard]] Done try_other_version(bool is_primary) {
    const auto both = BothVersions::open(context_, wanted_);
    if (!both) return std::unexpected(both.error());
    const Context other = both->beside(wanted_.other());
    if (const auto fits = check_settings(other, own_settings(context_)); !fits)
      add_here("upgrade.settings", fits.error().what);
    if (wanted_.stage == UpgradeStage::built) {
      if (wanted_.online) look_beside(other, is_primary);
      return {};
    }
    // After the way back, pg_upgrade would object to the new version's files in the tablespaces.
    if (!is_primary || facts_.obstacles.contains("upgrade.packages") ||
        !clone::used_locations(wanted_.data_directory).empty())
      return {};
    const auto beginnings = ask_beginnings(context_, wanted_.to);
    if (!beginnings) return std::unexpected(beginnings.error());
    const std::string scratch = wanted_.data_directory + ".pgmahout-new";
    const auto fits =
        run_pg_upgrade({context_, other, *beginnings, context_.cluster.postgresql.data_directory,
                        scratch, Transfer::check});
    if (!fits) add("upgrade.pg_upgrade", fits.error().what);
    return remove_data(context_, scratch, wanted_.to);
  }

  void look_beside(const Context& other, bool is_primary) {
    if (!other.server.postmaster())
      return add_here("upgrade.follows",
                      fmt::format("PostgreSQL {} does not run", wanted_.other()));
    if (is_primary && databases_of(other) != databases_of(context_))
      add("upgrade.follows", "the two versions do not have the same databases");
  }

  const Context& context_;
  const Record& wanted_;
  model::UpgradeFacts facts_;
  std::map<std::string, std::string> policies_;  // apt's answers, by package
};

}  // namespace

model::Result<model::UpgradeFacts> look(const Context& context) {
  constexpr ports::Duration kLookTimeout{3000};
  const auto record = read_record(context);
  if (!record) return std::unexpected(record.error());
  const auto next = ask_next_transaction(within(context, kLookTimeout));
  const auto& postgresql = context.cluster.postgresql;
  return model::UpgradeFacts{.record = *record,
                             .serving = major_of(context),
                             .data_directory = postgresql.data_directory,
                             .archive_directory = postgresql.archive_directory,
                             .transaction = next.value_or(0)};
}

model::Result<model::UpgradeFacts> check(const Context& context, const Record& wanted) {
  auto facts = look(context);
  return facts ? Survey(context, wanted, std::move(*facts)).run() : facts;
}

Done check_identities(const Context& context, ports::SqlSession& session) {
  const auto names =
      ask_column(context, session,
                 {.text = fmt::format(
                      "SELECT name FROM ({}) AS found (rule, name) WHERE rule = 'upgrade.identity'",
                      fmt::format(kDatabaseObstacles, kUsersTables))});
  if (!names || names->empty()) return model::without_value(names);
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::refused,
      .what = fmt::format("these tables have no identity: {}", fmt::join(*names, ", ")),
      .hint = "pgmahout upgrade cancel allows DDL again"});
}

}  // namespace pgmahout::act::upgrade
