#include "node/act/sorting/reindex.hpp"
#include "node/agent/operations/operations.hpp"
#include "node/observe/collations.hpp"
#include "node/observe/queries.hpp"

namespace pgmahout::agent {

model::Result<nlohmann::json> queries(const Request& /*request*/, const Session& session) {
  const auto& context = session.context;
  return observe::ask_queries(context.sql, act::local_superuser(context), context.cluster,
                              context.deadline);
}

model::Result<nlohmann::json> lacks(const Request& /*request*/, const Session& session) {
  const auto& context = session.context;
  const auto found =
      observe::ask_lacks(context.sql, act::local_superuser(context), context.deadline);
  if (!found) return std::unexpected(found.error());
  return nlohmann::json{{"lacks", *found}};
}

model::Result<nlohmann::json> reindex(const Request& request, const Session& session) {
  const auto dry_run = request.boolean("dry_run", false);
  if (!dry_run) return std::unexpected(dry_run.error());
  const auto work = act::reindex(session.context, *dry_run, [&](const std::string& step) {
    session.progress({{"step", step}});
  });
  if (!work) return std::unexpected(work.error());
  return nlohmann::json{{"changed", work->changed},
                        {"indexes", work->indexes},
                        {"bytes", work->bytes},
                        {"rebuilt", work->rebuilt}};
}

}  // namespace pgmahout::agent
