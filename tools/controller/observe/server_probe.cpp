#include "controller/observe/server_probe.hpp"

#include <algorithm>
#include <bit>
#include <cctype>
#include <sstream>

#include "controller/observe/embedded_scripts.hpp"
#include "model/json.hpp"
#include "model/quoted_name.hpp"
#include "settings/address.hpp"

namespace pgmahout::observe {

namespace {

using nlohmann::json;

std::vector<std::string> texts(const json& object, const char* name) {
  std::vector<std::string> all;
  const auto list = object.find(name);
  if (list == object.end() || !list->is_array()) return all;
  for (const json& each : *list)
    if (each.is_string()) all.push_back(each.get<std::string>());
  return all;
}

// Quotes a name for a list in pg_hba.conf where necessary. "+role" and "/regex" stay unquoted.
std::string listed(const std::string& name) {
  const auto plain = [](char character) {
    const auto byte = static_cast<unsigned char>(character);
    return std::isalnum(byte) != 0 || std::string_view("_.$+-/").contains(character);
  };
  if (!name.empty() && std::ranges::all_of(name, plain)) return name;
  return model::quoted_name(name);
}

std::string list_of(const json& rule, const char* name) {
  std::string text;
  for (const auto& each : texts(rule, name)) text += (text.empty() ? "" : ",") + listed(each);
  return text;
}

std::string address_of(const json& rule) {
  auto address = model::field<std::string>(rule, "address", "");
  const auto mask = settings::parse_address(model::field<std::string>(rule, "netmask", ""));
  if (!mask) return address;
  int bits = 0;
  for (const std::uint8_t byte : mask->bytes) bits += std::popcount(byte);
  return address + "/" + std::to_string(bits);
}

// "ldapserver=a b" is one option, whose value needs quotes.
std::string options_of(const json& rule) {
  std::string text;
  for (const auto& option : texts(rule, "options")) {
    const auto value = std::min(option.find('='), option.size() - 1) + 1;
    const bool blank = option.find_first_of(" ,\t") != std::string::npos;
    text += text.empty() ? "" : " ";
    text += blank ? option.substr(0, value) + "\"" + option.substr(value) + "\"" : option;
  }
  return text;
}

void read_roles(const json& object, model::FoundServer& found) {
  const json roles = object.value("roles", json::array());
  for (const json& role : roles) {
    const auto name = model::field<std::string>(role, "name", "");
    found.taken_names.insert(name);
    if (model::field(role, "login", false))
      found.roles.push_back(
          {.name = name,
           .superuser = model::field(role, "superuser", false),
           .replication = model::field(role, "replication", false),
           .stored = model::Secret(model::field<std::string>(role, "stored", ""))});
  }
}

void read_parameters(const json& object, model::FoundServer& found) {
  const json parameters = object.value("parameters", json::object());
  for (const auto& [name, parameter] : parameters.items())
    if (parameter.is_object() && parameter.value("value", json()).is_string())
      found.parameters[name] = {.value = parameter["value"],
                                .is_set = model::field(parameter, "is_set", false)};
  // pg_settings hides the parameters of applications, and of libraries that are not loaded.
  const json custom = object.value("custom", json::object());
  for (const auto& [name, value] : custom.items())
    if (value.is_string())
      found.parameters.try_emplace(name, model::FoundParameter{.value = value, .is_set = true});
}

void read_server(std::string_view text, model::FoundServer& found) {
  const json object = model::parse_json(text);
  if (!object.is_object()) return;
  found.in_recovery = model::field(object, "in_recovery", false);
  found.follows = model::field<std::string>(object, "follows", "");
  found.checksums = model::field(object, "checksums", false);
  found.port = model::field(object, "port", 0);
  found.sessions = model::field(object, "sessions", 0);
  found.data_directory = model::field<std::string>(object, "data_directory", "");
  found.logical_slots = texts(object, "logical_slots");
  found.standbys = texts(object, "standbys");
  read_parameters(object, found);
  read_roles(object, found);
  const auto rules = object.find("rules");
  if (rules == object.end() || !rules->is_array()) return;
  for (const json& rule : *rules)
    found.rules.push_back({.type = model::field<std::string>(rule, "type", ""),
                           .database = list_of(rule, "database"),
                           .user = list_of(rule, "user_name"),
                           .address = address_of(rule),
                           .method = model::field<std::string>(rule, "auth_method", ""),
                           .options = options_of(rule)});
}

model::FoundInstance read_instance(const std::string& line) {
  std::istringstream words(line);
  model::FoundInstance instance;
  std::string port;
  words >> instance.version >> instance.name >> port >> instance.state;
  return instance;
}

// "PACKAGE FILE", where the package may be empty.
void read_addition(const std::string& line, model::FoundServer& found) {
  if (line.starts_with(' '))
    found.unpackaged_files.push_back(line.substr(1));
  else if (!line.empty())
    found.extension_packages.insert(line.substr(0, line.find(' ')));
}

}  // namespace

ports::Command server_question(const std::string& instance) {
  return {.argv = {"sh", "-c", std::string(scripts::only_as_root()), "look", instance},
          .input = std::string(scripts::describe_server())};
}

model::FoundServer read_found_server(std::string_view output) {
  model::FoundServer found;
  std::istringstream lines{std::string(output)};
  for (std::string line; std::getline(lines, line);) {
    const auto equals = std::min(line.find('='), line.size());
    const std::string key = line.substr(0, equals);
    const std::string value = line.substr(std::min(equals + 1, line.size()));
    if (key == "sudo_error") found.sudo_error = value.empty() ? "sudo refuses" : value;
    if (key == "instance") found.instances.push_back(read_instance(value));
    if (key == "chosen") found.instance = read_instance(value);
    if (key == "package") found.package = value;
    if (key == "pgpool") found.pgpool_package = value;
    if (key == "pgpool_runs") found.pgpool_runs = true;
    if (key == "addition") read_addition(value, found);
    if (key == "unread") found.unread_databases.push_back(value);
    if (key == "error") found.error = value;
    if (key == "server") read_server(value, found);
  }
  return found;
}

}  // namespace pgmahout::observe
