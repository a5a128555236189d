#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "model/system_identifier.hpp"
#include "model/wal_position.hpp"

namespace pgmahout::model {

/// The record's name in the state directory of a witness.
inline constexpr const char* kWitnessRecord = "witness.json";

/// Whose commits a witness confirms, and whose it must not.
struct WitnessRecord {
  SystemIdentifier cluster;
  std::uint64_t segment_bytes = 0;
  std::string follows;  ///< empty: the witness is new, or has lost its record
  Timeline timeline;    ///< of that primary
  /// Its WAL must reach so far before it vouches. Up to here, an earlier self may have confirmed.
  Lsn due;
  /// The freezes: a node is followed only on this timeline or a later one. A freeze that arrives
  /// late thus does no harm to a later term of that node.
  std::map<std::string, Timeline> barriers;
  std::uint64_t freezes = 0;  ///< counts up, so that each freeze changes the text

  [[nodiscard]] bool bars(const std::string& node, Timeline on) const {
    const auto barrier = barriers.find(node);
    return barrier != barriers.end() && on < barrier->second;
  }
  [[nodiscard]] bool is_frozen() const { return bars(follows, timeline); }
  bool operator==(const WitnessRecord&) const = default;
};

[[nodiscard]] std::string to_text(const WitnessRecord& record);

/// A text that is not whole gives the record of a new witness, which vouches for nothing.
[[nodiscard]] WitnessRecord parse_witness_record(const std::string& text);

}  // namespace pgmahout::model
