#include "access.hpp"

#include <unistd.h>

#include <filesystem>
#include <iostream>

#include "controller/agent/ask_agents.hpp"
#include "controller/ports/local/become.hpp"
#include "inventory_options.hpp"
#include "model/deployed.hpp"
#include "model/repositories.hpp"
#include "observe/load_description.hpp"
#include "ports/agent/client.hpp"
#include "ports/agent/lease_order.hpp"
#include "ports/local/network_devices.hpp"

namespace pgmahout::cli {

namespace {

constexpr const char* kDescription = "/etc/pgmahout/cluster.json";

const model::Node* find_self(const model::Cluster& cluster) {
  ports::local::NetworkDevices devices;
  for (const auto& node : cluster.nodes)
    if (!devices.device_with(node.address).empty()) return &node;
  return nullptr;
}

}  // namespace

void add_access(CLI::App& command, AccessOptions& options) {
  add_inventory_options(command, options.load,
                        "Inventory file or directory (default: the cluster of this node)");
}

void add_repository_option(CLI::App& command, AccessOptions& options) {
  command.add_flag("--second", options.with_second_repository, "Use the second backup repository");
}

std::expected<std::unique_ptr<Access>, model::Errors> Access::open(const AccessOptions& options) {
  std::unique_ptr<Access> access(new Access());
  if (options.load.inventory.empty()) {
    if (const auto opened = access->open_here(); !opened)
      return std::unexpected(model::Errors{opened.error()});
  } else {
    auto loaded = load_reachable(options.load);
    if (!loaded) return std::unexpected(std::move(loaded.error()));
    access->cluster_ = std::move(loaded->cluster);
  }
  if (!options.with_second_repository) return access;
  access->cluster_ = model::with_second_repository(std::move(access->cluster_));
  if (access->cluster_.backup.wanted()) return access;
  return std::unexpected(
      model::Errors{{.kind = model::ErrorKind::usage,
                     .what = "the cluster has no second repository",
                     .hint = "omit --second, or set pgmahout_second_backup_target"}});
}

// The agents of the other nodes accept only the user postgres, with that user's key.
model::Result<void> Access::open_here() {
  if (std::error_code failure; !std::filesystem::exists(kDescription, failure) && !failure)
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::usage,
        .what = std::string("this machine is not a cluster node: it has no ") + kDescription,
        .hint = "name the inventory with -i"});
  if (const auto done = ports::local::become("postgres"); !done) return done;
  auto cluster = observe::load_description(kDescription);
  if (cluster) ports::slow_clocks_down(cluster->slowness);
  if (!cluster) return std::unexpected(cluster.error());
  cluster_ = std::move(*cluster);
  self_ = find_self(cluster_);
  here_ = true;
  return {};
}

model::Reports Access::poll(std::stop_token stop, ports::Duration patience) {
  const auto begun = clock_.now();
  auto reports = agent::ask_status(reach(), runner_, cluster_,
                                   ports::Deadline(clock_, patience, std::move(stop)));
  std::call_once(settled_, [&] {
    for (const auto& sentence : model::take_deployed_settings(cluster_, reports))
      std::cerr << "pgmahout: " << sentence << "\n";
  });
  const std::scoped_lock lock(poll_mutex_);
  polled_ = begun;
  answered_.clear();
  for (const auto& report : reports.nodes) answered_.push_back(report.has_value());
  return reports;
}

model::Result<model::ChangeResult> Access::alone(
    const std::string& purpose, const std::stop_token& stop,
    const std::function<model::Result<model::ChangeResult>()>& make) {
  agent::LeaseWish wish{.owner = std::to_string(getpid()) + " " + ports::timestamp(clock_),
                        .purpose = "pgmahout " + purpose,
                        .looked = polled_,
                        .ask = [&](const model::Node& node, const agent::LeaseRequest& request,
                                   const ports::Deadline& deadline) {
                          return agent::call(reach(), node, to_wire(request), deadline);
                        }};
  for (const auto& node : cluster_.nodes)
    if (answered_.empty() || answered_.at(static_cast<std::size_t>(node.id)))
      wish.nodes.push_back(&node);
  model::Result<model::ChangeResult> result;
  const auto taken =
      agent::with_lease(wish, runner_, ports::Deadline(clock_, std::chrono::minutes{1}, stop),
                        [&] { result = make(); });
  if (!taken) return std::unexpected(taken.error());
  return result;
}

agent::Reach Access::reach() {
  if (!here_) return agent::from_controller(shell_, cluster_);
  const auto layout =
      model::layout_of(cluster_, self_ != nullptr ? *self_ : cluster_.nodes.front());
  const auto target_of = [this, layout](const model::Node& node) {
    if (&node == self_) return ports::Target{.node = node.name, .ssh = {}};
    return agent::peer_target(layout, node);
  };
  return {.shell = shell_,
          .target_of = target_of,
          .argv = {layout.libexec + "/node"},
          .with_second_repository = cluster_.backup.is_second};
}

}  // namespace pgmahout::cli
