#include <algorithm>
#include <array>
#include <iterator>
#include <sstream>
#include <utility>

#include "controller/decide/preflight/preflight_tables.hpp"
#include "controller/model/known_holes.hpp"
#include "model/platforms.hpp"
#include "model/stack.hpp"

namespace pgmahout::decide {

namespace {

using model::Exposure;
using model::Program;

using model::MachineProbe;
using model::Node;
using model::PackageState;
using model::Verdict;

Outcome judge_package_manager(const PreflightSituation& situation) {
  return each_machine(situation, [](const Node& /*node*/, const MachineProbe& probe) {
    Outcome outcome;
    const auto& packages = probe.packages;
    if (packages.manager.empty()) outcome.fail("it has neither apt nor dnf");
    for (const auto& package : packages.half_installed)
      outcome.add(Verdict::warn, package + " is half installed");
    if (!packages.locked_by.empty())
      outcome.add(Verdict::warn, "process " + packages.locked_by + " is installing something");
    return outcome;
  });
}

/// A package, by its name in this package manager, and the required branch.
struct Wanted {
  std::string package;
  std::string branch;
  std::optional<Program> program;    ///< whose security holes are known
  std::vector<std::string> too_old;  ///< within the branch
};

std::vector<Wanted> wanted_for_pgpool(const model::Cluster& cluster, const std::string& manager) {
  const auto major = std::to_string(cluster.postgresql.version.major_number);
  const auto& pgpool = cluster.pgpool.version;
  const auto branch = model::traits_of(cluster).branch;
  if (manager == "dnf")
    return {{"postgresql" + major + "-server", major, Program::postgresql},
            {"pgpool-II-pg" + major, branch, Program::pgpool}};
  // For PostgreSQL 13, Debian ships only the extensions of Pgpool-II 4.1.
  const bool has_choice = cluster.repository == model::Repository::pgdg || major != "13";
  return {{"postgresql-" + major, major, Program::postgresql},
          {"pgpool2", branch, Program::pgpool},
          {std::string(debian_library_of(pgpool)), branch, {}},
          {"postgresql-" + major + "-pgpool2",
           has_choice ? branch : std::to_string(pgpool.major_number),
           {}}};
}

std::vector<Wanted> wanted_for_patroni(const model::Cluster& cluster,
                                       const std::string& /*manager*/) {
  const auto major = std::to_string(cluster.postgresql.version.major_number);
  return {{"postgresql-" + major, major, Program::postgresql},
          {"patroni", model::traits_of(cluster).branch, {}},
          // Learners and the present etcdctl came with 3.4.
          {"etcd-server", "3", {}, {"3.0", "3.1", "3.2", "3.3"}}};
}

std::vector<Wanted> wanted_of(const model::Cluster& cluster, const std::string& manager) {
  constexpr model::PerStack kWanted{wanted_for_pgpool, wanted_for_patroni};
  return kWanted.of(cluster.stack)(cluster, manager);
}

bool will_do(const std::string& version, const Wanted& wanted) {
  const auto is_in = [&](const std::string& branch) { return is_of_branch(version, branch); };
  return is_in(wanted.branch) && std::ranges::none_of(wanted.too_old, is_in);
}

bool is_installed(const PackageState& packages, const Wanted& wanted) {
  const auto found = packages.installed.find(wanted.package);
  return found != packages.installed.end() && will_do(found->second, wanted);
}

std::vector<std::string> available(const PackageState& packages, const Wanted& wanted) {
  const auto found = packages.available.find(wanted.package);
  return found == packages.available.end() ? std::vector<std::string>{} : found->second;
}

// Only a warning if the package may exist after all:
// - reading the sources failed partway
// - the source is pgdg, which site.yml configures, possibly with a mirror that is unknown here
Verdict verdict_on_missing(const model::Cluster& cluster, const PackageState& packages) {
  const bool unsure =
      !packages.source_error.empty() || cluster.repository == model::Repository::pgdg;
  return unsure ? Verdict::warn : Verdict::fail;
}

std::string list_of(std::vector<std::string> versions) {
  std::ranges::sort(versions);
  versions.erase(std::ranges::unique(versions).begin(), versions.end());
  std::string text;
  for (const auto& version : versions) text += (text.empty() ? "" : ", ") + version;
  return text.empty() ? "none" : text;
}

void judge_wanted(const model::Cluster& cluster, const PackageState& packages, const Wanted& wanted,
                  Outcome& outcome) {
  if (is_installed(packages, wanted)) return;
  const auto versions = available(packages, wanted);
  if (std::ranges::any_of(versions,
                          [&](const std::string& version) { return will_do(version, wanted); }))
    return;
  const std::string newer =
      wanted.too_old.empty() ? "" : ", newer than " + wanted.too_old.back() + ",";
  outcome.add(verdict_on_missing(cluster, packages), wanted.package + " " + wanted.branch + newer +
                                                         " is wanted; its sources have " +
                                                         list_of(versions));
}

Outcome judge_package_source(const PreflightSituation& situation) {
  return each_machine(situation, [&](const Node& /*node*/, const MachineProbe& probe) {
    Outcome outcome;
    const auto& packages = probe.packages;
    if (packages.manager.empty()) {
      outcome.add(Verdict::skipped, "it has neither apt nor dnf");
      return outcome;
    }
    for (const Wanted& wanted : wanted_of(situation.cluster, packages.manager))
      judge_wanted(situation.cluster, packages, wanted, outcome);
    if (outcome.verdict != Verdict::ok && !packages.source_error.empty())
      outcome.add(Verdict::warn, packages.source_error);
    return outcome;
  });
}

std::vector<std::string> repaired_names(const PackageState& packages) {
  std::istringstream stream(packages.repaired);
  return {std::istream_iterator<std::string>(stream), {}};
}

// The version that is installed, or the one that site.yml would install.
std::string version_of(const PackageState& packages, const Wanted& wanted) {
  if (is_installed(packages, wanted)) return packages.installed.at(wanted.package);
  for (const auto& version : available(packages, wanted))
    if (will_do(version, wanted)) return version;
  return {};
}

Outcome judge_known_holes_of_packages(const PreflightSituation& situation) {
  Outcome outcome = each_machine(situation, [&](const Node& /*node*/, const MachineProbe& probe) {
    Outcome of_node;
    const auto& packages = probe.packages;
    for (const Wanted& wanted : wanted_of(situation.cluster, packages.manager)) {
      if (!wanted.program) continue;
      const bool installed = is_installed(packages, wanted);
      const auto repaired = installed ? repaired_names(packages) : std::vector<std::string>{};
      for (const auto& hole : open_holes(*wanted.program, version_of(packages, wanted), repaired))
        if (exposure_in(situation.cluster, *wanted.program, hole) == Exposure::clients)
          of_node.add(
              Verdict::warn,
              hole.text + (installed ? "" : "; pgmahout verify reads the package's changelog"));
    }
    return of_node;
  });
  if (auto age = model::age_of_holes(situation.seen.day); !age.empty())
    outcome.note(std::move(age));
  return outcome;
}

Outcome judge_tested(const PreflightSituation& situation) {
  const auto& cluster = situation.cluster;
  const auto& pgpool = cluster.pgpool.version;
  return each_machine(situation, [&](const Node& /*node*/, const MachineProbe& probe) {
    Outcome outcome;
    const auto caution = model::caution_about(
        {.system = model::system_id(probe.os_id, probe.os_version),
         .stack = cluster.stack,
         .repository = cluster.repository,
         .postgresql = std::to_string(cluster.postgresql.version.major_number),
         .pgpool = model::to_string(model::Version{pgpool.major_number, pgpool.minor_number})});
    if (!caution.empty()) outcome.add(Verdict::warn, caution);
    return outcome;
  });
}

Outcome judge_upgrades(const PreflightSituation& situation) {
  return each_machine(situation, [](const Node& /*node*/, const MachineProbe& probe) {
    Outcome outcome;
    if (probe.packages.upgrades_itself)
      outcome.add(Verdict::warn, "unattended package upgrades are enabled");
    return outcome;
  });
}

constexpr auto kPackageChecks = std::to_array<PreflightRule>({
    {"packages.manager", "the package manager is consistent and not locked",
     "site.yml waits for the lock and completes what was interrupted; if it fails: dpkg "
     "--configure -a, then apt-get -f install",
     judge_package_manager},
    {"packages.source", "the required package versions are available",
     "set pgmahout_postgresql_version, pgmahout_pgpool_version or pgmahout_repository to match "
     "(pgmahout init --pg-version), or check that the machine can reach its package sources",
     judge_package_source},
    {"packages.tested", "the system, the source and the versions were tested together",
     "it may well work: try pgmahout drill before you rely on it; docs/platforms.md lists "
     "the tested platforms",
     judge_tested},
    {"packages.holes", "PostgreSQL and Pgpool-II have no known security hole",
     "install the fixed release, or the distribution's fixed package, one node at a time",
     judge_known_holes_of_packages},
    {"packages.upgrades", "no automatic upgrade restarts the servers",
     "site.yml excludes PostgreSQL and Pgpool-II from automatic upgrades, because all nodes would "
     "restart in the same night; pgmahout update upgrades them one node at a time",
     judge_upgrades},
});

}  // namespace

std::span<const PreflightRule> package_checks() { return kPackageChecks; }

}  // namespace pgmahout::decide
