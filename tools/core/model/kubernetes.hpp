#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace pgmahout::model {

/// CloudNativePG's pods replicate as this role. The operator cannot make it on a replica.
inline constexpr const char* kReplicaRole = "streaming_replica";

/// The settings for CloudNativePG's manifests, and for the move.
struct Kubernetes {
  std::vector<std::string> networks;  ///< of the pods; if there are any, the nodes admit a replica
  std::string name;
  std::string image;  ///< empty: derived
  int memory_mb = 0;
  int storage_gb = 0;
};

/// The reason of the pauses and fences of a move. Its primary's fence has the operation too.
inline constexpr const char* kMoving = "the cluster moves to Kubernetes";
inline constexpr const char* kMoveOperation = "move";
/// The reason of the primary's fence in the end. The position of the last WAL follows.
inline constexpr std::string_view kMovedAt = "the cluster has moved to Kubernetes at ";

/// The primary reports these facts, and a physical copy of it depends on them.
struct MoveSource {
  std::string version;       ///< "15.8"
  std::string system;        ///< "debian"
  std::string release;       ///< "bookworm"
  std::string architecture;  ///< "x86_64"
  std::int64_t bytes = 0;    ///< of all databases
  bool admits_replica = false;
  int replicas = 0;                            ///< that stream as kReplicaRole, and have caught up
  std::map<std::string, std::int64_t> limits;  ///< a standby needs at least these values
  std::vector<std::string> tablespaces;
  std::vector<std::string> locales;  ///< of the databases, other than C
  std::vector<std::string> extensions;
  std::vector<std::string> altered;  ///< the parameters in postgresql.auto.conf
  std::vector<std::string> inside;   ///< those in a postgresql.conf in the data directory
};

}  // namespace pgmahout::model
