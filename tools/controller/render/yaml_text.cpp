#include "controller/render/yaml_text.hpp"

#include <yaml-cpp/yaml.h>

namespace pgmahout::render {

namespace {

// NOLINTNEXTLINE(misc-no-recursion): the depth is that of our own manifests
void emit_yaml(YAML::Emitter& out, const nlohmann::ordered_json& value) {
  if (value.is_object()) {
    out << YAML::BeginMap;
    for (const auto& [key, member] : value.items())
      emit_yaml(out << YAML::Key << key << YAML::Value, member);
    out << YAML::EndMap;
  } else if (value.is_array()) {
    out << YAML::BeginSeq;
    for (const auto& item : value) emit_yaml(out, item);
    out << YAML::EndSeq;
  } else if (value.is_string()) {
    out << YAML::DoubleQuoted << value.get<std::string>();
  } else if (value.is_boolean()) {
    out << value.get<bool>();
  } else {
    out << value.get<std::int64_t>();
  }
}

}  // namespace

std::string yaml_text(const std::vector<nlohmann::ordered_json>& documents) {
  std::string text = "# Rendered by pgmahout for CloudNativePG.\n";
  for (const auto& document : documents) {
    YAML::Emitter out;
    out.SetOutputCharset(YAML::EscapeNonAscii);
    emit_yaml(out, document);
    text += std::string("---\n") + out.c_str() + "\n";
  }
  return text;
}

}  // namespace pgmahout::render
