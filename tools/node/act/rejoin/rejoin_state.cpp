#include "node/act/rejoin/rejoin_state.hpp"

#include <sys/stat.h>

#include <filesystem>

#include "model/json.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/fence.hpp"
#include "node/act/local_wal.hpp"
#include "node/decide/went_back.hpp"
#include "node/observe/data_directory.hpp"
#include "node/observe/server.hpp"
#include "ports/files.hpp"

namespace pgmahout::act::rejoin {

namespace {

constexpr const char* kMarker = "rewinding.json";

std::optional<std::uint64_t> optional_number(const nlohmann::json& record, const char* name) {
  const auto found = record.find(name);
  return found == record.end() ? std::nullopt : model::exactly<std::uint64_t>(*found);
}

}  // namespace

std::uint64_t directory_number(const Context& context) {
  struct stat status{};
  if (stat(context.cluster.postgresql.data_directory.c_str(), &status) != 0) return 0;
  return status.st_ino;
}

model::Result<void> mark_rewind(const Context& context, const Lost& lost) {
  nlohmann::json record{
      {"directory", directory_number(context)}, {"bytes", lost.bytes}, {"kept", lost.kept}};
  if (lost.transactions) record["transactions"] = *lost.transactions;
  return context.store.write(kMarker, model::to_line(record) + "\n");
}

model::Result<std::optional<Lost>> find_cut_off_rewind(const Context& context) {
  const auto text = context.store.read(kMarker);
  if (!text) return std::unexpected(text.error());
  if (!*text) return std::nullopt;
  // A malformed marker still means an interrupted rewind.
  const auto record = model::parse_json(**text);
  const auto directory = optional_number(record, "directory");
  if (!directory) return Lost{.transactions = std::nullopt};
  if (*directory != directory_number(context)) return std::nullopt;
  return Lost{.bytes = model::field<std::uint64_t>(record, "bytes", 0),
              .transactions = optional_number(record, "transactions"),
              .kept = model::field<std::string>(record, "kept", "")};
}

model::Result<void> unmark_rewind(const Context& context) { return context.store.remove(kMarker); }

namespace fs = std::filesystem;

namespace {

constexpr ports::Duration kAnswerTimeout{3000};

// A server that has just been started needs a moment before it answers.
std::optional<model::ServerState> ask_patiently(const Context& context) {
  constexpr ports::Duration kAnswerRetryTimeout{5000};
  std::optional<model::ServerState> server;
  const auto answered = [&] {
    auto state = observe::ask_server(context.sql, local_superuser(context),
                                     context.deadline.within(kAnswerTimeout));
    if (state) server = std::move(*state);
    return server || !context.server.postmaster();
  };
  (void)ports::wait_until(answered, context.deadline.within(kAnswerRetryTimeout),
                          ports::Duration{200});
  return server;
}

model::TimelineHistory part_of(const model::TimelineHistory& whole, model::Timeline timeline) {
  model::TimelineHistory part{.timeline = timeline};
  for (const auto& each : whole.ancestors)
    if (each.from < timeline) part.ancestors.push_back(each);
  return part;
}

// A server keeps the history file of its current timeline, but a clone may lack it. The node is
// then assumed to be on the primary's history; if it is not, pg_rewind will find out.
model::TimelineHistory read_history(const Context& context, model::Timeline timeline,
                                    const model::TimelineHistory& primary) {
  if (timeline.number == 1) return {.timeline = timeline};
  const auto text = ports::read_file(fs::path(context.cluster.postgresql.data_directory) /
                                     "pg_wal" / history_file_name(timeline));
  const auto history = text ? model::parse_history(timeline, *text)
                            : model::Result<model::TimelineHistory>(std::unexpected(text.error()));
  return history ? *history : part_of(primary, timeline);
}

model::Result<void> add_node_facts(const Context& context, RejoinState& observed) {
  auto& facts = observed.facts;
  const auto& directory = context.cluster.postgresql.data_directory;
  const auto seen = observe::inspect_directory(context.shell, directory,
                                               context.layout.postgresql_bin, context.deadline);
  if (!seen) return std::unexpected(seen.error());
  facts.other_files = seen->content == observe::DirectoryContent::other_files;
  facts.is_unreadable = seen->content == observe::DirectoryContent::unreadable;
  if (seen->content == observe::DirectoryContent::cluster) {
    const auto control = context.server.control_data(context.deadline);
    if (!control) return std::unexpected(control.error());
    facts.control = *control;
  } else if (!facts.is_unreadable) {
    return {};
  }
  std::error_code unreadable;
  facts.unused_copy = fs::exists(fs::path(directory) / "backup_label", unreadable);
  if (context.server.postmaster()) facts.server = ask_patiently(context);
  facts.postmaster_runs = context.server.postmaster().has_value();
  if (!facts.postmaster_runs) facts.server.reset();
  const auto fence = read_fence(context);
  if (!fence) return std::unexpected(fence.error());
  facts.gives_way = *fence && (*fence)->gives_way;
  facts.went_back = *fence && (*fence)->needs_copy;
  facts.is_stuck = *fence && (*fence)->is_stuck;
  const auto cut_off = find_cut_off_rewind(context);
  if (!cut_off) return std::unexpected(cut_off.error());
  observed.before = *cut_off;
  facts.rewind_cut_off = cut_off->has_value();
  return {};
}

// A standby that was killed may have followed a timeline that its control file does not name yet.
// If it started, it would replay that timeline past the fork.
void add_later_timeline(const Context& context, RejoinState& observed) {
  auto& facts = observed.facts;
  if (facts.postmaster_runs || facts.rewind_cut_off || facts.unused_copy ||
      !facts.control->was_standby)
    return;
  for (auto timeline = newest_timeline(context, *facts.control);
       timeline > facts.control->timeline(); --timeline.number) {
    const auto history = local_history(context, timeline);
    if (timeline == facts.primary.timeline || history.ancestors.empty()) continue;
    const auto diverged = measure(context, *facts.control, history, facts.primary.history);
    if (diverged.bytes <= observed.diverged.bytes) continue;
    facts.history = history;
    observed.diverged = diverged;
  }
}

bool ends_before_the_fork(const Context& context, const decide::RejoinFacts& facts) {
  if (facts.postmaster_runs || facts.rewind_cut_off || facts.unused_copy ||
      facts.control->was_standby)
    return false;
  const model::Observation primary{{{.server = facts.primary}}};
  return !decide::went_back(facts.control->system_identifier, facts.history,
                            local_wal_end(context, *facts.control, facts.history), primary)
              .empty();
}

model::Result<void> add_primary_facts(const Context& context, const model::Node& primary,
                                      decide::RejoinFacts& facts) {
  auto state = ask_server(context, primary, kAnswerTimeout);
  if (!state) return std::unexpected(state.error());
  facts.primary = std::move(*state);
  facts.primary_name = primary.name;
  facts.primary_host = primary.address;
  facts.primary_port = context.cluster.postgresql.port;
  return {};
}

}  // namespace

model::Result<RejoinState> gather_facts(const Context& context, const model::Node& primary) {
  RejoinState observed;
  auto& facts = observed.facts;
  facts.policy = context.cluster.rejoin;
  facts.is_delayed = context.self.is_delayed();
  if (auto done = add_node_facts(context, observed); !done) return std::unexpected(done.error());
  if (auto done = add_primary_facts(context, primary, facts); !done)
    return std::unexpected(done.error());
  if (!facts.control) return observed;
  facts.history = read_history(context, facts.control->timeline(), facts.primary.history);
  // After an interrupted rewind, pg_wal is a mix of this node's and the primary's files.
  if (!facts.postmaster_runs && !facts.rewind_cut_off)
    observed.diverged = measure(context, *facts.control, facts.history, facts.primary.history);
  else
    observed.diverged.end = facts.control->checkpoint;
  add_later_timeline(context, observed);
  facts.end = observed.diverged.end;
  facts.went_back = facts.went_back || ends_before_the_fork(context, facts);
  return observed;
}

}  // namespace pgmahout::act::rejoin
