#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "model/cluster.hpp"
#include "model/error.hpp"

// The builders of CloudNativePG's objects, and what they share.
namespace pgmahout::render::cnpg {

using Object = nlohmann::ordered_json;

/// The running primary, of which the manifests make a replica.
struct Origin {
  std::string address;
  model::MoveSource source;
};

/// The cluster that manifests are rendered for.
struct Subject {
  const model::Cluster& cluster;
  std::optional<Origin> origin;

  /// The name of one of the cluster's objects: "shop-backups".
  [[nodiscard]] std::string name(const std::string& part) const {
    return cluster.kubernetes.name + "-" + part;
  }
  /// The same for a role or database, whose name may be any text.
  [[nodiscard]] std::string name(const std::string& kind, const std::string& text) const;
  [[nodiscard]] bool has_object_store() const;
  /// Those from which clients may log in; empty: all.
  [[nodiscard]] std::vector<std::string> admitted_networks() const;
  /// The name of that role in a cluster that begins empty; empty: it has no such role.
  [[nodiscard]] std::string role_in_pods(const std::string& role) const;
};

/// This library and its parameters stay behind, as the logical slots do.
inline constexpr const char* kSlotLibrary = "pg_failover_slots";
[[nodiscard]] bool is_of_slot_library(const std::string& parameter);

inline constexpr const char* kBackupPlugin = "barman-cloud.cloudnative-pg.io";

/// An object of the operator's own group.
[[nodiscard]] Object object_of(const std::string& kind, const std::string& name, Object spec);

/// Errors of kind invalid: an unknown parameter, or an access rule that cannot be written.
[[nodiscard]] model::Result<Object> cluster_object(const Subject& subject);

/// Lists the parts of the inventory that the manifests lack, a line each.
[[nodiscard]] std::vector<std::string> left_out(const Subject& subject);

}  // namespace pgmahout::render::cnpg
