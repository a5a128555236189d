#include "render/template.hpp"

#include <algorithm>
#include <map>
#include <stdexcept>

#include "render/embedded_templates.hpp"

namespace pgmahout::render {

std::string embedded_text(std::string_view name) {
  const auto all = embedded_templates();
  const auto found = std::ranges::find(all, name, &EmbeddedTemplate::name);
  if (found == all.end()) throw std::logic_error("no template is named " + std::string(name));
  return std::string(found->text);
}

std::string fill(std::string_view name, const TemplateData& data) {
  // Parsing costs more than filling, and every node has the same templates.
  thread_local std::map<std::string, kainjow::mustache::mustache, std::less<>> parsed;
  auto found = parsed.find(name);
  if (found == parsed.end()) found = parsed.emplace(name, embedded_text(name)).first;
  auto& document = found->second;
  document.set_custom_escape([](const std::string& text) { return text; });
  if (!document.is_valid())
    throw std::logic_error(std::string(name) + ": " + document.error_message());
  return document.render(data);
}

}  // namespace pgmahout::render
