#pragma once

#include <expected>
#include <nlohmann/json.hpp>
#include <optional>
#include <stdexcept>

#include "model/error.hpp"
#include "model/inspection.hpp"
#include "model/link.hpp"
#include "model/system_identifier.hpp"
#include "model/wal_position.hpp"

// The JSON encoding of model types between an agent and its callers. It is found by
// argument-dependent lookup, so it must be in the types' namespace.

namespace pgmahout::model {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Error, kind, what, node, command, hint)

/// Returns the value, or throws so that the whole document is rejected.
template <typename T>
[[nodiscard]] T expect_value(Result<T> value) {
  if (!value) throw std::out_of_range(value.error().what);
  return *value;
}

inline void to_json(nlohmann::json& to, const Lsn& from) { to = to_string(from); }
inline void from_json(const nlohmann::json& from, Lsn& to) {
  to = expect_value(parse_lsn(from.get<std::string>()));
}
inline void to_json(nlohmann::json& to, const SystemIdentifier& from) { to = to_string(from); }
inline void from_json(const nlohmann::json& from, SystemIdentifier& to) {
  to = expect_value(parse_system_identifier(from.get<std::string>()));
}
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Timeline, number)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(TimelineSwitch, from, at)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(TimelineHistory, timeline, ancestors)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(ArchiverState, mode, archived, failed, failing, last_failed_wal)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(UnitState, name, active, enabled, before_start)
NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(Link, to, by, obstacle, next, silent, turned_away, since, tried)

}  // namespace pgmahout::model

// An optional is written as null or its value, and a result as {"value":...} or {"error":...}.
namespace nlohmann {

template <typename T>
struct adl_serializer<std::optional<T>> {
  static void to_json(json& to, const std::optional<T>& from) { to = from ? json(*from) : json(); }
  static void from_json(const json& from, std::optional<T>& to) {
    if (!from.is_null()) to = from.get<T>();
  }
};

template <typename T>
struct adl_serializer<std::expected<T, pgmahout::model::Error>> {
  using Result = std::expected<T, pgmahout::model::Error>;
  static void to_json(json& to, const Result& from) {
    to = from ? json{{"value", *from}} : json{{"error", from.error()}};
  }
  static void from_json(const json& from, Result& to) {
    if (from.contains("value"))
      to = from.at("value").get<T>();
    else
      to = std::unexpected(from.at("error").get<pgmahout::model::Error>());
  }
};

}  // namespace nlohmann

namespace pgmahout::observe {

/// The error for an answer that may come from another version of the agent.
[[nodiscard]] std::unexpected<model::Error> unexpected_answer(const std::string& why);

/// Whether the value contains a floating-point number outside 0 to 1e9. nlohmann would cast it to
/// the requested integer type, with an undefined result. Our only floats are short times in
/// seconds.
[[nodiscard]] bool has_out_of_range_float(const nlohmann::json& value);

/// Reads a part of an answer; an error of kind failed when it is not what this version expects.
template <typename Part>
[[nodiscard]] model::Result<Part> read_part(const nlohmann::json& document) {
  if (has_out_of_range_float(document)) return unexpected_answer("a number is out of range");
  try {
    return document.get<Part>();
  } catch (const nlohmann::json::exception& error) {
    return unexpected_answer(error.what());
  } catch (const std::out_of_range& error) {
    return unexpected_answer(error.what());
  }
}

}  // namespace pgmahout::observe
