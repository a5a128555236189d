#pragma once

#include "node/act/clone/workplace.hpp"
#include "node/act/journal.hpp"
#include "node/act/rejoin/facts.hpp"
#include "node/act/rejoin/rejoin.hpp"

namespace pgmahout::act::rejoin {

/// One rejoin: inspects, decides and acts, and inspects again when an action has changed the facts.
class Run {
 public:
  Run(const Context& context, const Request& request, const clone::Workplace& workplace);

  [[nodiscard]] model::Result<Outcome> go();

 private:
  [[nodiscard]] model::Result<void> try_until_it_streams();
  [[nodiscard]] model::Result<void> choose(const Sight& sight);
  /// True: the node is a streaming standby. False: inspect again.
  [[nodiscard]] model::Result<bool> step(const Sight& sight);
  /// Records what the failure revealed. Returns whether another round is worthwhile.
  [[nodiscard]] bool learns_from(const model::Error& error, const Sight& sight);
  [[nodiscard]] model::Result<void> perform(const Sight& sight);
  [[nodiscard]] model::Result<void> stop();
  [[nodiscard]] model::Result<void> keep_diverged(const Sight& sight);
  [[nodiscard]] model::Result<void> undo_branch(const Sight& sight) const;
  [[nodiscard]] model::Result<void> repoint_it(const Sight& sight);
  [[nodiscard]] model::Result<void> start_it(const Sight& sight);
  [[nodiscard]] model::Result<void> rewind_it(const Sight& sight);
  [[nodiscard]] model::Result<void> copy_it();
  [[nodiscard]] model::Result<void> write_files() const;
  [[nodiscard]] model::Result<void> release_and_start() const;
  [[nodiscard]] model::Result<void> release() const;
  void prepare_primary() const;

  const Context& context_;
  const Request& request_;
  const clone::Workplace& workplace_;
  Context steady_;  ///< like context_, but not cancelled when the caller goes away
  Journal journal_;
  Outcome outcome_;
  bool rewind_failed_ = false;
  bool wal_is_gone_ = false;
};

}  // namespace pgmahout::act::rejoin
