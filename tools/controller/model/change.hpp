#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "controller/model/update.hpp"

namespace pgmahout::model {

/// A check that must pass before a planned change, and its result.
struct Precondition {
  std::string id;    ///< its row in the rule book
  std::string what;  ///< what must hold, "every node answers"
  bool holds = false;
  std::string evidence;  ///< what was seen instead; empty when it holds
  std::string next;      ///< what to do about it; empty when it holds
};

/// A requested change, before it is carried out.
struct Proposal {
  std::string command;  ///< "switchover"
  std::string cluster;
  std::string from;  ///< the primary that steps down; empty: none
  std::string to;    ///< the node to change or promote
  std::vector<Precondition> preconditions;
  std::vector<std::string> steps;        ///< what will be done, one sentence each
  std::string nothing_to_do;             ///< why no change is needed; empty: one is needed
  std::optional<Update> update;          ///< set for a package update
  std::vector<std::string> left_behind;  ///< what will not arrive on the new primary
  std::vector<std::string> notes;        ///< worth knowing; they refuse nothing

  /// Whether all preconditions hold.
  [[nodiscard]] bool allowed() const {
    return std::ranges::all_of(preconditions, &Precondition::holds);
  }
};

/// How a change ended.
struct ChangeResult {
  std::string what;                     ///< "postgres2 is primary now"
  std::string primary;                  ///< the primary afterwards
  std::optional<std::int64_t> took_ms;  ///< from request to completion
};

}  // namespace pgmahout::model
