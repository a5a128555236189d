#include "node/act/configuration/last_good.hpp"

#include <fmt/format.h>

#include <array>
#include <filesystem>

#include "decide/status/evidence.hpp"
#include "node/act/configuration/start_trial.hpp"
#include "node/act/journal.hpp"
#include "node/act/replication/standby_files.hpp"
#include "node/act/troubles.hpp"
#include "ports/files.hpp"

namespace pgmahout::act {

namespace {

// The control file as it was before a start with files that have never been in force. A server that
// gets past its configuration changes that file.
constexpr const char* kUntriedStartNote = ".pgmahout-untried-start";
// A library or a certificate may go while the files stay the same.
constexpr ports::Duration kStartTrialInterval{60000};
constexpr ports::Duration kInForceTimeout{2000};

// A changed value that needs a restart counts as an error here. Patroni removes the recovery
// targets after a promotion.
constexpr const char* kAreInForce = R"(
  SELECT NOT EXISTS (SELECT FROM pg_file_settings WHERE error IS NOT NULL AND concat(name, error) !~ 'recovery_target'),
         count(*) > 0 AND count(error) = 0
    FROM pg_hba_file_rules)";

// These say which role the node has now, and must never go back.
bool is_runtime_state(const std::string& name) {
  return name.empty() || name.starts_with("primary_") || name.starts_with("recovery_") ||
         name.starts_with("pgmahout.") || name == "synchronous_standby_names";
}

/// One file of the configuration, and its kept copy.
struct ConfigurationFile {
  const Context& context;
  std::filesystem::path path;

  [[nodiscard]] bool is_altered_system() const { return path.filename() == "postgresql.auto.conf"; }
  [[nodiscard]] std::string record(const char* kind) const {
    return fmt::format("{}.{}.{}", kind, context.cluster.postgresql.version.major_number,
                       path.filename().string());
  }
  [[nodiscard]] std::string present() const {
    const auto text = ports::read_file(path).value_or("");
    return is_altered_system() ? clone::without_parameters(text, is_runtime_state) : text;
  }
  [[nodiscard]] std::optional<std::string> kept() const {
    return context.store.read(record("last_good")).value_or(std::nullopt);
  }
  [[nodiscard]] bool is_untried() const { return kept().value_or(present()) != present(); }

  [[nodiscard]] model::Result<void> put_back() const {
    const auto rejected = ports::read_file(path).value_or("");
    std::string text = kept().value_or("");
    if (is_altered_system())
      text += clone::without_parameters(rejected, std::not_fn(is_runtime_state));
    std::error_code unknown;
    const auto before = std::filesystem::status(path, unknown);
    auto done = context.store.write(record("rejected"), rejected);
    if (done) done = ports::write_file(path, text);
    // Debian's tools read postgresql.conf as any user.
    if (done && exists(before)) std::filesystem::permissions(path, before.permissions(), unknown);
    return done;
  }
};

std::array<ConfigurationFile, 3> configuration_files(const Context& context) {
  return {{{context, context.layout.postgresql_conf + "/postgresql.conf"},
           {context, context.cluster.postgresql.data_directory + "/postgresql.auto.conf"},
           {context, context.layout.postgresql_conf + "/pg_hba.conf"}}};
}

std::string mark_of_control_file(const Context& context) {
  return std::to_string(std::hash<std::string>{}(context.server.data_file("global/pg_control")));
}

// Rules of access are in force after any reload, and older ones might admit more.
void put_back_untried(const Context& context, const std::string& reason) {
  std::vector<std::string> rejected;
  for (const auto& file : configuration_files(context)) {
    if (!file.is_untried() || (file.path.filename() == "pg_hba.conf" && !reason.contains("pg_hba")))
      continue;
    if (const auto done = file.put_back(); !done)
      context.log.error("{}", to_string(done.error()));
    else
      rejected.push_back(context.layout.state + "/" + file.record("rejected"));
  }
  if (rejected.empty()) return;
  const std::string what = fmt::format(
      "its PostgreSQL did not start: {}. The last good configuration is back, and the "
      "rejected one is in {}",
      reason.empty() ? "its log gives no reason" : reason, decide::listed(rejected));
  context.log.error("{}", what);
  Journal(context, "gate").note({{"put_back", rejected}});
  end_trouble(context, model::kRejectedTrouble);
  note_trouble(context, model::kRejectedTrouble, {.what = what});
}

}  // namespace

void put_back_after_failed_start(const Context& context,
                                 const std::function<std::string()>& last_fatal) {
  const std::string before = context.server.note(kUntriedStartNote);
  const std::string control = mark_of_control_file(context);
  if (before == control) {
    const auto tried = unless_refused(try_start(context));
    put_back_untried(context, tried ? last_fatal() : tried.error().what);
  }
  const bool is_untried =
      std::ranges::any_of(configuration_files(context), &ConfigurationFile::is_untried);
  if (is_untried || !before.empty())
    std::ignore = context.server.leave_note(kUntriedStartNote, is_untried ? control : "");
}

// The files are read before and after the server has judged them, because they may change.
void ConfigurationWatch::poll() {
  constexpr std::chrono::hours kRejectionShown{1};
  const auto now = context_.deadline.clock().now();
  const auto files = configuration_files(context_);
  const auto postmaster = context_.server.postmaster();
  const auto state = [&] {
    return fmt::format("{} {} {} {}", postmaster.value_or(0), files[0].present(),
                       files[1].present(), files[2].present());
  };
  if (rejection_.poll(trouble_since(context_, model::kRejectedTrouble), now) > kRejectionShown)
    end_trouble(context_, model::kRejectedTrouble);
  if (!postmaster) return end_trouble(context_, model::kNextStartTrouble);
  const std::string before = state();
  if (before == judged_ && now < next_trial_) return;
  const std::array texts{files[0].present(), files[1].present(), files[2].present()};
  const auto in_force = ask_own_server(within(context_, kInForceTimeout), {.text = kAreInForce});
  // A server that is starting is asked again.
  if (!in_force && in_force.error().command == "connect") return;
  const auto tried = unless_refused(try_start(context_));
  if (state() != before) return;
  judged_ = before;
  next_trial_ = now + kStartTrialInterval;
  if (tried)
    end_trouble(context_, model::kNextStartTrouble);
  else
    note_trouble(context_, model::kNextStartTrouble, tried.error());
  for (std::size_t index = 0; in_force && index < files.size(); ++index) {
    const auto& verdicts = in_force->rows.at(0);
    const bool is_good = index == 2 ? verdicts.at(1) == "t" : tried && verdicts.at(0) == "t";
    if (is_good && files.at(index).kept() != texts.at(index))
      std::ignore = context_.store.write(files.at(index).record("last_good"), texts.at(index));
  }
}

}  // namespace pgmahout::act
