#include "node/act/upgrade/pg_upgrade.hpp"

#include <fmt/format.h>

#include <filesystem>
#include <sstream>
#include <thread>

#include "node/act/storage/own_places.hpp"
#include "node/act/upgrade/aftercare.hpp"
#include "node/act/upgrade/each_database.hpp"
#include "node/act/upgrade/server_beside.hpp"
#include "ports/files.hpp"

namespace pgmahout::act::upgrade {

namespace {

namespace fs = std::filesystem;

constexpr int kFirstWithChecksumsByDefault = 18;
constexpr std::size_t kLongestReason = 1500;

constexpr const char* kBeginnings = R"(
  SELECT unnest(ARRAY[
           (SELECT rolname::text FROM pg_authid WHERE oid = 10),
           '--encoding=' || pg_encoding_to_char(encoding), '--lc-collate=' || datcollate, '--lc-ctype=' || datctype,
           '--wal-segsize=' || pg_size_bytes(current_setting('wal_segment_size')) / 1048576,
           CASE WHEN current_setting('data_checksums')::bool THEN '--data-checksums'
                WHEN $1::bool THEN '--no-data-checksums' END])
    FROM pg_database WHERE datname = 'template0')";

// Before 17 pg_upgrade leaves all slots behind.
constexpr const char* kOldestWalOfSlots = R"(
  SELECT pg_walfile_name(min(coalesce(restart_lsn, pg_current_wal_lsn()))) FROM pg_replication_slots
   WHERE slot_type = 'logical' AND NOT pg_is_in_recovery() AND current_setting('server_version_num')::int >= 170000)";

std::string work_directory(const Conversion& conversion) {
  return home_of(conversion.new_version) + "/pg_upgrade";
}

void add_line(std::string& reason, const std::string& line) {
  std::istringstream words(line);
  for (std::string word; reason.size() < kLongestReason && words >> word;)
    reason += (reason.empty() ? "" : " ") + word;
}

// A check learns that the old server runs by trying to start it.
bool is_complaint(const std::string& line) {
  return (line.contains("ERROR: ") || line.contains("FATAL: ")) && !line.contains("postmaster.pid");
}

// Before 15 the files lie in the working directory.
void add_reports(const Conversion& conversion, bool with_logs, std::string& reason) {
  std::error_code failure;
  for (const auto& directory :
       {work_directory(conversion), conversion.new_data + "/pg_upgrade_output.d"})
    for (const auto& entry : fs::recursive_directory_iterator(directory, failure)) {
      const auto kind = entry.path().extension();
      if (kind != ".txt" && !(with_logs && kind == ".log")) continue;
      std::istringstream file(ports::read_file(entry.path()).value_or(""));
      for (std::string line; std::getline(file, line);)
        if (kind == ".txt" || is_complaint(line)) add_line(reason, line);
    }
}

bool is_telling(const std::string& line) {
  return !line.starts_with("---") && !line.contains("pg_upgrade_output.d");
}

std::string reason_of(const Conversion& conversion, const ports::ShellResult& result) {
  std::string reason;
  std::istringstream lines(result.output + result.errors);
  for (std::string line; std::getline(lines, line);)
    if (line.ends_with(" ok"))
      reason.clear();
    else if (is_telling(line))
      add_line(reason, line);
  add_reports(conversion, true, reason);
  return reason;
}

// Its lists name a relation as "(oid=16403) public.by_name", and oids outlast the upgrade.
Done note_suspect_relations(const Conversion& conversion) {
  constexpr std::string_view kBeforeOid = "(oid=";
  std::string oids;
  std::error_code failure;
  for (const auto& entry :
       fs::recursive_directory_iterator(conversion.new_data + "/pg_upgrade_output.d", failure)) {
    if (entry.path().extension() != ".txt") continue;
    std::istringstream words(ports::read_file(entry.path()).value_or(""));
    for (std::string word; words >> word;)
      if (word.starts_with(kBeforeOid) && word.ends_with(')'))
        oids += word.substr(kBeforeOid.size(), word.size() - kBeforeOid.size() - 1) + " ";
  }
  return oids.empty() ? Done{} : ports::write_file(conversion.new_data + kSuspectRelations, oids);
}

// The text of a warning follows its check, up to the next one.
Notes warnings_of(const Conversion& conversion, const ports::ShellResult& result) {
  std::string warnings;
  bool is_in_warning = false;
  std::istringstream lines(result.output);
  for (std::string line; std::getline(lines, line);)
    if (line.ends_with(" warning") || line.ends_with(" ok") || line.starts_with("Checking "))
      is_in_warning = line.ends_with(" warning");
    else if (is_in_warning && is_telling(line))
      add_line(warnings, line);
  if (warnings.empty()) return {};
  add_reports(conversion, false, warnings);
  return {"pg_upgrade warns: " + warnings};
}

std::vector<std::string> slots_named_in(std::string_view reason) {
  constexpr std::string_view kBeforeName = "The slot \"";
  std::vector<std::string> names;
  for (auto at = reason.find(kBeforeName); at != std::string::npos; at = reason.find(kBeforeName)) {
    reason.remove_prefix(at + kBeforeName.size());
    const auto end = reason.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_");
    if (end > 0 && end != std::string::npos && reason[end] == '"')
      names.emplace_back(reason.substr(0, end));
  }
  return names;
}

Done make_empty_cluster(const Conversion& conversion) {
  const Context& next = conversion.new_version;
  auto done = remove_data(next, conversion.new_data, major_of(next));
  if (done) done = ports::remove_tree(work_directory(conversion));
  if (done) done = ports::make_directories(work_directory(conversion));
  if (!done) return done;
  ports::Command initdb{.argv = {next.layout.postgresql_bin + "/initdb",
                                 "--pgdata=" + conversion.new_data, "--no-sync", "--locale=C",
                                 "--auth=reject", "--username=" + conversion.beginnings.superuser}};
  const auto& more = conversion.beginnings.initdb_options;
  initdb.argv.append_range(more);
  const auto wal = conversion.transfer == Transfer::check ? std::string() : free_wal_place(next);
  if (!wal) return std::unexpected(wal.error());
  if (!wal->empty()) initdb.argv.push_back("--waldir=" + *wal);
  return model::without_value(run_program(next, initdb));
}

model::Result<std::string> options_for(const Context& version, const std::string& data,
                                       const std::vector<std::string>& more) {
  auto options = closed_options(version);
  if (!options) return std::unexpected(options.error());
  options->insert(options->end(), {"-c", "data_directory=" + data});
  options->insert(options->end(), more.begin(), more.end());
  return ports::quote(*options);
}

model::Result<ports::Command> pg_upgrade_command(const Conversion& conversion) {
  const auto& [old, next, beginnings, old_data, new_data, transfer] = conversion;
  // Old data that may serve again keep their WAL for the archive.
  const auto old_options = options_for(
      old, old_data, {"-c", transfer == Transfer::copy ? "archive_mode=on" : "archive_mode=off"});
  // Up to 17.5 pg_upgrade fails with any other limit.
  const auto new_options = options_for(next, new_data, {"-c", "max_slot_wal_keep_size=-1"});
  if (!old_options) return std::unexpected(old_options.error());
  if (!new_options) return std::unexpected(new_options.error());
  // The port beside may be in use, and its socket with it.
  const std::string work = work_directory(conversion);
  ports::Command command{
      .argv = {"env", "-C", work, next.layout.postgresql_bin + "/pg_upgrade",
               "--old-bindir=" + old.layout.postgresql_bin, "--old-datadir=" + old_data,
               "--new-bindir=" + next.layout.postgresql_bin, "--new-datadir=" + new_data,
               "--old-options=" + *old_options, "--new-options=" + *new_options,
               fmt::format("--old-port={}", old.cluster.postgresql.port),
               fmt::format("--new-port={}", next.cluster.postgresql.port), "--socketdir=" + work,
               "--username=" + beginnings.superuser,
               fmt::format("--jobs={}", std::max(1U, std::thread::hardware_concurrency()))},
      .environment = {{"LC_ALL", "C"}, {"PGOPTIONS", kPlainSessions}}};
  // Otherwise it removes the lists that its warnings refer to.
  command.argv.emplace_back("--retain");
  if (transfer == Transfer::check) command.argv.emplace_back("--check");
  if (transfer == Transfer::link) command.argv.emplace_back("--link");
  return command;
}

}  // namespace

model::Result<Beginnings> ask_beginnings(const Context& serving, int new_major) {
  auto words =
      ask_column(serving, {kBeginnings, {new_major >= kFirstWithChecksumsByDefault ? "t" : "f"}});
  if (!words) return std::unexpected(words.error());
  std::erase(*words, "");
  if (words->empty()) return std::unexpected(model::Error{.what = "there is no template0"});
  const auto oldest_wal = ask_column(serving, {.text = kOldestWalOfSlots});
  if (!oldest_wal) return std::unexpected(oldest_wal.error());
  return Beginnings{words->front(), {words->begin() + 1, words->end()}, oldest_wal->at(0)};
}

model::Result<Notes> run_pg_upgrade(const Conversion& conversion) {
  const Context& next = conversion.new_version;
  if (auto done = make_empty_cluster(conversion); !done) return std::unexpected(done.error());
  auto command = pg_upgrade_command(conversion);
  if (!command) return std::unexpected(command.error());
  command->is_long = true;
  const auto result = next.shell.run({.node = next.self.name}, *command, next.deadline);
  if (result && result->exit_status == 0) {
    auto warnings = warnings_of(conversion, *result);
    auto done = note_suspect_relations(conversion);
    // The dumps there may hold secrets.
    if (done) done = ports::remove_tree(conversion.new_data + "/pg_upgrade_output.d");
    if (done) done = ports::remove_tree(work_directory(conversion));
    if (!done) return std::unexpected(done.error());
    return warnings;
  }
  if (!result)
    return std::unexpected(model::Error{.kind = result.error().kind,
                                        .what = "pg_upgrade did not end: " + result.error().what,
                                        .node = next.self.name});
  return std::unexpected(model::Error{.what = "pg_upgrade says: " + reason_of(conversion, *result),
                                      .node = next.self.name});
}

// Only a stopped server shows which slots have unread changes. It reads its slots when it starts.
model::Result<Notes> run_pg_upgrade_without_late_slots(const Conversion& conversion) {
  Notes dropped;
  while (true) {
    auto notes = run_pg_upgrade(conversion);
    if (notes) notes->insert(notes->end(), dropped.begin(), dropped.end());
    const auto before = dropped.size();
    std::error_code failure;
    for (const auto& slot : slots_named_in(notes ? "" : notes.error().what))
      if (fs::remove_all(conversion.old_data + "/pg_replslot/" + slot, failure) > 0 && !failure)
        dropped.push_back(fmt::format("the slot {} had unread changes, and is given up", slot));
    if (dropped.size() == before) return notes;
  }
}

}  // namespace pgmahout::act::upgrade
