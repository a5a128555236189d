#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "controller/inventory/rules/rule_tables.hpp"
#include "settings/address.hpp"

namespace pgmahout::inventory::rules {

namespace {

constexpr std::array<std::string_view, 3> kIpv6{"pgmahout_pgpool_version", "pgmahout_address",
                                                "ansible_host"};
constexpr std::array<std::string_view, 1> kVersion{"pgmahout_pgpool_version"};

constexpr model::Version k47{4, 7, 0};
constexpr model::Version k42{4, 2, 0};

// "4.6" names only the branch; the repository decides the release.
void heartbeat_works(const RuleContext& context) {
  if (model::hears_no_heartbeat(context.cluster().pgpool.version))
    context.note(
        "Pgpool-II 4.6.0 to 4.6.2 (Debian 13 has 4.6.1) receive no heartbeats, so only "
        "pgmahout-guard notices a lost host; with 4.6.3 or later both do");
}

void ipv6_works(const RuleContext& context) {
  const auto& cluster = context.cluster();
  if (cluster.pgpool.version >= k47) return;
  const bool any = std::ranges::any_of(cluster.nodes, [](const model::Node& node) {
    const auto address = settings::parse_address(node.address);
    return address && address->v6;
  });
  if (any)
    context.refuse(fmt::format("the watchdog of Pgpool-II {} speaks IPv4 only, and there are nodes "
                               "with IPv6 addresses",
                               to_string(cluster.pgpool.version)),
                   "use Pgpool-II 4.7, or IPv4 addresses");
}

void maintained(const RuleContext& context) {
  if (context.cluster().pgpool.version < k42)
    context.note(
        "Pgpool-II 4.1 is no longer maintained: two leaders after a lost beacon is one of "
        "the bugs that were never fixed in it");
}

constexpr std::array<Rule, 3> kVersionRules{{
    {"heartbeat-works", "Pgpool-II 4.6.0 to 4.6.2 give a warning: their heartbeat is broken.",
     kVersion, heartbeat_works},
    {"ipv6-works",
     "IPv6 node addresses need Pgpool-II 4.7, whose watchdog is the first to support them.", kIpv6,
     ipv6_works, model::Stack::pgpool},
    {"maintained", "An unmaintained Pgpool-II gives a warning.", kVersion, maintained},
}};

}  // namespace

std::span<const Rule> version_rules() { return kVersionRules; }

}  // namespace pgmahout::inventory::rules
