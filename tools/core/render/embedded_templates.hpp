#pragma once

#include <span>
#include <string_view>

namespace pgmahout::render {

/// One file of templates/, compiled in.
struct EmbeddedTemplate {
  std::string_view name;  ///< file name without ".mustache", e.g. "pgpool.conf"
  std::string_view text;
};

/// All templates, sorted by name. The build generates the source from templates/*.mustache and from
/// templates/monitoring/*, which are used verbatim.
[[nodiscard]] std::span<const EmbeddedTemplate> embedded_templates();

}  // namespace pgmahout::render
