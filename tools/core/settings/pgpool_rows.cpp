#include <algorithm>
#include <array>

#include "settings/derived.hpp"
#include "settings/host_defaults.hpp"
#include "settings/table.hpp"

namespace pgmahout::settings {

namespace {

// NOLINTNEXTLINE(performance-unnecessary-value-param): the table wants this signature
void set_version(Target& target, std::string text) {
  target.cluster->pgpool.version = model::parse_version(text).value();
}

constexpr std::array kPgpoolServerRows{
    Setting{.key = "pgmahout_pgpool_version",
            .scope = Scope::cluster,
            .type = TextType{&form::kPgpoolVersion, set_version},
            .default_text = "the installed one, or that of the package source",
            .doc = "Version of Pgpool-II, optionally with the release number (4.6.7). It must "
                   "match the installed version, because parameters differ between versions and "
                   "unknown ones are silently ignored.",
            .derive = default_pgpool_version,
            .only = model::Stack::pgpool},
    Setting{.key = "pgmahout_pgpool_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->pgpool.port = static_cast<std::uint16_t>(v);
                                }},
            .default_text = "9999",
            .doc = "Port that clients connect to, on each node and on the virtual address. "
                   "Pgpool-II's standard port; always set explicitly, because some packages "
                   "compile in another.",
            .only = model::Stack::pgpool},
    Setting{.key = "pgmahout_pcp_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->pgpool.pcp_port = static_cast<std::uint16_t>(v);
                                }},
            .default_text = "9898",
            .doc = "Port of Pgpool-II's control protocol (PCP). The standard port.",
            .only = model::Stack::pgpool},
    Setting{.key = "pgmahout_watchdog_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->pgpool.watchdog_port = static_cast<std::uint16_t>(v);
                                }},
            .default_text = "9000",
            .doc = "TCP port on which the watchdogs talk to each other. The standard port.",
            .only = model::Stack::pgpool},
    Setting{.key = "pgmahout_heartbeat_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->pgpool.heartbeat_port = static_cast<std::uint16_t>(v);
                                }},
            .default_text = "9694",
            .doc = "UDP (not TCP) port of the watchdog's heartbeat. The standard port.",
            .only = model::Stack::pgpool},
    Setting{
        .key = "pgmahout_pgpool_user",
        .scope = Scope::cluster,
        .type = TextType{&form::kRoleName,
                         [](Target& t, std::string v) { t.cluster->pgpool.user = std::move(v); }},
        .default_text = "pgpool",
        .doc = "The role for health checks and replication checks, and the PCP user. It is not a "
               "superuser: pg_monitor is enough."},
    Setting{.key = "pgmahout_pgpool_password",
            .scope = Scope::cluster,
            .type = SecretType{[](Target& t, model::Secret v) {
              t.cluster->pgpool.password = std::move(v);
            }},
            .doc = "Password of pgmahout_pgpool_user. No default, because it would be public.",
            .required = true},
    Setting{.key = "pgmahout_watchdog_key",
            .scope = Scope::cluster,
            .type = SecretType{[](Target& t, model::Secret v) {
              t.cluster->pgpool.watchdog_key = std::move(v);
            }},
            .doc = "Shared key of the watchdogs: letters and digits only, since other characters "
                   "crash some releases. No default: without a secret key, any host that reaches "
                   "the watchdog port can join and force a failover.",
            .required = true,
            .only = model::Stack::pgpool},
    Setting{.key = "pgmahout_password_key",
            .scope = Scope::cluster,
            .type = SecretType{[](Target& t, model::Secret v) {
              t.cluster->pgpool.password_key = std::move(v);
            }},
            .doc = "Key in .pgpoolkey that the passwords in pool_passwd are encrypted with. The "
                   "certificates of etcd and Patroni are derived from it. No "
                   "default: it would protect nothing.",
            .required = true},
    // Must follow pgmahout_password_key, from which the default is derived.
    Setting{
        .key = "pgmahout_pcp_password",
        .scope = Scope::cluster,
        .type = SecretType{[](Target& t, model::Secret v) {
          t.cluster->pgpool.pcp_password = std::move(v);
        }},
        .default_text = "derived from pgmahout_password_key",
        .doc = "Password of the PCP user, which may detach nodes and stop Pgpool-II. No PostgreSQL "
               "role uses it.",
        .derive =
            [](Target& t) { t.cluster->pgpool.pcp_password = derived_pcp_password(*t.cluster); },
        .only = model::Stack::pgpool},
};

constexpr std::array kPoolRows{
    Setting{.key = "pgmahout_num_init_children",
            .scope = Scope::cluster,
            .type = IntegerType{0, 65535,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->pgpool.num_init_children = static_cast<int>(v);
                                }},
            .default_text = "0",
            .doc = "Clients that one Pgpool-II serves at a time. Multiplied by max_pool and the "
                   "number of nodes, it determines max_connections. 0 follows the memory of the "
                   "smallest node: 64, from 3 GiB 128, from 6 GiB 256, divided by max_pool and at "
                   "least 32. A change of that number needs a restart.",
            .only = model::Stack::pgpool},
    Setting{
        .key = "pgmahout_max_pool",
        .scope = Scope::cluster,
        .type = IntegerType{1, 1024,
                            [](Target& t, std::int64_t v) {
                              t.cluster->pgpool.max_pool = static_cast<int>(v);
                            }},
        .default_text = "1",
        .doc = "Connections per Pgpool-II process. Each client gets a new one, so one is enough.",
        .only = model::Stack::pgpool},
    Setting{.key = "pgmahout_balance_reads",
            .scope = Scope::cluster,
            .type = BooleanType{[](Target& t, bool v) { t.cluster->pgpool.balance_reads = v; }},
            .default_text = "false",
            .doc = "Whether Pgpool-II also sends reads to standbys, where a row that was just "
                   "written may be missing. Use pgmahout_read_port to read from standbys.",
            .only = model::Stack::pgpool},
    Setting{.key = "pgmahout_pgpool_settings",
            .scope = Scope::cluster,
            .type = ParametersType{[](Target& t, model::Parameters v) {
              t.cluster->pgpool.settings = std::move(v);
            }},
            .default_text = "{}",
            .doc =
                "Parameters for pgpool.conf; they override the computed ones. Numbers, units and "
                "words that Pgpool-II would not accept are refused. Usually none are needed.",
            .only = model::Stack::pgpool},
    Setting{.key = "pgmahout_pgpool_networks",
            .scope = Scope::cluster,
            .type = TextType{&form::kNetworksOrNone,
                             [](Target& t, std::string v) {
                               const std::string networks = std::move(v);
                               auto& pgpool = t.cluster->pgpool;
                               pgpool.is_for_nodes_only = networks == "none";
                               pgpool.networks =
                                   words_between_commas(pgpool.is_for_nodes_only ? "" : networks);
                             }},
            .default_text = "`none` if HAProxy runs, else empty",
            .doc = "Networks whose clients may use Pgpool-II's port. none: only the nodes. Empty: "
                   "pgmahout_network, and the clients that pgmahout_pool_hba admits.",
            .derive = default_pgpool_networks,
            .only = model::Stack::pgpool},
    Setting{.key = "pgmahout_pool_hba",
            .scope = Scope::cluster,
            .type = HbaRulesType{[](Target& t, std::vector<model::HbaRule> v) {
              t.cluster->pgpool.hba_rules = std::move(v);
            }},
            .default_text = "[]",
            .doc = "Additional lines for pool_hba.conf, with the fields of "
                   "pgmahout_postgresql_hba. They admit nobody whom that setting refuses. Empty: "
                   "any role with a SCRAM password may connect.",
            .only = model::Stack::pgpool},
};

}  // namespace

std::span<const Setting> pgpool_server_rows() { return kPgpoolServerRows; }
std::span<const Setting> pgpool_pool_rows() { return kPoolRows; }

}  // namespace pgmahout::settings
