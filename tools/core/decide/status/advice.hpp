#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "model/cluster_status.hpp"

namespace pgmahout::decide {

/// Tells the user how to end that owner's pause. It advises `pgmahout resume` only for a person's.
[[nodiscard]] std::string advice_for_pause(const std::string& owner);

/// Whether the finding `cause` explains `effect`, whose own advice would then do harm or nothing.
/// It takes the ids of status and of diagnose.
[[nodiscard]] bool overrules(std::string_view cause, std::string_view effect);

/// Such a cause comes before its effects, takes their severity, and alone says what to do.
[[nodiscard]] std::vector<model::Finding> with_causes_first(std::vector<model::Finding> findings);

}  // namespace pgmahout::decide
