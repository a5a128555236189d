#pragma once

#include <kainjow/mustache.hpp>
#include <string>

namespace pgmahout::render {

/// What a template is filled with.
using TemplateData = kainjow::mustache::data;

/// Fills the embedded template of that name (file name without ".mustache"). Values are inserted
/// verbatim, so the caller must quote them. A missing or broken template is a bug and throws
/// std::logic_error.
[[nodiscard]] std::string fill(std::string_view name, const TemplateData& data);

/// An embedded file, verbatim.
[[nodiscard]] std::string embedded_text(std::string_view name);

}  // namespace pgmahout::render
