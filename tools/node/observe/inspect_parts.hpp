#pragma once

#include <cstdint>

#include "node/observe/inspect.hpp"

// The parts of inspect().
namespace pgmahout::observe {

/// The machine's facts. `address` selects the network device.
[[nodiscard]] model::Facts inspect_facts(const std::string& address);
[[nodiscard]] std::vector<std::string> inspect_addresses();

/// Maps each sysctl name to its current value. Unreadable ones are left out.
[[nodiscard]] std::map<std::string, std::string> inspect_kernel(
    const std::vector<std::string>& names);
/// The group ids of this process.
[[nodiscard]] std::vector<std::int64_t> inspect_groups();

/// The timers according to the node's cluster.json, which the guard reads at its start and each
/// failover reads again.
[[nodiscard]] model::Result<model::GuardTimers> inspect_guard_timers(const model::Layout& layout);

/// Whether the playbooks install this file. An inspection reports on no other file.
[[nodiscard]] bool may_be_inspected(const std::string& path);
[[nodiscard]] model::FileState inspect_file(const std::string& path);
[[nodiscard]] std::vector<model::FileState> inspect_folder(const std::string& folder);
/// Maps each user to the storage format in pool_passwd: AES, TEXT, md5 or other. Never the
/// password.
[[nodiscard]] std::map<std::string, std::string> parse_pool_passwords(const std::string& text);

/// systemd takes over a millisecond for each unit, so only `verify` asks for all.
enum class Units : std::uint8_t { of_failover, all };

/// The state of the cluster's systemd units on this node.
[[nodiscard]] std::vector<model::UnitState> inspect_units(const model::Layout& layout, Units units,
                                                          ports::Shell& shell,
                                                          const ports::Deadline& deadline);
[[nodiscard]] std::vector<model::UnitState> parse_units(const std::string& output);

/// Whether only the nodes can reach the watchdog, heartbeat and PCP ports. Empty if that is not
/// configured or cannot be determined.
[[nodiscard]] std::optional<bool> inspect_internal_ports(const model::Layout& layout,
                                                         ports::Shell& shell,
                                                         const ports::Deadline& deadline);

/// The CVE ids in the changelogs of the installed packages. They show what a distribution has fixed
/// without a new upstream version.
[[nodiscard]] std::vector<std::string> inspect_changelogs(const InspectRequest& request,
                                                          ports::Shell& shell,
                                                          const ports::Deadline& deadline);
[[nodiscard]] std::vector<std::string> parse_cve_ids(std::string_view changelog);

/// The installed versions of PgBouncer, HAProxy, Patroni and etcd, by package.
[[nodiscard]] std::map<std::string, std::string> inspect_packages(const InspectRequest& request,
                                                                  ports::Shell& shell,
                                                                  const ports::Deadline& deadline);

/// The cluster's processes whose program was installed anew while they ran.
[[nodiscard]] std::vector<std::string> inspect_replaced(const InspectRequest& request,
                                                        ports::Shell& shell,
                                                        const ports::Deadline& deadline);
[[nodiscard]] std::vector<std::string> replaced_among(const std::vector<std::string>& pids);

/// Where inspect_equipment() looks.
struct EquipmentPlaces {
  std::string extensions;          ///< the folder of the control files
  std::vector<std::string> disks;  ///< the folders in which people usually mount them
  std::string owner;               ///< the server's OS user
};
[[nodiscard]] EquipmentPlaces equipment_places(const InspectRequest& request);
[[nodiscard]] model::Equipment inspect_equipment(const EquipmentPlaces& places, ports::Shell& shell,
                                                 const ports::Deadline& deadline);

[[nodiscard]] model::Result<model::ServerSettings> inspect_server_settings(
    const InspectRequest& request, ports::Sql& sql, const ports::Deadline& deadline);

[[nodiscard]] model::Result<model::PgpoolState> inspect_pgpool(const InspectRequest& request,
                                                               ports::Sql& sql,
                                                               const ports::Deadline& deadline);

[[nodiscard]] model::Result<model::WatchdogState> inspect_watchdog(const InspectRequest& request,
                                                                   ports::Shell& shell,
                                                                   const ports::Deadline& deadline);
[[nodiscard]] model::Result<model::WatchdogState> parse_watchdog(const std::string& output);

/// Counts heartbeats for request.listen_seconds.
[[nodiscard]] model::HeartbeatState inspect_heartbeat(const InspectRequest& request,
                                                      const ports::Deadline& deadline);
/// Local addresses of the sockets on that port, from the text of /proc/net/udp or udp6.
[[nodiscard]] std::vector<std::string> parse_udp_sockets(const std::string& text,
                                                         std::uint16_t port);

/// One state for each login that finished before the deadline. The others are left out, because a
/// slow machine says nothing about passwords.
[[nodiscard]] std::vector<model::LoginState> inspect_logins(const InspectRequest& request,
                                                            ports::Login& login, ports::Sql& sql,
                                                            const ports::Deadline& deadline);

/// The server that each HAProxy port leads to.
[[nodiscard]] std::vector<model::PortState> inspect_ports(const InspectRequest& request,
                                                          ports::Sql& sql,
                                                          const ports::Deadline& deadline);

}  // namespace pgmahout::observe
