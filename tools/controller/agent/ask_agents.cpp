#include "controller/agent/ask_agents.hpp"

#include "controller/observe/history_json.hpp"
#include "observe/evidence_json.hpp"
#include "observe/inspection_json.hpp"
#include "observe/json_codec.hpp"
#include "observe/links_json.hpp"
#include "observe/move_json.hpp"
#include "observe/report_json.hpp"
#include "ports/agent/move_request.hpp"

namespace pgmahout::agent {

namespace {

// One node's answer, decoded. An answer that cannot be decoded is an error that names the node.
template <typename Decode>
auto ask_and_decode(const Reach& reach, const model::Node& node, const nlohmann::json& request,
                    const ports::Deadline& deadline, const Decode& decode) {
  const auto answer = call(reach, node, request, deadline);
  if (!answer) return decltype(decode(*answer))(std::unexpect, answer.error());
  auto decoded = decode(*answer);
  if (!decoded) decoded.error().node = node.name;
  return decoded;
}

}  // namespace

model::Observation ask_servers(const Reach& reach, ports::TaskRunner& runner,
                               const model::Cluster& cluster, const ports::Deadline& deadline) {
  return {ports::at_once(runner, cluster.nodes, [&](const model::Node& node) {
    const auto answer = ask_and_decode(reach, node, {{"operation", "observe"}}, deadline,
                                       observe::server_from_json);
    auto state = model::unobserved(cluster, node);
    if (answer)
      std::tie(state.server, state.stopped, state.silence) =
          std::tie(answer->server, answer->stopped, answer->silence);
    else
      state.silence = answer.error();
    return state;
  })};
}

model::Reports ask_status(const Reach& reach, ports::TaskRunner& runner,
                          const model::Cluster& cluster, const ports::Deadline& deadline) {
  return {ports::at_once(runner, cluster.nodes, [&](const model::Node& node) {
    return ask_and_decode(impatient(reach), node, {{"operation", "status"}}, deadline,
                          observe::report_from_json);
  })};
}

model::Evidences ask_evidence(const Reach& reach, ports::TaskRunner& runner,
                              const model::Cluster& cluster, bool files,
                              const ports::Deadline& deadline) {
  return {ports::at_once(runner, cluster.nodes, [&](const model::Node& node) {
    return ask_and_decode(impatient(reach), node, {{"operation", "evidence"}, {"files", files}},
                          deadline, observe::evidence_from_json);
  })};
}

std::vector<model::Result<model::Facts>> ask_facts(const Reach& reach, ports::TaskRunner& runner,
                                                   const model::Cluster& cluster,
                                                   const ports::Deadline& deadline) {
  return ports::at_once(runner, cluster.nodes, [&](const model::Node& node) {
    return ask_and_decode(reach, node, {{"operation", "facts"}, {"address", node.address}},
                          deadline, observe::facts_from_json);
  });
}

model::NodeHistories ask_history(const Reach& reach, ports::TaskRunner& runner,
                                 const model::Cluster& cluster, const ports::Deadline& deadline) {
  return ports::at_once_by_name(runner, cluster.nodes, [&](const model::Node& node) {
    return ask_and_decode(reach, node, {{"operation", "history"}}, deadline,
                          [&](const nlohmann::json& answer) {
                            return observe::history_from_json(answer, node.name);
                          });
  });
}

model::Result<std::vector<model::Link>> ask_links(const Reach& reach, const model::Node& node,
                                                  const ports::Deadline& deadline) {
  const auto answer = call(reach, node, {{"operation", "ways"}}, deadline);
  if (answer) return observe::links_from_json(answer->value("ways", nlohmann::json::array()));
  return std::unexpected(answer.error());
}

model::Result<void> ask_to_rehearse(const Reach& reach, const model::Node& node,
                                    const ports::Deadline& deadline) {
  return model::without_value(call(reach, node, {{"operation", "rehearse"}}, deadline));
}

model::Result<std::vector<std::string>> ask_unlogged(const Reach& reach, const model::Node& node,
                                                     const ports::Deadline& deadline) {
  const auto answer = call(reach, node, {{"operation", "unlogged"}}, deadline);
  if (answer)
    return observe::read_part<std::vector<std::string>>(answer->value("tables", nlohmann::json()));
  return std::unexpected(answer.error());
}

model::Result<model::MoveSource> ask_source(const Reach& reach, const model::Node& primary,
                                            const ports::Deadline& deadline) {
  return observe::source_from_json(
      call(reach, primary, to_wire(MoveRequest{.step = "look"}), deadline));
}

}  // namespace pgmahout::agent
