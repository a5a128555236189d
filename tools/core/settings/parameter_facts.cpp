#include "settings/parameter_facts.hpp"

#include <algorithm>
#include <string>

#include "model/lower_case.hpp"

namespace pgmahout::settings {

namespace {

bool has_name(std::string_view names, std::string_view name) {
  while (!names.empty()) {
    const auto end = std::min(names.find(' '), names.size());
    if (names.substr(0, end) == name) return true;
    names.remove_prefix(std::min(end + 1, names.size()));
  }
  return false;
}

}  // namespace

const ParameterFacts* find_facts(std::span<const FactRow> rows, std::string_view name,
                                 int version) {
  const std::string plain = model::lower_case(name);
  for (const FactRow& row : rows)
    if (row.since <= version && version < row.before && has_name(row.names, plain))
      return &row.facts;
  return nullptr;
}

}  // namespace pgmahout::settings
