#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/commit_guard_names.hpp"
#include "render/proxied_access.hpp"
#include "render/subject.hpp"
#include "settings/timers.hpp"

namespace pgmahout::render {

namespace {

constexpr const char* kHandoverTable = "pgmahout_handover";
// Of TCP over IPv4, at the least MTU that IPv6 and thus every tunnel has.
constexpr const char* kSegmentOfAnyTunnel = "1240";

// The interval of HAProxy's role checks. A negative answer takes effect at once.
std::chrono::milliseconds between_checks(const settings::Timers& timers) {
  return settings::tolerated_pause(timers) > std::chrono::seconds{5}
             ? std::chrono::milliseconds{500}
             : std::chrono::milliseconds{250};
}

// The number of unanswered checks that covers the pause that a failover tolerates. Each takes two
// intervals.
int failed_checks_allowed(const settings::Timers& timers, std::chrono::milliseconds between) {
  return static_cast<int>(settings::tolerated_pause(timers) / (2 * between)) + 2;
}

// pg_hba.conf gives node addresses rights that no client may have. So HAProxy forwards clients to
// the handover port of the server's node, which passes them on from an address without such rights.
std::string server_line(const Subject& subject, const model::Node& node) {
  const auto& cluster = subject.cluster;
  const bool is_here = node.id == subject.node.id;
  const std::string where =
      is_here ? fmt::format("127.0.0.1:{} source {}", cluster.postgresql.port, kProxySource)
              : place(node.address, cluster.proxy.handover_port);
  return fmt::format("server {} {}", node.slot_name, where);
}

// The server tells readers by the address at which they arrive.
std::string readers_address(const model::Node& through) {
  return fmt::format("{}{}", model::commit_guard::kReadersAddresses, through.id);
}

std::string readers_line(const Subject& subject, const model::Node& node) {
  const auto& cluster = subject.cluster;
  const std::string where = node.id == subject.node.id
                                ? fmt::format("{}:{} source {}", readers_address(node),
                                              cluster.postgresql.port, kProxySource)
                                : place(node.address, cluster.proxy.read_handover_port);
  return fmt::format("server {} {}", node.slot_name, where);
}

// HAProxy retries for the pause that the profile tolerates, plus the time until a new primary is
// ready.
std::chrono::seconds time_of_retries(const settings::Timers& timers) {
  constexpr std::chrono::seconds kSuccessorMargin{2};
  return std::chrono::ceil<std::chrono::seconds>(settings::tolerated_pause(timers)) +
         kSuccessorMargin;
}

std::string sources(const model::Cluster& cluster) {
  return fmt::format("127.0.0.0/8 ::1 {} {}", fmt::join(client_networks(cluster), " "),
                     fmt::join(cluster_addresses(cluster), " "));
}

model::Result<TemplateData> refused_clients(const model::Cluster& cluster) {
  const auto server = rules_for_clients(cluster);
  if (!server) return std::unexpected(server.error());
  TemplateData list(TemplateData::type::list);
  for (const auto& part : behind_proxy(cluster, access_list(*server)).refused)
    list.push_back({"network", part.text});
  return list;
}

// A server's own node may be the one whose guard is away, so all others stand in.
TemplateData servers(const Subject& subject) {
  const auto& cluster = subject.cluster;
  const auto guard_of = [&](const model::Node& node) {
    return place(node.address, cluster.proxy.health_port);
  };
  TemplateData list(TemplateData::type::list);
  for (const auto& node : cluster.backends()) {
    TemplateData stand_ins(TemplateData::type::list);
    for (const auto& other : cluster.nodes)
      if (other.id != node.id)
        stand_ins.push_back({"stand_in", "by_" + other.slot_name + " " + guard_of(other)});
    TemplateData row;
    row.set("name", node.slot_name);
    row.set("server", server_line(subject, node));
    row.set("for_readers", readers_line(subject, node));
    row.set("guard", guard_of(node));
    row.set("stand_ins", stand_ins);
    list.push_back(row);
  }
  return list;
}

void set_times(const model::Cluster& cluster, const settings::Timers& timers, TemplateData& data) {
  const auto number = [](auto value) { return fmt::format("{}", value); };
  const auto between = between_checks(timers);
  const auto slowed = between * cluster.slowness;
  data.set("between_checks", number(slowed.count()));
  // Less than the timeout of a check, which equals the interval.
  data.set("longest_wait", number((3 * slowed / 4).count()));
  // By then every first check has ended.
  data.set("settling", number((2 * slowed).count()));
  data.set("guard_timeout", number((8 * slowed).count()));
  data.set("tries", number(time_of_retries(timers).count()));
  data.set("tries_at_primary", number(time_of_retries(timers) / between));
  data.set("checks_in_vain", number(failed_checks_allowed(timers, between)));
  // Readers lose nothing if a standby is detected a little later.
  data.set("between_checks_of_standbys", number((4 * slowed).count()));
  data.set("checks_of_standbys_in_vain", number(failed_checks_allowed(timers, 4 * between)));
  data.set("keepalive_idle", number(timers.keepalives_idle.count()));
  data.set("keepalive_interval", number(timers.keepalives_interval.count()));
  data.set("keepalive_count", number(timers.keepalives_count));
}

model::Result<std::string> configuration(const Subject& subject) {
  const auto& cluster = subject.cluster;
  const auto timers = settings::effective_timers(cluster);
  if (!timers) return std::unexpected(timers.error());
  const auto refused = refused_clients(cluster);
  if (!refused) return std::unexpected(refused.error());
  const auto number = [](auto value) { return fmt::format("{}", value); };
  TemplateData data;
  data.set("refused", *refused);
  data.set("everywhere", is_ipv6(cluster.network) ? "[::]" : "0.0.0.0");
  data.set("both_families", is_ipv6(cluster.network));
  data.set("write_port", number(cluster.proxy.write_port));
  data.set("read_port", number(cluster.proxy.read_port));
  data.set("handover_port", number(cluster.proxy.handover_port));
  data.set("read_handover_port", number(cluster.proxy.read_handover_port));
  data.set("readers_address", readers_address(subject.node));
  data.set("health_port", number(cluster.proxy.health_port));
  data.set("statistics_port", number(cluster.proxy.statistics_port));
  data.set("postgresql_port", number(cluster.postgresql.port));
  data.set("source", std::string(kProxySource));
  data.set("most_behind", cluster.proxy.most_behind);
  data.set("clients", sources(cluster));
  data.set("nodes", fmt::format("{}", fmt::join(cluster_addresses(cluster), " ")));
  data.set("servers", servers(subject));
  data.set("has_pooler", cluster.pooler.wanted);
  data.set("pooler_port", number(cluster.pooler.port));
  if (subject.node.is_backend())
    data.set("own_server",
             server_line(subject, subject.node) + " track primary/" + subject.node.slot_name);
  set_times(cluster, *timers, data);
  return fill("haproxy.cfg", data);
}

// nftables cannot turn an IPv6 packet into one from our IPv4 source.
bool kernel_hands_over(const model::Cluster& cluster) {
  return cluster.proxy.kernel_handover && !is_ipv6(cluster.network);
}

// All clients get the same source address. The destination address marks the node that they came
// through, so that answers find their way back.
std::string handover_rules(const Subject& subject) {
  const auto& cluster = subject.cluster;
  TemplateData nodes(TemplateData::type::list);
  for (const auto& node : cluster.nodes) {
    if (node.id == subject.node.id) continue;
    for (const auto& [port, mark] :
         {std::pair{cluster.proxy.handover_port, fmt::format("127.0.2.{}", node.id)},
          std::pair{cluster.proxy.read_handover_port, readers_address(node)}}) {
      TemplateData row;
      row.set("address", node.address);
      row.set("port", std::to_string(port));
      row.set("mark", mark);
      nodes.push_back(row);
    }
  }
  TemplateData data;
  data.set("table", kHandoverTable);
  data.set("in_kernel", kernel_hands_over(cluster));
  data.set("nodes", nodes);
  data.set("segment", kSegmentOfAnyTunnel);
  data.set("here", subject.node.address);
  data.set("source", kProxySource);
  data.set("handover_port", std::to_string(cluster.proxy.handover_port));
  data.set("read_handover_port", std::to_string(cluster.proxy.read_handover_port));
  data.set("postgresql_port", std::to_string(cluster.postgresql.port));
  return fill("handover.nft", data);
}

}  // namespace

Files proxy(const Subject& subject) {
  if (!subject.cluster.proxy.wanted) return std::vector<RenderedFile>{};
  const auto content = configuration(subject);
  if (!content) return std::unexpected(content.error());
  const std::string file = subject.layout.etc + "/haproxy.cfg";
  const std::string rules = subject.layout.etc + "/handover.nft";
  // The host's firewall includes the rules. One rule that the kernel rejects would keep the whole
  // firewall from loading.
  const char* check_rules =
      kernel_hands_over(subject.cluster) ? "/usr/sbin/nft --check --file %s" : "";
  TemplateData unit;
  unit.set("configuration", file);
  unit.set("handover_rules", rules);
  unit.set("handover_table", kHandoverTable);
  unit.set("name", subject.layout.proxy_service);
  unit.set("guard", subject.layout.libexec + "/guard");
  unit.set("guard_service", subject.layout.guard_service);
  return std::vector{RenderedFile{.stage = Stage::proxy,
                                  .destination = file,
                                  .content = *content,
                                  .on_change = OnChange::reload_proxy,
                                  .validate = "haproxy -c -q -f %s"},
                     RenderedFile{.stage = Stage::proxy,
                                  .destination = file + ".rendered",
                                  .content = *content,
                                  .on_change = OnChange::reload_proxy,
                                  .validate = "haproxy -c -q -f %s"},
                     RenderedFile{.stage = Stage::proxy,
                                  .destination = rules,
                                  .content = handover_rules(subject),
                                  .on_change = OnChange::reload_proxy,
                                  .validate = check_rules},
                     RenderedFile{.stage = Stage::proxy,
                                  .destination = "/etc/systemd/system/" +
                                                 subject.layout.proxy_service + ".service",
                                  .content = fill("proxy.service", unit),
                                  // A restart would end every session that goes through it.
                                  .on_change = OnChange::daemon_reload}};
}

}  // namespace pgmahout::render
