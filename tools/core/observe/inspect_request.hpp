#pragma once

#include <cstdint>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "model/inspection.hpp"
#include "model/layout.hpp"

namespace pgmahout::observe {

/// One login that the node's agent is to try.
struct LoginRequest {
  model::LoginKind kind = model::LoginKind::vip;
  std::string user;
  std::string target;  ///< address
  std::uint16_t port = 0;
  model::Secret password;
};

/// The controller's request to inspect one node. It holds everything that the agent needs, so the
/// answer does not depend on the node's own files, which may be wrong.
struct InspectRequest {
  std::string node;
  std::string address;
  model::OsFamily os_family = model::OsFamily::debian;
  int postgresql_major = 0;
  std::string instance = "main";
  std::uint16_t postgresql_port = 0;
  std::uint16_t pgpool_port = 0;
  std::uint16_t pcp_port = 0;
  std::uint16_t heartbeat_port = 0;
  std::string superuser;
  std::string pgpool_user;
  model::Secret pgpool_password;
  double listen_seconds = 0;           ///< how long to listen for heartbeats
  std::int64_t enough_heartbeats = 1;  ///< with fewer, the agent listens a second time
  std::vector<std::string> files;      ///< absolute paths
  std::vector<std::string> kernel;     ///< sysctl's names
  std::vector<LoginRequest> logins;
  std::string authorities_file;            ///< as in SqlTarget
  std::vector<std::uint16_t> proxy_ports;  ///< HAProxy's client ports
  std::uint16_t pooler_port = 0;           ///< among them
  model::Secret pooler_password;
  model::Stack stack = model::Stack::pgpool;
};

/// Contains the passwords to test, so pass it only on the agent's standard input.
[[nodiscard]] nlohmann::json request_to_json(const InspectRequest& request);

/// Reads what request_to_json() wrote; kind invalid when a field is missing or of another type.
[[nodiscard]] model::Result<InspectRequest> request_from_json(const nlohmann::json& document);

/// A cluster of one node, with the versions and the stack of the request.
[[nodiscard]] model::Cluster outline_of(const InspectRequest& request);

/// The paths and unit names on the inspected node.
[[nodiscard]] model::Layout layout_for(const InspectRequest& request);

}  // namespace pgmahout::observe
