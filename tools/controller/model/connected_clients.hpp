#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "model/secret.hpp"

namespace pgmahout::model {

/// A client, as far as the program at its port tells. Behind HAProxy the server knows the role, and
/// only the kernel the address, so one client is then seen twice.
struct ConnectedClient {
  enum class At : std::uint8_t { server, write_port, read_port, pooler, pgpool };

  At at = At::server;
  std::string user;      ///< empty: not known
  std::string database;  ///< empty: physical replication
  std::string address;   ///< empty: a Unix-domain socket
  std::optional<bool> encrypts;
  bool uses_vip = false;

  auto operator<=>(const ConnectedClient&) const = default;
};

struct ConnectedRole {
  Secret verifier;
  std::vector<std::string> groups;  ///< with the role itself
};

struct ConnectedClients {
  std::set<ConnectedClient> clients;
  std::map<std::string, ConnectedRole> roles;
  std::vector<std::string> silent;  ///< programs that have connections, and do not tell whose
};

}  // namespace pgmahout::model
