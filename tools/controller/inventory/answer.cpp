#include "controller/inventory/answer.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>

#include "controller/inventory/document.hpp"
#include "model/byte_text.hpp"

namespace pgmahout::inventory {

namespace {

using settings::Value;
using settings::ValuePtr;

std::vector<std::string> texts_of(const ValuePtr& value) {
  std::vector<std::string> texts;
  if (value && value->list())
    for (const auto& item : *value->list())
      if (item->text()) texts.push_back(*item->text());
  return texts;
}

std::unexpected<model::Error> unreadable() {
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::invalid,
                   .what = "cannot read Ansible's answer about the hosts",
                   .hint = "are the roles and the pgmahout command of the same version?"});
}

}  // namespace

model::Result<Answer> read_answer(const std::string& text, Diagnostics& diagnostics) {
  const auto json = model::from_base64(text);
  if (!json || !nlohmann::json::accept(*json)) return unreadable();
  const auto value = read_json({*json, kAnsiblePlace}, diagnostics);
  if (!value || !(*value)->map()) return unreadable();
  const Value::Map& map = *(*value)->map();
  const ValuePtr host = settings::find(map, "host");
  const ValuePtr values = settings::find(map, "settings");
  if (!host || !host->text() || !values || !values->map()) return unreadable();
  return Answer{.host = *host->text(),
                .nodes = texts_of(settings::find(map, "nodes")),
                .groups = texts_of(settings::find(map, "groups")),
                .settings = *values->map()};
}

ValuePtr at_place(const Value& value, const settings::Place& place) {
  Value moved = value;
  moved.place = place;
  if (auto* list = std::get_if<Value::List>(&moved.data))
    for (auto& item : *list) item = at_place(*item, place);
  if (auto* map = std::get_if<Value::Map>(&moved.data))
    for (auto& entry : *map) {
      entry.place = place;
      entry.value = at_place(*entry.value, place);
    }
  return std::make_shared<const Value>(std::move(moved));
}

}  // namespace pgmahout::inventory
