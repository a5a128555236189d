#include "controller/render/foreign_admission.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "model/quoted_name.hpp"
#include "model/stored_password.hpp"
#include "render/roles.hpp"
#include "render/saslprep.hpp"
#include "render/subject.hpp"
#include "settings/derived.hpp"

namespace pgmahout::render {

// CREATE ROLE fails on a name that is in use, so no role of the other tool is changed.
model::Result<std::string> foreign_admission(const model::Cluster& cluster,
                                             const std::function<std::string()>& new_salt) {
  if (!cluster.other_site.is_foreign)
    return std::unexpected(model::Error{.kind = model::ErrorKind::usage,
                                        .what = "this is for pgmahout_migrates_from only",
                                        .hint = "site.yml admits a second site by itself"});
  if (cluster.other_site.authorities.empty())
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::invalid,
        .what = "pgmahout_migrates_from_ca is not set, so any host could pose as an old server",
        .hint = "set it to the CA of their certificates, or to none if they have no TLS"});
  auto bare = cluster;
  bare.postgresql.users.clear();
  std::string script = "-- Run this with psql on the primary, as a superuser.\nBEGIN;\n";
  for (const auto& role : roles_of(bare)) {
    if (role.name == cluster.postgresql.superuser) continue;
    script += fmt::format("CREATE ROLE {} LOGIN {} PASSWORD '{}'{}{};\n",
                          model::quoted_name(role.name), fmt::join(role.attributes, " "),
                          model::scram_verifier(saslprep(role.password), new_salt()).reveal(),
                          role.groups.empty() ? "" : " IN ROLE ", fmt::join(role.groups, ", "));
  }
  script += fmt::format(
      "COMMIT;\n-- On all its servers, set wal_keep_size = '{}', and begin pg_hba.conf with:\n",
      settings::wal_kept_for_replica(cluster));
  for (const auto& node : cluster.nodes)
    script += fmt::format(
        "--   host replication {0} {2} scram-sha-256\n--   host all {1} {2} scram-sha-256\n",
        model::kReplicaRole, model::kNodeRole, host_network(node.address));
  return script;
}

}  // namespace pgmahout::render
