#pragma once

#include "node/act/upgrade/upgrade_record.hpp"

namespace pgmahout::act::upgrade {

struct SwitchOrder {
  int target = 0;                 ///< the major version that shall serve
  ports::Duration limit{0};       ///< for the last writes to reach the other version
  bool end_transactions = false;  ///< those of PgBouncer's clients
};

/// Makes that version serve on all nodes, with this node as primary.
///
/// No node starts the other version before all are fenced and stopped, and have recorded
/// the change. So the two versions never serve together, wherever a run is cut off. A failure
/// before the record brings the former version back. Kind incomplete: it needs recover_switch().
[[nodiscard]] Done switch_version(const Context& context, const Record& record,
                                  const SwitchOrder& order, const OnStep& on_step);

/// After a switch that was cut off: starts the version that the record names. If its primary is
/// lost, the other nodes start as standbys, and a failover follows.
[[nodiscard]] Done recover_switch(const Context& context, const Record& record,
                                  const OnStep& on_step);

/// Lets the version that does not serve follow the other. It never makes a slot.
[[nodiscard]] Done resume_mirror(const Context& context, const Record& record);

}  // namespace pgmahout::act::upgrade
