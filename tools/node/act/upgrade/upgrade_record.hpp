#pragma once

#include <optional>

#include "model/node_report.hpp"
#include "model/upgrade.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act::upgrade {

using Record = model::UpgradeRecord;
using Done = model::Result<void>;

/// Nothing if no upgrade is open. A damaged record is an error.
[[nodiscard]] model::Result<std::optional<Record>> read_record(const Context& context);

[[nodiscard]] Done write_record(const Context& context, const Record& record);

/// What status says about an open upgrade.
[[nodiscard]] std::optional<model::Trouble> as_trouble(const Context& context);

}  // namespace pgmahout::act::upgrade
