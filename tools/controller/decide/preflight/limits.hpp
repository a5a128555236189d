#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "model/version.hpp"

namespace pgmahout::decide {

/// An operating system that the roles support, by Ansible's name and by the ID in /etc/os-release.
struct SupportedSystem {
  std::string_view distribution;  ///< "Debian"
  std::string_view os_id;         ///< "debian"
  std::string_view versions;      ///< major versions, separated by spaces: "12 13"
  std::string_view older;         ///< versions that need a pgmahout_package built by the user
};

/// A collection that the roles use, with its minimum version and first untested major version.
struct NeededCollection {
  std::string_view name;
  model::Version at_least;
  int below = 0;
};

/// The roles pass their own limits. A unit test checks that their defaults are the same as these.
struct PreflightLimits {
  std::int64_t memory_mb = 900;            ///< preflight_minimum_memory_mb
  std::int64_t free_mb = 1024;             ///< preflight_minimum_free_mb
  std::int64_t clocks_apart_ms = 10'000;   ///< preflight_maximum_time_difference
  bool older_system_fails = false;         ///< known: pgmahout_package names no package of the user
  model::Version ansible_at_least{2, 14};  ///< cluster_facts_ansible_minimum
  model::Version ansible_below{2, 22};     ///< cluster_facts_ansible_below: a warning from here
};

/// Every supported system.
[[nodiscard]] std::span<const SupportedSystem> supported_systems();

/// Every architecture, as uname(1) names it.
[[nodiscard]] std::span<const std::string_view> supported_architectures();

/// Every needed collection.
[[nodiscard]] std::span<const NeededCollection> needed_collections();

/// Debian's package of the library that this Pgpool-II needs (roles/packages/vars/debian.yml).
[[nodiscard]] std::string_view debian_library_of(const model::Version& pgpool);

/// The first number of "12", "22.04" or "9.3".
[[nodiscard]] std::string major_of(const std::string& version);

/// Whether a package version, ignoring its epoch, belongs to the branch, such as "15" or "4.3".
[[nodiscard]] bool is_of_branch(const std::string& version, const std::string& branch);

}  // namespace pgmahout::decide
