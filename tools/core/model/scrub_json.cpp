#include <nlohmann/json.hpp>

#include "model/scrub.hpp"

namespace pgmahout::model {

namespace {

// Whether the value of this name would be scrubbed in plain text.
bool has_secret_name(const std::string& name) {
  const std::string line = name + ": x";
  return without_secret_shapes(line) != line;
}

template <typename Json>
Json scrubbed(const Json& value) {
  if (value.is_string()) return without_secret_shapes(value.template get<std::string>());
  Json result = value;
  if (value.is_array())
    for (Json& each : result) each = scrubbed(each);
  if (!value.is_object()) return result;
  for (const auto& [name, each] : value.items())
    result[name] = !each.is_null() && has_secret_name(name) ? Json(kScrubbed) : scrubbed(each);
  return result;
}

}  // namespace

nlohmann::json document_without_secret_shapes(const nlohmann::json& document) {
  return scrubbed(document);
}

nlohmann::ordered_json document_without_secret_shapes(const nlohmann::ordered_json& document) {
  return scrubbed(document);
}

}  // namespace pgmahout::model
