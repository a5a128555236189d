#include "node/act/fence.hpp"
#include "node/act/journal.hpp"
#include "node/act/local_wal.hpp"
#include "node/act/pgpool/pcp.hpp"
#include "node/act/self_check/gather_evidence.hpp"
#include "node/act/self_check/reachability.hpp"
#include "node/act/self_check/rehearse.hpp"
#include "node/act/self_check/report_self.hpp"
#include "node/act/witness_state.hpp"
#include "node/agent/operations/operations.hpp"
#include "node/observe/config_text.hpp"
#include "node/observe/data_directory.hpp"
#include "node/observe/history_files.hpp"
#include "node/observe/server.hpp"
#include "node/observe/unlogged.hpp"
#include "observe/evidence_json.hpp"
#include "observe/links_json.hpp"
#include "observe/read_journal.hpp"
#include "observe/report_json.hpp"

namespace pgmahout::agent {

namespace {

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

// A hanging server must not delay the journal's content.
constexpr ports::Duration kServerQueryTimeout{3000};

nlohmann::json server_of(const act::Context& context) {
  const auto state = observe::ask_server(context.sql, act::local_superuser(context),
                                         context.deadline.within(kServerQueryTimeout));
  if (!state) return nullptr;
  return {{"timeline", state->timeline.number},
          {"in_recovery", state->in_recovery},
          {"elected", state->elected}};
}

nlohmann::json word_of_witness(const act::Context& context) {
  const auto state = act::witness::own_state(context);
  if (state) return observe::server_to_json(*state);
  auto answer = observe::server_to_json(model::StoppedServer{});
  answer["why"] = state.error().what;
  return answer;
}

nlohmann::json files_of(const model::Postgresql& postgresql) {
  nlohmann::json files = nlohmann::json::array();
  for (const auto& file :
       observe::history_files({std::filesystem::path(postgresql.data_directory) / "pg_wal",
                               postgresql.archive_directory}))
    files.push_back({{"timeline", file.timeline.number},
                     {"content", file.content},
                     {"written", ports::timestamp(file.written)},
                     {"undone", file.undone}});
  return files;
}

}  // namespace

model::Result<nlohmann::json> observe_node(const Request& /*request*/, const Session& session) {
  const auto& context = session.context;
  if (context.self.witness) return word_of_witness(context);
  const auto& directory = context.cluster.postgresql.data_directory;
  const auto state =
      observe::ask_server(context.sql, act::local_superuser(context), context.deadline);
  if (state)
    return observe::server_to_json(
        *observe::node_state(context.cluster, context.self, state).server);
  // A postmaster that runs but does not answer must not be reported as stopped.
  if (context.server.postmaster()) return std::unexpected(state.error());
  const auto seen = observe::inspect_directory(context.shell, directory,
                                               context.layout.postgresql_bin, context.deadline);
  if (!seen) return std::unexpected(seen.error());
  // It may have been promoted, so it must not count as a node without data.
  if (seen->content == observe::DirectoryContent::unreadable)
    return std::unexpected(model::Error{.what = "its data cannot be read: " + seen->damage});
  model::StoppedServer server{.system_identifier = seen->system_identifier,
                              .has_data = seen->content == observe::DirectoryContent::cluster,
                              .standby_signal = context.server.has_standby_signal()};
  if (const auto control = server.has_data ? context.server.control_data(context.deadline)
                                           : std::unexpected(model::Error{})) {
    const auto end = act::newest_wal_end(context, *control);
    server.timeline = end.timeline;
    server.end = end.lsn;
  }
  if (server.standby_signal) server.follows_host = followed_by_file(context.server);
  const auto fence = act::read_fence(context);
  server.fenced = fence && *fence && (*fence)->keeps_down();
  return observe::server_to_json(server);
}

model::Result<nlohmann::json> timeline(const Request& /*request*/, const Session& session) {
  const auto& context = session.context;
  const auto control = context.server.control_data(context.deadline);
  return nlohmann::json{{"timeline", control ? newest_timeline(context, *control).number : 0}};
}

model::Result<nlohmann::json> status(const Request& /*request*/, const Session& session) {
  return observe::report_to_json(act::report_self(session.context));
}

model::Result<nlohmann::json> beliefs(const Request& /*request*/, const Session& session) {
  const auto here = act::ask_pgpool_view(session.context);
  if (!here) return std::unexpected(here.error());
  return observe::views_to_json(*here);
}

model::Result<nlohmann::json> evidence(const Request& request, const Session& session) {
  const auto files = request.boolean("files", false);
  if (!files) return std::unexpected(files.error());
  return observe::evidence_to_json(act::gather_evidence(session.context, *files));
}

model::Result<nlohmann::json> history(const Request& /*request*/, const Session& session) {
  const auto& context = session.context;
  auto journal = observe::read_journal(
      act::kJournalRecord, [&](const std::string& part) { return context.store.read(part); });
  return nlohmann::json{{"journal", std::move(journal.lines)},
                        {"since", journal.since},
                        {"complete", journal.complete},
                        {"not_understood", journal.not_understood},
                        {"files", files_of(context.cluster.postgresql)},
                        {"server", server_of(context)}};
}

model::Result<nlohmann::json> rehearse(const Request& /*request*/, const Session& session) {
  if (const auto done = act::rehearse(session.context); !done) return std::unexpected(done.error());
  return nlohmann::json::object();
}

model::Result<nlohmann::json> links(const Request& /*request*/, const Session& session) {
  const auto tried = act::test_reachability(session.context);
  act::record_links(session.context, tried);
  return nlohmann::json{{"ways", observe::links_to_json(tried)}};
}

model::Result<nlohmann::json> unlogged(const Request& /*request*/, const Session& session) {
  const auto& context = session.context;
  const auto lines =
      observe::ask_unlogged(context.sql, act::local_superuser(context), context.deadline);
  if (!lines) return std::unexpected(lines.error());
  return nlohmann::json{{"tables", *lines}};
}

}  // namespace pgmahout::agent
