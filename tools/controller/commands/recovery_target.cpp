#include "controller/agent/ask_agents.hpp"
#include "controller/agent/ask_repository.hpp"
#include "controller/report/backups_output.hpp"
#include "model/moment.hpp"
#include "model/wal_position.hpp"
#include "restore_command.hpp"

namespace pgmahout::cli {

namespace {

model::Result<void> check_moment(const std::string& time) {
  const auto moment = model::parse_moment(time);
  if (!moment)
    return std::unexpected(wrong_target("\"" + time + "\" is not a valid time",
                                        "give date, time and zone: \"2026-12-21 14:05:00+01:00\""));
  const auto now = std::chrono::system_clock::to_time_t(std::chrono::system_clock::now());
  if (*moment <= now) return {};
  return std::unexpected(wrong_target(
      time + " is in the future",
      "it is " + model::moment_in_words(now) + " now; --latest restores the newest data"));
}

// Returns the newest mark of that name on any node, or an empty object.
nlohmann::json mark_named(const std::string& name, Access& access) {
  constexpr ports::Duration kMarksTimeout{10000};
  std::string last;
  auto found = nlohmann::json::object();
  const ports::Deadline deadline(access.clock(), kMarksTimeout);
  const auto answers =
      ports::at_once(access.runner(), access.cluster().nodes, [&](const model::Node& node) {
        return agent::call(access.reach(), node, {{"operation", "marks"}}, deadline);
      });
  for (const auto& answer : answers)
    for (const auto& mark : answer ? (*answer)["marks"] : nlohmann::json::array()) {
      const auto at = model::field<std::string>(mark, "at", "");
      if (model::field<std::string>(mark, "name", "") != name || at <= last) continue;
      last = at;
      found = mark;
    }
  return found;
}

}  // namespace

model::Error wrong_target(std::string what, std::string hint) {
  return {.kind = model::ErrorKind::usage, .what = std::move(what), .hint = std::move(hint)};
}

void add_target_options(CLI::App& command, RestoreOptions& options) {
  auto* target = command.add_option_group("moment", "Recovery target");
  target->add_option("--to-time", options.time, "A time with its zone");
  target->add_option("--to-name", options.name, "A restore point created by pgmahout backup mark");
  target->add_option("--to-lsn", options.lsn, "A position in the WAL");
  target->add_flag("--latest", options.latest,
                   "The newest data in the backups (default with --aside, and for a copy)");
  target->require_option(0, 1);
}

model::Result<void> check_target(const RestoreOptions& options, const Access& access) {
  if (!options.lsn.empty() && !model::parse_lsn(options.lsn))
    return std::unexpected(wrong_target("--to-lsn takes a WAL position such as 16/B374D848"));
  if (!options.node.empty() && access.cluster().find(options.node) == nullptr)
    return std::unexpected(wrong_target("there is no node " + options.node));
  if (options.time.empty()) return {};
  return check_moment(options.time);
}

model::Result<std::string> cluster_of(const RestoreOptions& options, Access& access,
                                      const std::string& present, const std::stop_token& stop) {
  constexpr ports::Duration kClusterListTimeout{600000};
  if (options.lost.empty()) return "";
  const auto clusters =
      agent::ask_clusters(access.reach(), access.cluster(), to_wire(options.source),
                          ports::Deadline(access.clock(), kClusterListTimeout, stop));
  if (!clusters) return std::unexpected(clusters.error());
  // A private server can be of any version that the node has installed.
  const int major = options.is_whole() ? access.cluster().postgresql.version.major_number : 0;
  auto chosen = decide::choose_cluster(*clusters, options.lost, present, major);
  if (!chosen) std::cerr << report::clusters_text(*clusters, present);
  return chosen;
}

std::string identifier_in(const model::Reports& reports) {
  for (const auto& report : reports.nodes)
    if (report && report->server) return to_string(report->server->state.system_identifier);
  return "";
}

model::Result<Restores> ask_abandoned_timelines(const RestoreOptions& options, Access& access,
                                                const model::Node& node, const std::string& cluster,
                                                const std::stop_token& stop) {
  constexpr ports::Duration kSurveyTimeout{400000};
  constexpr ports::Duration kAbandonedTimelinesTimeout{15000};
  nlohmann::json request{{"operation", "given-up"}, {"cluster", cluster}};
  request.update(to_wire(options.source));
  const auto kept = agent::call(access.reach(), node, request,
                                ports::Deadline(access.clock(), kSurveyTimeout, stop));
  if (!kept) return std::unexpected(kept.error());
  auto links = decide::given_up_in(model::field<std::string>(*kept, "history", ""));
  // The backups show a restore only once its first WAL file is archived, so the journals are read
  // too.
  for (const auto& [name, history] :
       agent::ask_history(access.reach(), access.runner(), access.cluster(),
                          ports::Deadline(access.clock(), kAbandonedTimelinesTimeout, stop))) {
    if (!history) continue;
    for (const auto& failover : history->failovers)
      if (failover.gave_up)
        links.push_back({.at = model::parse_moment(failover.place.at).value_or(0),
                         .timeline = *failover.gave_up,
                         .cluster = failover.gave_up_of});
  }
  return Restores{model::field<std::string>(*kept, "cluster", ""), std::move(links)};
}

model::Result<agent::RecoveryTarget> target_of(const RestoreOptions& options, Access& access,
                                               const model::Node& node, const std::string& cluster,
                                               const std::stop_token& stop) {
  agent::RecoveryTarget target{.by = "latest"};
  const auto go_to = [&](const char* by, const std::string& text) {
    if (text.empty()) return;
    target.by = by;
    target.target = text;
  };
  go_to("time", options.time);
  go_to("name", options.name);
  go_to("lsn", options.lsn);
  // The nodes' marks are positions in this cluster's WAL, and mean nothing in another's.
  const bool is_marked_here = !options.name.empty() && options.lost.empty();
  const auto mark = is_marked_here ? mark_named(options.name, access) : nlohmann::json::object();
  target.marked = model::field<std::string>(mark, "lsn", "");
  const auto moment = model::parse_moment(model::field(mark, "at", options.time));
  if (!moment) return target;
  const auto restores = ask_abandoned_timelines(options, access, node, cluster, stop);
  if (!restores) return std::unexpected(restores.error());
  if (const auto timeline = decide::timeline_of(restores->links, restores->cluster, *moment))
    target.timeline = std::to_string(timeline->number);
  return target;
}

}  // namespace pgmahout::cli
