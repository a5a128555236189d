#include "controller/decide/backup/lost.hpp"

#include <optional>

#include "decide/refuse.hpp"

namespace pgmahout::decide {

std::int64_t made_at(const model::SystemIdentifier& cluster) {
  constexpr unsigned kSeconds = 32;
  return static_cast<std::int64_t>(cluster.value >> kSeconds);
}

model::Result<std::string> made_before(const std::vector<std::string>& clusters,
                                       const std::string& present) {
  const auto now = model::parse_system_identifier(present);
  std::optional<model::SystemIdentifier> last;
  for (const auto& name : clusters) {
    const auto cluster = model::parse_system_identifier(name);
    if (!cluster || (now && cluster->value >= now->value)) continue;
    if (!last || last->value < cluster->value) last = *cluster;
  }
  if (last) return to_string(*last);
  return refuse(
      "there are no backups of an earlier cluster",
      "are pgmahout_backup_target, the cluster's name and the passphrase the same as before?");
}

}  // namespace pgmahout::decide
