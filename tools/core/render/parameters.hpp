#pragma once

#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/cluster.hpp"
#include "model/error.hpp"
#include "render/parameter_table.hpp"

namespace pgmahout::render {

/// One line of postgresql.conf or pgpool.conf, the value unquoted.
struct Parameter {
  std::string name;
  std::string value;

  bool operator==(const Parameter&) const = default;
};

/// A group of related lines. The note is rendered above them as a comment.
struct Section {
  std::string title;
  std::string note;
  std::vector<Parameter> parameters;
};

/// A parameter that the user must not set, and what to set instead. A trailing "*" matches any
/// suffix, and a trailing "#" a node number.
struct OwnedParameter {
  std::string_view name;
  std::string_view reason;
};

/// The rules for validating the user's settings.
struct SettingRules {
  const ParameterTable& table;
  model::Version version;
  std::span<const OwnedParameter> owned;
  std::string_view settings_key;  ///< the inventory key that holds them, for messages
  bool dotted_names = false;      ///< whether extension.parameter is allowed (PostgreSQL)
};

/// Merges the user's settings into our sections. They replace our value where we have one, and
/// otherwise form a last section. Errors of kind invalid: an owned parameter, or one that this
/// version does not know.
[[nodiscard]] model::Result<std::vector<Section>> with_settings(std::vector<Section> ours,
                                                                const model::Parameters& settings,
                                                                const SettingRules& rules);

/// The unquoted values by name, in lower case.
[[nodiscard]] model::Parameters values_of(const std::vector<Section>& sections);

/// How a format quotes a value.
using Quote = std::function<model::Result<std::string>(std::string_view)>;

/// The template of that name, filled with the sections ("sections", each with "title", and
/// "notes" and "parameters" as lists of lines).
[[nodiscard]] model::Result<std::string> fill_sections(std::string_view template_name,
                                                       const std::vector<Section>& sections,
                                                       const Quote& quote);

}  // namespace pgmahout::render
