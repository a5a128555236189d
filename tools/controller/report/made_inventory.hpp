#pragma once

#include <string>

#include "controller/model/new_inventory.hpp"

namespace pgmahout::report {

/// The output of `pgmahout init`: the files written, what to keep safe, and the next commands.
[[nodiscard]] std::string made_inventory_text(const model::MadeInventory& made);

/// One JSON object, whose schema is docs/schemas/init.json. Ends with a newline.
[[nodiscard]] std::string made_inventory_json(const model::MadeInventory& made);

}  // namespace pgmahout::report
