#include <memory>

#include "change_dialogue.hpp"
#include "commands.hpp"
#include "controller/agent/ask_agents.hpp"
#include "controller/decide/changes/move_proposal.hpp"
#include "ports/agent/move_request.hpp"
#include "ports/agent/pause_order.hpp"
#include "ports/signal_stop.hpp"

namespace pgmahout::cli {

namespace {

constexpr ports::Duration kMoveStepTimeout{900000};
constexpr ports::Duration kMoveLookTimeout{60000};

struct MoveOptions {
  ChangeOptions change;
  bool undo = false;
  bool replica_is_gone = false;
  bool allow_slot_loss = false;
  bool allow_unlogged_loss = false;
};

/// Orders the steps of a move, or of its undoing.
class Mover {
 public:
  Mover(const MoveOptions& options, Access& access, std::stop_token stop)
      : options_(options), access_(access), stop_(std::move(stop)) {}

  [[nodiscard]] model::Result<model::ChangeResult> away(const model::Node& primary,
                                                        bool has_begun) {
    print_step(options_.change, "pausing automatic failover");
    auto done = pause_all();
    const bool is_paused = done.has_value();
    if (done) {
      print_step(options_.change, "stopping " + primary.name);
      done = model::without_value(order(primary, step("stop")));
    }
    if (!done && !has_begun && (!is_paused || done.error().kind == model::ErrorKind::refused) &&
        end_own_pauses())
      return std::unexpected(done.error());
    if (!done) return halfway(done.error());
    print_step(options_.change, "fencing the other nodes");
    done = order_others(&primary, {{"operation", "hold"}, {"reason", model::kMoving}});
    if (!done) return halfway(done.error());
    print_step(options_.change, "waiting for the replica");
    const auto answer = order(primary, step("deliver"));
    if (!answer) return halfway(answer.error());
    return model::ChangeResult{
        .what = decide::how_to_promote(model::field<std::string>(*answer, "end", ""))};
  }

  [[nodiscard]] model::Result<model::ChangeResult> back(const model::Node* primary) {
    model::Result<void> done;
    if (primary != nullptr) done = model::without_value(order(*primary, step("return")));
    if (done) done = order_others(primary, step("return"));
    if (done) done = end_own_pauses();
    if (!done) return halfway(done.error());
    return model::ChangeResult{.what = "the move is undone, and the nodes serve again",
                               .primary = primary == nullptr ? "" : primary->name};
  }

 private:
  [[nodiscard]] nlohmann::json step(const char* name) const {
    return agent::to_wire(
        agent::MoveRequest{.step = name, .replica_is_gone = options_.replica_is_gone});
  }

  [[nodiscard]] model::Result<nlohmann::json> order(const model::Node& node,
                                                    const nlohmann::json& request) {
    return agent::call(access_.reach(), node, request,
                       ports::Deadline(access_.clock(), kMoveStepTimeout, stop_));
  }

  [[nodiscard]] model::Result<void> order_others(const model::Node* beside,
                                                 const nlohmann::json& request) {
    const auto answers =
        ports::at_once(access_.runner(), access_.cluster().nodes, [&](const model::Node& node) {
          return &node == beside ? model::Result<void>{}
                                 : model::without_value(order(node, request));
        });
    for (const auto& answer : answers)
      if (!answer) return answer;
    return {};
  }

  [[nodiscard]] model::Result<void> pause_all() {
    const auto owners =
        ports::at_once(access_.runner(), access_.cluster().nodes, [&](const model::Node& node) {
          return agent::order_pause([&](const auto& request) { return order(node, request); },
                                    {.reason = model::kMoving, .owner = model::kByMove});
        });
    for (const auto& owner : owners)
      if (!owner) return std::unexpected(owner.error());
    return {};
  }

  // A pause of the user's own stays.
  [[nodiscard]] model::Result<void> end_own_pauses() {
    const auto reports = access_.poll(stop_);
    model::Result<void> done;
    for (const auto& node : access_.cluster().nodes) {
      const auto& report = reports.at(node.id);
      auto ended = model::without_value(report);
      if (report && report->pause && report->pause->owner == model::kByMove)
        ended = model::without_value(order(node, {{"operation", "resume"}}));
      if (done) done = ended;
    }
    return done;
  }

  [[nodiscard]] std::unexpected<model::Error> halfway(model::Error error) const {
    error.kind = model::ErrorKind::incomplete;
    if (!error.hint.empty()) error.hint += "; ";
    error.hint += options_.undo ? "the same command goes on from here"
                                : "do not promote yet: run the command again, or with --undo";
    return std::unexpected(error);
  }

  const MoveOptions& options_;
  Access& access_;
  std::stop_token stop_;
};

model::Proposal proposal_to_move(const MoveOptions& options, Access& access,
                                 const decide::Evidence& evidence, const std::stop_token& stop) {
  if (options.undo) return decide::propose_undoing_move(evidence, options.replica_is_gone);
  if (evidence.primary == nullptr || decide::stopped_by_move(evidence) != nullptr)
    return decide::propose_move(evidence, std::unexpected(model::not_asked()), false);
  const ports::Deadline deadline(access.clock(), kMoveLookTimeout, stop);
  auto proposal =
      decide::propose_move(evidence, agent::ask_source(access.reach(), *evidence.primary, deadline),
                           options.allow_slot_loss);
  ask_what_stays(access, evidence,
                 {.allow_slot_loss = true, .allow_unlogged_loss = options.allow_unlogged_loss},
                 stop, proposal);
  foresee_restarts(access, evidence, {}, stop, proposal);
  return proposal;
}

model::ExitCode move_cluster(const MoveOptions& options) {
  if (options.change.access.load.inventory.empty())
    return refuse({{.kind = model::ErrorKind::usage,
                    .what = "a move is run from the controller",
                    .hint = "name the inventory with -i"}});
  const auto access = Access::open(options.change.access);
  if (!access) return refuse(access.error());
  const ports::SignalStop stop;
  const auto reports = (*access)->poll(stop.token());
  const auto evidence = decide::gather((*access)->cluster(), reports);
  const auto* stopped = decide::stopped_by_move(evidence);
  Mover mover(options, **access, stop.token());
  const Change change{
      .proposal = proposal_to_move(options, **access, evidence, stop.token()),
      .question = options.undo
                      ? "Start the nodes again?"
                      : "Stop this cluster? Nobody can write until you promote the replica.",
      .make =
          [&] {
            return (*access)->alone("move", stop.token(), [&] {
              if (options.undo) return mover.back(stopped);
              return mover.away(stopped == nullptr ? *evidence.primary : *stopped,
                                stopped != nullptr);
            });
          },
      .stop = stop.token(),
      .word = options.replica_is_gone ? "gone" : ""};
  return confirm_and_apply(options.change, change);
}

}  // namespace

void add_move(CLI::App& app, Action& action) {
  CLI::App* command =
      app.add_subcommand("move", "Stop the cluster, and hand it over to its replica in Kubernetes");
  command->footer("example: pgmahout move -i inventories/mine");
  const auto options = std::make_shared<MoveOptions>();
  add_change_options(*command, options->change);
  add_slot_loss_option(*command, options->allow_slot_loss);
  add_unlogged_loss_option(*command, options->allow_unlogged_loss);
  auto* undo = command->add_flag("--undo", options->undo,
                                 "Start the nodes again, if the replica has not been promoted");
  command
      ->add_flag("--replica-is-gone", options->replica_is_gone,
                 "Do not ask the replica: you have deleted it, with whatever it has written")
      ->needs(undo);
  command->callback([options, &action] { action = [options] { return move_cluster(*options); }; });
}

}  // namespace pgmahout::cli
