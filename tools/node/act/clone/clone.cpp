#include "node/act/clone/clone.hpp"

#include "node/act/ask_nodes.hpp"
#include "node/act/clone/copy.hpp"
#include "node/act/fence.hpp"
#include "node/act/journal.hpp"
#include "node/act/records/arm_primary.hpp"
#include "node/act/replication/streaming.hpp"
#include "node/act/storage/own_places.hpp"
#include "node/observe/data_directory.hpp"
#include "node/observe/server.hpp"

namespace pgmahout::act::clone {

namespace {

decide::ExistingData existing_data(observe::DirectoryContent content) {
  switch (content) {
    case observe::DirectoryContent::cluster:
      return decide::ExistingData::cluster;
    case observe::DirectoryContent::other_files:
      return decide::ExistingData::other_files;
    case observe::DirectoryContent::unreadable:
      return decide::ExistingData::unreadable;
    case observe::DirectoryContent::absent:
    case observe::DirectoryContent::empty:
      break;
  }
  return decide::ExistingData::nothing;
}

// A standby that has just been started needs a moment until it streams.
std::optional<model::ServerState> ask_until_streaming(const Context& context,
                                                      decide::CloneFacts facts) {
  constexpr ports::Duration kStreamingWait{5000};
  const auto settled = [&] {
    auto state = observe::ask_server(context.sql, local_superuser(context),
                                     context.deadline.within(ports::Duration{3000}));
    facts.server = state ? std::optional(*state) : std::nullopt;
    return decide::streams_from_primary(facts) || (facts.server && !facts.server->in_recovery);
  };
  (void)ports::wait_until(settled, context.deadline.within(kStreamingWait), ports::Duration{500});
  return facts.server;
}

model::Result<decide::CloneFacts> gather_facts(const Context& context, const Request& request,
                                               const std::string& directory) {
  const auto primary = ask_server(context, request.primary, ports::Duration{5000});
  if (!primary) return std::unexpected(primary.error());
  const auto seen = observe::inspect_directory(context.shell, directory,
                                               context.layout.postgresql_bin, context.deadline);
  if (!seen) return std::unexpected(seen.error());
  const auto fence = read_fence(context);
  decide::CloneFacts facts{.existing_data = existing_data(seen->content),
                           .is_mount_point = seen->is_mount_point,
                           .standby_signal = seen->standby_signal,
                           .postmaster_runs = seen->postmaster.has_value(),
                           .gives_way = fence && *fence && (*fence)->gives_way,
                           .identifier = seen->system_identifier,
                           .primary = *primary,
                           .primary_host = request.primary.address,
                           .primary_port = context.cluster.postgresql.port};
  if (facts.postmaster_runs) facts.server = ask_until_streaming(context, facts);
  return facts;
}

model::Result<void> start_and_watch(const Context& context, const Request& request) {
  auto done = start_standby_of(context, request.primary);
  if (done) done = wait_until_streaming(context, context.self, request.primary);
  if (done) return done;
  if (done.error().kind == model::ErrorKind::failed)
    done.error().kind = model::ErrorKind::incomplete;
  return done;
}

// Data in doubt are set aside. Nothing shows that they hold no commit that the primary lacks, so
// only a person removes them.
model::Result<void> make_way(const Context& context, const Request& request,
                             const Workplace& workplace) {
  const auto seen = observe::inspect_directory(context.shell, workplace.data(),
                                               context.layout.postgresql_bin, context.deadline);
  if (!seen) return std::unexpected(seen.error());
  const bool is_in_doubt =
      seen->content == observe::DirectoryContent::unreadable ||
      (seen->content == observe::DirectoryContent::cluster && request.keeps_old);
  if (!is_in_doubt) return request.discard_first ? workplace.discard() : model::Result<void>{};
  const auto kept = workplace.set_aside(ports::timestamp(context.deadline.clock()));
  if (!kept) return std::unexpected(kept.error());
  context.log.warn("the old data directory is kept as {}", *kept);
  Journal(context, "clone").note({{"set_aside", *kept}});
  return {};
}

// If the copy fails, the old standby is started again.
model::Result<std::uint64_t> stop_and_copy(const Context& context, const Request& request,
                                           const Workplace& workplace, const UndoList& earlier) {
  constexpr ports::Duration kShutdownTimeout{20000};
  const auto stop = [&](ports::StopMode mode) {
    const Context bounded = within(context, kShutdownTimeout);
    return mode == ports::StopMode::orderly ? stop_server(bounded)
                                            : bounded.server.stop(mode, bounded.deadline);
  };
  // A server that needs a new copy may not shut down either.
  auto stopped = stop(ports::StopMode::orderly);
  if (!stopped && context.server.postmaster() && stop(ports::StopMode::immediate))
    stopped = stop(ports::StopMode::orderly);
  if (stopped) stopped = make_way(context, request, workplace);
  if (!stopped) return std::unexpected(stopped.error());
  auto copied = copy_from(context, request, workplace, earlier);
  if (copied || request.discard_first) return copied;
  const Context fresh = uninterrupted(context, ports::Duration{30000});
  if (auto done = fresh.server.start(fresh.deadline); !done)
    context.log.warn("the old standby does not start again: {}", to_string(done.error()));
  return copied;
}

model::Result<std::uint64_t> copy(const Context& context, const Request& request,
                                  decide::CloneAction action) {
  const Workplace workplace = workplace_of(context);
  const auto earlier = workplace.read_undo_list();
  if (!earlier) return std::unexpected(earlier.error());
  // The old data may have to go first.
  std::ignore = own_places(context);
  if (action == decide::CloneAction::stop_and_copy)
    return stop_and_copy(context, request, workplace, *earlier);
  if (!request.manager_waits)
    if (auto done = context.server.keep_down(context.deadline); !done)
      return std::unexpected(done.error());
  if (auto done = make_way(context, request, workplace); !done)
    return std::unexpected(done.error());
  return copy_from(context, request, workplace, *earlier);
}

model::Result<Outcome> carry_out(const Context& context, const Request& request,
                                 const decide::CloneDecision& decision) {
  Outcome outcome{.changed = decision.action != decide::CloneAction::nothing,
                  .reason = decision.reason};
  if (decision.action == decide::CloneAction::copy ||
      decision.action == decide::CloneAction::stop_and_copy) {
    const auto copied = copy(context, request, decision.action);
    if (!copied) return std::unexpected(copied.error());
    outcome.bytes = *copied;
    // The data that a fence applied to have been replaced by the primary's.
    if (auto done = forget_primary(context); !done) return std::unexpected(done.error());
    if (auto done = unfence(context); !done) return std::unexpected(done.error());
  } else if (auto done = workplace_of(context).remove_undo_list(); !done) {
    return std::unexpected(done.error());
  }
  if (outcome.changed && request.start)
    if (auto done = start_and_watch(context, request); !done) return std::unexpected(done.error());
  return outcome;
}

model::Result<decide::CloneDecision> decide_here(const Context& context, const Request& request) {
  const auto facts = gather_facts(context, request, workplace_of(context).data());
  if (!facts) return std::unexpected(facts.error());
  return decide::decide_clone(*facts, {.replace = request.replace, .start = request.start});
}

}  // namespace

Workplace workplace_of(const Context& context) {
  return {context.cluster.postgresql.data_directory,
          context.cluster.postgresql.version.major_number};
}

model::Result<decide::CloneDecision> foresee(const Context& context, const Request& request) {
  if (auto free = check_not_held(context); !free) return std::unexpected(free.error());
  return decide_here(context, request);
}

model::Result<Outcome> run(const Context& context, const Request& request) {
  const Workplace workplace = workplace_of(context);
  const auto lock = workplace.lock();
  if (!lock) return std::unexpected(lock.error());
  return run_locked(context, workplace, request);
}

model::Result<Outcome> run_locked(const Context& context, const Workplace& workplace,
                                  const Request& request) {
  if (auto free = check_not_held(context); !free) return std::unexpected(free.error());
  const auto earlier = workplace.read_undo_list();
  if (!earlier) return std::unexpected(earlier.error());
  if (auto done = clean_up(context, workplace, *earlier); !done)
    return std::unexpected(done.error());
  const auto decision = decide_here(context, request);
  if (!decision) return std::unexpected(decision.error());
  context.log.info("clone: {}", decision->reason);
  return carry_out(context, request, *decision);
}

}  // namespace pgmahout::act::clone
