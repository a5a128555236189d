#include "render/parameter_table.hpp"

#include <ranges>

#include "model/lower_case.hpp"

namespace pgmahout::render {

namespace {

// "backend_port12" without its number; the whole name when it has none.
std::string_view without_number(std::string_view name) {
  const auto last = name.find_last_not_of("0123456789");
  return last == std::string_view::npos ? name : name.substr(0, last + 1);
}

std::string window(const ParameterTable& table, const ParameterRow& row) {
  std::string text = std::string(table.product) + " " + to_string(row.since);
  if (row.before == kNeverRemoved) return text + " and later";
  return text + " up to, but not including, " + to_string(row.before);
}

// The other name of the parameter, if that version knows that one.
std::string other_name(const ParameterTable& table, std::string_view name,
                       const model::Version& at) {
  const std::string_view stem = without_number(name);
  const std::string number(name.substr(stem.size()));
  for (const auto& [from, to] : table.renamed) {
    for (const auto& [mine, other] : {std::pair(from, to), std::pair(to, from)}) {
      if (mine == name && table.find(other, at) != nullptr) return std::string(other);
      const std::string numbered = std::string(other) + number;
      if (mine == stem && table.find(numbered, at) != nullptr) return numbered;
    }
  }
  return "";
}

}  // namespace

ParameterTable::ParameterTable(std::string_view product_name, std::span<const ParameterRow> all,
                               std::span<const Renamed> new_names, Case letter_case)
    : product(product_name), rows(all), renamed(new_names), case_(letter_case) {
  for (const auto& row : rows)
    for (const auto name : row.names | std::views::split(' '))
      by_name_.emplace(key({name.begin(), name.end()}), &row);
}

std::string ParameterTable::key(std::string_view name) const {
  return case_ == Case::ignored ? model::lower_case(name) : std::string(name);
}

std::vector<const ParameterRow*> ParameterTable::rows_of(std::string_view name) const {
  std::vector<const ParameterRow*> found;
  const auto add = [&](std::string_view written, Shape unfit) {
    const auto [first, last] = by_name_.equal_range(key(written));
    for (const auto& [_, row] : std::ranges::subrange(first, last))
      if (row->shape != unfit) found.push_back(row);
  };
  add(name, Shape::per_node);
  if (const auto stem = without_number(name); stem != name) add(stem, Shape::single);
  return found;
}

const ParameterRow* ParameterTable::find(std::string_view name, const model::Version& at) const {
  for (const auto* row : rows_of(name))
    if (row->since <= at && at < row->before) return row;
  return nullptr;
}

std::optional<model::Error> ParameterTable::unknown(const std::string& name,
                                                    const model::Version& at) const {
  if (find(name, at) != nullptr) return std::nullopt;
  const std::string here = std::string(product) + " " + to_string(at);
  model::Error error{.kind = model::ErrorKind::invalid,
                     .what = here + " does not know the parameter " + name};
  const std::string other = other_name(*this, name, at);
  const auto found = rows_of(name);
  for (const auto* row : found)
    error.what += (row == found.front() ? "; it is known to " : " and to ") + window(*this, *row);
  if (!other.empty()) error.hint = "write " + other + " instead: that is its name in this version";
  if (other.empty())
    error.hint = found.empty() ? "no version that pgmahout supports knows it: check the spelling"
                               : "remove it, or configure a version that knows it";
  return error;
}

bool needs_restart(Context context) {
  return context == Context::postmaster || context == Context::boot || context == Context::init;
}

}  // namespace pgmahout::render
