#include "ports/task_runner.hpp"

#include <span>
#include <thread>

namespace pgmahout::ports {

void ThreadRunner::run(const std::vector<std::function<void()>>& pieces) {
  if (pieces.empty()) return;
  std::vector<std::jthread> threads;
  for (const auto& piece : std::span(pieces).subspan(1)) threads.emplace_back(piece);
  pieces.front()();
}

}  // namespace pgmahout::ports
