#include "node/ports/local/pgbackrest.hpp"

#include <fmt/chrono.h>
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <csignal>
#include <iterator>
#include <sstream>

#include "model/moment.hpp"
#include "model/parse.hpp"
#include "node/ports/local/wal_end.hpp"
#include "ports/files.hpp"

namespace pgmahout::ports::local {

namespace {

constexpr Duration kBackupExitGrace{10000};
// pgBackRest's exit status for a missing file.
constexpr int kNotThere = 1;
// And for a WAL file whose name is archived with other bytes.
constexpr int kArchivedOtherwise = 45;
// Enough for about two million WAL files.
constexpr std::size_t kLongestList = std::size_t{256} << 20U;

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
  if (!order.wal_link.empty()) options.push_back("--link-map=pg_wal=" + order.wal_link);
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
  // The lowest compression level, because it costs CPU time on the primary.
  append(order.argv,
         {"--pg1-path=" + place_.data_directory, "--compress-level=1", "archive-push", file});
  if (auto done = make_directories(place_.locks); !done) return done;
  const auto pushed = shell_.run({.node = place_.node}, order, deadline);
  if (pushed && pushed->exit_status == kArchivedOtherwise && has_same_wal(cluster, file, deadline))
    return {};
  return model::without_value(judge(pushed, order));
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

model::Result<std::vector<model::ArchivedWal>> PgBackRest::wal(
    const model::SystemIdentifier& cluster, const Deadline& deadline) {
  const auto part = archive_of(cluster, deadline);
  if (!part) return std::unexpected(part.error());
  if (part->empty()) return std::vector<model::ArchivedWal>{};
  const auto files = files_under("archive/" + to_string(cluster) + "/" + *part, deadline);
  if (!files) return std::unexpected(files.error());
  return parse_archive(*files);
}

model::Result<std::string> PgBackRest::files_under(const std::string& path,
                                                   const Deadline& deadline) const {
  const Command order{.argv = {"pgbackrest", "--config=" + place_.options, "--output=json",
                               "--recurse", "repo-ls", path},
                      .output_limit = kLongestList};
  auto listing = run(order, deadline);
  if (!listing) return std::unexpected(listing.error());
  if (!listing->truncated) return std::move(listing->output);
  return std::unexpected(
      model::Error{.what = "the repository has too many WAL files to list", .node = place_.node});
}

model::Result<std::map<std::string, Arrivals>> PgBackRest::arrivals(const Deadline& deadline) {
  const auto files = files_under("archive", deadline);
  if (!files) return std::unexpected(files.error());
  return arrivals_in(*files);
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
  Command backup{.argv = command(cluster), .to_end = kBackupExitGrace};
  append(backup.argv, own_server());
  if (order.primary != nullptr) append(backup.argv, primary_of(*order.primary));
  append(backup.argv, {"--type=" + kind_of(order), "--log-level-console=detail", "backup"});
  return backup;
}

// Before pgBackRest 2.55 only the repository host can run a backup. It gets the passphrase for the
// duration of the backup.
Command PgBackRest::backup_by_host(const model::SystemIdentifier& cluster, const BackupOrder& order,
                                   const std::string& options) const {
  Command backup{.argv = {option_in(options, "cmd-ssh"), "-p",
                          option_in(options, "repo1-host-port"), "-l",
                          option_in(options, "repo1-host-user"), option_in(options, "repo1-host")}};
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
  backup.on_output_line = [&](std::string_view line) {
    if (const auto percent = percent_in(line)) order.on_progress(*percent);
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
  Command copy{.argv = command(cluster), .to_end = kBackupExitGrace};
  append(copy.argv, {"--pg1-path=" + order.directory, "--set=" + order.backup});
  append(copy.argv, restore_options(order));
  if (order.processes > 0) copy.argv.push_back(fmt::format("--process-max={}", order.processes));
  copy.argv.emplace_back("restore");
  copy.on_output_line = [&](std::string_view line) {
    if (const auto percent = percent_in(line)) order.on_progress(*percent);
  };
  return model::without_value(run(copy, deadline));
}

std::vector<std::string> PgBackRest::serving(const model::SystemIdentifier& cluster,
                                             const RemoteBackupRequest& question) const {
  auto argv = command(cluster);
  append(argv, own_server());
  append(argv, {"--process=" + std::to_string(question.process), "--remote-type=pg",
                "--log-level-console=off", "--log-level-stderr=error", question.about + ":remote"});
  return argv;
}

std::optional<RemoteBackupRequest> question_in(std::string_view command) {
  constexpr std::string_view kProcess = " --process=";
  constexpr std::array<std::string_view, 2> kAbout{"backup", "check"};
  const auto at = command.find(kProcess);
  const auto about = std::ranges::find_if(kAbout, [&](std::string_view word) {
    return command.ends_with(fmt::format(" {}:remote", word));
  });
  if (!command.starts_with("pgbackrest ") || about == kAbout.end() || at == std::string_view::npos)
    return std::nullopt;
  int process = 0;
  const char* begin = command.data() + at + kProcess.size();
  const auto [next, failure] = std::from_chars(begin, command.data() + command.size(), process);
  if (failure != std::errc{} || *next != ' ' || process < 0) return std::nullopt;
  return RemoteBackupRequest{.about = std::string(*about), .process = process};
}

std::optional<int> percent_in(std::string_view line) {
  const auto end = line.find("%) ");
  const auto comma = line.rfind(", ", end);
  if (end == std::string_view::npos || comma == std::string_view::npos) return std::nullopt;
  return model::leading_number<int>(line.substr(comma + 2));
}

}  // namespace pgmahout::ports::local
