#pragma once

#include "controller/model/connected_clients.hpp"
#include "model/cluster.hpp"
#include "render/pg_hba.hpp"
#include "render/proxied_access.hpp"

namespace pgmahout::render {

/// Applies a cluster's rendered access rules to a client.
class Admission {
 public:
  explicit Admission(model::Cluster cluster);

  [[nodiscard]] std::uint16_t port_of(const model::ConnectedClient& client) const;

  /// The method that admits the client, with "password" for every kind of one; empty: the rules
  /// refuse it. A rule that only a server can evaluate may admit the client, and never refuses it.
  [[nodiscard]] std::string method_for(const model::ConnectedClient& client,
                                       const std::vector<std::string>& groups) const;

  [[nodiscard]] const model::Cluster& cluster() const { return cluster_; }

 private:
  model::Cluster cluster_;
  std::vector<HbaLine> server_;
  std::vector<HbaLine> pooler_;
  std::vector<HbaLine> pgpool_;
  ProxiedAccess proxy_;
};

}  // namespace pgmahout::render
