#pragma once

#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "model/node_report.hpp"
#include "node/act/context.hpp"
#include "node/observe/server_work.hpp"

namespace pgmahout::act {

/// How long a copy, a rewind or a program of the backups may stand still.
inline constexpr std::chrono::minutes kLongestStandstill{10};

/// A copy of the context whose limits begin anew while that work of the local server moves.
[[nodiscard]] Context watching(const Context& context, observe::ServerWork work);

/// Starts the local server. The context's time limits only a recovery that stands still.
[[nodiscard]] model::Result<void> start_server(const Context& context);

/// Stops it in order. The context's time limits only a shutdown that stands still.
[[nodiscard]] model::Result<void> stop_server(const Context& context);

/// Runs a program whose work grows with the data, for as long as it reads or writes.
[[nodiscard]] model::Result<ports::ShellResult> run_long_program(const Context& context,
                                                                 ports::Command command);

/// The kinds of work that one node may be at together.
enum class Work : std::uint8_t { copy, replay, backup, restore };

/// Tells the deadline, the caller and `pgmahout status` how far a piece of work has come.
class WorkReport {
 public:
  /// `what` reads like "copying postgres1". The context must outlive the report.
  WorkReport(const Context& context, Work kind, std::string what)
      : context_(context), kind_(kind), what_(std::move(what)) {}
  WorkReport(const WorkReport&) = delete;
  WorkReport& operator=(const WorkReport&) = delete;
  ~WorkReport();

  /// Only a change of `bytes` counts as progress. `total` is 0 if it is unknown.
  void tell(std::uint64_t bytes, std::uint64_t total);

 private:
  struct Sample {
    ports::TimePoint at;
    std::uint64_t bytes = 0;
  };

  const Context& context_;
  Work kind_;
  std::string what_;
  std::optional<std::uint64_t> bytes_;
  std::deque<Sample> samples_;  ///< of the last minute
};

/// The current progress notes of this node's processes.
[[nodiscard]] std::vector<model::Trouble> noted_work(const Context& context);

}  // namespace pgmahout::act
