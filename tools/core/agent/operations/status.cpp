#include "act/pcp.hpp"
#include "act/report_self.hpp"
#include "agent/operations/operations.hpp"
#include "observe/report_json.hpp"

namespace pgmahout::agent {

model::Result<nlohmann::json> status(const Request& /*request*/, const Session& session) {
  return observe::report_to_json(act::report_self(session.context));
}

model::Result<nlohmann::json> beliefs(const Request& /*request*/, const Session& session) {
  const auto here = act::ask_pgpool_view(session.context);
  if (!here) return std::unexpected(here.error());
  return observe::beliefs_to_json(*here);
}

}  // namespace pgmahout::agent
