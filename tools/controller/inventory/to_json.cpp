#include "controller/inventory/to_json.hpp"

#include <algorithm>
#include <array>
#include <set>

#include "controller/inventory/file.hpp"
#include "controller/inventory/vault.hpp"
#include "model/scrub.hpp"

namespace pgmahout::inventory {

namespace {

using nlohmann::json;

struct ToJson {
  const settings::Value& value;

  json operator()(std::monostate /*nothing*/) const { return nullptr; }
  json operator()(bool flag) const { return flag; }
  json operator()(std::int64_t number) const { return number; }
  json operator()(double number) const { return number; }
  json operator()(const std::string& text) const {
    if (value.vault) return {{"__ansible_vault", text}};
    if (value.unsafe) return {{"__ansible_unsafe", text}};
    return text;
  }
  json operator()(const settings::Value::List& list) const {
    json array = json::array();
    for (const auto& item : list) array.push_back(to_json(*item));
    return array;
  }
  json operator()(const settings::Value::Map& map) const {
    json object = json::object();
    for (const auto& entry : map) object[entry.key] = to_json(*entry.value);
    return object;
  }
};

// Names that Ansible keeps for itself and leaves out of its own list.
bool is_internal(const std::string& name) {
  constexpr std::array<std::string_view, 5> kNames{"inventory_dir", "inventory_file", "groups",
                                                   "group_names", "inventory_hostname"};
  return std::ranges::contains(kNames, name);
}

// The files of these variables that are encrypted as a whole.
std::set<std::string> vaults_of(const settings::Variables& variables) {
  std::set<std::string> files;
  for (const auto& [name, variable] : variables)
    if (variable.place.file) files.insert(*variable.place.file);
  std::erase_if(files, [](const std::string& file) {
    const auto text = read_file(file);
    return text && !Vault::is_vault(*text);
  });
  return files;
}

}  // namespace

json to_json(const settings::Variables& variables, bool with_secrets) {
  json object = json::object();
  for (const auto& [name, variable] : variables)
    if (!is_internal(name)) object[name] = to_json(*variable.value);
  if (with_secrets) return object;
  object = model::document_without_secret_shapes(object);
  const auto vaults = vaults_of(variables);
  for (const auto& [name, variable] : variables)
    if (object.contains(name) && variable.place.file && vaults.contains(*variable.place.file))
      object[name] = model::kScrubbed;
  return object;
}

json to_json(const settings::Value& value) { return std::visit(ToJson{value}, value.data); }

std::string key_text(const settings::Value& key) {
  if (key.text()) return *key.text();
  return to_json(key).dump();
}

}  // namespace pgmahout::inventory
