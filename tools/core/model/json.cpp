#include "model/json.hpp"

namespace pgmahout::model {

using nlohmann::json;

json parse_json(std::string_view text) {
  constexpr int kDeepest = 32;
  bool deep = false;
  const auto keep = [&](int depth, json::parse_event_t /*event*/, const json& /*value*/) {
    deep = deep || depth > kDeepest;
    return !deep;
  };
  auto value = json::parse(text, keep, false);
  return deep ? json(json::value_t::discarded) : value;
}

std::string to_line(const json& value) {
  return value.dump(-1, ' ', false, json::error_handler_t::replace);
}

std::vector<std::string> texts_in(const nlohmann::json& object, const char* name) {
  std::vector<std::string> texts;
  if (const auto found = object.find(name); found != object.end())
    for (const auto& each : *found)
      if (each.is_string()) texts.push_back(each.get<std::string>());
  return texts;
}

}  // namespace pgmahout::model
