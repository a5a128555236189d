#include "observe/move_json.hpp"

namespace pgmahout::model {

NLOHMANN_DEFINE_TYPE_NON_INTRUSIVE(MoveSource, version, system, release, architecture, bytes,
                                   admits_replica, replicas, limits, tablespaces, locales,
                                   extensions, altered, inside)

}  // namespace pgmahout::model

namespace pgmahout::observe {

nlohmann::json source_to_json(const model::MoveSource& source) { return source; }

model::Result<model::MoveSource> source_from_json(const model::Result<nlohmann::json>& answer) {
  if (!answer) return std::unexpected(answer.error());
  try {
    return answer->get<model::MoveSource>();
  } catch (const nlohmann::json::exception&) {
    return std::unexpected(model::Error{.what = "the primary's answer is not understood",
                                        .hint = "run site.yml, which updates the nodes"});
  }
}

}  // namespace pgmahout::observe
