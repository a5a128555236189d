#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "controller/inventory/rules/rule_tables.hpp"

namespace pgmahout::inventory::rules {

namespace {

constexpr std::array<std::string_view, 3> kOtherSiteKeys{"pgmahout_follows", "pgmahout_followed_by",
                                                         "pgmahout_migrates_from"};

std::vector<RuleContext> given_site_keys(const RuleContext& context) {
  std::vector<RuleContext> given;
  for (const auto key : kOtherSiteKeys)
    if (std::ranges::any_of(context.bound->places,
                            [&](const auto& place) { return place.first.first == key; }))
      given.push_back({context.bound, context.diagnostics, key});
  return given;
}

// A copy takes two WAL senders. Followers must leave enough for this site's own standbys.
void other_site_fits(const RuleContext& context) {
  const auto& cluster = context.cluster();
  const auto& site = cluster.other_site;
  const auto given = given_site_keys(context);
  if (!site.exists() || given.empty()) return;
  const auto& about = given.back();
  if (given.size() > 1)
    about.refuse(fmt::format("{} is set too, and a cluster has only one other site", given[0].key),
                 "remove one of them");
  for (const auto& node : cluster.nodes)
    if (std::ranges::contains(site.addresses, node.address))
      about.refuse(node.address + " is a node of this cluster", "name the other site's servers");
  const auto senders = 2 * (std::ssize(cluster.nodes) - 1 + std::ssize(site.addresses));
  if (site.may_follow_us() && cluster.postgresql.max_wal_senders < senders)
    about.refuse("the other site could take the WAL senders that this one's standbys need",
                 fmt::format("set pgmahout_max_wal_senders to {} on both sites", senders));
}

constexpr std::array<Rule, 1> kOtherSiteRules{{
    {"other-site-fits",
     "There is one other site at most. It has machines of its own, and WAL senders suffice for "
     "both.",
     kOtherSiteKeys, other_site_fits},
}};

}  // namespace

std::span<const Rule> other_site_rules() { return kOtherSiteRules; }

}  // namespace pgmahout::inventory::rules
