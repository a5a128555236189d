#include "node/ports/local/pgbackrest.hpp"

#include <fmt/chrono.h>
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <csignal>
#include <fstream>
#include <iterator>
#include <sstream>

#include "model/json.hpp"
#include "model/moment.hpp"
#include "model/parse.hpp"
#include "node/ports/local/wal_end.hpp"
#include "ports/files.hpp"
#include "ports/task_runner.hpp"

namespace pgmahout::ports::local {

namespace {

constexpr Duration kBackupExitGrace{10000};
// pgBackRest's exit status for a missing file.
constexpr int kNotThere = 1;
// And for a WAL file whose name is archived with other bytes.
constexpr int kArchivedOtherwise = 45;
constexpr std::size_t kLongestList = std::size_t{256} << 20U;
// A folder holds 4 GiB of WAL. So many are listed by one program.
constexpr std::size_t kSmallArchive = 16;
// The timeline, and the upper half of the position.
constexpr std::size_t kFolderNameLength = 16;
// The caller ends a backup whose WAL stands still. One behind a long queue may wait for hours.
constexpr const char* kAwaitQueuedWal = "--archive-timeout=14400";

// pgBackRest accepts neither "Z" nor a time without seconds.
std::string pgbackrest_target(const model::RestoreTarget& target) {
  const auto moment =
      target.by == model::RestoreTarget::By::time ? model::parse_moment(target.text) : std::nullopt;
  if (!moment) return target.text;
  return fmt::format("{:%Y-%m-%d %H:%M:%S}{}+00", fmt::gmtime(static_cast<std::time_t>(*moment)),
                     model::fraction_in(target.text));
}

// "latest" needs no target: recovery runs to the end of the WAL.
std::vector<std::string> target_options(const model::RestoreTarget& target) {
  // By LSN, because PostgreSQL would stop at the first restore point of that name.
  if (target.marked)
    return {"--type=lsn", "--target=" + to_string(*target.marked), "--target-exclusive",
            "--target-action=promote"};
  constexpr std::array<std::string_view, 4> kTypes{"default", "time", "name", "lsn"};
  std::vector<std::string> options{"--type=" +
                                   std::string(kTypes.at(static_cast<std::size_t>(target.by)))};
  if (target.by == model::RestoreTarget::By::latest) return options;
  options.push_back("--target=" + pgbackrest_target(target));
  options.emplace_back("--target-action=promote");
  return options;
}

void append(std::vector<std::string>& argv, std::vector<std::string> more) {
  std::ranges::move(more, std::back_inserter(argv));
}

std::vector<std::string> restore_options(const RestoreOrder& order) {
  if (order.tablespaces_of_standby) {
    std::vector<std::string> options{"--type=standby", "--log-level-console=detail"};
    for (const auto& [oid, location] : *order.tablespaces_of_standby)
      options.push_back(fmt::format("--tablespace-map={}={}", oid, location));
    return options;
  }
  std::vector<std::string> options{"--target-timeline=" + std::to_string(order.timeline.number),
                                   "--archive-mode=off", "--log-level-console=detail"};
  // Tablespaces go to their existing locations, or next to the new data directory: pgBackRest
  // rejects locations inside it.
  if (order.in_place)
    options.emplace_back("--delta");
  else
    options.push_back("--tablespace-map-all=" + order.directory + "-tablespaces");
  for (const auto& [oid, location] : order.own_tablespaces)
    options.push_back(fmt::format("--tablespace-map={}={}", oid, location));
  // From pgBackRest 2.56 on restores share a lock, and a test would keep out the one that matters.
  if (!order.in_place) options.push_back("--lock-path=" + order.directory + "-locks");
  append(options, target_options(order.target));
  return options;
}

std::string kind_of(const BackupOrder& order) {
  return std::string(model::kBackupKinds.at(static_cast<std::size_t>(order.kind)));
}

// Empty if the option is not set.
std::string option_in(const std::string& options, const std::string& name) {
  std::istringstream lines(options);
  for (std::string line; std::getline(lines, line);)
    if (line.starts_with(name + "=")) return line.substr(name.size() + 1);
  return "";
}

std::vector<std::string> login_to_host(const std::string& options) {
  return {option_in(options, "cmd-ssh"),         "-p",
          option_in(options, "repo1-host-port"), "-l",
          option_in(options, "repo1-host-user"), option_in(options, "repo1-host")};
}

}  // namespace

// One stanza, pgBackRest's section for a cluster, per system identifier.
std::vector<std::string> PgBackRest::command(const model::SystemIdentifier& cluster) const {
  return {"pgbackrest", "--config=" + place_.options, "--stanza=" + to_string(cluster)};
}

std::vector<std::string> PgBackRest::own_server() const {
  return {"--pg1-path=" + place_.data_directory, "--pg1-port=" + std::to_string(place_.port),
          "--pg1-socket-path=" + place_.socket, "--pg1-user=" + place_.superuser};
}

std::vector<std::string> PgBackRest::primary_of(const model::Node& primary) const {
  return {"--backup-standby",
          "--cmd-ssh=" + place_.ssh,
          "--pg2-host=" + primary.address,
          "--pg2-host-port=" + std::to_string(primary.ssh_port),
          "--pg2-host-user=postgres",
          "--pg2-host-config=" + place_.options,
          "--pg2-path=" + place_.data_directory,
          "--pg2-port=" + std::to_string(place_.port),
          "--pg2-socket-path=" + place_.socket,
          "--pg2-user=" + place_.superuser};
}

model::Result<ShellResult> PgBackRest::run(const Command& command, const Deadline& deadline) const {
  if (auto done = make_directories(place_.locks); !done) return std::unexpected(done.error());
  return judge(shell_.run({.node = place_.node}, command, deadline), command);
}

model::Result<ShellResult> PgBackRest::judge(model::Result<ShellResult> result,
                                             const Command& command) const {
  if (!result && result.error().kind == model::ErrorKind::no_answer)
    result.error().what = "the backup repository does not answer";
  if (!result || result->exit_status == 0) return result;
  auto error = explain_failure(result->errors);
  if (const int signal = result->exit_status - 128; signal == SIGSEGV || signal == SIGABRT)
    error = {.what = "pgBackRest crashed, as version 2.45 does when the passphrase is wrong",
             .hint = "were the backups made with another pgmahout_backup_passphrase?"};
  error.node = place_.node;
  error.command = quote(command.argv);
  return std::unexpected(error);
}

model::Result<void> PgBackRest::prepare(const model::SystemIdentifier& cluster,
                                        const Deadline& deadline) {
  // Skip stanza-create if the stanza exists: it would have to wait for a running backup.
  const auto there = list(cluster, deadline);
  if (there) return {};
  if (there.error().kind != model::ErrorKind::refused) return std::unexpected(there.error());
  Command order{.argv = command(cluster)};
  append(order.argv, own_server());
  order.argv.emplace_back("stanza-create");
  return model::without_value(run(order, deadline));
}

model::Result<void> PgBackRest::push(const model::SystemIdentifier& cluster,
                                     const std::string& file, const Deadline& deadline) {
  Command order{.argv = command(cluster)};
  // The lowest compression level, because it costs CPU time on the primary. No data directory is
  // named, because the cluster's may be gone; pgBackRest compares the WAL with the repository.
  append(order.argv, {"--compress-level=1", "archive-push", file});
  order.is_long = true;
  if (auto done = make_directories(place_.locks); !done) return done;
  const auto pushed = shell_.run({.node = place_.node}, order, deadline);
  if (pushed && pushed->exit_status == kArchivedOtherwise && has_same_wal(cluster, file, deadline))
    return {};
  return model::without_value(judge(pushed, order));
}

// pgBackRest looks for more files beside the one that it is given, as in pg_wal, and pushes them in
// the background. They must lie in what it takes for the data directory, of which it reads only
// global/pg_control. Each later call only waits for its file. Notes of earlier calls go: the
// repository may have been emptied since.
std::size_t PgBackRest::push_together(const model::SystemIdentifier& cluster,
                                      const std::string& directory,
                                      std::span<const std::string> names, const OnPushed& on_pushed,
                                      const Deadline& deadline) {
  const std::filesystem::path spool = place_.locks + "/pushing";
  const auto batch = spool / "wal";
  if (!remove_tree(spool) || !make_directories(batch / "archive_status")) return 0;
  std::error_code failure;
  std::filesystem::create_directory_symlink(place_.data_directory + "/global", spool / "global",
                                            failure);
  for (const auto& name : names) {
    std::filesystem::create_symlink(std::filesystem::path(directory) / name, batch / name, failure);
    if (failure || !std::ofstream(batch / "archive_status" / (name + ".ready"))) return 0;
  }
  std::size_t pushed = 0;
  for (; pushed < names.size(); ++pushed) {
    Command order{.argv = command(cluster)};
    append(order.argv,
           {"--pg1-path=" + spool.string(), "--compress-level=1", "--archive-async",
            "--spool-path=" + spool.string(), fmt::format("--process-max={}", kWalProcesses),
            "archive-push", batch / names[pushed]});
    if (!run(order, deadline)) break;
    on_pushed(names[pushed]);
    deadline.note_progress();
  }
  return pushed;
}

// After a failover both primaries push the last file of the former one.
bool PgBackRest::has_same_wal(const model::SystemIdentifier& cluster,
                              const std::filesystem::path& file, const Deadline& deadline) {
  const auto copy = fmt::format("{}/archived-wal-{}", place_.locks, ::getpid());
  const bool is_same =
      fetch(cluster, place_.data_directory, file.filename(), copy, deadline).value_or(false) &&
      holds_same_wal(file, copy);
  return remove_tree(copy).has_value() && is_same;
}

model::Result<bool> PgBackRest::fetch(const model::SystemIdentifier& cluster,
                                      const std::string& data, const std::string& name,
                                      const std::string& path, const Deadline& deadline) {
  Command order{.argv = command(cluster)};
  append(order.argv, {"--pg1-path=" + data, "archive-get", name, path});
  const auto asked = shell_.run({.node = place_.node}, order, deadline);
  if (asked && asked->exit_status == kNotThere) return false;
  if (const auto done = judge(asked, order); !done) return std::unexpected(done.error());
  return true;
}

model::Result<std::string> PgBackRest::info(const model::SystemIdentifier& cluster,
                                            const Deadline& deadline) {
  Command order{.argv = command(cluster)};
  append(order.argv, {"--output=json", "info"});
  auto listing = run(order, deadline);
  archives_[to_string(cluster)] = listing ? newest_part_in(listing->output) : "";
  if (!listing) return std::unexpected(listing.error());
  return std::move(listing->output);
}

// Empty if the cluster has archived nothing yet.
model::Result<std::string> PgBackRest::archive_of(const model::SystemIdentifier& cluster,
                                                  const Deadline& deadline) {
  const std::string& known = archives_[to_string(cluster)];
  if (known.empty())
    if (auto text = info(cluster, deadline); !text) return text;
  return known;
}

model::Result<model::StoredBackups> PgBackRest::list(const model::SystemIdentifier& cluster,
                                                     const Deadline& deadline) {
  const auto text = info(cluster, deadline);
  if (!text) return std::unexpected(text.error());
  auto backups = parse_backup_info(*text);
  if (!backups) backups.error().node = place_.node;
  return backups;
}

model::Result<WalListing> PgBackRest::wal(const model::SystemIdentifier& cluster, model::Lsn since,
                                          const Deadline& deadline) {
  const auto part = archive_of(cluster, deadline);
  if (!part) return std::unexpected(part.error());
  if (part->empty()) return WalListing{};
  const auto texts = listings_of("archive/" + to_string(cluster) + "/" + *part, since, deadline);
  if (!texts) return std::unexpected(texts.error());
  WalListing listing{.is_whole = texts->size() == 1};
  for (const auto& text : *texts)
    std::ranges::move(parse_archive(text), std::back_inserter(listing.files));
  return listing;
}

// Of a small archive there is one. Otherwise there is one of its top, and one of each wanted
// folder.
model::Result<std::vector<std::string>> PgBackRest::listings_of(const std::string& archive,
                                                                model::Lsn since,
                                                                const Deadline& deadline) const {
  auto top = files_in(archive, false, deadline);
  if (!top) return std::unexpected(top.error());
  auto folders = folders_in(*top);
  std::erase_if(folders, [](const std::string& name) { return name.size() != kFolderNameLength; });
  if (folders.size() <= kSmallArchive) {
    if (!folders.empty()) top = files_in(archive, true, deadline);
    if (!top) return std::unexpected(top.error());
    return std::vector{*std::move(top)};
  }
  std::erase_if(folders, [&, newest = folders.back()](const std::string& name) {
    return name != newest &&
           model::parse_hex(name.substr(kFolderNameLength / 2)) < since.bytes >> 32U;
  });
  std::vector texts{*std::move(top)};
  ThreadRunner runner;
  for (std::span left(folders); !left.empty();) {
    const auto some = left.first(std::min<std::size_t>(kWalProcesses, left.size()));
    for (auto& text : at_once(runner, some, [&](const std::string& name) {
           return files_in(archive + "/" + name, false, deadline);
         })) {
      if (!text) return std::unexpected(text.error());
      texts.push_back(*std::move(text));
    }
    left = left.subspan(some.size());
    deadline.note_progress();
  }
  return texts;
}

model::Result<std::string> PgBackRest::files_in(const std::string& path, bool recurse,
                                                const Deadline& deadline) const {
  Command order{
      .argv = {"pgbackrest", "--config=" + place_.options, "--output=json", "repo-ls", path},
      .output_limit = kLongestList};
  if (recurse) order.argv.emplace_back("--recurse");
  auto listing = run(order, deadline);
  if (!listing) return std::unexpected(listing.error());
  if (!listing->truncated) return std::move(listing->output);
  return std::unexpected(
      model::Error{.what = "the repository has too many files in " + path, .node = place_.node});
}

// Below "archive" each cluster has a folder, and there each major version.
model::Result<std::map<std::string, Arrivals>> PgBackRest::arrivals(const Deadline& deadline) {
  std::map<std::string, Arrivals> clusters;
  const auto top = files_in("archive", false, deadline);
  if (!top) return std::unexpected(top.error());
  for (const auto& cluster : folders_in(*top)) {
    const auto own = files_in("archive/" + cluster, false, deadline);
    if (!own) return std::unexpected(own.error());
    Arrivals& last = clusters[cluster] = arrivals_in(*own);
    for (const auto& part : folders_in(*own)) {
      const auto texts =
          listings_of(fmt::format("archive/{}/{}", cluster, part), model::kLastLsn, deadline);
      if (!texts) return std::unexpected(texts.error());
      for (const auto& text : *texts) {
        const auto came = arrivals_in(text);
        last = {std::max(last.of_wal, came.of_wal), std::max(last.of_any, came.of_any)};
      }
    }
  }
  return clusters;
}

model::Result<std::vector<model::StoredCluster>> PgBackRest::clusters(const Deadline& deadline) {
  const Command order{
      .argv = {"pgbackrest", "--config=" + place_.options, "--output=json", "info"}};
  const auto listing = run(order, deadline);
  if (!listing) return std::unexpected(listing.error());
  return clusters_in(listing->output);
}

Command PgBackRest::backup_here(const model::SystemIdentifier& cluster,
                                const BackupOrder& order) const {
  Command backup{.argv = command(cluster), .to_end = kBackupExitGrace, .is_long = true};
  append(backup.argv, own_server());
  if (!place_.backup_database.empty())
    backup.argv.push_back("--pg1-database=" + place_.backup_database);
  if (order.primary != nullptr) append(backup.argv, primary_of(*order.primary));
  append(backup.argv,
         {"--type=" + kind_of(order), "--log-level-console=detail", kAwaitQueuedWal, "backup"});
  return backup;
}

// Before pgBackRest 2.55 only the repository host can run a backup. It gets the passphrase for the
// duration of the backup.
Command PgBackRest::backup_by_host(const model::SystemIdentifier& cluster, const BackupOrder& order,
                                   const std::string& options) const {
  Command backup{.argv = login_to_host(options)};
  backup.input = option_in(options, "repo1-cipher-pass") + "\n";
  append(backup.argv, {"back-up", to_string(cluster), kind_of(order), place_.node});
  if (order.primary != nullptr) backup.argv.push_back(order.primary->name);
  return backup;
}

model::Result<void> PgBackRest::make(const model::SystemIdentifier& cluster,
                                     const BackupOrder& order, const Deadline& deadline) {
  // Trust the file: after a refused change it names another repository than the inventory.
  const auto options = read_file(place_.options).value_or("");
  auto backup = option_in(options, "repo1-host").empty() ? backup_here(cluster, order)
                                                         : backup_by_host(cluster, order, options);
  backup.on_output_line = [&, progress = BackupProgress{}](std::string_view line) mutable {
    if (add_file_in(line, progress)) order.on_progress(progress);
  };
  return model::without_value(run(backup, deadline));
}

model::Result<void> PgBackRest::catch_up(const model::SystemIdentifier& cluster,
                                         const Deadline& deadline) {
  Command order{.argv = command(cluster)};
  append(order.argv, own_server());
  order.argv.emplace_back("check");
  return model::without_value(run(order, deadline));
}

// Read as a plain file, because "archive-get" needs a complete data directory.
model::Result<std::optional<std::string>> PgBackRest::read(const model::SystemIdentifier& cluster,
                                                           const std::string& name,
                                                           const Deadline& deadline) {
  const auto part = archive_of(cluster, deadline);
  if (!part) return std::unexpected(part.error());
  const Command order{.argv = {"pgbackrest", "--config=" + place_.options, "--ignore-missing",
                               "repo-get",
                               "archive/" + to_string(cluster) + "/" + *part + "/" + name}};
  const auto asked = shell_.run({.node = place_.node}, order, deadline);
  if (asked && asked->exit_status == kNotThere) return std::nullopt;
  auto content = judge(asked, order);
  if (!content) return std::unexpected(content.error());
  return std::move(content->output);
}

model::Result<void> PgBackRest::restore(const model::SystemIdentifier& cluster,
                                        const RestoreOrder& order, const Deadline& deadline) {
  Command copy{.argv = command(cluster), .to_end = kBackupExitGrace, .is_long = true};
  append(copy.argv, {"--pg1-path=" + order.directory, "--set=" + order.backup});
  append(copy.argv, restore_options(order));
  if (!order.wal_link.empty()) copy.argv.push_back("--link-map=pg_wal=" + order.wal_link);
  if (order.processes > 0) copy.argv.push_back(fmt::format("--process-max={}", order.processes));
  copy.argv.emplace_back("restore");
  copy.on_output_line = [&, progress = BackupProgress{}](std::string_view line) mutable {
    if (add_file_in(line, progress)) order.on_progress(progress);
  };
  auto done = model::without_value(run(copy, deadline));
  // pgBackRest says so before it changes anything.
  auto fewer = order;
  const auto is_newer = [&](const auto& own) {
    return !done && done.error().what.contains("invalid tablespace '" + own.first + "'");
  };
  return std::erase_if(fewer.own_tablespaces, is_newer) > 0 ? restore(cluster, fewer, deadline)
                                                            : done;
}

std::vector<std::string> PgBackRest::serving(const model::SystemIdentifier& cluster,
                                             const RemoteBackupRequest& question) const {
  auto argv = command(cluster);
  append(argv, own_server());
  if (!place_.backup_database.empty() && question.about == "backup")
    argv.push_back("--pg1-database=" + place_.backup_database);
  append(argv, {"--process=" + std::to_string(question.process), "--remote-type=pg",
                "--log-level-console=off", "--log-level-stderr=error", question.about + ":remote"});
  return argv;
}

// Each login has its own locks: a node that loses power in the middle of a file would otherwise
// keep the next primary out.
std::vector<std::string> PgBackRest::serving_repository(const std::string& directory,
                                                        const RemoteBackupRequest& question) const {
  std::vector<std::string> argv{"pgbackrest",
                                "--no-config",
                                "--repo1-path=" + directory,
                                "--remote-type=repo",
                                "--repo=1",
                                "--process=" + std::to_string(question.process),
                                "--log-level-file=off",
                                "--log-level-console=off",
                                "--log-level-stderr=error"};
  if (!question.stanza.empty()) argv.push_back("--stanza=" + question.stanza);
  if (question.about != "info" && !question.about.starts_with("repo-"))
    argv.push_back("--pg1-path=" + place_.data_directory);
  if (question.about == "archive-push" || question.about == "stanza-create") {
    std::error_code failure;
    for (const auto& earlier :
         std::filesystem::directory_iterator(place_.locks + "/logins", failure))
      std::filesystem::remove(earlier, failure);  // only an empty one goes
    argv.push_back(fmt::format("--lock-path={}/logins/{}", place_.locks, getpid()));
  }
  argv.push_back(question.about + ":remote");
  return argv;
}

model::Result<void> PgBackRest::expire(const model::SystemIdentifier& cluster, std::size_t kept,
                                       const Deadline& deadline) const {
  Command order{.argv = command(cluster), .is_long = true};
  append(order.argv, {"--repo1-retention-full-type=count",
                      fmt::format("--repo1-retention-full={}", kept), "expire"});
  return model::without_value(run(order, deadline));
}

model::Result<void> PgBackRest::interrupt(const model::SystemIdentifier& cluster,
                                          const Deadline& deadline) const {
  Command order{.argv = command(cluster)};
  append(order.argv, {"--force", "stop"});
  const auto stopped = run(order, deadline);
  const auto allowed = allow(cluster, deadline);
  return stopped ? allowed : model::without_value(stopped);
}

model::Result<void> PgBackRest::allow(const model::SystemIdentifier& cluster,
                                      const Deadline& deadline) const {
  Command order{.argv = command(cluster)};
  order.argv.emplace_back("start");
  return model::without_value(run(order, deadline));
}

model::Result<std::set<std::string>> PgBackRest::names_below(const std::string& folder,
                                                             const Deadline& deadline) const {
  const auto listing = files_in(folder, true, deadline);
  if (!listing) return std::unexpected(listing.error());
  std::set<std::string> names;
  const auto entries = model::parse_json(*listing);
  for (const auto& [name, entry] : entries.items())
    if (model::field<std::string>(entry, "type", "") == "file") names.insert(name);
  return names;
}

bool PgBackRest::can_read(const std::string& directory, const std::string& stanza,
                          const Deadline& deadline) const {
  const auto listing =
      run({.argv = {"pgbackrest", "--config=" + place_.options, "--stanza=" + stanza,
                    "--reset-repo1-host", "--repo1-type=posix", "--repo1-path=" + directory,
                    "--output=json", "info"}},
          deadline);
  return listing && parse_backup_info(listing->output);
}

model::Result<void> PgBackRest::put(const std::string& file, const std::string& name,
                                    const Deadline& deadline) const {
  return model::without_value(
      run({.argv = {"sh", "-c", R"(exec "$@" <"$0")", file, "pgbackrest",
                    "--config=" + place_.options, "--raw", "repo-put", name},
           .is_long = true},
          deadline));
}

// pgBackRest removes nothing on another host.
model::Result<void> PgBackRest::remove(const std::string& path, const Deadline& deadline) const {
  Command order{.argv = {"pgbackrest", "--config=" + place_.options, "--recurse", "repo-rm", path},
                .is_long = true};
  if (const auto options = read_file(place_.options).value_or("");
      !option_in(options, "repo1-host").empty()) {
    order.argv = login_to_host(options);
    append(order.argv, {"remove", path});
  }
  return model::without_value(run(order, deadline));
}

std::optional<RemoteBackupRequest> question_in(std::string_view command) {
  constexpr auto kOfServer = std::to_array<std::string_view>({"backup", "check"});
  constexpr auto kOfRepository =
      std::to_array<std::string_view>({"archive-get", "archive-push", "check", "info", "repo-get",
                                       "repo-ls", "repo-put", "restore", "stanza-create"});
  constexpr std::string_view kRole = ":remote";
  if (!command.starts_with("pgbackrest ") || !command.ends_with(kRole)) return std::nullopt;
  const auto digits_after = [&](std::string_view option) {
    const auto at = command.find(option);
    const auto rest = at == std::string_view::npos ? "" : command.substr(at + option.size());
    const auto value = rest.substr(0, rest.find(' '));
    return std::string(value.find_first_not_of("0123456789") == std::string_view::npos ? value
                                                                                       : "");
  };
  const auto last = command.substr(command.rfind(' ') + 1);
  const auto process = model::parse_number<int>(digits_after(" --process="));
  RemoteBackupRequest question{.about = std::string(last.substr(0, last.size() - kRole.size())),
                               .process = process.value_or(0),
                               .is_second = command.contains("/pgbackrest-second.conf"),
                               .is_for_repository = command.contains(" --remote-type=repo ")};
  if (question.is_for_repository) question.stanza = digits_after(" --stanza=");
  const bool is_known = question.is_for_repository
                            ? std::ranges::contains(kOfRepository, question.about)
                            : std::ranges::contains(kOfServer, question.about);
  return is_known && process ? std::optional(question) : std::nullopt;
}

// The size stands before the percentage, and may follow the file's place in a bundle.
bool add_file_in(std::string_view line, BackupProgress& progress) {
  constexpr std::string_view kUnits = "BKMGT";
  const auto end = line.find("%) ");
  const auto comma = line.rfind(", ", end);
  if (end == std::string_view::npos || comma == std::string_view::npos || comma == 0) return false;
  const auto percent = model::leading_number<double>(line.substr(comma + 2));
  if (!percent || !(*percent >= 0 && *percent <= 100)) return false;
  const auto size = line.substr(line.find_last_of("( ", comma - 1) + 1);
  const auto unit = kUnits.find(size.at(size.find_first_not_of("0123456789.")));
  if (const auto number = model::leading_number<double>(size);
      number && *number >= 0 && *number < 1e4 && unit != std::string_view::npos)
    progress.bytes += static_cast<std::uint64_t>(std::ldexp(*number, 10 * static_cast<int>(unit)));
  progress.percent = static_cast<int>(*percent);
  if (*percent >= 0.1)
    progress.total =
        static_cast<std::uint64_t>(static_cast<double>(progress.bytes) * 100 / *percent);
  return true;
}

}  // namespace pgmahout::ports::local
