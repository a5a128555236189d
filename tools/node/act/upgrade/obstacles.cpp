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
#include "node/act/upgrade/following.hpp"
#include "node/act/upgrade/mirror.hpp"
#include "node/act/upgrade/obstacle_queries.hpp"
#include "node/act/upgrade/schema_trial.hpp"
#include "node/act/upgrade/server_beside.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::act::upgrade {

namespace {

using model::UpgradeStage;

constexpr const char* kSizesOfDatabase =
    "SELECT unnest(ARRAY[count(*), coalesce(sum(pg_relation_size(oid)) FILTER (WHERE "
    "relpersistence = 'u'), 0)])"
    " FROM pg_class WHERE oid >= 16384";

ports::Query identity_obstacles(const Record& record) {
  return {.text = fmt::format(kIdentityObstacles, kUsersTables, record.to)};
}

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
    (rule == "note" ? facts_.notes : facts_.obstacles[rule]).push_back(what);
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
        output_of({"dpkg-query", "--search",
                   std::filesystem::weakly_canonical(installed_path(wanted_.from, file), failure)});
    const std::string prefix = fmt::format("postgresql-{}", wanted_.from);
    const std::string server = fmt::format("postgresql-{}", wanted_.to);
    // PostGIS has its control files in a package "-scripts", on which that of its library depends.
    const auto end = std::min(owner.find("-scripts:"), owner.find(':'));
    const std::string package =
        owner.starts_with(prefix) ? server + owner.substr(prefix.size(), end - prefix.size()) : "";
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
             !std::ranges::contains(facts_.packages, package))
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
          if (const auto sizes = ask_column(context_, session, {.text = kSizesOfDatabase})) {
            facts_.relations += model::parse_number<std::int64_t>(sizes->at(0)).value_or(0);
            facts_.unlogged_bytes += model::parse_number<std::int64_t>(sizes->at(1)).value_or(0);
          }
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
    for (const auto& made : {wanted_.data_directory, old_copy_directory(wanted_)})
      if (facts_.record && std::filesystem::exists(made, failure)) return {};
    if (const auto fits = clone::check_space(*tablespaces, in_place, wanted_.data_directory); !fits)
      add_here("upgrade.room", fits.error().what);
    return {};
  }

  [[nodiscard]] std::vector<std::optional<std::string>> way() const {
    return {wanted_.online ? "t" : "f", std::to_string(wanted_.to)};
  }

  // A copy, its replay and pg_upgrade, at the speeds of a modest machine.
  [[nodiscard]] std::int64_t seconds_of_build() const {
    constexpr std::int64_t kBytesPerSecond = std::int64_t{80} << 20U;
    constexpr std::int64_t kRelationsPerSecond = 100;
    return facts_.bytes / kBytesPerSecond + facts_.relations / kRelationsPerSecond +
           2 * facts_.databases;
  }

  [[nodiscard]] Done look_at_database(const std::string& database, ports::SqlSession& session,
                                      bool is_template) {
    const std::string prefix = database + ": ";
    auto done = add_rows(session,
                         {fmt::format(kDatabaseObstacles, kUsersTables),
                          {wanted_.online && !is_template ? "t" : "f", std::to_string(wanted_.to)}},
                         prefix);
    if (!done || !wanted_.online) return done;
    if (is_template)
      return add_rows(session, {.text = fmt::format(kTemplateObstacle, kUsersTables)}, prefix);
    done = add_rows(session, identity_obstacles(wanted_), prefix);
    if (!done || wanted_.stage != UpgradeStage::built) return done;
    return add_rows(
        session, {.text = fmt::format(kMirrorObstacles, slot_name_sql(wanted_.serving))}, prefix);
  }

  [[nodiscard]] Done look_at_data() {
    const auto session = open_session(context_);
    const auto replicated = databases_of(context_);
    if (!session || !replicated)
      return session ? model::without_value(replicated) : model::without_value(session);
    auto done = add_rows(**session, {kClusterObstacles, way()}, "");
    if (done && wanted_.online && wanted_.stage != UpgradeStage::built)
      done = add_rows(**session, {kWriteRateObstacle, {std::to_string(seconds_of_build())}}, "");
    if (done)
      done = in_each_database(
          context_,
          [&](const std::string& database, ports::SqlSession& in) {
            return look_at_database(database, in, !std::ranges::contains(*replicated, database));
          },
          true);
    if (const auto late = facts_.obstacles.find("upgrade.follows"); late != facts_.obstacles.end())
      late->second.back() += last_error_beside(context_);
    return done;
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
    const auto notes = try_schema(context_, both->trial(), *beginnings);
    if (!notes) add("upgrade.pg_upgrade", notes.error().what);
    for (const auto& note : notes.value_or(Notes{})) add("note", note);
    return {};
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

Done check_identities(const Context& context, ports::SqlSession& session, const Record& record) {
  const auto names = ask_column(
      context, session,
      {.text = "SELECT name FROM (" + identity_obstacles(record).text + ") AS found (rule, name)"});
  if (!names || names->empty()) return model::without_value(names);
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::refused,
      .what = fmt::format("these tables have no identity: {}", fmt::join(*names, ", ")),
      .hint = "pgmahout upgrade cancel allows DDL again"});
}

}  // namespace pgmahout::act::upgrade
