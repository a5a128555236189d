#pragma once

#include "node/act/clone/base_backup.hpp"
#include "node/act/clone/clone.hpp"
#include "node/act/rejoin/rejoin_state.hpp"
#include "node/decide/rejoin_decision.hpp"

namespace pgmahout::act::rejoin {

/// Names the primary that this node is to follow.
struct Request {
  const model::Node& primary;
  bool primary_keeps_standbys = false;  ///< decide::keeps_its_standbys()
  bool by_hand = false;  ///< requested by the user, which overrides pgmahout_rejoin: manual
  clone::OnProgress on_progress;  ///< of a clone
};

/// What was done.
struct Outcome {
  decide::RejoinAction action = decide::RejoinAction::nothing;
  std::string reason;
  Lost lost;
};

/// Makes this node a standby of that primary, whatever state it is in, and removes its fence. Uses
/// the cheapest method that works: a reload, a start, pg_rewind or a clone. WAL that the primary
/// does not have is saved first. Runs on the node itself as the OS user postgres. Can be rerun
/// after an interruption at any point. Errors: refused (the node and its fence are unchanged),
/// failed, incomplete.
[[nodiscard]] model::Result<Outcome> run(const Context& context, const Request& request);

/// Whether a rejoin has copied this node because it was stuck. If it is stuck again before it has
/// worked, the fault lies outside its data, and no further copy helps.
[[nodiscard]] bool was_copied_as_stuck(const Context& context);
void forget_copy_as_stuck(const Context& context);

/// What a rejoin would do first, and why; changes nothing.
[[nodiscard]] model::Result<decide::RejoinDecision> preview(const Context& context,
                                                            const Request& request);

/// The copy that a person asks for. It saves and reports the WAL that the primary lacks, and sets
/// data aside that may hold the only copy of a commit, as the copy of a rejoin does.
[[nodiscard]] model::Result<clone::Outcome> copy_by_hand(const Context& context,
                                                         clone::Request request);

}  // namespace pgmahout::act::rejoin
