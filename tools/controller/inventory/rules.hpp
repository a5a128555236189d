#pragma once

#include <span>
#include <string>
#include <string_view>

#include "controller/inventory/bind.hpp"
#include "model/stack.hpp"

namespace pgmahout::inventory {

/// The input of a rule, and the functions with which it reports.
struct RuleContext {
  const BoundCluster* bound;
  Diagnostics* diagnostics;
  std::string_view key;  ///< the setting that errors refer to

  [[nodiscard]] const model::Cluster& cluster() const { return bound->cluster; }
  /// An error about the rule's key as a setting of the whole cluster.
  void refuse(const std::string& what, const std::string& hint) const;
  /// An error about the rule's key on that node.
  void refuse(const model::Node& node, const std::string& what, const std::string& hint) const;
  /// An error about one parameter of the rule's key, which is a mapping of parameters.
  void refuse_parameter(const std::string& parameter, const std::string& what,
                        const std::string& hint) const;
  /// A warning.
  void warn(const std::string& what) const;
  /// For what is worth reading once, and is no mistake.
  void note(const std::string& what) const;
};

/// A validation rule. It is skipped when one of the settings that it reads is invalid.
struct Rule {
  std::string_view name;
  std::string_view doc;                     ///< what must hold and what goes wrong otherwise
  std::span<const std::string_view> reads;  ///< the first is RuleContext::key
  void (*check)(const RuleContext&);
  model::OnlyFor only = std::nullopt;
};

/// Every rule, in the order in which they are checked.
[[nodiscard]] std::vector<Rule> all_rules();

/// Checks these rules against the cluster.
void check_rules(std::span<const Rule> rules, const BoundCluster& bound, Diagnostics& diagnostics);

}  // namespace pgmahout::inventory
