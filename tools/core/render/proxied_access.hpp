#pragma once

#include <string>
#include <vector>

#include "render/access_list.hpp"

// A proxy hides its client's address from PostgreSQL, and a pool also whether the client encrypts.
// These lists admit nobody whom the server would refuse at its own port. Programs on the nodes
// count as clients of the client networks.

namespace pgmahout::render {

/// How the clients of HAProxy are judged.
struct ProxiedAccess {
  /// For pg_hba.conf, from HAProxy's address: what holds in all parts of the client networks.
  AccessList rules;
  std::vector<AccessField> admitted;  ///< the parts from which somebody may log in
  std::vector<AccessField> refused;   ///< the others, which HAProxy turns away
};

/// `server` has the rules for clients at the server's own port.
[[nodiscard]] ProxiedAccess behind_proxy(const model::Cluster& cluster, const AccessList& server);

/// The rules of PgBouncer for clients other than the nodes.
[[nodiscard]] model::Result<AccessList> at_pooler(const model::Cluster& cluster,
                                                  const AccessList& server);

/// The same of Pgpool-II.
[[nodiscard]] model::Result<AccessList> at_pgpool(const model::Cluster& cluster,
                                                  const AccessList& server);

/// Such rules for the pool's file. A pool refuses whom no rule names.
[[nodiscard]] HbaBlock clients_of_pool(AccessList list);

/// A sentence for each group of clients that a port refuses because it cannot apply a rule.
[[nodiscard]] std::vector<std::string> shut_out_clients(const model::Cluster& cluster);

}  // namespace pgmahout::render
