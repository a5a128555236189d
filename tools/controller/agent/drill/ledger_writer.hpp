#pragma once

#include <memory>
#include <mutex>
#include <stop_token>
#include <vector>

#include "controller/agent/drill/drill_context.hpp"
#include "model/drill_record.hpp"

namespace pgmahout::agent {

/// A client that writes increasing numbers, each sent once, and records every outcome.
class LedgerWriter {
 public:
  LedgerWriter(ports::Sql& sql, ports::SqlTarget target, const DrillClock& clock)
      : sql_(sql), target_(std::move(target)), clock_(clock) {}

  /// Writes a number about every 20 ms until a stop request.
  void write(const std::stop_token& stop);
  /// The outcomes so far. Safe to call while write() runs.
  [[nodiscard]] std::vector<model::LedgerEntry> entries() const;

 private:
  [[nodiscard]] bool one(const std::stop_token& stop);
  [[nodiscard]] bool is_connected(const std::stop_token& stop);
  void note(std::int64_t number, std::int64_t sent_ms, model::WriteOutcome outcome);

  ports::Sql& sql_;
  ports::SqlTarget target_;
  const DrillClock& clock_;
  std::unique_ptr<ports::SqlSession> session_;
  std::int64_t next_ = 1;
  mutable std::mutex mutex_;
  std::vector<model::LedgerEntry> entries_;
};

}  // namespace pgmahout::agent
