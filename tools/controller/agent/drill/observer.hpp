#pragma once

#include <list>
#include <mutex>
#include <optional>
#include <stop_token>
#include <thread>
#include <vector>

#include "controller/agent/drill/drill_context.hpp"
#include "model/drill_record.hpp"

namespace pgmahout::agent {

/// The reports of the nodes' agents, stamped with their arrival time. take_sample() adds a report,
/// and ignores one that it cannot parse.
struct Seen {
  std::vector<model::NodeSample> samples;
  std::vector<model::NodeCommit> commits;
};
void take_sample(Seen& seen, const nlohmann::json& message, int node, std::int64_t at_ms);

/// Watches every node while this object lives, with one connection per node. Reconnects when a
/// connection breaks or goes silent, because a host that loses power does not close it.
class Observer {
 public:
  Observer(const DrillContext& context, const DrillClock& clock);
  ~Observer();
  Observer(const Observer&) = delete;
  Observer& operator=(const Observer&) = delete;

  /// The reports so far.
  [[nodiscard]] Seen seen() const;
  /// The error of a node that has never reported; empty if all have.
  [[nodiscard]] std::optional<model::Error> unseen() const;

 private:
  // The connection to one node's agent. We close it when it goes silent.
  struct AgentConnection {
    const model::Node& node;
    std::stop_source spell{std::nostopstate};
    std::int64_t heard_ms = 0;
    bool answered = false;
    bool ever_answered = false;
    std::string failure;  // of the last connection
  };

  void watch(AgentConnection& connection, const std::stop_token& stop);
  void receive(AgentConnection& connection, const nlohmann::json& message);
  [[nodiscard]] std::stop_token begin(AgentConnection& connection);
  void end_silent_connections();
  void note_end(AgentConnection& connection, const model::Result<nlohmann::json>& answer);

  const DrillClock& clock_;
  Reach quick_;
  mutable std::mutex mutex_;
  Seen seen_;
  std::list<AgentConnection> connections_;
  std::vector<std::jthread> threads_;
};

}  // namespace pgmahout::agent
