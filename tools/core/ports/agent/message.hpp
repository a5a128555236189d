#pragma once

#include <array>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <type_traits>

#include "model/error.hpp"
#include "model/json.hpp"

// A message is a struct whose tuple kFields names its members on the wire. An empty std::optional
// is left out.
namespace pgmahout::agent {

template <typename Message, typename Value>
struct MessageField {
  const char* name;
  Value Message::* member;
};

template <typename Message, typename Value>
MessageField(const char*, Value Message::*) -> MessageField<Message, Value>;

template <typename Message>
inline constexpr auto kFieldNames =
    std::apply([](const auto&... field) { return std::array{std::string_view(field.name)...}; },
               Message::kFields);

/// The JSON object of a message. That of a request names its operation.
template <typename Message>
[[nodiscard]] nlohmann::json to_wire(const Message& message) {
  auto object = nlohmann::json::object();
  if constexpr (requires { Message::kOperation; }) object["operation"] = Message::kOperation;
  const auto put = [&](const char* name, const auto& value) {
    if constexpr (requires { value.has_value(); }) {
      if (value) object[name] = *value;
    } else {
      object[name] = value;
    }
  };
  std::apply([&](const auto&... field) { (put(field.name, message.*field.member), ...); },
             Message::kFields);
  return object;
}

/// Returns what the JSON should have been; null if it fits. A member of type JSON holds an object.
template <typename Value>
[[nodiscard]] const char* read_from_wire(const nlohmann::json& json, Value& value) {
  if constexpr (requires { value.has_value(); }) {
    return read_from_wire(json, value.emplace());
  } else if constexpr (std::is_same_v<Value, nlohmann::json>) {
    value = json;
    return json.is_object() ? nullptr : "an object";
  } else {
    const auto exact = model::exactly<Value>(json);
    value = exact.value_or(Value{});
    if (exact) return nullptr;
    if (std::is_same_v<Value, bool>) return "true or false";
    return std::is_integral_v<Value> ? "a whole number" : "a string";
  }
}

/// A missing field keeps its default. Kind invalid: a field has the wrong type.
template <typename Message>
[[nodiscard]] model::Result<Message> from_wire(const model::Result<nlohmann::json>& object) {
  if (!object) return std::unexpected(object.error());
  Message message;
  std::string wrong;
  const auto take = [&](const char* name, auto& value) {
    const auto found = object->find(name);
    const char* wanted = found == object->end() ? nullptr : read_from_wire(*found, value);
    if (wanted != nullptr) wrong = std::string("\"") + name + "\" must be " + wanted;
  };
  std::apply([&](const auto&... field) { (take(field.name, message.*field.member), ...); },
             Message::kFields);
  if (wrong.empty()) return message;
  return std::unexpected(model::Error{.kind = model::ErrorKind::invalid, .what = wrong});
}

}  // namespace pgmahout::agent
