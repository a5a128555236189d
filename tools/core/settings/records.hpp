#pragma once

#include "model/cluster.hpp"
#include "settings/settings.hpp"

namespace pgmahout::settings {

/// Each reads one item of a list setting. Errors are added to `complaints`, and the returned record
/// is then incomplete.
[[nodiscard]] model::HbaRule read_hba_rule(const Value::Map& map, const Place& place,
                                           Complaints& complaints);
[[nodiscard]] model::DatabaseUser read_user(const Value::Map& map, const Place& place,
                                            Complaints& complaints);
[[nodiscard]] model::Database read_database(const Value::Map& map, const Place& place,
                                            Complaints& complaints);
[[nodiscard]] model::Extension read_extension(const Value::Map& map, const Place& place,
                                              Complaints& complaints);

/// A mapping of configuration parameters; booleans become on and off as PostgreSQL writes them.
[[nodiscard]] model::Parameters read_parameters(const Value& value, Complaints& complaints);

/// Text must stay as it was written, and YAML reads an unquoted 007 as 7.
[[nodiscard]] std::optional<Complaint> respelling_of(const Value& value);

}  // namespace pgmahout::settings
