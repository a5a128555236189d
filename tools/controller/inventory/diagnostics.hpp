#pragma once

#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "controller/inventory/secret_filter.hpp"
#include "model/error.hpp"
#include "settings/value.hpp"

namespace pgmahout::inventory {

/// A place as a key of sets and maps.
[[nodiscard]] inline std::tuple<const std::string*, int, int> place_key(
    const settings::Place& place) {
  return {place.file.get(), place.line, place.column};
}

/// Collects errors and warnings, so that one run reports all of them.
struct Diagnostics {
  model::Errors errors;
  std::vector<std::string> warnings;
  std::vector<std::string> notes;  ///< drawbacks of a sound choice; they quote no value
  SecretFilter concealed;
  /// Positions of YAML timestamps whose normalised text differs from the source.
  std::set<std::tuple<const std::string*, int, int>> times;
  /// Positions of mapping keys that YAML reads as a number, a boolean or null.
  std::set<std::tuple<const std::string*, int, int>> keys_without_text;

  /// Adds an error at that position.
  void refuse(const settings::Place& place, std::string what, std::string hint = {}) {
    errors.push_back({.kind = model::ErrorKind::invalid,
                      .what = std::move(what),
                      .hint = std::move(hint),
                      .where = place.position()});
  }
  /// Adds a warning "file:line:column: what".
  void warn(const settings::Place& place, const std::string& what) {
    warnings.push_back(to_string(model::Error{.what = what, .where = place.position()}));
  }
  /// Masks possible secrets in all errors and warnings. Call it before showing them.
  void conceal() {
    for (auto& error : errors)
      for (std::string* text : {&error.what, &error.node, &error.hint})
        *text = concealed.taken_out_of(std::move(*text));
    for (auto& warning : warnings) warning = concealed.taken_out_of(std::move(warning));
  }
};

}  // namespace pgmahout::inventory
