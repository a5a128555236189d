#include <array>

#include "model/stack.hpp"
#include "settings/host_defaults.hpp"
#include "settings/scalars.hpp"
#include "settings/table.hpp"

namespace pgmahout::settings {

namespace {

constexpr std::array kEntranceRows{
    Setting{.key = "pgmahout_pgbouncer",
            .scope = Scope::cluster,
            .type = BooleanType{set_pooler},
            .default_text = "`true` from PgBouncer 1.21 on, except beside an adopted server",
            .doc = "Whether every node runs PgBouncer in front of its HAProxy. It pools "
                   "transactions, and holds clients back during planned changes. Debian 12 has "
                   "version 1.18, which some drivers crash.",
            .derive = default_pooler},
    Setting{
        .key = "pgmahout_pgbouncer_users",
        .scope = Scope::cluster,
        .type = TextType{&form::kRoleNames,
                         [](Target& t, std::string v) {
                           const std::string names = std::move(v);
                           t.cluster->pooler.admits_all = false;
                           t.cluster->pooler.users = words_between_commas(names);
                         }},
        .default_text =
            "the first of pgmahout_users while PgBouncer has a known hole between roles, else all",
        .doc = "The roles that PgBouncer admits, with commas between them. Before version 1.26.2 "
               "each of them can act as the others, so name only roles that trust each other.",
        .derive = default_pooler_users},
    Setting{.key = "pgmahout_pgbouncer_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->pooler.port = static_cast<std::uint16_t>(v);
                                }},
            .default_text = "6432",
            .doc = "Port of PgBouncer, which leads to the primary. The default is its usual one."},
    Setting{.key = "pgmahout_pgbouncer_pool_size",
            .scope = Scope::cluster,
            .type = IntegerType{0, 10000,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->pooler.pool_size = static_cast<int>(v);
                                }},
            .default_text = "0",
            .doc = "Transactions that one node's PgBouncer runs at once for one role in one "
                   "database. 0: as many as fit into max_connections with one role in each, and at "
                   "most 50, because more rarely run faster."},
    Setting{.key = "pgmahout_pgbouncer_shares_sessions",
            .scope = Scope::cluster,
            .type = BooleanType{[](Target& t, bool v) { t.cluster->pooler.shares_sessions = v; }},
            .default_text = "`true` from PgBouncer 1.24 on",
            .doc = "Whether a role's pool serves all databases together. max_connections then does "
                   "not grow with the databases, and a busy one gets the whole pool. Older "
                   "versions count each database apart, and may use up max_connections.",
            .derive = default_shared_sessions},
    Setting{.key = "pgmahout_entry_address",
            .scope = Scope::cluster,
            .type = TextType{&form::kHostOrNone,
                             [](Target& t, std::string v) {
                               t.cluster->entrance.address = std::move(v);
                             }},
            .default_text = "",
            .doc = "Without pgmahout_vip: the address or name of your load balancer, or the one "
                   "that pgmahout_entry_hook moves. Empty: clients list the nodes."},
    Setting{
        .key = "pgmahout_entry_hook",
        .scope = Scope::cluster,
        .type = TextType{&form::kAnything,
                         [](Target& t, std::string v) { t.cluster->entrance.hook = std::move(v); }},
        .default_text = "",
        .doc = "Your [executable](entrance.md#a-hook) that points pgmahout_entry_address at a "
               "node. Its path on the controller is absolute, or relative to the inventory's "
               "directory; site.yml copies it to the nodes. Empty: nothing is moved."},
    Setting{.key = "pgmahout_vip_follows_primary",
            .scope = Scope::cluster,
            .type = BooleanType{[](Target& t, bool v) { t.cluster->entrance.follows_primary = v; }},
            .default_text = "`true` without PgBouncer, else `false`",
            .doc = "Whether the address moves to each new primary, so that its port 5432 leads "
                   "there too. That would end the sessions that PgBouncer holds during a "
                   "switchover; without PgBouncer they end anyway.",
            .derive =
                [](Target& t) {
                  auto& cluster = *t.cluster;
                  cluster.entrance.follows_primary = model::traits_of(cluster).runs_server &&
                                                     !cluster.vip.empty() && !cluster.pooler.wanted;
                },
            .only = model::Stack::patroni},
};

}  // namespace

std::span<const Setting> entrance_rows() { return kEntranceRows; }

}  // namespace pgmahout::settings
