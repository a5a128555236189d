#pragma once

#include <optional>

#include "model/node_report.hpp"
#include "model/upgrade.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act::upgrade {

using Record = model::UpgradeRecord;
using Done = model::Result<void>;
using Notes = std::vector<std::string>;

void tell_notes(const OnStep& on_step, const Notes& notes);

/// Of the copy of the old version's data, which pg_upgrade uses up.
[[nodiscard]] inline std::string old_copy_directory(const Record& record) {
  return record.data_directory + ".pgmahout-copy";
}

/// Nothing if no upgrade is open. A damaged record is an error.
[[nodiscard]] model::Result<std::optional<Record>> read_record(const Context& context);

[[nodiscard]] Done write_record(const Context& context, const Record& record);

/// What status says about an open upgrade.
[[nodiscard]] model::Trouble as_trouble(const Record& record);

}  // namespace pgmahout::act::upgrade
