#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <string>

#include "model/drill_record.hpp"
#include "ports/sql.hpp"

// The table that a drill writes its numbers into, in a schema of its own.
namespace pgmahout::observe {

/// Creates an empty ledger, replacing any that a killed drill left behind.
[[nodiscard]] model::Result<void> make_ledger(ports::Sql& sql, const ports::SqlTarget& target,
                                              const ports::Deadline& deadline);

/// A token that identifies the ledger and changes with each number written. Empty optional if there
/// is no ledger.
[[nodiscard]] model::Result<std::optional<std::string>> ledger_mark(
    ports::Sql& sql, const ports::SqlTarget& target, const ports::Deadline& deadline);

/// Drops the ledger; succeeds if there is none.
[[nodiscard]] model::Result<void> drop_ledger(ports::Sql& sql, const ports::SqlTarget& target,
                                              const ports::Deadline& deadline);

/// The statement that writes one number.
[[nodiscard]] std::string insert_number(std::int64_t number);

/// The numbers that this server has in its ledger.
[[nodiscard]] model::Result<model::LedgerRows> read_ledger(ports::Sql& sql,
                                                           const ports::SqlTarget& target,
                                                           const ports::Deadline& deadline);

/// {"numbers":[[FROM,TO] ...],"doubled":[N ...]}
[[nodiscard]] nlohmann::json to_json(const model::LedgerRows& rows);

/// Reads what to_json() wrote.
[[nodiscard]] model::Result<model::LedgerRows> ledger_from_json(const nlohmann::json& json);

}  // namespace pgmahout::observe
