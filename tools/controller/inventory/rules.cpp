#include "controller/inventory/rules.hpp"

#include <algorithm>

#include "controller/inventory/rules/rule_tables.hpp"

namespace pgmahout::inventory {

namespace {

// The setting's position, or the host's if the default is used.
settings::Place place_of(const BoundCluster& bound, std::string_view key, const std::string& node) {
  const auto found = bound.places.find({std::string(key), node});
  if (found != bound.places.end()) return found->second;
  const auto host = bound.hosts.find(node.empty() ? bound.cluster.nodes.front().name : node);
  return host == bound.hosts.end() ? settings::Place{} : host->second;
}

}  // namespace

void RuleContext::refuse(const std::string& what, const std::string& hint) const {
  diagnostics->errors.push_back({.kind = model::ErrorKind::invalid,
                                 .what = std::string(key) + ": " + what,
                                 .hint = hint,
                                 .where = place_of(*bound, key, "").position()});
}

void RuleContext::refuse(const model::Node& node, const std::string& what,
                         const std::string& hint) const {
  diagnostics->errors.push_back({.kind = model::ErrorKind::invalid,
                                 .what = std::string(key) + ": " + what,
                                 .node = node.name,
                                 .hint = hint,
                                 .where = place_of(*bound, key, node.name).position()});
}

void RuleContext::refuse_parameter(const std::string& parameter, const std::string& what,
                                   const std::string& hint) const {
  const auto found = bound->parameters.find({std::string(key), parameter});
  const auto place = found == bound->parameters.end() ? place_of(*bound, key, "") : found->second;
  diagnostics->refuse(place, std::string(key) + ": " + what, hint);
}

void RuleContext::warn(const std::string& what) const {
  diagnostics->warn(place_of(*bound, key, ""), std::string(key) + ": " + what);
}

void RuleContext::note(const std::string& what) const {
  diagnostics->notes.push_back(to_string(model::Error{
      .what = std::string(key) + ": " + what, .where = place_of(*bound, key, "").position()}));
}

std::vector<Rule> all_rules() {
  std::vector<Rule> rules;
  for (const auto part :
       {rules::node_rules(), rules::tag_rules(), rules::network_rules(), rules::version_rules(),
        rules::capacity_rules(), rules::replication_rules(), rules::timer_rules(),
        rules::path_rules(), rules::name_rules(), rules::secret_rules(), rules::hba_rules(),
        rules::parameter_rules(), rules::adoption_rules(), rules::tls_rules(),
        rules::backup_rules(), rules::monitoring_rules(), rules::stack_rules(),
        rules::proxmox_rules(), rules::other_site_rules()})
    rules.append_range(part);
  return rules;
}

void check_rules(std::span<const Rule> rules, const BoundCluster& bound, Diagnostics& diagnostics) {
  for (const Rule& rule : rules) {
    const bool readable = std::ranges::none_of(rule.reads, [&bound](std::string_view key) {
      return bound.broken.contains(std::string(key));
    });
    if (readable && model::applies(rule.only, bound.cluster))
      rule.check({&bound, &diagnostics, rule.reads.front()});
  }
}

}  // namespace pgmahout::inventory
