#include "model/system_identifier.hpp"

#include "model/parse.hpp"

namespace pgmahout::model {

Result<SystemIdentifier> parse_system_identifier(std::string_view text) {
  const auto value = parse_number<std::uint64_t>(text).value_or(0);
  if (value != 0) return SystemIdentifier{value};
  return std::unexpected(
      Error{.kind = ErrorKind::invalid,
            .what = "\"" + std::string(text) + "\" is not a system identifier of PostgreSQL"});
}

std::string to_string(SystemIdentifier identifier) { return std::to_string(identifier.value); }

}  // namespace pgmahout::model
