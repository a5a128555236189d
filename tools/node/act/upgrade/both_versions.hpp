#pragma once

#include <map>
#include <memory>
#include <string>

#include "node/act/upgrade/upgrade_record.hpp"
#include "node/ports/local/systemd_server.hpp"

// During an upgrade a node has two major versions. One serves, with the usual port, unit and files.
// The other may run beside it: on a port of its own, closed to clients, and unknown to the manager.
namespace pgmahout::act::upgrade {

/// The role upgrade keeps the files that differ between the versions below this, as MAJOR/PATH.
inline constexpr const char* kKeptFiles = "/etc/pgmahout/upgrade";

/// Where that version's copy of a rendered file is kept.
[[nodiscard]] std::string kept_file(int major, const std::string& path);

/// Whether this node has the files of both versions.
[[nodiscard]] bool has_both_versions(const Context& context, const Record& record);

/// Runs the script of the role upgrade as root.
[[nodiscard]] Done run_files_script(const Context& context, const std::vector<std::string>& words);

/// Stops that unit as root.
[[nodiscard]] Done stop_unit(const Context& context, const std::string& unit);

/// The directory with the socket and the files of a server that runs beside.
[[nodiscard]] std::string home_of(const Context& context);

[[nodiscard]] inline int major_of(const Context& context) {
  return context.cluster.postgresql.version.major_number;
}

/// Gives contexts for either version in either place, whichever the node's own description names.
class BothVersions {
 public:
  [[nodiscard]] static model::Result<BothVersions> open(const Context& base, const Record& record);

  /// They have the deadline of `base`, and must not outlive this object.
  [[nodiscard]] Context serving(int major) const { return context_of(*serving_.at(major)); }
  [[nodiscard]] Context beside(int major) const { return context_of(*beside_.at(major)); }
  /// The old version beside, on the copy of its data.
  [[nodiscard]] Context old_copy() const { return context_of(*old_copy_); }
  /// The new version on scratch data, with a socket of its own.
  [[nodiscard]] Context trial() const { return context_of(*trial_); }

 private:
  struct Instance {
    Instance(const Context& base, model::Cluster described, model::Layout paths, bool is_beside);

    model::Cluster cluster;
    model::Layout layout;
    ports::local::SystemdServer server;
    ports::FileStore store;
  };

  explicit BothVersions(const Context& base) : base_(base) {}
  [[nodiscard]] Context context_of(Instance& instance) const;

  Context base_;
  std::map<int, std::unique_ptr<Instance>> serving_;
  std::map<int, std::unique_ptr<Instance>> beside_;
  std::unique_ptr<Instance> old_copy_;
  std::unique_ptr<Instance> trial_;
};

}  // namespace pgmahout::act::upgrade
