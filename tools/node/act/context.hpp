#pragma once

#include <spdlog/logger.h>

#include <functional>
#include <memory>
#include <vector>

#include "model/cluster.hpp"
#include "model/layout.hpp"
#include "node/ports/http.hpp"
#include "node/ports/kept_wal.hpp"
#include "node/ports/local_pgpool.hpp"
#include "node/ports/local_server.hpp"
#include "node/ports/store.hpp"
#include "node/ports/watchdog.hpp"
#include "ports/addresses.hpp"
#include "ports/shell.hpp"
#include "ports/sql.hpp"
#include "ports/task_runner.hpp"

namespace pgmahout::act {

struct Manager;

/// Receives progress messages, one sentence each.
using OnStep = std::function<void(const std::string&)>;

/// Makes a shell that shares no connection with another.
using NewShell = std::function<std::unique_ptr<ports::Shell>()>;

/// Everything an operation on a node needs: the cluster, the local node, the ports for I/O, and the
/// deadline. The referenced objects must outlive it.
struct Context {
  const model::Cluster& cluster;
  const model::Node& self;
  const model::Layout& layout;  ///< of self
  ports::Shell& shell;
  ports::Sql& sql;
  ports::LocalServer& server;
  ports::LocalPgpool& pgpool;
  ports::Watchdog& watchdog;
  ports::Addresses& addresses;
  ports::Store& store;
  ports::TaskRunner& runner;
  const Manager& manager;
  ports::Deadline deadline;
  spdlog::logger& log;
  /// Called as soon as the cluster has a primary again. The process waiting for this tool may then
  /// continue while the remaining work is finished.
  std::function<void()> on_primary = [] {};
  ports::Http* http = nullptr;         ///< may be null without Patroni and HAProxy
  ports::KeptWal* kept_wal = nullptr;  ///< may be null where no witness receives WAL
};

/// A copy of the context whose deadline is at most `cap` from now.
[[nodiscard]] Context within(const Context& context, ports::Duration cap);

/// A copy of the context with that much time from now, even if the caller's time is up or it asks
/// to stop. For work that must not end halfway, and for cleaning up.
[[nodiscard]] Context uninterrupted(const Context& context, ports::Duration time);

/// A copy of the context that uses another SQL port. `sql` must outlive it.
[[nodiscard]] Context with_sql_port(const Context& context, ports::Sql& sql);

/// A copy of the context with other settings of the same nodes. `cluster` must outlive it.
[[nodiscard]] Context with_cluster(const Context& context, const model::Cluster& cluster);

/// These parts of a context differ between two servers of one node.
struct ServerParts {
  const model::Cluster& cluster;
  const model::Layout& layout;
  ports::LocalServer& server;
  ports::Store& store;
  const model::Node* self = nullptr;  ///< null: the same
};

/// A copy of the context for another server. The parts must outlive it.
[[nodiscard]] Context with_parts(const Context& context, const ServerParts& parts);

/// The node's PostgreSQL over the network, as the nodes' role with the password from ~/.pgpass. The
/// inventory's superuser stands in while that role is missing or broken.
[[nodiscard]] ports::SqlTarget superuser_at(const Context& context, const model::Node& node);

/// This node's PostgreSQL over its Unix-domain socket, as the same roles. Loopback stands in for a
/// socket that somebody has removed.
[[nodiscard]] ports::SqlTarget local_superuser(const Context& context);

/// One statement over that socket, within the context's deadline.
[[nodiscard]] model::Result<ports::Rows> ask_own_server(const Context& context,
                                                        const ports::Query& query);

/// The node's PostgreSQL over the network, as another program logs in with that role.
[[nodiscard]] ports::SqlTarget role_at(const Context& context, const model::Node& node,
                                       const std::string& role);

/// The user and database with which the server accepts that target now. PostgreSQL's own programs
/// try only one of each.
[[nodiscard]] ports::SqlTarget as_accepted(const Context& context, ports::SqlTarget target);

/// The node's agent, over SSH with the key that is restricted to it.
[[nodiscard]] ports::Target agent_of(const Context& context, const model::Node& node);

/// Runs a program on this node. An exit status other than 0 is an error.
[[nodiscard]] model::Result<ports::ShellResult> run_program(const Context& context,
                                                            const ports::Command& command);

/// Every node but this one.
[[nodiscard]] std::vector<const model::Node*> peers(const Context& context);

/// Every node but this one that runs a server.
[[nodiscard]] std::vector<const model::Node*> peers_with_server(const Context& context);

/// The passfile of the OS user postgres.
[[nodiscard]] std::string passfile(const Context& context);

/// The CA file for verifying the other nodes' servers; empty: servers are not verified.
[[nodiscard]] std::string authorities_file(const Context& context);

}  // namespace pgmahout::act
