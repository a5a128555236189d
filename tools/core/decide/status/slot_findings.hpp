#pragma once

#include "decide/status/evidence.hpp"
#include "decide/status/finding_list.hpp"

namespace pgmahout::decide {

[[nodiscard]] std::string whole_mebibytes(std::int64_t bytes);

/// About that standby's slot on the primary, which must be known.
void add_slot_of_node(const Evidence& evidence, const model::Node& node, Findings& findings);

/// The slots of other programs that nobody uses, on any server. Copies of the primary's are left
/// out.
void add_unused_slots(const Evidence& evidence, Findings& findings);

}  // namespace pgmahout::decide
