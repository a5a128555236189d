#pragma once

#include <vector>

#include "decide/status/evidence.hpp"

namespace pgmahout::decide {

/// The primary's logical slots, and whether each would be there after a change of primary. Without
/// a `successor` any standby that runs may be promoted.
[[nodiscard]] std::vector<model::SlotFate> slot_fates(const Evidence& evidence,
                                                      const model::Node* successor = nullptr);

/// "logical slot orders", "physical slot barman".
[[nodiscard]] std::string title_of(const model::SlotUse& slot);

}  // namespace pgmahout::decide
