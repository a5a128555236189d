#include "render_manifests.hpp"

#include <iostream>

#include "access.hpp"
#include "controller/agent/ask_agents.hpp"
#include "controller/decide/copy_obstacles.hpp"
#include "controller/render/cnpg_files.hpp"
#include "decide/status/evidence.hpp"

namespace pgmahout::cli {

namespace {

constexpr ports::Duration kSourceTimeout{60000};

std::expected<Manifests, model::Errors> manifests_of(const render::cnpg::Subject& subject,
                                                     bool with_secrets) {
  const auto files = render::cnpg::manifest_files(subject, with_secrets);
  if (!files) return std::unexpected(model::Errors{files.error()});
  Manifests manifests{.remarks = "not carried over:\n"};
  for (const auto& [name, content] : *files)
    manifests.files.push_back({name, content, name == render::cnpg::kSecretsFile});
  for (const auto& line : render::cnpg::left_out(subject)) manifests.remarks += "  " + line + "\n";
  if (!with_secrets) manifests.remarks += "  the passwords and keys: --secrets writes them\n";
  return manifests;
}

// The copy must come from the primary itself: a standby's primary_conninfo would win over the
// operator's.
std::expected<Manifests, model::Errors> manifests_of_replica(const inventory::LoadOptions& load,
                                                             bool with_secrets) {
  const auto access = Access::open({.load = load});
  if (!access) return std::unexpected(access.error());
  const auto reports = (*access)->poll({});
  const auto& cluster = (*access)->cluster();
  const auto* primary = decide::gather(cluster, reports).primary;
  if (primary == nullptr)
    return std::unexpected(model::Errors{{.kind = model::ErrorKind::refused,
                                          .what = "no primary answers, and a replica needs one",
                                          .hint = "see pgmahout status"}});
  const auto source = agent::ask_source((*access)->reach(), *primary,
                                        ports::Deadline((*access)->clock(), kSourceTimeout));
  if (!source) return std::unexpected(model::Errors{source.error()});
  if (auto obstacles = decide::copy_obstacles(cluster, *source); !obstacles.empty())
    return std::unexpected(std::move(obstacles));
  return manifests_of({cluster, {{primary->address, *source}}}, with_secrets);
}

}  // namespace

std::expected<Manifests, model::Errors> render_manifests(inventory::LoadOptions load,
                                                         const ManifestOptions& options) {
  load.for_manifests = true;
  load.for_replica = options.replica;
  if (options.replica) return manifests_of_replica(load, options.secrets);
  const auto loaded = inventory::load(load);
  if (!loaded) return std::unexpected(loaded.error());
  for (const auto& warning : loaded->warnings) std::cerr << "pgmahout: " << warning << "\n";
  return manifests_of({loaded->cluster, std::nullopt}, options.secrets);
}

}  // namespace pgmahout::cli
