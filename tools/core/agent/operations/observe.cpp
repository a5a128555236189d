#include "act/fence.hpp"
#include "agent/operations/operations.hpp"
#include "observe/config_text.hpp"
#include "observe/data_directory.hpp"
#include "observe/everyone.hpp"
#include "observe/report_json.hpp"
#include "observe/server.hpp"

namespace pgmahout::agent {

namespace {

model::Timeline newest_timeline(const act::Context& context) {
  const auto control = context.server.control_data(context.deadline);
  const auto in_wal = observe::newest_timeline_in(context.cluster.postgresql.data_directory);
  return control ? std::max(control->timeline(), in_wal) : model::Timeline{};
}

// The host that a stopped standby will follow, from postgresql.auto.conf; empty if none.
std::string followed_by_file(ports::LocalServer& server) {
  const auto settings = observe::parse_config(server.data_file("postgresql.auto.conf"));
  if (!settings || !settings->contains("primary_conninfo")) return "";
  const std::string& conninfo = settings->at("primary_conninfo");
  constexpr std::string_view kHost = "host='";
  const auto host = conninfo.find(kHost);
  if (host == std::string::npos) return "";
  const auto from = host + kHost.size();
  return conninfo.substr(from, conninfo.find('\'', from) - from);
}

}  // namespace

model::Result<nlohmann::json> observe_node(const Request& /*request*/, const Session& session) {
  const auto& context = session.context;
  const auto& directory = context.cluster.postgresql.data_directory;
  const auto state =
      observe::ask_server(context.sql, act::local_superuser(context), context.deadline);
  if (state)
    return observe::server_to_json(
        *observe::node_state(context.cluster, context.self, state).server);
  // A postmaster that runs but does not answer must not be reported as stopped.
  if (context.server.postmaster()) return std::unexpected(state.error());
  const auto seen = observe::look_at_directory(context.shell, directory,
                                               context.layout.postgresql_bin, context.deadline);
  if (!seen) return std::unexpected(seen.error());
  model::StoppedServer server{.system_identifier = seen->system_identifier,
                              .has_data = seen->content == observe::DirectoryContent::cluster,
                              .standby_signal = context.server.has_standby_signal()};
  if (server.has_data) server.timeline = newest_timeline(context);
  if (server.standby_signal) server.follows_host = followed_by_file(context.server);
  const auto fence = act::read_fence(context);
  server.fenced = fence && *fence && (*fence)->keeps_down();
  return observe::server_to_json(server);
}

}  // namespace pgmahout::agent
