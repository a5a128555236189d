#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "controller/model/machine_facts.hpp"
#include "model/cluster.hpp"
#include "model/control_data.hpp"
#include "model/primary_record.hpp"
#include "model/stack.hpp"

// The roles probe the nodes, and send these results to the command, which decides.

namespace pgmahout::model {

/// A running server's answer to the roles' probe.
struct ProbedServer {
  bool in_recovery = false;
  Timeline timeline;                   ///< that it writes; on a standby, of its last checkpoint
  std::vector<std::string> streaming;  ///< the nodes that stream from it
};

/// The cluster description that an earlier run left on a node.
struct DeployedCluster {
  std::string name;
  Stack stack = Stack::pgpool;
  std::optional<Patroni> patroni;  ///< its ports, with that stack
  std::vector<ServicePort> manager_ports;
  std::map<std::string, int> ids;       ///< of its nodes, by name
  std::vector<std::string> bystanders;  ///< the nodes that confirm no commits
};

/// One node as the roles' probe saw it.
struct ProbedNode {
  std::string name;
  std::vector<std::string> obstacles;  ///< what a run must not take over, each with a remedy
  bool adopting = false;               ///< its server is not managed by pgmahout yet
  bool converting = false;             ///< a change of stack has begun there and not ended
  DataState data = DataState::none;
  std::optional<ControlData> control;  ///< only identifier, checkpoint timeline and was_standby
  bool standby_signal = false;
  bool is_fresh_copy = false;
  std::optional<PrimaryRecord> record;
  std::string fence;                   ///< why it is fenced; empty: it is not
  std::optional<ProbedServer> server;  ///< none: no server answered
  std::string server_error;            ///< why a running server did not answer
  std::optional<DeployedCluster> deployed;
};

/// One run of the playbooks: the inventory's cluster, and the nodes as the run finds them.
struct SiteRun {
  Cluster cluster;
  std::vector<ProbedNode> nodes;   ///< in the inventory's order
  std::map<std::string, int> ids;  ///< that the inventory gives the nodes
  std::string initial_primary;
  std::string leaving;      ///< the node being removed; empty: none
  bool converting = false;  ///< the run may change the stack
};

/// A parameter that takes effect when the server restarts.
struct PendingParameter {
  std::string name;
  std::int64_t live = 0;
  std::int64_t file = 0;  ///< 0 if it was removed from the file, or is no number
};

struct PendingRestart {
  std::string node;
  std::vector<PendingParameter> parameters;
};

}  // namespace pgmahout::model
