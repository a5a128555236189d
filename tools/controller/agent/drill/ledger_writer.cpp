#include "controller/agent/drill/ledger_writer.hpp"

#include "observe/drill_ledger.hpp"

namespace pgmahout::agent {

namespace {

using model::WriteOutcome;

constexpr ports::Duration kInterval{20};
constexpr ports::Duration kClientRetryDelay{50};
constexpr ports::Duration kClientTimeout{2000};

// A commit that gave up waiting for its standbys only raises a warning, and guarantees nothing.
WriteOutcome outcome_of(const model::Result<ports::Rows>& answer) {
  if (answer) return answer->warnings.empty() ? WriteOutcome::acknowledged : WriteOutcome::unknown;
  return answer.error().kind == model::ErrorKind::failed ? WriteOutcome::refused
                                                         : WriteOutcome::unknown;
}

// libpq would try it again, although it may be silent, or the Pgpool-II of a site that only reads.
void put_first_host_last(ports::SqlTarget& target) {
  if (const auto comma = target.host.find(','); comma != std::string::npos)
    target.host = target.host.substr(comma + 1) + "," + target.host.substr(0, comma);
}

}  // namespace

// The interval counts from the start of a write. The delay before a reconnect counts from the
// failure.
void LedgerWriter::write(const std::stop_token& stop) {
  auto& clock = clock_.clock();
  while (!stop.stop_requested()) {
    const ports::Deadline due(clock, kInterval);
    const bool has_written = one(stop);
    if (!has_written) put_first_host_last(target_);
    clock.sleep_for(has_written ? due.remaining() : kClientRetryDelay);
  }
}

std::vector<model::LedgerEntry> LedgerWriter::entries() const {
  const std::lock_guard lock(mutex_);
  return entries_;
}

bool LedgerWriter::one(const std::stop_token& stop) {
  if (!is_connected(stop)) return false;
  const auto number = next_++;
  const auto sent_ms = clock_.now_ms();
  const ports::Deadline deadline(clock_.clock(), kClientTimeout, stop);
  const auto outcome = outcome_of(
      session_->run({.text = observe::insert_number(number), .parameters = {}}, deadline));
  note(number, sent_ms, outcome);
  if (outcome == WriteOutcome::acknowledged) return true;
  session_.reset();
  return false;
}

bool LedgerWriter::is_connected(const std::stop_token& stop) {
  if (session_) return true;
  const auto begun_ms = clock_.now_ms();
  auto opened = sql_.connect(target_, ports::Deadline(clock_.clock(), kClientTimeout, stop));
  if (opened) session_ = std::move(*opened);
  if (!opened && !stop.stop_requested()) note(0, begun_ms, WriteOutcome::refused);
  return session_ != nullptr;
}

void LedgerWriter::note(std::int64_t number, std::int64_t sent_ms, WriteOutcome outcome) {
  const std::lock_guard lock(mutex_);
  entries_.push_back(
      {.number = number, .sent_ms = sent_ms, .ended_ms = clock_.now_ms(), .outcome = outcome});
}

}  // namespace pgmahout::agent
