#pragma once

#include <optional>

#include "node/act/context.hpp"
#include "node/ports/backups.hpp"

// Backups outlive an upgrade, and only the major version that made them can replay them.
namespace pgmahout::act {

/// Keeps that postgresql.conf for restores of the context's version.
[[nodiscard]] model::Result<void> keep_configuration(const Context& context,
                                                     const std::string& file);

/// The node as a private server on some cluster's backups needs it.
class VersionOfBackups {
 public:
  /// `cluster`: none for the node's own. Kind refused: its version is not installed here.
  [[nodiscard]] static model::Result<VersionOfBackups> find(
      const Context& context, ports::Backups& backups,
      const std::optional<model::SystemIdentifier>& cluster);

  /// It must not outlive this object.
  [[nodiscard]] Context context(const Context& own) const;

 private:
  model::Cluster cluster_;
  model::Layout layout_;
};

}  // namespace pgmahout::act
