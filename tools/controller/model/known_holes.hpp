#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/cluster.hpp"
#include "model/version.hpp"

namespace pgmahout::model {

/// The programs whose security holes are tracked.
enum class Program : std::uint8_t {
  postgresql,
  pgpool,
  pgbouncer,
  haproxy,
  patroni,
  etcd,
  pgbackrest
};

/// Who can use a hole, as we configure the program.
enum class Exposure : std::uint8_t { clients, nodes, nobody };

/// A published security hole, or several that the same releases repair.
struct KnownHole {
  Program program = Program::postgresql;
  std::string_view published;               ///< the day, as "2026-09-29"
  std::span<const std::string_view> names;  ///< by which a package's changelog names them
  std::string_view harm;                    ///< what an attacker can do
  std::string_view limit;                   ///< what keeps the harm small until it is repaired
  std::span<const Version> repaired;        ///< the first release of each series without it
  Version since = {};                       ///< the first release with it
  Exposure exposure = Exposure::clients;
  bool crosses_roles = false;  ///< a client with one login gets the rights of others
};

struct OpenHole {
  std::string text;
  Exposure exposure = Exposure::clients;
  bool crosses_roles = false;
};

/// The table, which known_holes.cpp holds together with its sources.
[[nodiscard]] std::span<const KnownHole> known_holes();

/// "15.20-0+deb12u1", "1:4.3.5", "18.6 (Debian 18.6-1)": the numbers in front, without the epoch.
[[nodiscard]] Version leading_version(std::string_view text);

/// Each hole that is open in that version. Distributions fix a package without
/// changing the version, so a hole counts as closed if the changelog has all its names.
[[nodiscard]] std::vector<OpenHole> open_holes(Program program, std::string_view version,
                                               const std::vector<std::string>& in_changelog);

/// A Pgpool-II without clients is exposed to the nodes only, and one role has no other to act as.
[[nodiscard]] Exposure exposure_in(const Cluster& cluster, Program program, const OpenHole& hole);

/// A warning if the table is old on that day (days since 1970); else empty.
[[nodiscard]] std::string age_of_holes(std::int64_t today);

}  // namespace pgmahout::model
