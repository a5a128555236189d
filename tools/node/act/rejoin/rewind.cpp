#include "node/act/rejoin/rewind.hpp"

#include <fmt/format.h>

#include <filesystem>

#include "model/upgrade.hpp"
#include "node/act/clone/base_backup.hpp"
#include "node/act/long_work.hpp"
#include "node/act/rejoin/missing_wal.hpp"
#include "node/act/replication/checkpoint.hpp"
#include "node/act/replication/conninfo.hpp"
#include "ports/agent/client.hpp"
#include "ports/files.hpp"
#include "settings/session_settings.hpp"

namespace pgmahout::act::rejoin {

namespace {

// Conditions on the primary's files, for node/programs/preload/rewind_filter.cpp. WAL that the
// primary writes later arrives by streaming, as it always does.
constexpr const char* kWithoutWal = "file !~ '^pg_wal/[0-9A-F]{24}$'";
constexpr const char* kWalInUse =
    "right(file, 16) COLLATE \"C\" <= right(pg_walfile_name(pg_current_wal_insert_lsn()), 16)";

ports::Command command_of(const Context& context, std::vector<std::string> argv) {
  return {.argv = std::move(argv),
          .environment = {{"LC_ALL", "C"},
                          {"PGOPTIONS", fmt::format("{} -c tcp_user_timeout={}",
                                                    settings::session_options(context.cluster),
                                                    agent::kLongestBreak.count())}}};
}

// The crash recovery that pg_rewind would run itself, with two differences. It is a direct child,
// so it dies with this process. Its checkpoints remove no WAL, which pg_rewind needs back to the
// last common checkpoint.
std::vector<std::string> recovery_argv(const Context& context) {
  return {context.layout.postgresql_bin + "/postgres",
          "--single",
          "-D",
          context.cluster.postgresql.data_directory,
          "-c",
          "config_file=" + context.layout.postgresql_conf + "/postgresql.conf",
          "-c",
          "wal_keep_size=1TB",
          "template1"};
}

// After a boot another process of postgres may have the id in postmaster.pid, and would count as
// the server. The rest of the file stays: by it PostgreSQL finds backends that are still there.
model::Result<void> disown_lock_file(const Context& context) {
  const std::string lock = context.server.data_file("postmaster.pid");
  if (!lock.contains('\n') || context.server.postmaster() || context.server.replayer()) return {};
  constexpr const char* kNoProcess = "2147483647";
  return ports::write_file(context.cluster.postgresql.data_directory + "/postmaster.pid",
                           kNoProcess + lock.substr(lock.find('\n')));
}

std::string filter_of(const Context& context) {
  return context.layout.libexec + "/rewind_filter.so";
}

bool has_filter(const Context& context) {
  std::error_code missing;
  return context.cluster.has_rewind_filter && std::filesystem::exists(filter_of(context), missing);
}

// The tablespaces and the WAL's directory may also hold another version's files, or a copy.
ports::Command rewind_command(const Context& context, const model::Node& primary,
                              const std::string& files) {
  auto command =
      command_of(context, {context.layout.postgresql_bin + "/pg_rewind",
                           "--target-pgdata=" + context.cluster.postgresql.data_directory,
                           "--source-server=" + superuser_conninfo(context, primary),
                           "--no-ensure-shutdown", "--progress"});
  const std::string own = fmt::format("PG_{}_", context.cluster.postgresql.version.major_number);
  if (has_filter(context))
    command.environment.insert(
        {{"LD_PRELOAD", filter_of(context)},
         {"PGMAHOUT_REWIND_VERSION", own},
         {"PGMAHOUT_REWIND_FILES",
          fmt::format("({}) AND file !~ '(^|/)(pgmahout-|(?!{})PG_[0-9])'", files, own)}});
  return command;
}

// Its progress lines are kept apart, or they would crowd its words out.
model::Result<ports::ShellResult> run_rewind(const Context& context, ports::Command command,
                                             const std::string& what) {
  WorkReport report(context, Work::copy, what);
  std::string words;
  command.on_error_line = [&, also = command.on_error_line](std::string_view line) {
    if (also) also(line);
    if (const auto progress = clone::parse_progress(line))
      report.tell(progress->bytes, progress->total);
    else
      words += std::string(line) + "\n";
  };
  command.is_long = true;
  const ports::Target here{.node = context.self.name};
  auto result = context.shell.run(here, command, context.deadline.within(kLongestStandstill));
  if (result) result->errors = words;
  return ports::expect_success(std::move(result), here, command);
}

// A dry run fetches what the real run will, except the WAL. That reveals files that the primary
// cannot read, but takes time. After a restore, commits wait for this node and the backups have
// its data. So then, if a clone may follow a failure, the dry run stops as soon as pg_rewind has
// made its plan.
model::Result<ports::ShellResult> run_dry(const Context& context, const model::Node& primary,
                                          const RejoinState& observed) {
  auto command = rewind_command(context, primary, kWithoutWal);
  command.argv.emplace_back("--dry-run");
  if (!observed.facts.gives_way || observed.facts.policy != model::Rejoin::clone)
    return run_rewind(context, command, "a dry run of its rewind");
  std::stop_source planned;
  Context until_planned = context;
  until_planned.deadline =
      context.deadline.apart(context.deadline.remaining(), planned.get_token());
  command.on_error_line = [&](std::string_view line) {
    if (line.contains("need to copy")) planned.request_stop();
  };
  auto done = run_rewind(until_planned, command, "planning its rewind");
  if (planned.stop_requested()) return ports::ShellResult{};
  return done;
}

// The dry run: a failure here has changed nothing. Returns false if no rewind is needed.
model::Result<bool> rehearse(const Context& context, const model::Node& primary,
                             const RejoinState& observed) {
  auto done = run_dry(context, primary, observed);
  // How far back pg_rewind reads is unknown, so fetch twice as far each time.
  for (std::uint64_t older = 1;
       !done && fetch_wal_to_rewind(context, primary, observed, done.error().what, older);
       older *= 2)
    done = run_dry(context, primary, observed);
  if (!done) return std::unexpected(done.error());
  return (done->errors + done->output).find("no rewind required") == std::string::npos;
}

// The rewound server opens only when it has replayed up to where the primary would write next. At
// the beginning of a page that lies after the page's header, which an idle primary never sends.
void write_one_record(const Context& context, const model::Node& primary) {
  constexpr ports::Duration kOneRecordTimeout{5000};
  const auto done =
      ports::query(context.sql, superuser_at(context, primary), {"SELECT pg_current_xact_id()", {}},
                   context.deadline.within(kOneRecordTimeout));
  if (!done)
    context.log.warn("the server may open only after the primary's next write: {}",
                     to_string(done.error()));
}

model::Result<void> rewind_for_good(const Context& context, const model::Node& primary,
                                    const Lost& lost) {
  if (auto done = mark_rewind(context, lost); !done) return done;
  auto done = run_rewind(
      context, rewind_command(context, primary, std::string(kWithoutWal) + " OR " + kWalInUse),
      "rewinding");
  if (!done) {
    done.error().kind = model::ErrorKind::incomplete;
    done.error().hint = "the data directory is unusable now: the node must be cloned again";
    return std::unexpected(done.error());
  }
  auto unmarked = unmark_rewind(context);
  write_one_record(context, primary);
  return unmarked;
}

model::Error nothing_to_rewind(const RejoinState& observed) {
  return {.kind = model::ErrorKind::failed,
          .what = "pg_rewind finds nothing to do, although this node's WAL ends at " +
                  to_string(observed.diverged.end.lsn) + ", after the fork at " +
                  to_string(observed.diverged.fork.lsn),
          .hint = "the node must be cloned again"};
}

}  // namespace

// Single-user mode refuses standby mode.
model::Result<void> recover_from_crash(const Context& context) {
  context.log.info("the server was not shut down cleanly: running crash recovery first");
  if (auto done = disown_lock_file(context); !done) return done;
  if (auto done = context.server.set_standby_signal(false); !done) return done;
  const auto done = run_long_program(context, command_of(context, recovery_argv(context)));
  if (auto back = context.server.set_standby_signal(true); !back) return back;
  if (done) return {};
  // Recovery comes before the login, so it is complete even if template1 was dropped.
  const auto control = context.server.control_data(context.deadline);
  if (control && control->consistent) return {};
  return std::unexpected(done.error());
}

model::Result<void> rewind(const Context& context, const model::Node& primary,
                           const RejoinState& observed, const Lost& lost) {
  if (!has_filter(context) && context.store.read(model::kUpgradeRecord).value_or(std::nullopt))
    return std::unexpected(
        model::Error{.what = "without its filter pg_rewind would remove the other version's files",
                     .hint = "the node must be cloned again"});
  if (auto done = await_checkpoint(context, primary); !done) return done;
  if (!observed.facts.control->consistent)
    if (auto done = recover_from_crash(context); !done) return done;
  const auto needed = rehearse(context, primary, observed);
  if (!needed) return std::unexpected(needed.error());
  if (*needed) return rewind_for_good(context, primary, lost);
  if (observed.diverged.bytes > 0) return std::unexpected(nothing_to_rewind(observed));
  context.log.info("nothing had to be rewound: this node's WAL ends at the fork");
  return {};
}

}  // namespace pgmahout::act::rejoin
