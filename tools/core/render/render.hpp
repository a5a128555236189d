#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/cluster.hpp"
#include "model/error.hpp"
#include "model/layout.hpp"

namespace pgmahout::render {

/// When in a deployment the file is put in place: `system` before anything is installed, `node`
/// before any server is configured, `recovery` once the data directory exists.
enum class Stage : std::uint8_t {
  system,
  node,
  postgresql,
  pgpool,
  recovery,
  proxy,
  backup,
  monitoring,
  etcd,
  pooler
};

/// What must happen on the node after the file has changed.
enum class OnChange : std::uint8_t {
  none,
  reload_postgresql,
  reload_pgpool,
  restart_pgpool,
  daemon_reload,
  restart_guard,  ///< both of our services, after a daemon-reload
  load_network,   ///< the kernel's parameters
  reload_proxy,
  prepare_backups,  ///< check that the repository is reachable
  restart_monitoring,
  reload_monitoring,  ///< Prometheus and Alertmanager read their configuration again
  restart_etcd,
  reload_pooler,
  restart_pooler,
};

/// "system", "node", "postgresql", ...
[[nodiscard]] std::string_view to_string(Stage stage);
/// "none", "reload_postgresql", ...
[[nodiscard]] std::string_view to_string(OnChange on_change);

/// One file for one node.
struct RenderedFile {
  Stage stage = Stage::node;
  std::string destination;  ///< absolute path on the node
  std::string owner = "root";
  std::string group = "root";
  std::string mode = "0644";  ///< four octal digits
  std::string content;
  bool secret = false;  ///< the content must not be shown
  OnChange on_change = OnChange::none;
  /// A command with %s for the file, to check it before it is put in place; empty: none.
  std::string validate;
  model::Parameters parameters;  ///< of postgresql.conf and pgpool.conf, names in lower case

  bool operator==(const RenderedFile&) const = default;
};

/// All files of one node, in the order of their stages. Pure: the same cluster gives the same
/// bytes. Errors of kind invalid: an unknown or owned setting, a value that its file cannot
/// represent, an unknown network device for the VIP.
[[nodiscard]] model::Result<std::vector<RenderedFile>> render_host(const model::Cluster& cluster,
                                                                   const model::Node& node);

/// The same with other paths than those of the packages.
[[nodiscard]] model::Result<std::vector<RenderedFile>> render_host(const model::Cluster& cluster,
                                                                   const model::Node& node,
                                                                   const model::Layout& layout);

/// The host that keeps the backups, and its files.
struct BackupHostFiles {
  std::string host;  ///< as the nodes address it
  std::uint16_t port = 0;
  std::string user;
  std::string directory;  ///< of this cluster's backups
  std::string etc;        ///< of these files
  std::vector<RenderedFile> files;
};

/// nullopt if the repository is not on a backup host.
[[nodiscard]] model::Result<std::optional<BackupHostFiles>> render_backup_host(
    const model::Cluster& whole);

/// pgBackRest's options for reading the backups of `original` on another cluster's node. Secret.
/// They name no file, so the node adds its certificate authorities.
[[nodiscard]] model::Result<std::string> render_reading_options(model::Cluster original);

}  // namespace pgmahout::render
