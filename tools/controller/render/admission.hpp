#pragma once

#include "controller/model/connected_clients.hpp"
#include "model/cluster.hpp"
#include "render/pg_hba.hpp"
#include "render/proxied_access.hpp"

namespace pgmahout::render {

/// What the rendered access rules of a cluster say to a client.
class Admission {
 public:
  explicit Admission(model::Cluster cluster);

  [[nodiscard]] std::uint16_t port_of(const model::ConnectedClient& client) const;

  /// What it must show, with "password" for every kind of one; empty: it is refused. A rule that
  /// only a server can evaluate is taken to admit it, and not to refuse it.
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
