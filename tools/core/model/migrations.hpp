#pragma once

#include <nlohmann/json.hpp>

// Everything that an earlier release has stored in another form becomes today's here, as it is
// read. tests/release has what each release wrote. Only the nodes' role in the database is added
// elsewhere, by the role postgresql.
namespace pgmahout::model {

/// Of /etc/pgmahout/cluster.json. Throws if the object is no description.
[[nodiscard]] nlohmann::json migrated_description(nlohmann::json stored);

/// Of the object in paused.json.
[[nodiscard]] nlohmann::json migrated_pause(nlohmann::json stored);

}  // namespace pgmahout::model
