#include <array>

#include "settings/scalars.hpp"
#include "settings/table.hpp"

namespace pgmahout::settings {

namespace {

constexpr std::array kProxyRows{
    Setting{
        .key = "pgmahout_haproxy",
        .scope = Scope::cluster,
        .type = BooleanType{[](Target& t, bool v) { t.cluster->proxy.wanted = v; }},
        .default_text = "true",
        .doc =
            "Whether every node runs HAProxy, with one port for the primary and one for standbys."},
    Setting{.key = "pgmahout_write_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->proxy.write_port = static_cast<std::uint16_t>(v);
                                }},
            .default_text = "5000",
            .doc = "Port that routes to the primary, on each node and on the virtual address. The "
                   "usual port for HAProxy in front of PostgreSQL."},
    Setting{.key = "pgmahout_read_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->proxy.read_port = static_cast<std::uint16_t>(v);
                                }},
            .default_text = "5001",
            .doc = "Port that routes to a standby with fresh rows, or else to the primary. No "
                   "client can write through it."},
    Setting{.key = "pgmahout_handover_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->proxy.handover_port = static_cast<std::uint16_t>(v);
                                }},
            .default_text = "5002",
            .doc = "Port on which a node accepts clients forwarded by another node. The default is "
                   "the next free port."},
    Setting{.key = "pgmahout_read_handover_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->proxy.read_handover_port =
                                      static_cast<std::uint16_t>(v);
                                }},
            .default_text = "5003",
            .doc = "The same for the clients of pgmahout_read_port, which cannot write."},
    Setting{.key = "pgmahout_kernel_handover",
            .scope = Scope::cluster,
            .type = BooleanType{[](Target& t, bool v) { t.cluster->proxy.kernel_handover = v; }},
            .default_text = "true",
            .doc = "Whether nftables passes clients from another node to the server, on IPv4. "
                   "Otherwise a second HAProxy does, which takes CPU from the primary. Emptying "
                   "the kernel's rules ends the sessions that nftables passes. "
                   "Set it to false where the kernel has no nftables."},
    Setting{.key = "pgmahout_stats_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->proxy.statistics_port = static_cast<std::uint16_t>(v);
                                }},
            .default_text = "8404",
            .doc = "Port of HAProxy's statistics page and of its /metrics for Prometheus. The "
                   "default is from HAProxy's own examples."},
    Setting{.key = "pgmahout_health_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->proxy.health_port = static_cast<std::uint16_t>(v);
                                }},
            .default_text = "8008",
            .doc = "Port on which each node reports whether its server is the primary. It uses "
                   "Patroni's standard port and URL paths."},
    Setting{.key = "pgmahout_read_max_lag",
            .scope = Scope::cluster,
            .type = TextType{&form::kSize,
                             [](Target& t, std::string v) {
                               t.cluster->proxy.most_behind = std::move(v);
                             }},
            .default_text = "10MB",
            .doc = "How much WAL a standby behind pgmahout_read_port may have left to replay. Its "
                   "rows must also be less than 5 seconds old."},
    Setting{.key = "pgmahout_client_networks",
            .scope = Scope::cluster,
            .type = TextType{&form::kNetworks,
                             [](Target& t, std::string v) {
                               const std::string networks = std::move(v);
                               t.cluster->proxy.networks = words_between_commas(networks);
                             }},
            .default_text = "",
            .doc =
                "Networks that may connect to HAProxy and PgBouncer. PostgreSQL sees no client's "
                "address behind them, so a login must be allowed from all of these. Empty: "
                "pgmahout_network."},
};

}  // namespace

std::span<const Setting> proxy_rows() { return kProxyRows; }

}  // namespace pgmahout::settings
