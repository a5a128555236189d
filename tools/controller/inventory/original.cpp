#include "controller/inventory/original.hpp"

#include <algorithm>

#include "model/repositories.hpp"
#include "settings/backup_target.hpp"

namespace pgmahout::inventory {

namespace {

std::unexpected<model::Error> cannot_copy(std::string what, std::string hint) {
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::refused, .what = std::move(what), .hint = std::move(hint)});
}

model::Result<void> check_apart(const model::Cluster& original, const model::Cluster& copy) {
  for (const auto& node : copy.nodes)
    if (std::ranges::contains(original.nodes, node.address, &model::Node::address))
      return cannot_copy("both inventories have the node " + node.address,
                         "a copy needs machines of its own; pgmahout restore goes back in place");
  if (!copy.entrance.address.empty() && copy.entrance.address == original.entrance.address)
    return cannot_copy("both inventories have the entry address " + copy.entrance.address,
                       "give the copy another pgmahout_entry_address");
  if (!copy.vip.empty() && copy.vip == original.vip)
    return cannot_copy("both inventories have the virtual IP " + copy.vip,
                       "give the copy another pgmahout_vip");
  if (model::share_a_repository(copy, original))
    return cannot_copy("the copy would write into the original's repository",
                       "give it another pgmahout_cluster_name or pgmahout_backup_target");
  if (copy.postgresql.superuser_password.reveal() ==
          original.postgresql.superuser_password.reveal() ||
      copy.postgresql.replication_password.reveal() ==
          original.postgresql.replication_password.reveal())
    return cannot_copy("the copy has the original's passwords",
                       "pgmahout passwords --new gives it its own; then run site.yml");
  if (copy.postgresql.superuser != original.postgresql.superuser)
    return cannot_copy("the original's superuser is " + original.postgresql.superuser,
                       "build the copy with the same one");
  return {};
}

}  // namespace

model::Result<model::Cluster> readable_original(model::Cluster original, const model::Cluster& copy,
                                                const std::string& mounted_at) {
  auto& backup = original.backup;
  if (!backup.wanted())
    return cannot_copy("the original has no backups",
                       "set pgmahout_backup_target in its inventory, and run site.yml");
  if (auto apart = check_apart(original, copy); !apart) return std::unexpected(apart.error());
  if (!mounted_at.empty() && !mounted_at.starts_with('/'))
    return cannot_copy(mounted_at + " is no absolute path",
                       "give --repository as the nodes see it");
  if (!mounted_at.empty()) backup.target = mounted_at;
  backup.node.clear();
  if (settings::parse_backup_host(backup.target))
    return cannot_copy(
        "a key for the backup host could also write there",
        "mount its directory read-only on the copy's nodes, and name it with --repository");
  if (!settings::parse_object_store(backup.target)) return original;
  if (copy.backup.copy_key.empty() || copy.backup.copy_secret.empty() ||
      copy.backup.copy_key.reveal() == backup.key.reveal())
    return cannot_copy(
        "the copy needs a key of its own for the original's object store",
        "set pgmahout_copy_key and pgmahout_copy_secret to one that may only list and read");
  backup.key = copy.backup.copy_key;
  backup.secret = copy.backup.copy_secret;
  return original;
}

}  // namespace pgmahout::inventory
