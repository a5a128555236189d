#pragma once

#include <string>
#include <vector>

#include "controller/model/change.hpp"
#include "decide/status/evidence.hpp"

namespace pgmahout::decide {

/// A change of primary, by what replication does not carry.
struct LeftBehindQuestion {
  const Evidence& evidence;
  model::Result<std::vector<std::string>> unlogged;  ///< "DATABASE: TABLE, ..."
  bool is_orderly = true;  ///< the old primary sends all its WAL before it stops
  bool allow_slot_loss = false;
  bool allow_unlogged_loss = false;
};

/// The note of a plan that does without a switchover.
inline constexpr const char* kKeepsUnloggedRows =
    "the primary keeps its role, and so the rows of its unlogged tables. Clients wait until it is "
    "back; with --allow-unlogged-loss a standby takes over";

/// The primary, or without one any standby that answers: they share the catalogs. Null: none.
[[nodiscard]] const model::Node* node_with_catalogs(const Evidence& evidence);

/// Adds to the proposal what will not arrive. While the primary runs, logical slots and rows of
/// unlogged tables that would be lost are preconditions too.
void name_what_stays(const LeftBehindQuestion& question, model::Proposal& proposal);

}  // namespace pgmahout::decide
