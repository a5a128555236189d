#include "controller/decide/preflight/limits.hpp"

namespace pgmahout::decide {

namespace {

constexpr std::array<SupportedSystem, 7> kSystems{{{"Debian", "debian", "12 13 14", "11"},
                                                   {"Ubuntu", "ubuntu", "22 24 26", ""},
                                                   {"AlmaLinux", "almalinux", "9", "8"},
                                                   {"Rocky", "rocky", "9", "8"},
                                                   {"RedHat", "rhel", "9", "8"},
                                                   {"CentOS", "centos", "9", "8"},
                                                   {"OracleLinux", "ol", "9", "8"}}};

constexpr std::array<std::string_view, 2> kArchitectures{"x86_64", "aarch64"};

constexpr std::array<NeededCollection, 3> kCollections{{{"ansible.posix", {1, 5, 4}, 3},
                                                        {"community.general", {6, 6, 2}, 14},
                                                        {"community.postgresql", {2, 4, 2}, 5}}};

}  // namespace

std::span<const SupportedSystem> supported_systems() { return kSystems; }

std::span<const std::string_view> supported_architectures() { return kArchitectures; }

std::span<const NeededCollection> needed_collections() { return kCollections; }

std::string_view debian_library_of(const model::Version& pgpool) {
  if (pgpool.major_number == 4 && pgpool.minor_number < 2) return "libpgpool0";
  if (pgpool.major_number == 4 && pgpool.minor_number < 7) return "libpgpool2";
  return "libpgpoolpcp3";
}

std::string major_of(const std::string& version) { return version.substr(0, version.find('.')); }

bool is_of_branch(const std::string& version, const std::string& branch) {
  const auto colon = version.find(':');
  const std::string plain = colon == std::string::npos ? version : version.substr(colon + 1);
  if (!plain.starts_with(branch)) return false;
  return plain.size() == branch.size() || plain[branch.size()] < '0' || plain[branch.size()] > '9';
}

}  // namespace pgmahout::decide
