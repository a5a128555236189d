#pragma once

#include <cstdint>
#include <string>

#include "model/cluster.hpp"
#include "model/error.hpp"

namespace pgmahout::model {

enum class ClientPort : std::uint8_t { primary, pooled, read_only };

/// As whom a client connects, and to what.
struct ClientLogin {
  std::string user;
  std::string database;
  ClientPort port = ClientPort::primary;
  Secret password;  ///< empty: no connection string holds it
  std::string ca_file = "ca.crt";
};

/// The inventory's first user, or else the superuser. Its first database, or else postgres.
[[nodiscard]] ClientLogin usual_login(const Cluster& cluster);

/// Fills in the usual user, and the database that the user owns. Refuses a port that is missing.
[[nodiscard]] Result<ClientLogin> complete_login(const Cluster& cluster, ClientLogin wanted);

/// Fails for a role that the inventory does not know, or knows only by a hash.
[[nodiscard]] Result<Secret> password_of(const Cluster& cluster, const std::string& user);

}  // namespace pgmahout::model
