#pragma once

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "decide/rule_book.hpp"

namespace pgmahout::decide {

/// The only way to make a finding, so that each has a row in the rule book and thus a diagnosis.
class Findings {
 public:
  /// The caller may override the severity and the next step, which come from the row.
  model::Finding& add(FindingId rule, const std::string& node, std::string what) {
    all_.push_back({.id = std::string(rule->finding),
                    .severity = rule->severity,
                    .node = node,
                    .what = std::move(what),
                    .next = with_names(rule->next, {.node = node})});
    return all_.back();
  }

  void add(model::Finding finding) { all_.push_back(std::move(finding)); }

  [[nodiscard]] std::vector<model::Finding> worst_first() && {
    std::ranges::stable_sort(all_, std::ranges::greater{}, &model::Finding::severity);
    return std::move(all_);
  }

 private:
  std::vector<model::Finding> all_;
};

}  // namespace pgmahout::decide
