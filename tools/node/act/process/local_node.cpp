#include "node/act/process/local_node.hpp"

#include <optional>

#include "model/repositories.hpp"
#include "model/stack.hpp"
#include "node/act/manager.hpp"
#include "node/observe/config_text.hpp"
#include "observe/load_description.hpp"
#include "ports/files.hpp"

namespace pgmahout::act {

namespace {

std::optional<std::size_t> find_self(const model::Cluster& cluster, const std::string& name) {
  ports::local::NetworkDevices devices;
  for (std::size_t index = 0; index < cluster.nodes.size(); ++index) {
    const auto& node = cluster.nodes[index];
    if (name.empty() ? !devices.device_with(node.address).empty() : node.name == name) return index;
  }
  return std::nullopt;
}

ports::local::ServerPlace place_of(const model::Cluster& cluster, const model::Node& self) {
  const auto layout = model::layout_of(cluster, self);
  return {.node = self.name,
          .data_directory = cluster.postgresql.data_directory,
          .socket = layout.postgresql_socket,
          .binaries = layout.postgresql_bin,
          .systemctl = layout.systemctl_command,
          .unit = layout.postgresql_service,
          .supervised = model::traits_of(cluster).runs_server};
}

}  // namespace

model::Result<ports::local::WatchdogSocket> ConfiguredWatchdog::socket() const {
  const auto text = ports::read_file(layout_.pgpool_conf + "/pgpool.conf");
  if (!text) return std::unexpected(text.error());
  auto configured = observe::parse_config(*text);
  if (!configured) return std::unexpected(configured.error());
  return ports::local::WatchdogSocket((*configured)["wd_ipc_socket_dir"], port_,
                                      model::Secret((*configured)["wd_authkey"]));
}

model::Result<void> ConfiguredWatchdog::report(const ports::LifeReport& report,
                                               const ports::Deadline& deadline) {
  auto watchdog = socket();
  if (!watchdog) return std::unexpected(watchdog.error());
  return watchdog->report(report, deadline);
}

model::Result<model::WatchdogState> ConfiguredWatchdog::state(const ports::Deadline& deadline) {
  auto watchdog = socket();
  if (!watchdog) return std::unexpected(watchdog.error());
  return watchdog->state(deadline);
}

model::Result<LocalNodeOptions> take_options(std::vector<std::string>& arguments) {
  LocalNodeOptions options;
  while (!arguments.empty() && arguments.front().starts_with("--")) {
    const std::string option = arguments.front();
    const bool is_second =
        option == "--repository" && arguments.size() > 1 && arguments[1] == "second";
    if ((option != "--cluster" && option != "--node" && !is_second) || arguments.size() < 2)
      return std::unexpected(model::Error{
          .kind = model::ErrorKind::usage,
          .what = "unknown option or missing value: " + option,
          .hint = "the options are --cluster FILE, --node NAME and --repository second"});
    if (is_second)
      options.with_second_repository = true;
    else
      (option == "--cluster" ? options.description : options.node) = arguments[1];
    arguments.erase(arguments.begin(), arguments.begin() + 2);
  }
  return options;
}

LocalNode::LocalNode(model::Cluster cluster, std::size_t self, spdlog::logger& log)
    : cluster_(std::move(cluster)),
      self_(self),
      layout_(model::layout_of(cluster_, cluster_.nodes.at(self))),
      log_(log),
      server_(shell_, place_of(cluster_, cluster_.nodes.at(self))),
      pgpool_(layout_),
      watchdog_(layout_, cluster_.pgpool.watchdog_port),
      store_(layout_.state),
      http_(layout_.tls + model::kMembersAuthorityFile,
            layout_.tls + model::kMemberCertificateFile),
      kept_wal_(layout_, cluster_.postgresql.data_directory + "/pg_wal") {}

model::Result<std::unique_ptr<LocalNode>> LocalNode::open(const LocalNodeOptions& options,
                                                          spdlog::logger& log) {
  auto cluster = observe::load_description(options.description);
  if (!cluster && cluster.error().hint.empty())
    cluster.error().hint = "run site.yml, which writes it";
  if (!cluster) return std::unexpected(cluster.error());
  ports::slow_clocks_down(cluster->slowness);
  if (options.with_second_repository) *cluster = model::with_second_repository(*cluster);
  const auto self = find_self(*cluster, options.node);
  if (!self)
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::invalid,
        .what = options.node.empty()
                    ? "no address of this machine belongs to a node in " + options.description
                    : "there is no node " + options.node + " in " + options.description,
        .hint = "is the network up, and was site.yml run after the last change of addresses?"});
  return std::unique_ptr<LocalNode>(new LocalNode(std::move(*cluster), *self, log));
}

Context LocalNode::context(const ports::Deadline& deadline) {
  return {.cluster = cluster_,
          .self = cluster_.nodes.at(self_),
          .layout = layout_,
          .shell = shell_,
          .sql = sql_,
          .server = server_,
          .pgpool = pgpool_,
          .watchdog = watchdog_,
          .addresses = addresses_,
          .store = store_,
          .runner = runner_,
          .manager = manager_of(cluster_),
          .deadline = deadline,
          .log = log_,
          .http = &http_,
          .kept_wal = &kept_wal_};
}

}  // namespace pgmahout::act
