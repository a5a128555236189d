#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>

#include "model/system_identifier.hpp"
#include "model/wal_position.hpp"

namespace pgmahout::model {

/// Lets a node know after a crash that it was primary. Its data directory cannot tell: it always
/// contains standby.signal, in case the server is started without the gate.
struct PrimaryRecord {
  SystemIdentifier system_identifier;
  Timeline timeline;

  bool operator==(const PrimaryRecord&) const = default;
};

/// Reads the content of primary.json. A malformed record counts as none.
[[nodiscard]] std::optional<PrimaryRecord> parse_primary_record(const nlohmann::json& record);

}  // namespace pgmahout::model
