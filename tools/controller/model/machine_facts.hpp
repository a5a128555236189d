#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "controller/model/proxmox_state.hpp"
#include "model/error.hpp"

namespace pgmahout::model {

/// How the login that the inventory names becomes root.
enum class Privilege : std::uint8_t {
  root,    ///< it is root: no sudo is needed, nor need it be installed
  sudo,    ///< sudo asks for nothing
  refused  ///< there is no sudo, or it wants a password or a terminal
};

struct ListeningSocket {
  std::string protocol;  ///< tcp, udp
  std::string address;   ///< as ss(8) writes it, without brackets
  int port = 0;
  std::string process;    ///< empty: not known
  std::string directory;  ///< the process's working directory (PostgreSQL: data); empty: unknown
};

/// An address of a machine.
struct MachineAddress {
  std::string device;
  std::string address;  ///< without prefix and zone
};

/// What the data directory of a machine holds.
enum class DataState : std::uint8_t {
  unknown,  ///< no permission to read it
  none,     ///< it is missing or empty
  foreign,  ///< files that are not PostgreSQL data
  cluster,
};

/// The state of a host's packages, queried without changing it.
struct PackageState {
  std::string manager;                           ///< apt, dnf; empty: neither
  std::vector<std::string> half_installed;       ///< packages that an interrupted run left
  std::string locked_by;                         ///< pid of the lock's holder; empty: not locked
  std::map<std::string, std::string> installed;  ///< version by package
  std::map<std::string, std::vector<std::string>> available;  ///< versions by package
  std::string source_error;  ///< why no package source could be read; empty: no error
  /// Vulnerabilities fixed according to the changelogs of the installed packages.
  std::string repaired;
  bool upgrades_itself = false;
};

/// The facts of a host before pgmahout is installed.
struct MachineProbe {
  std::string user;
  std::string sudo_error;  ///< sudo's own message
  std::string python;      ///< "3.11"; empty: none
  std::string os_id;       ///< ID of /etc/os-release, or Ansible's name: "debian"
  std::string os_version;  ///< VERSION_ID: "12", "22.04"
  std::string os_name;     ///< PRETTY_NAME
  std::string architecture;
  std::string init;  ///< name of process 1
  std::string machine_id;
  std::string host_name;
  std::vector<MachineAddress> addresses;
  std::vector<std::string> link_addresses;      ///< of its network devices
  std::optional<std::int64_t> clock_offset_ms;  ///< from the controller's; only differences count
  std::vector<std::string> time_services;       ///< that run
  std::int64_t memory_mb = 0;
  std::map<std::string, std::int64_t> free_mb;  ///< of the nearest directory that exists, by path
  std::vector<ListeningSocket> sockets;
  std::vector<std::string> running_units;  ///< at least those of pgmahout, without ".service"
  std::string system_identifier;           ///< empty: not known
  PackageState packages;
  std::vector<std::string> obstacles;        ///< what site.yml must not take over, with a remedy
  std::vector<std::string> remove_ipc;       ///< files that override ours so logind removes IPC
  std::map<std::string, std::string> peers;  ///< why that address cannot be reached; empty: it can
  std::string vip_answered_by;               ///< link-layer address of the VIP's holder
  Privilege privilege = Privilege::refused;
  DataState data = DataState::unknown;
  bool container = false;
  bool host_name_resolves = false;
  bool sockets_known = false;
  bool obstacles_known = false;
};

/// The facts of the controller, the machine that runs the command.
struct ControllerProbe {
  std::string ansible_version;                     ///< of ansible-core; empty: there is none
  std::map<std::string, std::string> collections;  ///< version by name
  std::string error;                               ///< why either is unknown
};

/// The facts of the controller and of all nodes.
struct Preflight {
  std::int64_t day = 0;  ///< their date, in days since 1970
  ControllerProbe controller;
  std::map<std::string, Result<MachineProbe>> nodes;  ///< by name
  std::optional<Result<ProxmoxState>> proxmox;        ///< empty: the inventory names none
};

}  // namespace pgmahout::model
