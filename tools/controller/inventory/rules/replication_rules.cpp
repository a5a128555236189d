#include <fmt/format.h>

#include <array>

#include "controller/inventory/rules/rule_tables.hpp"
#include "model/logical_slots.hpp"
#include "model/lower_case.hpp"

namespace pgmahout::inventory::rules {

namespace {

using model::Durability;
using model::StandbysLost;
using model::Synchronous;

constexpr std::array<std::string_view, 2> kConfirmations{"pgmahout_synchronous_confirmations",
                                                         "pgmahout_synchronous"};
constexpr std::array<std::string_view, 2> kProof{"pgmahout_synchronous", "pgmahout_durability"};
constexpr std::array<std::string_view, 2> kAlone{"pgmahout_standbys_lost", "pgmahout_durability"};
constexpr std::array<std::string_view, 3> kPromise{"pgmahout_postgresql_settings",
                                                   "pgmahout_synchronous", "pgmahout_durability"};

constexpr std::array<std::string_view, 2> kLogical{"pgmahout_postgresql_settings",
                                                   "pgmahout_logical_slots"};

// As in PostgreSQL: an enum needs the whole word, while parse_bool() accepts a prefix.
bool is_off(std::string_view value) {
  return value == "off" || value == "false" || value == "no" || value == "0";
}

bool begins_off(std::string_view value) {
  return is_off(value) || value == "of" || value == "n" ||
         (!value.empty() && std::string_view("false").starts_with(value));
}

bool acknowledges_too_early(std::string_view value) {
  return is_off(value) || value == "local" || value == "remote_write";
}

void enough_confirmers(const RuleContext& context) {
  const auto& replication = context.cluster().replication;
  const auto& cluster = context.cluster();
  const auto others = std::ranges::count_if(
                          cluster.nodes, [&](const auto& node) { return cluster.confirms(node); }) -
                      1;
  // The rules node-count and successor-exists report a single node.
  if (replication.synchronous == Synchronous::off || others < 1) return;
  if (replication.confirmations > others)
    context.refuse(fmt::format("{} other nodes cannot acknowledge a commit: there are {}",
                               replication.confirmations, others),
                   fmt::format("lower it to {} or less, or add nodes", others));
}

void failover_possible(const RuleContext& context) {
  const auto& replication = context.cluster().replication;
  if (replication.synchronous == Synchronous::off && replication.durability == Durability::required)
    context.refuse(
        "with off, no standby can prove that it has the last commit, and pgmahout_durability: "
        "required needs that proof: no failover would ever happen",
        "set pgmahout_durability: preferred, or pgmahout_synchronous: quorum");
}

void nothing_acknowledged_alone(const RuleContext& context) {
  const auto& replication = context.cluster().replication;
  if (replication.standbys_lost == StandbysLost::degrade &&
      replication.durability == Durability::required)
    context.refuse(
        "a primary that continues alone has commits that no standby has, and pgmahout_durability: "
        "required never promotes a standby that may lack commits",
        "set pgmahout_durability: preferred, or pgmahout_standbys_lost: block");
}

// Settings of a single role, database or session are not in the inventory and cannot be checked.
void promise_is_kept(const RuleContext& context) {
  const auto& replication = context.cluster().replication;
  if (replication.synchronous == Synchronous::off || replication.durability != Durability::required)
    return;
  for (const auto& [name, value] : context.cluster().postgresql.settings) {
    const auto now = model::lower_case(value);
    if (model::lower_case(name) == "synchronous_commit" && acknowledges_too_early(now))
      context.refuse(fmt::format("synchronous_commit: {} acknowledges commits that no other "
                                 "node has on disk, and pgmahout_durability: required promises "
                                 "that none of them is ever lost",
                                 value),
                     "remove it, or set pgmahout_durability: preferred");
    if (model::lower_case(name) == "fsync" && begins_off(now))
      context.refuse(fmt::format("fsync: {} acknowledges commits that are not on disk, and "
                                 "pgmahout_durability: required promises that none of them is "
                                 "ever lost",
                                 value),
                     "remove it, or set pgmahout_durability: preferred");
  }
}

void slots_can_be_copied(const RuleContext& context) {
  if (!context.cluster().postgresql.logical_slots) return;
  const bool copies = model::slot_copier(context.cluster()) != model::SlotCopier::none;
  for (const auto& [name, value] :
       model::with_lower_case_names(context.cluster().postgresql.settings)) {
    const auto now = model::lower_case(value);
    if (!copies && name != "wal_level") continue;
    if ((name == "wal_level" && now != "logical") ||
        ((name == "hot_standby_feedback" || name == "sync_replication_slots") && begins_off(now)) ||
        name == "synchronized_standby_slots" || name.starts_with("pg_failover_slots.standby_slot"))
      context.refuse(fmt::format("pgmahout_logical_slots needs to set {} itself", name),
                     "remove it");
  }
}

constexpr std::array<Rule, 5> kReplicationRules{{
    {"enough-confirmers",
     "A commit needs no more confirmations than there are standbys. Otherwise every commit waits "
     "forever.",
     kConfirmations, enough_confirmers},
    {"failover-possible",
     "Asynchronous replication needs pgmahout_durability: preferred. Otherwise no failover would "
     "ever happen.",
     kProof, failover_possible},
    {"nothing-acknowledged-alone",
     "A primary that may continue without standbys needs pgmahout_durability: preferred, because "
     "it has commits that no standby has.",
     kAlone, nothing_acknowledged_alone},
    {"confirmed-is-on-disk",
     "With pgmahout_durability: required, no PostgreSQL parameter acknowledges a commit before it "
     "is on disk on the synchronous standbys.",
     kPromise, promise_is_kept},
    {"slots-can-be-copied",
     "With pgmahout_logical_slots, no PostgreSQL parameter keeps the standbys from copying the "
     "slots, or names the standbys that subscribers wait for.",
     kLogical, slots_can_be_copied},
}};

}  // namespace

std::span<const Rule> replication_rules() { return kReplicationRules; }

}  // namespace pgmahout::inventory::rules
