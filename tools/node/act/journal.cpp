#include "node/act/journal.hpp"

#include "model/json.hpp"

namespace pgmahout::act {

Journal::Journal(const Context& context, std::string operation)
    : context_(context),
      operation_(std::move(operation)),
      id_(ports::timestamp(context.deadline.clock()) + "-" + context.self.name) {}

void Journal::note(nlohmann::json what) const {
  what["at"] = ports::timestamp(context_.deadline.clock());
  what["operation"] = operation_;
  what["id"] = id_;
  const auto done = context_.store.append(kJournalRecord, model::to_line(what));
  if (!done) context_.log.warn("the journal was not written: {}", done.error().what);
}

}  // namespace pgmahout::act
