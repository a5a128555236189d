#pragma once

#include <functional>
#include <iterator>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace pgmahout::ports {

/// Runs tasks concurrently. All waiting for other hosts goes through it, so that an unreachable
/// host delays no other, and so that the simulation can choose the order of the tasks.
class TaskRunner {
 public:
  virtual ~TaskRunner() = default;

  /// Returns when all tasks have finished. Tasks must not share data that they write.
  virtual void run(const std::vector<std::function<void()>>& pieces) = 0;
};

/// One thread per task.
class ThreadRunner : public TaskRunner {
 public:
  void run(const std::vector<std::function<void()>>& pieces) override;
};

/// Applies the function to all items concurrently. The results are in the items' order.
template <typename Items, typename Function>
[[nodiscard]] auto at_once(TaskRunner& runner, const Items& items, const Function& function) {
  using Answer = decltype(function(*std::begin(items)));
  std::vector<std::optional<Answer>> slots(std::size(items));
  std::vector<std::function<void()>> pieces;
  auto slot = slots.begin();
  for (const auto& item : items) {
    pieces.emplace_back([&function, &item, &answer = *slot] { answer.emplace(function(item)); });
    ++slot;
  }
  runner.run(pieces);
  std::vector<Answer> answers;
  for (auto& each : slots) answers.push_back(std::move(*each));
  return answers;
}

/// The same, with the results by the items' names.
template <typename Items, typename Function>
[[nodiscard]] auto at_once_by_name(TaskRunner& runner, const Items& items,
                                   const Function& function) {
  auto answers = at_once(runner, items, function);
  std::map<std::string, typename decltype(answers)::value_type> by_name;
  auto answer = answers.begin();
  for (const auto& item : items) by_name.emplace(item.name, std::move(*answer++));
  return by_name;
}

}  // namespace pgmahout::ports
