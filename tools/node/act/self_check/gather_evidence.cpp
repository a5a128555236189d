#include "node/act/self_check/gather_evidence.hpp"

#include <functional>
#include <ranges>
#include <sstream>

#include "model/json.hpp"
#include "model/scrub.hpp"
#include "node/act/journal.hpp"
#include "node/act/troubles.hpp"
#include "node/observe/log_tail.hpp"
#include "node/observe/machine_evidence.hpp"
#include "node/observe/passfile.hpp"
#include "node/observe/server_evidence.hpp"
#include "observe/read_journal.hpp"
#include "ports/files.hpp"

namespace pgmahout::act {

namespace {

// Leaves time for the answer to reach the caller.
constexpr ports::Duration kEvidenceCommandTimeout{3000};

std::filesystem::path server_log(const Context& context) {
  const auto& postgresql = context.cluster.postgresql;
  return observe::postgresql_log(
      postgresql.data_directory, context.layout.pgpool_log,
      std::to_string(postgresql.version.major_number) + "-" + postgresql.instance);
}

model::Result<model::LogTail> postgresql_tail(const Context& context) {
  const auto path = server_log(context);
  if (!path.empty()) return observe::log_tail(path);
  return std::unexpected(model::Error{
      .what = "PostgreSQL here has no log file of its own",
      .hint = "journalctl -u " + context.layout.postgresql_service + " there, as root"});
}

// With -C, postgres only parses its configuration and prints one parameter; no server starts.
std::vector<std::string> config_errors(const Context& context) {
  if (context.server.postmaster() || context.self.witness) return {};
  const ports::Command command{
      .argv = {context.layout.postgresql_bin + "/postgres", "-D",
               context.cluster.postgresql.data_directory, "-c",
               "config_file=" + context.layout.postgresql_conf + "/postgresql.conf", "-C",
               "data_directory"},
      .environment = {{"LC_ALL", "C"}}};
  const auto ran =
      context.shell.run({}, command, within(context, kEvidenceCommandTimeout).deadline);
  if (!ran || ran->exit_status == 0) return {};
  return observe::last_lines(ran->errors, false);
}

std::string control_words(const Context& context) {
  if (context.server.postmaster() || context.self.witness) return "";
  const auto control =
      context.server.control_data(within(context, kEvidenceCommandTimeout).deadline);
  if (!control) return control.error().what;
  const std::string was = control->was_standby ? "a standby" : "a primary";
  return (control->consistent ? "was shut down cleanly as " : "was not shut down cleanly as ") +
         was + ", on timeline " + std::to_string(control->timeline().number);
}

// The latest refused failover in the journal; empty if a failover was recorded after it.
std::string last_refusal(const Context& context) {
  const auto journal = observe::read_journal(
      kJournalRecord, [&](const std::string& part) { return context.store.read(part); });
  for (const auto& line : journal.lines) {
    if (line.contains("certificate")) return "";
    if (line.contains("refused"))
      return model::field<std::string>(line, "at", "") + ": " +
             model::field<std::string>(line, "refused", "no reason was recorded");
  }
  return "";
}

std::vector<std::pair<std::string, std::string>> directories(const Context& context) {
  const auto& postgresql = context.cluster.postgresql;
  if (context.self.witness)
    return {{"state", context.layout.state},
            {"pg_wal", context.layout.kept_wal},
            {"log", context.layout.pgpool_log}};
  return {{"data", postgresql.data_directory},
          {"pg_wal", postgresql.data_directory + "/pg_wal"},
          {"archive", postgresql.archive_directory},
          {"log", context.layout.pgpool_log},
          {"state", context.layout.state}};
}

// Configuration files only: no file whose sole purpose is to hold passwords, hashes or keys.
std::map<std::string, std::string> configuration(const Context& context) {
  const auto& layout = context.layout;
  const auto& data = context.cluster.postgresql.data_directory;
  std::map<std::string, std::string> files;
  for (const auto& path :
       {layout.postgresql_conf + "/postgresql.conf", layout.postgresql_conf + "/pg_hba.conf",
        layout.postgresql_conf + "/pg_ident.conf", data + "/postgresql.auto.conf",
        layout.pgpool_conf + "/pgpool.conf", layout.pgpool_conf + "/pool_hba.conf",
        layout.etc + "/cluster.json", layout.network_conf})
    if (auto text = ports::read_file(path)) files[path] = text->substr(0, observe::kTailBytes);
  return files;
}

std::vector<model::Secret> known_secrets(const Context& context) {
  std::vector<model::Secret> secrets = model::secrets_of(context.cluster);
  for (const char* name : {"/.pgpass", "/.pcppass"})
    if (const auto text = ports::read_file(context.layout.postgres_home + name))
      std::ranges::move(passwords_in(*text), std::back_inserter(secrets));
  const auto key = ports::read_file(context.layout.postgres_home + "/.pgpoolkey");
  if (key) secrets.emplace_back(key->substr(0, key->find('\n')));
  return secrets;
}

// Scrubs the log as one text: a multi-line secret (a key, a vault) is recognised by its first line.
void scrub_lines(std::vector<std::string>& lines, std::span<const model::Secret> secrets) {
  std::string text;
  for (const auto& line : lines) text += line + "\n";
  text = model::without_secret_shapes(model::without_secrets(std::move(text), secrets));
  lines.clear();
  std::istringstream stream(text);
  for (std::string line; std::getline(stream, line);) lines.push_back(line);
}

void scrub(model::NodeEvidence& evidence, std::span<const model::Secret> secrets) {
  if (evidence.log) scrub_lines(evidence.log->lines, secrets);
  if (evidence.journal) scrub_lines(evidence.journal->lines, secrets);
  scrub_lines(evidence.config_errors, secrets);
  for (auto* text : {&evidence.control, &evidence.refusal})
    *text = model::without_secret_shapes(model::without_secrets(std::move(*text), secrets));
  for (auto& [path, text] : evidence.files)
    text = model::without_secret_shapes(model::without_secrets(std::move(text), secrets));
}

// The parts that are available immediately.
model::NodeEvidence of_machine(const Context& context) {
  auto& clock = context.deadline.clock();
  const auto text_of = [](const char* path) { return ports::read_file(path).value_or(""); };
  return {.at = ports::timestamp(clock),
          .uptime_seconds =
              std::chrono::floor<std::chrono::seconds>(ports::in_real_time(clock.uptime())).count(),
          .load_percent = observe::load_percent_in(text_of("/proc/loadavg")),
          .oom_kills = observe::oom_kills_in(text_of("/proc/vmstat")),
          .disks = disks_of(context),
          .refusal = last_refusal(context)};
}

}  // namespace

std::vector<model::DiskSpace> disks_of(const Context& context) {
  return observe::disk_space(directories(context));
}

std::vector<model::Secret> passwords_in(const std::string& passfile) {
  std::vector<model::Secret> passwords;
  std::istringstream lines(passfile);
  for (std::string line; std::getline(lines, line);) {
    if (line.empty() || line.starts_with('#')) continue;
    passwords.emplace_back(observe::passfile_fields(line).back());
  }
  return passwords;
}

model::NodeEvidence gather_evidence(const Context& context, bool files) {
  const Context bounded = within(context, kEvidenceCommandTimeout);
  auto evidence = of_machine(context);
  if (files) evidence.files = configuration(context);
  const std::vector<std::function<void()>> parts{
      [&] {
        evidence.server =
            observe::ask_server_evidence(bounded.sql, local_superuser(bounded), bounded.deadline);
      },
      [&] {
        evidence.unit_ends = observe::unit_ends(context.layout, context.shell, bounded.deadline);
      },
      [&] { evidence.log = postgresql_tail(context); },
      [&] {
        evidence.journal = observe::journal_tail(context.layout, context.shell, bounded.deadline);
      },
      [&] {
        evidence.config_errors = config_errors(context);
        evidence.control = control_words(context);
      }};
  context.runner.run(parts);
  scrub(evidence, known_secrets(context));
  return evidence;
}

std::string last_fatal(const Context& context) {
  constexpr std::size_t kRecentLines = 12;
  auto tail = postgresql_tail(context);
  if (!tail) return "";
  scrub_lines(tail->lines, known_secrets(context));
  for (const auto& line : tail->lines | std::views::reverse | std::views::take(kRecentLines))
    if (auto fatal = observe::fatal_in(line); !fatal.empty()) return fatal;
  return "";
}

std::string last_damaged_page(const Context& context) {
  return observe::after_last(server_log(context), "ERROR:  invalid page in ");
}

model::Error with_last_fatal(const Context& context, model::Error error) {
  if (const auto fatal = error.kind == model::ErrorKind::refused ? "" : last_fatal(context);
      !fatal.empty() && !error.what.contains("its PostgreSQL did not start"))
    error.what += "; PostgreSQL's log ends with " + fatal;
  return error;
}

void note_failed_rejoin(const Context& context, model::Error error) {
  note_trouble(context, model::kRejoinTrouble, with_last_fatal(context, std::move(error)));
}

}  // namespace pgmahout::act
