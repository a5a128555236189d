#include "render/plain_server.hpp"

#include <algorithm>
#include <array>

#include "model/commit_guard_names.hpp"
#include "model/lower_case.hpp"
#include "render/pg_hba.hpp"
#include "render/quote.hpp"

namespace pgmahout::render {

namespace {

// Without our services these would call missing programs, or leave a crashed server down.
constexpr std::array<std::string_view, 6> kOfTheCluster{"archive_command",     "archive_mode",
                                                        "archive_timeout",     "cluster_name",
                                                        "restart_after_crash", "restore_command"};

model::Result<std::string> plain_parameters(const Subject& subject, const RenderedFile& ours) {
  const auto given = model::with_lower_case_names(subject.cluster.postgresql.settings);
  const bool archives = given.contains("archive_command") || given.contains("archive_library");
  std::string text =
      "# The parameters that this server had in the cluster " + subject.cluster.name + ".\n";
  for (auto [name, value] : ours.parameters) {
    if (std::ranges::contains(kOfTheCluster, name) && !given.contains(name) &&
        !(archives && name == "archive_mode"))
      continue;
    if (name.starts_with("pgmahout.")) continue;
    // The commit guard is the last of the list, and goes with the package.
    if (value.ends_with(model::commit_guard::kLibrary)) {
      if (!value.contains(',')) continue;
      value.erase(value.rfind(','));
    }
    if (value.starts_with(subject.layout.tls))
      value.replace(0, subject.layout.tls.size(), "/etc/ssl/postgresql");
    const auto quoted = quote_postgresql(value);
    if (!quoted) return quoted;
    text += name + " = " + *quoted + "\n";
  }
  return text;
}

model::Result<std::string> plain_rules(const model::Cluster& cluster) {
  const auto lines = rules_for_clients(cluster);
  if (!lines) return std::unexpected(lines.error());
  // The role uninstall writes that map. An adopted server has the role postgres.
  const auto& superuser = cluster.postgresql.superuser;
  const bool is_mapped = superuser != "postgres" && cluster.adopt.empty();
  std::string text = "# The first line that fits a connection decides.\nlocal all " +
                     (is_mapped ? '"' + superuser + "\" peer map=owner\n" : "postgres peer\n");
  for (const auto& line : *lines) text += text_of(line) + "\n";
  return cluster.adopt.empty() ? text + "local all all scram-sha-256\n" : text;
}

}  // namespace

Files plain_server(const model::Cluster& cluster, const model::Node& node) {
  if (!node.has_server()) return {};
  const auto layout = model::layout_of(cluster, node);
  const Subject subject{cluster, node, layout};
  auto files = postgresql_conf(subject);
  if (!files) return files;
  const auto parameters = plain_parameters(subject, files->front());
  const auto rules = plain_rules(cluster);
  if (!parameters || !rules)
    return std::unexpected(parameters ? rules.error() : parameters.error());
  files->front().content = *parameters;
  files->front().on_change = OnChange::none;
  files->push_back({.stage = Stage::postgresql,
                    .destination = layout.postgresql_conf + "/pg_hba.conf",
                    .owner = "postgres",
                    .group = "postgres",
                    .mode = "0640",
                    .content = *rules,
                    .secret = true});
  return files;
}

}  // namespace pgmahout::render
