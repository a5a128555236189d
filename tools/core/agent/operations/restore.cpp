#include "act/backup/place.hpp"
#include "act/backup/trial.hpp"
#include "agent/operations/nodes.hpp"
#include "agent/operations/operations.hpp"
#include "agent/operations/restore_target.hpp"

namespace pgmahout::agent {

model::Result<nlohmann::json> restore_aside(const Request& request, const Session& session) {
  auto order = aside_order_in(request, session);
  if (!order) return std::unexpected(order.error());
  const auto directory = request.text("directory");
  if (!directory) return std::unexpected(directory.error());
  order->directory = *directory;
  auto place = act::backups_of(session.context);
  const auto aside = act::restore_aside(session.context, place, *order);
  if (!aside) return std::unexpected(aside.error());
  return nlohmann::json{{"directory", aside->directory},
                        {"last_commit", aside->last_commit},
                        {"pg_ctl", session.context.layout.postgresql_bin + "/pg_ctl"}};
}

model::Result<nlohmann::json> restore_try(const Request& request, const Session& session) {
  const auto primary = node_named(request, "primary", session.context);
  if (!primary) return std::unexpected(primary.error());
  auto place = act::backups_of(session.context);
  const auto trial = act::try_restore(session.context, place,
                                      *primary == nullptr ? session.context.self : **primary,
                                      [&](const std::string& step) {
                                        session.progress({{"step", step}});
                                      });
  if (!trial) return std::unexpected(trial.error());
  return nlohmann::json{
      {"moment", trial->moment}, {"seconds", trial->seconds}, {"wrong", trial->wrong}};
}

}  // namespace pgmahout::agent
