#pragma once

#include <map>
#include <string>
#include <vector>

#include "model/cluster.hpp"
#include "model/layout.hpp"

namespace pgmahout::model {

/// sysctl names: the number of TCP retransmissions, and the groups that may send ICMP echo
/// requests.
constexpr const char* kTcpRetries = "net.ipv4.tcp_retries2";
constexpr const char* kPingGroups = "net.ipv4.ping_group_range";
/// TCP keepalive: idle seconds before the first probe, seconds between probes, and unanswered
/// probes before the kernel gives up.
constexpr const char* kKeepaliveTime = "net.ipv4.tcp_keepalive_time";
constexpr const char* kKeepaliveInterval = "net.ipv4.tcp_keepalive_intvl";
constexpr const char* kKeepaliveProbes = "net.ipv4.tcp_keepalive_probes";

/// A file as it ought to be on a node.
struct ExpectedFile {
  std::string path;
  std::string owner;
  std::string group;
  std::string mode;    ///< "0640"
  std::string sha256;  ///< of the rendered content, hexadecimal; empty: cannot be known now
  bool secret = false;
};

/// The state that one node's rendered files define.
struct NodeExpectation {
  Layout layout;
  std::vector<ExpectedFile> files;
  Parameters postgresql;  ///< of postgresql.conf, unquoted
  Parameters pgpool;      ///< of pgpool.conf, unquoted
  Parameters kernel;      ///< of the file of sysctl.d
};

/// What verify compares the live cluster with, by node name.
struct Expectation {
  std::string version;  ///< of pgmahout itself
  std::map<std::string, NodeExpectation> nodes;
  /// The required time between the stop of an isolated primary and the promotion of a standby.
  std::int64_t fence_margin_ms = 0;
};

}  // namespace pgmahout::model
