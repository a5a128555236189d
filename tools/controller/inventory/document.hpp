#pragma once

#include <string>

#include "controller/inventory/diagnostics.hpp"

namespace pgmahout::inventory {

/// A text to parse, and the file name to use in errors.
struct Document {
  std::string text;
  std::string file;
};

/// Reads JSON if it is valid JSON, else YAML 1.1, as Ansible does. An empty document is a null
/// value. Duplicate keys add a warning. Possible secrets are added to `diagnostics.concealed`.
/// Errors: invalid, with the position.
[[nodiscard]] model::Result<settings::ValuePtr> read_document(const Document& document,
                                                              Diagnostics& diagnostics);

/// The two parsers behind read_document(). read_json needs text that passes json::accept().
[[nodiscard]] model::Result<settings::ValuePtr> read_yaml(const Document& document,
                                                          Diagnostics& diagnostics);
[[nodiscard]] model::Result<settings::ValuePtr> read_json(const Document& document,
                                                          Diagnostics& diagnostics);

}  // namespace pgmahout::inventory
