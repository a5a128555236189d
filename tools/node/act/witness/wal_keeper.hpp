#pragma once

#include <optional>
#include <string>

#include "node/act/back_off.hpp"
#include "node/act/context.hpp"
#include "node/act/fence.hpp"
#include "node/act/stopwatch.hpp"
#include "node/act/witness_state.hpp"
#include "node/decide/witness_decision.hpp"
#include "node/ports/session_pool.hpp"

namespace pgmahout::act::witness {

/// The guard's task on a witness. It runs the receiver while the witness may follow a primary, and
/// removes the WAL that the standby has.
class WalKeeper {
 public:
  explicit WalKeeper(const Context& context)
      : context_(context), sessions_(context.sql), asking_(with_sql_port(context, sessions_)) {}

  /// Until the context's deadline. The receiver ends with the calling thread.
  void run();
  void poll();

 private:
  /// The witness itself, as a round found it before it asked the servers.
  struct Own {
    StoredRecord stored;
    std::optional<Fence> fence;
    bool receiving = false;
    ports::WalStock stock;
  };
  struct Supply;

  [[nodiscard]] model::Result<void> take_round(Own& own);
  [[nodiscard]] model::Observation observe(const Own& own);
  [[nodiscard]] model::Result<void> follow(Own& own, const model::NodeState& primary,
                                           const decide::WitnessDecision& decision);
  [[nodiscard]] model::Result<void> begin_anew(Own& own, const model::Node& primary,
                                               const decide::WitnessDecision& decision);
  [[nodiscard]] model::Result<void> start(Own& own, const model::NodeState& primary,
                                          const Supply& supply);
  [[nodiscard]] model::Result<void> prune(const Own& own, const Supply& supply) const;
  [[nodiscard]] model::Result<Supply> ask_supply(const model::Node& primary) const;
  [[nodiscard]] model::Result<void> store(Own& own, const model::WitnessRecord& record) const;
  void report(const model::Result<void>& outcome);
  [[nodiscard]] ports::TimePoint now() const { return context_.deadline.clock().now(); }

  const Context& context_;
  ports::SessionPool sessions_;
  const Context asking_;
  ports::TimePoint next_round_;
  std::optional<std::string> last_text_;  ///< of the record
  bool was_receiving_ = false;
  BackOff restart_{ports::Duration{100}, ports::Duration{1000}};
  std::string receiver_error_;
  std::string logged_reason_;
  Stopwatch failing_;
};

}  // namespace pgmahout::act::witness
