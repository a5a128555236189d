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
        .default_text = "`false`; `true` with Patroni",
        .doc = "Whether every node runs HAProxy, with a port that always leads to the primary "
               "and one that leads to standbys. pgmahout init writes true; false opens no new "
               "port on the hosts of an older inventory.",
        .derive =
            [](Target& t) { t.cluster->proxy.wanted = t.cluster->stack == model::Stack::patroni; }},
    Setting{.key = "pgmahout_write_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->proxy.write_port = static_cast<std::uint16_t>(v);
                                }},
            .default_text = "5000",
            .doc = "Port that leads to the primary, on each node and on the virtual address. The "
                   "usual one where HAProxy stands before PostgreSQL."},
    Setting{.key = "pgmahout_read_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->proxy.read_port = static_cast<std::uint16_t>(v);
                                }},
            .default_text = "5001",
            .doc = "Port that leads to a standby, or to the primary when no standby serves."},
    Setting{.key = "pgmahout_handover_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->proxy.handover_port = static_cast<std::uint16_t>(v);
                                }},
            .default_text = "5002",
            .doc = "Port at which a node takes over clients that came to another one. The next "
                   "free one."},
    Setting{.key = "pgmahout_stats_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->proxy.statistics_port = static_cast<std::uint16_t>(v);
                                }},
            .default_text = "8404",
            .doc = "Port of HAProxy's statistics, a page for people and /metrics for Prometheus. "
                   "The one that HAProxy's own examples have."},
    Setting{.key = "pgmahout_health_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->proxy.health_port = static_cast<std::uint16_t>(v);
                                }},
            .default_text = "8008",
            .doc = "Port at which each node says whether its server is the primary. Patroni's, "
                   "whose paths it has."},
    Setting{.key = "pgmahout_read_max_lag",
            .scope = Scope::cluster,
            .type = TextType{&form::kSize,
                             [](Target& t, std::string v) {
                               t.cluster->proxy.most_behind = std::move(v);
                             }},
            .default_text = "10MB",
            .doc = "How far behind a standby may be that pgmahout_read_port leads to. In bytes and "
                   "not in seconds, for on an idle cluster nobody is late."},
    Setting{.key = "pgmahout_client_networks",
            .scope = Scope::cluster,
            .type = TextType{&form::kNetworks,
                             [](Target& t, std::string v) {
                               const std::string networks = std::move(v);
                               t.cluster->proxy.networks = words_between_commas(networks);
                             }},
            .default_text = "",
            .doc = "From where clients may come to these ports. PostgreSQL sees HAProxy, not the "
                   "client, so its own rules cannot tell. Empty: from pgmahout_network."},
};

}  // namespace

std::span<const Setting> proxy_rows() { return kProxyRows; }

}  // namespace pgmahout::settings
