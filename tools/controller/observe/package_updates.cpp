#include "controller/observe/package_updates.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "controller/observe/embedded_scripts.hpp"
#include "controller/observe/root_script.hpp"
#include "model/layout.hpp"
#include "model/parse.hpp"
#include "model/stack.hpp"

namespace pgmahout::observe {

namespace {

using model::PackageReport;
using PackageText = std::string_view;

// More entries of one kind than any real machine has.
constexpr std::size_t kMostPackages = 1000;

// Splits the text at the first separator.
std::pair<PackageText, PackageText> halves(PackageText text, PackageText separator) {
  const auto found = text.find(separator);
  if (found == PackageText::npos) return {text, {}};
  return {text.substr(0, found), text.substr(found + separator.size())};
}

std::int64_t kb_of(PackageText text) {
  return std::max<std::int64_t>(model::leading_number<std::int64_t>(text).value_or(0), 0);
}

// apt-get(8) prints "Inst NAME [INSTALLED] (CANDIDATE ORIGIN, ORIGIN [ARCHITECTURE]) []" or "Remv
// NAME [INSTALLED]". A new package has no [INSTALLED].
void read_change(PackageReport& packages, PackageText line) {
  const auto [action, rest] = halves(line, " ");
  const auto [name, versions] = halves(rest, " ");
  if (name.empty() || packages.changes.size() >= kMostPackages) return;
  model::PackageChange change{.name = std::string(name)};
  const auto [before, after] = halves(versions, "(");
  if (before.starts_with('[')) change.installed = halves(before.substr(1), "]").first;
  if (action == "Inst") {
    const auto [candidate, origin] = halves(halves(after, " [").first, " ");
    change.candidate = candidate;
    change.origin = origin;
    if (candidate.empty()) return;
  }
  packages.changes.push_back(std::move(change));
}

model::ServicePackages* service_of(PackageReport& packages, PackageText name) {
  if (name == "postgresql") return &packages.postgresql;
  if (name == "arbiter") return &packages.arbiter;
  if (name == "haproxy") return &packages.proxy;
  if (name == "pgbouncer") return &packages.pooler;
  return name == "pgmahout" ? &packages.pgmahout : nullptr;
}

void read_runs(PackageReport& packages, PackageText value) {
  if (auto* service = service_of(packages, value)) service->runs = true;
}

void read_outdated(PackageReport& packages, PackageText value) {
  if (auto* service = service_of(packages, value)) service->outdated = true;
}

void read_uses(PackageReport& packages, PackageText value) {
  const auto [name, package] = halves(value, " ");
  auto* service = service_of(packages, name);
  if (service != nullptr && service->packages.size() < kMostPackages)
    service->packages.emplace(package);
}

void read_package(PackageReport& packages, PackageText value) {
  const auto [name, version] = halves(value, " ");
  if (packages.installed.size() < kMostPackages) packages.installed.emplace(name, version);
}

void read_free_kb(PackageReport& packages, PackageText value) {
  const auto [size, path] = halves(value, " ");
  if (!path.empty() && packages.free_kb.size() < kMostPackages)
    packages.free_kb.emplace(path, kb_of(size));
}

struct PackageKey {
  PackageText name;
  void (*read)(PackageReport&, PackageText);
};

constexpr std::array kPackageKeys{
    PackageKey{"privilege",
               [](PackageReport& packages, PackageText v) { packages.is_root = v != "refused"; }},
    PackageKey{"manager", [](PackageReport& packages, PackageText v) { packages.manager = v; }},
    PackageKey{"interrupted",
               [](PackageReport& packages, PackageText v) { packages.interrupted = v == "yes"; }},
    PackageKey{"installed", &read_package},
    PackageKey{"held",
               [](PackageReport& packages, PackageText v) {
                 if (packages.held.size() < kMostPackages) packages.held.emplace_back(v);
               }},
    PackageKey{"change", &read_change},
    PackageKey{"source_error",
               [](PackageReport& packages, PackageText v) { packages.source_error = v; }},
    PackageKey{"apt_error", [](PackageReport& packages, PackageText v) { packages.apt_error = v; }},
    PackageKey{"needs_kb",
               [](PackageReport& packages, PackageText v) { packages.needs_kb = kb_of(v); }},
    PackageKey{"free_kb", &read_free_kb},
    PackageKey{"marker", [](PackageReport& packages, PackageText v) { packages.marker = v; }},
    PackageKey{"runs", &read_runs},
    PackageKey{"uses", &read_uses},
    PackageKey{"outdated", &read_outdated},
    PackageKey{"end", [](PackageReport& packages, PackageText v) { packages.whole = v == "yes"; }},
};

}  // namespace

ports::Command package_question(const model::Cluster& cluster, const model::Node& node,
                                bool of_system) {
  const auto layout = model::layout_of(cluster, node);
  return root_script(
      std::string(scripts::describe_packages()),
      {std::to_string(cluster.postgresql.version.major_number), layout.postgresql_service,
       layout.arbiter_service, layout.guard_service, layout.heal_service,
       model::traits_of(cluster).package, cluster.proxy.wanted ? layout.proxy_service : "-",
       cluster.pooler.wanted ? layout.pooler_service : "-", of_system ? "system" : "servers"});
}

PackageReport read_package_report(std::string_view output) {
  PackageReport packages;
  while (!output.empty()) {
    const auto end = std::min(output.find('\n'), output.size());
    const auto [key, value] = halves(output.substr(0, end), "=");
    const auto found = std::ranges::find(kPackageKeys, key, &PackageKey::name);
    if (found != kPackageKeys.end()) found->read(packages, value);
    output.remove_prefix(std::min(end + 1, output.size()));
  }
  return packages;
}

}  // namespace pgmahout::observe
