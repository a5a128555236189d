#include "settings/site_access.hpp"

#include <algorithm>
#include <array>

#include "model/private_value.hpp"
#include "settings/address.hpp"

namespace pgmahout::settings {

namespace {

using RuleWords = std::array<std::string, 6>;

bool covers_network(const std::string& address, const std::string& network) {
  const auto outer = parse_network(address);
  const auto inner = parse_network(network);
  return outer && inner && outer->prefix <= inner->prefix && outer->contains(inner->base);
}

// A rule that holds in its own site's network must hold in the other's too.
std::vector<RuleWords> comparable_rules(const model::Cluster& own, const model::Cluster& other) {
  std::vector<RuleWords> list;
  for (const auto& rule : own.postgresql.hba_rules) {
    const auto covers = [&](const std::string& network) {
      return covers_network(rule.address, network);
    };
    const bool is_here = std::ranges::any_of(own.networks(), covers);
    if (!is_here && std::ranges::any_of(other.networks(), covers)) continue;
    RuleWords words{rule.type,   rule.database,
                    rule.user,   is_here ? "" : rule.address,
                    rule.method, std::string(model::shown_options(rule.options))};
    if (!std::ranges::contains(list, words)) list.push_back(std::move(words));
  }
  return list;
}

}  // namespace

bool have_same_access(const model::Cluster& one, const model::Cluster& other) {
  return comparable_rules(one, other) == comparable_rules(other, one) &&
         one.tls.mode == other.tls.mode &&
         one.postgresql.superuser_from_network == other.postgresql.superuser_from_network;
}

std::vector<model::HbaRule> for_both_sites(const model::Cluster& first,
                                           const std::vector<model::HbaRule>& rules,
                                           const std::vector<std::string>& networks) {
  std::vector<model::HbaRule> all;
  for (const auto& rule : rules) {
    all.push_back(rule);
    const auto covers = [&](const std::string& network) {
      return covers_network(rule.address, network);
    };
    if (std::ranges::none_of(first.networks(), covers)) continue;
    for (const auto& network : networks) {
      if (covers(network)) continue;
      all.push_back(rule);
      all.back().address = network;
    }
  }
  return all;
}

}  // namespace pgmahout::settings
