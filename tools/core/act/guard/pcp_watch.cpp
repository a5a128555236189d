#include "act/guard/pcp_watch.hpp"

#include "act/journal.hpp"

namespace pgmahout::act {

namespace {

// Three unanswered queries. A busy machine may miss one or two, and killing sessions would also
// abort an online recovery.
constexpr ports::Duration kBeforeEnding{5000};

}  // namespace

void PcpWatch::look(bool answered) {
  if (silent_.look(!answered, context_.deadline.clock().now()) < kBeforeEnding) return;
  silent_.restart();
  const int ended = context_.pgpool.end_conversations();
  if (ended == 0) return;
  context_.log.error("Pgpool-II does not answer PCP: killed its {} PCP sessions", ended);
  const Journal journal(context_, "guard");
  journal.note({{"ended", "PCP conversations"}, {"reason", "Pgpool-II did not answer PCP"}});
}

}  // namespace pgmahout::act
