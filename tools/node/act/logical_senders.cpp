#include "node/act/logical_senders.hpp"

#include "model/logical_slots.hpp"

namespace pgmahout::act {

void end_logical_senders(const Context& context) {
  constexpr ports::Duration kEndSendersTimeout{500};
  if (model::slot_copier(context.cluster) == model::SlotCopier::none) return;
  const auto done =
      ask_own_server(within(context, kEndSendersTimeout),
                     {.text = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                              " WHERE backend_type = 'walsender' AND datid IS NOT NULL"});
  if (!done) context.log.debug("subscribers may delay the stop: {}", done.error().what);
}

}  // namespace pgmahout::act
