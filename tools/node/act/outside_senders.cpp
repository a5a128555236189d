#include "node/act/outside_senders.hpp"

#include "model/logical_slots.hpp"

namespace pgmahout::act {

void end_outside_senders(const Context& context) {
  constexpr ports::Duration kEndSendersTimeout{500};
  const auto end = [&](const std::string& which) {
    const auto done =
        ask_own_server(within(context, kEndSendersTimeout),
                       {.text = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                                " WHERE backend_type = 'walsender' AND " +
                                which});
    if (!done) context.log.debug("WAL senders may delay the stop: {}", done.error().what);
  };
  if (model::slot_copier(context.cluster) != model::SlotCopier::none) end("datid IS NOT NULL");
  // In a change of site they must get the last WAL.
  if (context.cluster.other_site.exists() &&
      !context.store.read(model::kSiteRecord).value_or(std::nullopt))
    end("usename = " + ports::sql_literal(model::kReplicaRole));
}

}  // namespace pgmahout::act
