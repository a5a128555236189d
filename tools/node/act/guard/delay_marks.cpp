#include "node/act/guard/delay_marks.hpp"

#include <algorithm>
#include <chrono>

namespace pgmahout::act {

void mark_time_for_delay(const Context& context) {
  constexpr int kMarksPerDelay = 10;
  constexpr ports::Duration kMarkTimeout{2000};
  // A transaction that writes nothing else waits for no standby.
  constexpr const char* kMark = "SELECT txid_current() WHERE NOT pg_is_in_recovery()";
  int shortest = 0;
  for (const auto& node : context.cluster.nodes)
    if (node.is_delayed() && (shortest == 0 || node.delay_seconds < shortest))
      shortest = node.delay_seconds;
  if (shortest == 0 || !context.self.may_lead()) return;
  const std::chrono::seconds pause{std::max(shortest / kMarksPerDelay, 1)};
  while (!context.deadline.over()) {
    const auto marked = ports::query(context.sql, local_superuser(context), {.text = kMark},
                                     context.deadline.within(kMarkTimeout));
    const bool is_primary = marked && !marked->rows.empty();
    context.deadline.sleep(is_primary ? pause
                                      : std::min(pause, std::chrono::seconds{kMarksPerDelay}));
  }
}

}  // namespace pgmahout::act
