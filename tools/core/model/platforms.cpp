#include "model/platforms.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "model/lower_case.hpp"
#include "model/stack.hpp"

namespace pgmahout::model {

namespace {

// tests/docs compares the tested ones with the records of the suites.
constexpr auto kPlatforms = std::to_array<Platform>({
    {"debian12", "Debian 12", Maturity::tested, "15", "4.3", "1.18", false},
    {"debian13", "Debian 13", Maturity::tested, "17", "4.6", "1.24", true},
    {"debian14", "Debian testing", Maturity::tested, "18", "4.7", "1.26", true},
    {"ubuntu22", "Ubuntu 22.04"},
    {"ubuntu24", "Ubuntu 24.04"},
    {"ubuntu26", "Ubuntu 26.04"},
    {"el8", "EL 8", Maturity::experimental},
    {"el9", "EL 9", Maturity::experimental},
});

// The guesses for an unknown system, the likeliest first.
constexpr std::array<std::string_view, 2> kLikelySystems{"debian13", "debian12"};
constexpr std::string_view kPostgresqlOfPgdg = "17";
constexpr std::string_view kPgpoolOfPgdg = "4.7";
constexpr std::string_view kPgbouncerOfPgdg = "1.26";
constexpr std::string_view kPgpoolWithIpv6 = "4.7";

bool is_enterprise_linux(const std::string& os_id) {
  // By /etc/os-release, then by Ansible.
  constexpr std::array<std::string_view, 7> kNames{"almalinux", "rocky",  "rhel",       "centos",
                                                   "ol",        "redhat", "oraclelinux"};
  return std::ranges::contains(kNames, os_id);
}

bool uses_pgpool(const Combination& combination) {
  return traits_of({.stack = combination.stack}).has_pools;
}

bool has_own_packages(const Platform* platform, const Combination& wish) {
  return platform != nullptr && platform->maturity == Maturity::tested &&
         wish.repository != Repository::pgdg &&
         (wish.postgresql.empty() || wish.postgresql == platform->postgresql) &&
         (uses_pgpool(wish) ? !wish.ipv6 || platform->pgpool >= kPgpoolWithIpv6
                            : platform->has_patroni);
}

}  // namespace

std::span<const Platform> platforms() { return kPlatforms; }

std::string system_id(const std::string& os_id, const std::string& os_version) {
  const std::string name = lower_case(os_id);
  return (is_enterprise_linux(name) ? "el" : name) + os_version.substr(0, os_version.find('.'));
}

const Platform* find_platform(std::string_view id) {
  const auto* found = std::ranges::find(kPlatforms, id, &Platform::id);
  return found == kPlatforms.end() ? nullptr : found;
}

Combination choose_combination(Combination wish) {
  for (const auto likely : kLikelySystems)
    if (wish.system.empty() && has_own_packages(find_platform(likely), wish)) wish.system = likely;
  if (const auto* platform = find_platform(wish.system); has_own_packages(platform, wish)) {
    wish.postgresql = platform->postgresql;
    wish.pgpool = platform->pgpool;
    wish.pgbouncer = platform->pgbouncer;
    return wish;
  }
  wish.repository = Repository::pgdg;
  if (wish.postgresql.empty()) wish.postgresql = kPostgresqlOfPgdg;
  wish.pgpool = kPgpoolOfPgdg;
  wish.pgbouncer = kPgbouncerOfPgdg;
  return wish;
}

std::string caution_about(const Combination& combination) {
  const auto* platform = find_platform(combination.system);
  if (platform != nullptr && platform->maturity == Maturity::experimental)
    return fmt::format("{} is experimental: pgmahout has never run there", platform->name);
  const bool has_pgpool = uses_pgpool(combination);
  if (has_own_packages(platform, combination) &&
      (!has_pgpool || combination.pgpool == platform->pgpool))
    return {};
  std::string where = platform == nullptr ? "" : fmt::format(" on {}", platform->name);
  if (combination.system == kMixedSystems) where = " on nodes with different systems";
  return fmt::format("PostgreSQL {} with {}{}{} is untested", combination.postgresql,
                     has_pgpool ? "Pgpool-II " + combination.pgpool : "Patroni",
                     combination.repository == Repository::pgdg ? " from pgdg" : "", where);
}

}  // namespace pgmahout::model
