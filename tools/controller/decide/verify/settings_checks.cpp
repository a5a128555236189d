#include <algorithm>
#include <array>

#include "controller/decide/verify/logins.hpp"
#include "controller/decide/verify/same_value.hpp"
#include "controller/decide/verify/verify_situation.hpp"
#include "model/lower_case.hpp"
#include "model/private_value.hpp"

namespace pgmahout::decide {

namespace {

using model::LoginKind;
using model::ServerSettings;
using model::shown_value;
using model::Verdict;

// Values that let the server choose; it then shows its choice.
bool server_chooses(const std::string& name, const std::string& rendered) {
  if (name == "wal_buffers") return rendered == "-1";
  const bool slru =
      name.ends_with("_buffers") && name != "shared_buffers" && name != "temp_buffers";
  return slru && rendered == "0";
}

// A value set by our own session hides the server's value.
bool hidden_by_session(const model::LiveParameter& live) { return live.source == "client"; }

// PostgreSQL normalises the case of these values.
bool same_canonical(const std::string& name, const std::string& rendered,
                    const model::LiveParameter& live) {
  return name == "datestyle" && model::lower_case(rendered) == model::lower_case(live.value);
}

void judge_live(const std::string& name, const std::string& rendered,
                const model::LiveParameter& live, Outcome& outcome) {
  if (server_chooses(name, rendered) || hidden_by_session(live)) return;
  if (same_postgresql_value(rendered, live) || same_canonical(name, rendered, live)) return;
  const bool has_unit = live.value.find_first_not_of("-.0123456789") != std::string::npos;
  // The unit of pages is "8kB".
  const std::string unit =
      live.unit.find_first_of("123456789") == 0 ? " * " + live.unit : live.unit;
  std::string text = name + " is " + shown_value(name, live.value) + (has_unit ? "" : unit) +
                     ", the file says " + shown_value(name, rendered);
  text += live.pending_restart ? "; waits for a restart" : "; set by " + live.source;
  if (!live.source_file.empty()) text += " " + live.source_file;
  outcome.fail(std::move(text));
}

Outcome judge_parameters(const Answered& answered, const ServerSettings& state) {
  Outcome outcome;
  for (const auto& [name, rendered] : answered.expected.postgresql) {
    // data_directory, config_file and the like are compared as well: they are in pg_settings.
    const auto live = state.parameters.find(name);
    if (live != state.parameters.end())
      judge_live(name, rendered, live->second, outcome);
    else if (name.find('.') == std::string::npos)
      outcome.fail(name + " is in the file, but this server has no such parameter");
  }
  if (outcome.evidence.empty())
    outcome.note(std::to_string(answered.expected.postgresql.size()) + " parameters as rendered");
  return outcome;
}

Outcome judge_postgresql_settings(const Situation& situation) {
  return each_server_settings(situation, judge_parameters);
}

Outcome judge_pending_restart(const Situation& situation) {
  return each_server_settings(situation, [](const Answered&, const ServerSettings& state) {
    Outcome outcome;
    for (const auto& [name, live] : state.parameters)
      if (live.pending_restart)
        outcome.add(Verdict::warn, name + " was changed and waits for a restart");
    return outcome;
  });
}

// State that clone and ALTER SYSTEM keep in postgresql.auto.conf: never rendered, never drift.
bool is_state(const std::string& name) {
  constexpr std::array<std::string_view, 7> kState{
      "primary_conninfo",         "primary_slot_name", "synchronous_standby_names",
      "recovery_target_timeline", "pgmahout.followed", "pgmahout.promoted",
      "pgmahout.claimed"};
  return std::ranges::contains(kState, name);
}

Outcome judge_auto_parameters(const Situation& situation) {
  return each_server_settings(situation, [](const Answered&, const ServerSettings& state) {
    Outcome outcome;
    for (const std::string& name : state.auto_parameters)
      if (!is_state(name))
        outcome.add(Verdict::warn, name + " is set by ALTER SYSTEM, beside the inventory");
    return outcome;
  });
}

Outcome judge_config_errors(const Situation& situation) {
  return each_server_settings(situation, [](const Answered&, const ServerSettings& state) {
    Outcome outcome;
    for (const std::string& error : state.config_errors) outcome.fail(error);
    return outcome;
  });
}

Outcome judge_checksums(const Situation& situation) {
  return each_server_settings(situation, [&](const Answered&, const ServerSettings& state) {
    Outcome outcome;
    // On an adopted server they can be enabled only while it is down.
    if (!state.data_checksums)
      outcome.add(situation.cluster.adopt.empty() ? model::Verdict::fail : model::Verdict::warn,
                  "data checksums are off");
    return outcome;
  });
}

Outcome judge_archiver(const Situation& situation) {
  return on_primary_settings(situation, [](const Answered&, const ServerSettings& state) {
    Outcome outcome;
    const model::ArchiverState& archiver = state.archiver;
    if (archiver.mode == "off") outcome.fail("archive_mode is off");
    if (archiver.failing)
      outcome.fail("the last try failed, with " + archiver.last_failed_wal + "; " +
                   std::to_string(archiver.failed) + " failures so far");
    if (archiver.archived == 0 && !archiver.failing)
      outcome.add(model::Verdict::warn, "nothing was archived yet, so nothing is proven");
    if (outcome.evidence.empty())
      outcome.note(std::to_string(archiver.archived) + " segments archived");
    return outcome;
  });
}

Outcome judge_role_passwords(const Situation& situation) {
  return on_primary_settings(situation, [&](const Answered&, const ServerSettings& state) {
    Outcome outcome;
    for (const std::string& role : login_roles(situation.cluster)) {
      const auto method = state.role_methods.find(role);
      const bool by_hash = has_hash_only(situation.cluster, role);
      if (method == state.role_methods.end())
        outcome.fail("role " + role + " does not exist");
      else if (method->second != "scram-sha-256" && !(by_hash && method->second == "md5"))
        outcome.fail("the password of " + role + " is " + method->second + ", not scram-sha-256");
    }
    return outcome;
  });
}

Outcome judge_replication_logins(const Situation& situation) {
  const std::string& user = situation.cluster.postgresql.replication_user;
  return each_node(situation, [&](const Answered& answered) {
    Outcome outcome;
    for (const model::Node& target : situation.cluster.servers())
      judge_login(find_login(answered.state, LoginKind::replication, user, target.address),
                  user + " to " + target.name, outcome);
    return outcome;
  });
}

constexpr auto kSettingsChecks = std::to_array<Rule>({
    {"postgresql.settings", "PostgreSQL runs with the rendered postgresql.conf",
     "pgmahout restart, if it waits for that; else ALTER SYSTEM RESET the parameter, or change the "
     "inventory and run site.yml",
     judge_postgresql_settings},
    {"postgresql.pending_restart", "no parameter waits for a restart",
     "pgmahout restart: it restarts standbys first, one at a time", judge_pending_restart},
    {"postgresql.auto_conf", "ALTER SYSTEM holds only replication state",
     "move the value to pgmahout_postgresql_settings, then ALTER SYSTEM RESET it",
     judge_auto_parameters},
    {"postgresql.config_errors", "postgresql.conf and pg_hba.conf have no errors",
     "correct the named line and run site.yml", judge_config_errors, InDiagnose::covered},
    {"postgresql.checksums", "data checksums are on",
     "stop the node and run pg_checksums --enable, or clone it again", judge_checksums},
    {"postgresql.archive", "archiving is on, and the primary's last attempt succeeded",
     "look at PostgreSQL's log and at the space of the archive directory", judge_archiver,
     InDiagnose::covered},
    {"postgresql.passwords", "every password is stored as SCRAM-SHA-256",
     "run site.yml: it sets the passwords again", judge_role_passwords},
    {"postgresql.replication_login",
     "the replication user can log in from every node to every node", kHba,
     judge_replication_logins},
});

}  // namespace

std::span<const Rule> settings_checks() { return kSettingsChecks; }

}  // namespace pgmahout::decide
