#pragma once

#include "node/act/upgrade/upgrade_record.hpp"

// The work behind switch_protocol.hpp, on real servers.
namespace pgmahout::act::upgrade {

struct SwitchOrder {
  ports::Duration limit{0};       ///< for the last writes to reach the other version
  bool end_transactions = false;  ///< those of PgBouncer's clients
};

/// See run_switch().
[[nodiscard]] Done switch_version(const Context& context, const Record& record,
                                  const SwitchOrder& order, const OnStep& on_step);

/// See run_recovery().
[[nodiscard]] Done recover_switch(const Context& context, const Record& record,
                                  const OnStep& on_step);

/// Lets the version that does not serve follow the other. It never makes a slot.
[[nodiscard]] Done resume_mirror(const Context& context, const Record& record);

}  // namespace pgmahout::act::upgrade
