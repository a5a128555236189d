#pragma once

#include <vector>

#include "model/drill_record.hpp"

// Pure functions that evaluate a drill's ledger.
namespace pgmahout::decide {

using Ledger = std::vector<model::LedgerEntry>;

/// The longest interval between two acknowledgements that ends after the fault. The gap is open if
/// no acknowledgement follows the fault, or if the time since the last one exceeds both every other
/// interval and half a second.
[[nodiscard]] model::DrillGap longest_gap(const Ledger& ledger, std::int64_t broke_ms,
                                          std::int64_t ended_ms);

/// Whether writes were acknowledged all through the last `steady_ms` before `now_ms`, with no more
/// than half a second between two.
[[nodiscard]] bool writes_flow(const Ledger& ledger, std::int64_t now_ms, std::int64_t steady_ms);

/// The acknowledged numbers that are missing from the rows.
[[nodiscard]] std::vector<std::int64_t> missing_in(const model::LedgerRows& rows,
                                                   const Ledger& ledger);

/// The number of acknowledged writes in each tenth of a second.
[[nodiscard]] std::vector<std::int64_t> writes_by_tenth(const Ledger& ledger,
                                                        std::int64_t ended_ms);

}  // namespace pgmahout::decide
