#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "controller/inventory/rules/rule_tables.hpp"

namespace pgmahout::inventory::rules {

namespace {

constexpr std::array<std::string_view, 2> kAdopted{"pgmahout_adopt", "pgmahout_role"};
constexpr std::array<std::string_view, 1> kHashes{"pgmahout_users"};

// The cluster begins with the server that is taken over, so its host is the first primary.
void adopts_the_first_primary(const RuleContext& context) {
  const model::Cluster& cluster = context.cluster();
  if (cluster.adopt.empty()) return;
  const model::Node* node = cluster.find(cluster.adopt);
  if (node == nullptr)
    context.refuse("it names no host of the group postgres", "name the host as the inventory does");
  else if (!node->initial_primary)
    context.refuse(fmt::format("{} is not the initial primary", node->name),
                   fmt::format("set pgmahout_role: primary for {}", node->name));
}

bool is_md5_hash(const std::string& text) {
  constexpr std::size_t kLength = 35;
  return text.size() == kLength && text.starts_with("md5") &&
         text.find_first_not_of("0123456789abcdef", 3) == std::string::npos;
}

void hashes_are_for_md5(const RuleContext& context) {
  for (const auto& user : context.cluster().postgresql.users)
    if (!user.password_hash.empty() && !is_md5_hash(user.password_hash.reveal()))
      context.refuse(fmt::format("the password_hash of {} is not an MD5 hash", user.name),
                     "Pgpool-II can only use an MD5 hash from pg_authid (md5 and 32 hex digits); "
                     "otherwise give the password itself");
}

constexpr std::array<Rule, 2> kAdoptionRules{{
    {"adopts-first-primary", "The adopted server is on the initial primary.", kAdopted,
     adopts_the_first_primary},
    {"hashes-for-md5", "A role without a known password has an MD5 hash.", kHashes,
     hashes_are_for_md5},
}};

}  // namespace

std::span<const Rule> adoption_rules() { return kAdoptionRules; }

}  // namespace pgmahout::inventory::rules
