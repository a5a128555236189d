#include "node/act/sites/follower_view.hpp"

#include "model/fence_record.hpp"

namespace pgmahout::act::sites {

namespace {

// The follower has no slot, so it cannot fill the other site's disk. It has no key to its agents.
model::Cluster with_other_primary(const Context& base, const std::string& primary) {
  auto cluster = base.cluster;
  auto self = base.self;
  self.id = 0;
  self.name = std::string(model::kFollowersPrefix) + self.address;
  self.slot_name.clear();
  cluster.nodes = {self, {.name = primary, .id = 1, .address = primary, .ssh_port = 0}};
  cluster.stack = model::Stack::pgpool;  // no manager runs this server
  cluster.rejoin = model::Rejoin::clone;
  cluster.postgresql.replication_user = model::kReplicaRole;
  cluster.postgresql.logical_slots = false;
  return cluster;
}

model::Layout with_follower_unit(model::Layout layout) {
  layout.postgresql_service = model::kFollowerService;
  return layout;
}

}  // namespace

FollowerView::FollowerView(const Context& base, const std::string& primary)
    : cluster_(with_other_primary(base, primary)),
      layout_(with_follower_unit(base.layout)),
      server_(base.shell, {.node = base.self.name,
                           .data_directory = cluster_.postgresql.data_directory,
                           .socket = layout_.postgresql_socket,
                           .binaries = layout_.postgresql_bin,
                           .systemctl = layout_.systemctl_command,
                           .unit = layout_.postgresql_service}),
      records_(base.store),
      context_(with_parts(base, {cluster_, layout_, server_, records_, &cluster_.nodes.front()})) {}

std::string FollowerView::Records::own(const std::string& name) {
  return name == model::kFenceRecord ? model::kFollowerFenceRecord : name;
}

}  // namespace pgmahout::act::sites
