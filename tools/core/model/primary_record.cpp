#include "model/primary_record.hpp"

#include "model/json.hpp"

namespace pgmahout::model {

std::optional<PrimaryRecord> parse_primary_record(const nlohmann::json& record) {
  const auto identifier =
      parse_system_identifier(field<std::string>(record, "system_identifier", ""));
  const auto timeline = field<std::uint32_t>(record, "timeline", 0);
  if (!identifier || timeline == 0) return std::nullopt;
  return PrimaryRecord{*identifier, {timeline}};
}

}  // namespace pgmahout::model
