#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "model/cluster.hpp"

namespace pgmahout::model {

enum class Maturity : std::uint8_t {
  tested,  ///< a suite builds a cluster from the system's own packages
  untested,
  experimental,  ///< its packages and paths have only been read
};

/// A system that nodes can run.
struct Platform {
  std::string_view id;    ///< as --system takes it: "debian13"
  std::string_view name;  ///< in messages
  Maturity maturity = Maturity::untested;
  std::string_view postgresql;  ///< of the system's own packages, if they are tested
  std::string_view pgpool;
  std::string_view pgbouncer;
  bool has_patroni = false;  ///< of a version that works
};

/// The system of nodes that do not all run the same one.
inline constexpr std::string_view kMixedSystems = "mixed";

[[nodiscard]] std::span<const Platform> platforms();

/// The id of a system, from ID and VERSION_ID of /etc/os-release. It may be none of platforms().
[[nodiscard]] std::string system_id(const std::string& os_id, const std::string& os_version);

/// Null if the id is unknown.
[[nodiscard]] const Platform* find_platform(std::string_view id);

/// The system, package source and versions of a cluster.
struct Combination {
  std::string system;  ///< an id; empty: not known
  Stack stack = Stack::pgpool;
  Repository repository = Repository::distribution;
  std::string postgresql;  ///< major version
  std::string pgpool;      ///< branch
  bool ipv6 = false;
  std::string pgbouncer;  ///< branch
};

/// Completes a wish, whose system and PostgreSQL may be empty. The result is a tested combination
/// if the wish allows one, and takes the packages of the PostgreSQL project otherwise.
[[nodiscard]] Combination choose_combination(Combination wish);

/// A sentence that calls the combination untested or experimental; empty if it is tested.
[[nodiscard]] std::string caution_about(const Combination& combination);

}  // namespace pgmahout::model
