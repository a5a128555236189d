#include "controller/inventory/host_descriptions.hpp"

#include <map>
#include <sstream>

#include "controller/model/known_holes.hpp"
#include "model/description.hpp"
#include "model/json.hpp"
#include "model/platforms.hpp"
#include "settings/scalars.hpp"

namespace pgmahout::inventory {

namespace {

struct DescribedHost {
  std::string system;
  std::map<model::Program, std::string> installed;
  std::vector<std::string> repaired;
  std::optional<model::Cluster> cluster;
};

DescribedHost read_described_host(const std::string& text) {
  DescribedHost host;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words(line);
    std::string mark;
    std::string name;
    std::string version;
    words >> mark >> name >> version;
    if (mark == "system") host.system = model::system_id(name, version);
    if (mark == "repaired") host.repaired.push_back(name);
    if (mark == "installed")
      host.installed[name == "pgbouncer" ? model::Program::pgbouncer : model::Program::pgpool] =
          version;
    if (mark != "cluster") continue;
    if (auto cluster = model::from_json(model::parse_json(line.substr(mark.size()))))
      host.cluster = *std::move(cluster);
  }
  return host;
}

void note_installed(const DescribedHost& host, model::Program program,
                    std::optional<model::InstalledProgram>& oldest) {
  const auto found = host.installed.find(program);
  if (found == host.installed.end()) return;
  const auto version = model::leading_version(found->second);
  const bool has_hole = std::ranges::any_of(
      model::open_holes(program, found->second, host.repaired), &model::OpenHole::crosses_roles);
  const auto before = oldest.value_or(model::InstalledProgram{version});
  oldest = {std::min(before.version, version), before.has_hole || has_hole};
}

}  // namespace

model::FoundHosts read_host_descriptions(const std::vector<std::string>& texts) {
  model::FoundHosts found;
  for (const auto& text : texts) {
    auto host = read_described_host(text);
    if (!host.system.empty())
      found.system =
          found.system.empty() || found.system == host.system ? host.system : model::kMixedSystems;
    note_installed(host, model::Program::pgpool, found.pgpool);
    note_installed(host, model::Program::pgbouncer, found.pgbouncer);
    // A node that was away may have missed a major upgrade.
    if (host.cluster &&
        (!found.running || found.running->postgresql.version < host.cluster->postgresql.version))
      found.running = std::move(host.cluster);
  }
  return found;
}

model::FoundHosts hosts_in_facts(const settings::Value& facts) {
  std::vector<std::string> texts;
  if (facts.map() == nullptr) return {};
  for (const auto& host : *facts.map()) {
    std::map<std::string, std::string> its;
    if (host.value->map() != nullptr)
      for (const auto& fact : *host.value->map())
        its[fact.key] = settings::as_text(*fact.value).value_or("");
    // Of the Debian family only Ubuntu has a dot in its version.
    const auto& version = its["os_version"];
    const char* system = its["os_family"] == "el" ? "rhel" : "debian";
    if (its.contains("description"))
      texts.push_back(its["description"]);
    else if (!version.empty())
      texts.push_back(std::string("system ") + (version.contains('.') ? "ubuntu" : system) + " " +
                      version);
  }
  return read_host_descriptions(texts);
}

}  // namespace pgmahout::inventory
