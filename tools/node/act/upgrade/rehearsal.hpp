#pragma once

#include "node/act/upgrade/upgrade_record.hpp"

namespace pgmahout::act::upgrade {

/// Does what a switch does before it stops anything, then compares the count and a checksum of the
/// rows of every table. Writers of a busy table wait for a moment. Returns what was compared.
[[nodiscard]] model::Result<std::string> rehearse_switch(const Context& context,
                                                         const Record& record,
                                                         const OnStep& on_step);

}  // namespace pgmahout::act::upgrade
