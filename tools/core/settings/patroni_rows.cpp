#include <array>

#include "settings/table.hpp"

namespace pgmahout::settings {

namespace {

constexpr std::array kPatroniRows{
    Setting{
        .key = "pgmahout_patroni_port",
        .scope = Scope::cluster,
        .type = IntegerType{1, kMaximumPort,
                            [](Target& t, std::int64_t v) {
                              t.cluster->patroni.port = static_cast<std::uint16_t>(v);
                            }},
        .default_text = "8009",
        .doc =
            "Port of Patroni's REST API. Its standard port, 8008, is pgmahout_health_port: Patroni "
            "reports a node as primary before it is promoted, so HAProxy asks the guard instead.",
        .only = model::Stack::patroni},
    Setting{.key = "pgmahout_etcd_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->patroni.etcd_port = static_cast<std::uint16_t>(v);
                                }},
            .default_text = "2379",
            .doc = "Client port of etcd, used by Patroni and the guard. The standard port.",
            .only = model::Stack::patroni},
    Setting{.key = "pgmahout_etcd_peer_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->patroni.etcd_peer_port = static_cast<std::uint16_t>(v);
                                }},
            .default_text = "2380",
            .doc = "Port on which the etcd members talk to each other. The standard port.",
            .only = model::Stack::patroni},
};

}  // namespace

std::span<const Setting> patroni_rows() { return kPatroniRows; }

}  // namespace pgmahout::settings
