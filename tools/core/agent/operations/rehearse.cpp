#include "act/rehearse.hpp"

#include "act/ways.hpp"
#include "agent/operations/operations.hpp"
#include "observe/ways_json.hpp"

namespace pgmahout::agent {

model::Result<nlohmann::json> rehearse(const Request& /*request*/, const Session& session) {
  if (const auto done = act::rehearse(session.context); !done) return std::unexpected(done.error());
  return nlohmann::json::object();
}

model::Result<nlohmann::json> ways(const Request& /*request*/, const Session& session) {
  const auto tried = act::test_reachability(session.context);
  act::note_ways(session.context, tried);
  return nlohmann::json{{"ways", observe::ways_to_json(tried)}};
}

}  // namespace pgmahout::agent
