#include <array>

#include "settings/host_defaults.hpp"
#include "settings/table.hpp"

namespace pgmahout::settings {

namespace {

constexpr std::array<std::string_view, 3> kMonitors{"off", "exporters", "prometheus"};

constexpr std::array kMonitoringRows{
    Setting{.key = "pgmahout_monitoring",
            .scope = Scope::cluster,
            .type = ChoiceType{kMonitors,
                               [](Target& t, std::size_t v) {
                                 t.cluster->monitoring.kind = static_cast<model::Monitors>(v);
                               }},
            .default_text = "`prometheus`; `off` on EL, which has no packages for it",
            .doc = "exporters: every node exports metrics, for your Prometheus or the one that "
                   "site.yml installs on the hosts of the group monitoring. prometheus: every node "
                   "also runs Prometheus, a status page and Alertmanager.",
            .derive = default_monitoring},
    Setting{.key = "pgmahout_monitoring_network",
            .scope = Scope::cluster,
            .type = TextType{&form::kNetworks,
                             [](Target& t, std::string v) {
                               t.cluster->monitoring.network = std::move(v);
                             }},
            .default_text = "",
            .doc = "Hosts or networks that may reach Alertmanager and the exporters, which ask for "
                   "no login, beside the nodes and the group monitoring. They may also open the "
                   "status page, as pgmahout_network may."},
    Setting{.key = "pgmahout_monitoring_user",
            .scope = Scope::cluster,
            .type = TextType{&form::kRoleName,
                             [](Target& t, std::string v) {
                               t.cluster->monitoring.user = std::move(v);
                             }},
            .default_text = "prometheus",
            .doc = "The PostgreSQL role that reads the statistics. It has no password and can log "
                   "in only locally."},
    Setting{.key = "pgmahout_node_exporter_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->monitoring.node_exporter_port =
                                      static_cast<std::uint16_t>(v);
                                }},
            .default_text = "9100",
            .doc = "Port of the node's and the machine's metrics. The standard port of "
                   "node_exporter; choose another if the host already runs one."},
    Setting{.key = "pgmahout_postgres_exporter_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->monitoring.postgres_exporter_port =
                                      static_cast<std::uint16_t>(v);
                                }},
            .default_text = "9187",
            .doc = "Port of PostgreSQL's metrics. The standard port of postgres_exporter."},
    Setting{.key = "pgmahout_prometheus_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->monitoring.prometheus_port =
                                      static_cast<std::uint16_t>(v);
                                }},
            .default_text = "9090",
            .doc = "Port of Prometheus and of the cluster's status page. The standard port."},
    Setting{.key = "pgmahout_alertmanager_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->monitoring.alertmanager_port =
                                      static_cast<std::uint16_t>(v);
                                }},
            .default_text = "9093",
            .doc = "Port of Alertmanager, where you silence alerts. The standard port."},
    Setting{.key = "pgmahout_alertmanager_peer_port",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->monitoring.alertmanager_peer_port =
                                      static_cast<std::uint16_t>(v);
                                }},
            .default_text = "9094",
            .doc = "Port on which the Alertmanagers agree which of them sends a notification. The "
                   "standard port; only the nodes can reach it."},
    Setting{.key = "pgmahout_alert_receivers",
            .scope = Scope::cluster,
            .type = SecretType{[](Target& t, model::Secret v) {
              t.cluster->monitoring.has_receivers = !v.empty();
              t.cluster->monitoring.receivers = std::move(v);
            }},
            .default_text = "",
            .doc =
                "Comma-separated alert receivers: mail addresses and webhook URLs (https://...), "
                "which often contain a key. Empty: alerts appear only on the status page."},
    Setting{
        .key = "pgmahout_accept_no_alerts",
        .scope = Scope::cluster,
        .type = BooleanType{[](Target& t, bool v) { t.cluster->monitoring.may_reach_nobody = v; }},
        .default_text = "false",
        .doc = "Whether it is intended that alerts reach nobody. status names that otherwise."},
    Setting{.key = "pgmahout_alert_heartbeat",
            .scope = Scope::cluster,
            .type = SecretType{[](Target& t, model::Secret v) {
              t.cluster->monitoring.heartbeat = std::move(v);
            }},
            .default_text = "",
            .doc = "A webhook that is called every minute. An external service can then alert you "
                   "when the calls stop because all nodes are down."},
    Setting{.key = "pgmahout_mail_server",
            .scope = Scope::cluster,
            .type = TextType{&form::kAnything,
                             [](Target& t, std::string v) {
                               t.cluster->monitoring.mail.address = std::move(v);
                             }},
            .default_text = "",
            .doc = "SMTP server for alert mail, with its port: smtp.example.com:587. It must "
                   "support TLS."},
    Setting{.key = "pgmahout_mail_user",
            .scope = Scope::cluster,
            .type = TextType{&form::kAnything,
                             [](Target& t, std::string v) {
                               t.cluster->monitoring.mail.user = std::move(v);
                             }},
            .default_text = "",
            .doc = "User name at the mail server. Empty: no authentication."},
    Setting{.key = "pgmahout_mail_password",
            .scope = Scope::cluster,
            .type = SecretType{[](Target& t, model::Secret v) {
              t.cluster->monitoring.mail.password = std::move(v);
            }},
            .default_text = "",
            .doc = "The password of pgmahout_mail_user at the mail server."},
    Setting{.key = "pgmahout_mail_sender",
            .scope = Scope::cluster,
            .type = TextType{&form::kAnything,
                             [](Target& t, std::string v) {
                               t.cluster->monitoring.mail.sender = std::move(v);
                             }},
            .default_text = "pgmahout@ the mail server's name",
            .doc = "Sender address of alert mail. Many servers accept only their own addresses.",
            .derive =
                [](Target& t) {
                  auto& mail = t.cluster->monitoring.mail;
                  mail.sender = "pgmahout@" + mail.address.substr(0, mail.address.rfind(':'));
                }},
};

}  // namespace

std::span<const Setting> monitoring_rows() { return kMonitoringRows; }

}  // namespace pgmahout::settings
