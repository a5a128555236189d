#include "node/act/patroni/service.hpp"

#include "decide/present_primary.hpp"
#include "model/json.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/expiring_notes.hpp"
#include "node/act/fence.hpp"
#include "node/act/local_wal.hpp"
#include "node/act/outside_senders.hpp"
#include "node/act/patroni/api.hpp"
#include "node/act/replication/synchronous_standbys.hpp"
#include "node/decide/went_back.hpp"
#include "node/observe/server.hpp"
#include "ports/files.hpp"
#include "render/patroni_files.hpp"

namespace pgmahout::act::patroni {

namespace {

using nlohmann::json;

constexpr ports::Duration kServerStartTimeout{60000};
constexpr ports::Duration kQuorumWait{5000};
constexpr ports::Duration kHealLooks{10000};
constexpr ports::Duration kPatroniReloadTimeout{30000};
constexpr ports::Duration kQueryTimeout{3000};
constexpr ports::Duration kQueryRetryDelay{200};
// STOP_POLLING_INTERVAL. A longer wait would delay a server that is still archiving.
constexpr ports::Duration kPatroniStopPoll{1000};
constexpr const char* kSwitchoverNote = ".pgmahout-switchover";

// Settings that pgmahout does not render belong to the user and are ignored.
std::vector<std::string> differing_settings(const json& wanted, const json& live) {
  const json there = live.flatten();
  const json ours = wanted.flatten();
  std::vector<std::string> names;
  for (const auto& [path, value] : ours.items())
    if (!there.contains(path) || there[path] != value) names.push_back(path.substr(1));
  return names;
}

// Writes directly to etcd, as patronictl does: Patroni is stopped on a fenced node.
model::Result<json> patch_once(const Context& context, const json& patch) {
  const auto key = read_key(context, "config");
  if (!key) return std::unexpected(key.error());
  auto live = model::parse_json(key->value);
  if (!live.is_object())
    return std::unexpected(model::Error{.what = "etcd has no settings of this cluster yet"});
  json patched = live;
  patched.merge_patch(patch);
  if (patched == live) return live;
  if (auto done = replace_key(context, "config", *key, model::to_line(patched)); !done)
    return std::unexpected(done.error());
  return patched;
}

// Several nodes may patch at once, and etcd refuses all but one of them.
model::Result<json> patch_settings(const Context& context, const json& patch) {
  model::Result<json> live;
  const auto is_patched = [&] { return (live = patch_once(context, patch)).has_value(); };
  (void)ports::wait_until(is_patched, context.deadline.within(kQueryTimeout), kQueryRetryDelay);
  return live;
}

bool server_answers(const Context& context) {
  return observe::ask_server(context.sql, local_superuser(context),
                             context.deadline.within(kQueryTimeout))
      .has_value();
}

std::optional<std::string> files_read_at(const Context& context) {
  const auto rows =
      ports::query(context.sql, local_superuser(context), {.text = "SELECT pg_conf_load_time()"},
                   context.deadline.within(kQueryTimeout));
  return rows ? rows->rows.at(0).at(0) : std::nullopt;
}

// Patroni's crash recovery would write its own WAL where the other nodes have the lost one.
std::string sign_of_outdated_primary(const Context& context, const model::ControlData& control) {
  if (control.was_standby || context.server.postmaster() || context.server.is_fresh_copy())
    return "";
  const model::Observation others{
      ports::at_once(context.runner, peers_with_server(context), [&](const model::Node* node) {
        const auto state = poll_server(context, *node, kQueryTimeout / 3);
        return state.server || observe::is_out_of_reach(*state.silence)
                   ? state
                   : ask_through_agent(context, *node, kQueryTimeout);
      })};
  // Hosts that return together would have an etcd of their own.
  if (const auto* survivor = decide::survivor_in(others))
    return survivor->name + " has gone on without it";
  const auto history = local_history(context, control.timeline());
  return decide::went_back(control.system_identifier, history,
                           local_wal_end(context, control, history), others);
}

model::Result<model::PatroniState> inspect_patroni(const Context& context) {
  const auto own = ask_patroni(context, "GET", "/patroni");
  if (!own) return std::unexpected(own.error());
  const auto members = ask_members(context);
  if (!members) return std::unexpected(members.error());
  const auto live = patch_once(context, json::object());
  if (!live) return std::unexpected(live.error());
  model::PatroniState state{
      .version = model::field<std::string>(own->flatten(), "/patroni/version", ""),
      .differing = differing_settings(render::patroni_settings(context.cluster), *live),
      .paused = model::field(*live, "pause", false)};
  for (const auto& member : *members) {
    const auto& name = context.cluster.at(member.id).name;
    if (member.up) state.members.push_back(name);
    if (member.primary) state.leader = name;
  }
  return state;
}

}  // namespace

// Without data and without keys in etcd, Patroni would create a new, empty cluster.
model::Result<void> pass_start_gate(const Context& context) {
  const auto fence = read_fence(context);
  if (!fence) return std::unexpected(fence.error());
  if (*fence)
    return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                        .what = "Patroni may not start: " + (*fence)->reason,
                                        .hint = "see pgmahout status"});
  const auto control = context.server.control_data(context.deadline);
  if (!control) return std::unexpected(control.error());
  const auto reason = sign_of_outdated_primary(context, *control);
  if (reason.empty()) return {};
  if (auto done = note_fence(context, {.reason = reason, .operation = "gate", .needs_copy = true});
      !done)
    return done;
  return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                      .what = "Patroni may not start: " + reason,
                                      .hint = "see pgmahout status"});
}

model::Result<void> allow_server_start(const Context& context) {
  if (!is_noted(context, model::kStepsDownNote)) return {};
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::refused,
                   .what = "PostgreSQL has stepped down, and waits for its successor"});
}

// A paused Patroni starts no server by itself. Only a standby is started explicitly: a primary may
// have been replaced. Without a quorum Patroni starts nothing, and a boot must not wait for that.
model::Result<void> await_server(const Context& context) {
  const Context bounded = within(context, kServerStartTimeout);
  const Context briefly = within(context, kQuorumWait);
  const auto has_quorum = [&] { return read_key(briefly, "leader").has_value(); };
  const auto is_up = [&] {
    const auto own = ask_patroni(within(bounded, kQueryTimeout), "GET", "/patroni");
    if (!own) return false;
    if (context.server.postmaster()) return server_answers(bounded);
    if (!model::field(*own, "pause", false)) return false;
    return !context.server.has_standby_signal() || restart_server(bounded).has_value();
  };
  if (ports::wait_until(has_quorum, briefly.deadline, kQueryRetryDelay) &&
      ports::wait_until(is_up, bounded.deadline, kQueryRetryDelay))
    return {};
  return std::unexpected(model::Error{.kind = model::ErrorKind::no_answer,
                                      .what = "PostgreSQL does not answer yet",
                                      .hint = "Patroni keeps trying; it needs an etcd quorum"});
}

model::Result<void> restart_server(const Context& context) {
  return model::without_value(ask_patroni(within(context, std::chrono::hours{1}), "POST",
                                          "/restart", json{{"timeout", "1h"}}));
}

model::Result<void> stop_for_switchover(const Context& context) {
  end_outside_senders(context);
  if (!is_noted(context, kSwitchoverNote)) return {};
  context.server.ask_to_stop();
  (void)context.server.ends_within(context.deadline.within(kPatroniStopPoll));
  return {};
}

// Without the note the switchover only takes longer.
void announce_switchover(const Context& context, const std::function<void()>& order) {
  if (const auto done = note_until_deadline(context, kSwitchoverNote); !done)
    context.log.warn("{}", to_string(done.error()));
  order();
  drop_note(context, kSwitchoverNote);
}

// Patroni applies both in its next loop, and keeps the applied settings in patroni.dynamic.json.
model::Result<void> reload_service(const Context& context) {
  const Context bounded = within(context, kPatroniReloadTimeout);
  const auto live = write_settings_to_etcd(bounded, false);
  if (!live) return std::unexpected(live.error());
  const auto before = files_read_at(bounded);
  if (const auto asked = ask_patroni(bounded, "POST", "/reload", json::object()); !asked)
    return std::unexpected(asked.error());
  const json parameters{{"postgresql", render::patroni_settings(context.cluster).at("postgresql")}};
  const auto has_read = [&] {
    return differing_settings(parameters,
                              model::parse_json(context.server.data_file("patroni.dynamic.json")))
               .empty() &&
           files_read_at(bounded) != before;
  };
  if (!before || ports::wait_until(has_read, bounded.deadline, kQueryRetryDelay)) return {};
  return std::unexpected(model::Error{.kind = model::ErrorKind::no_answer,
                                      .what = "Patroni has not reloaded its configuration yet",
                                      .hint = "run it again"});
}

model::Result<json> write_settings_to_etcd(const Context& context, bool standbys_stream) {
  json wanted = render::patroni_settings(context.cluster);
  if (!standbys_stream && wanted[kStrictSetting] == true) wanted.erase(kStrictSetting);
  return patch_settings(context, wanted);
}

model::Result<json> expire_absent_members(const Context& context) {
  return patch_settings(context, {{"member_slots_ttl", 1}});
}

// Patroni keeps its last names while no standby comes or goes, so ALTER SYSTEM overrides them.
// pgmahout-heal takes that back as long as it knows the mode as strict, and again once it is.
model::Result<void> set_strict(const Context& context, bool strict) {
  const auto live = patch_settings(context, {{kStrictSetting, strict}});
  if (!live || strict) return model::without_value(live);
  const auto heal_knows = [&] {
    const auto names = context.store.read(render::kStandbyNamesRecord).value_or(std::nullopt);
    return names.value_or("").ends_with("= ''\n");
  };
  if (!ports::wait_until(heal_knows, context.deadline.within(kHealLooks), kQueryRetryDelay))
    context.log.warn("pgmahout-heal has not seen yet that commits wait for no standby");
  return put_synchronous_names(context, false);
}

bool lists_no_standby(const Context& context) {
  const auto sync = model::parse_json(read_key(context, "sync").value_or(Key{}).value);
  return model::field<std::string>(sync, "leader", "") == context.self.name &&
         model::field<std::string>(sync, "sync_standby", "").empty();
}

model::Result<void> set_paused(const Context& context, bool paused) {
  const auto live = patch_settings(context, {{"pause", paused}});
  if (!live) return std::unexpected(live.error());
  // Patroni learns of the pause in its next loop. Do not wait for a Patroni that does not answer.
  const auto has_heard = [&] {
    const auto own = ask_patroni(within(context, kQueryTimeout / 3), "GET", "/patroni");
    return !own || !own->contains("role") ||
           model::field(model::parse_json(context.server.data_file("patroni.dynamic.json")),
                        "pause", false) == paused;
  };
  (void)ports::wait_until(has_heard, context.deadline.within(kQueryTimeout), kQueryRetryDelay);
  return {};
}

model::Result<void> forget_leaders(const Context& context) {
  for (const char* name :
       {"leader", "failover", "sync", "history", "status", "initialize", kLineKey})
    if (auto done = delete_key(context, name); !done) return done;
  return {};
}

void inspect(const Context& context, model::NodeInspection& node) {
  if (context.self.has_server()) node.patroni = inspect_patroni(within(context, kQueryTimeout));
  if (!context.layout.arbiter_service.empty())
    node.etcd = inspect_etcd(within(context, kQueryTimeout));
}

}  // namespace pgmahout::act::patroni
