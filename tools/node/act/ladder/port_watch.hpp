#pragma once

#include <mutex>

#include "node/act/context.hpp"
#include "node/model/port_outcome.hpp"
#include "node/observe/commit_probe.hpp"
#include "node/ports/session_pool.hpp"

namespace pgmahout::act {

/// Answers "can a client commit?" by doing it, at every port of this node. It tells `status`, the
/// guard and the ladder.
class PortWatch {
 public:
  struct Round {
    int number = 0;
    ports::TimePoint begun;
    model::PortOutcomes ports;
  };

  explicit PortWatch(const Context& context);

  /// Until the context's deadline.
  void run();
  /// Probes all ports at once. Takes six seconds at most.
  void poll();
  /// Safe to call from another thread.
  [[nodiscard]] Round latest() const;

 private:
  struct Port {
    std::uint16_t number = 0;  ///< 0: this node has no such port
    observe::Expects expects = observe::Expects::writes;
    bool is_pooler = false;
    model::PortOutcome state;
    ports::TimePoint failing_since;
    std::string confirmed;
    bool has_moved = false;   ///< the standbys have confirmed more since the probe before
    bool used_spare = false;  ///< only template1 answered
  };

  void probe(Port& port);
  [[nodiscard]] observe::ProbeAnswer ask(const Port& port, const model::Node& node,
                                         bool& used_spare) const;
  [[nodiscard]] bool passes_elsewhere(const Port& port) const;
  void excuse_what_serves();
  void add_what_probes_miss();
  [[nodiscard]] bool pooler_serves_others();
  [[nodiscard]] std::string clients_obstacle();
  [[nodiscard]] model::PortOutcomes states() const;
  [[nodiscard]] ports::Duration pause() const;
  [[nodiscard]] ports::TimePoint now() const { return context_.deadline.clock().now(); }

  const Context& context_;
  ports::SessionPool sessions_;
  Port server_;
  Port handover_;
  Port writes_;
  Port reads_;
  Port pooler_;
  Port pgpool_;
  model::Secret password_;
  model::Secret pooler_password_;
  bool may_commit_ = true;
  std::optional<std::int64_t> pooler_transactions_;
  mutable std::mutex mutex_;
  Round latest_;
};

}  // namespace pgmahout::act
