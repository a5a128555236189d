#include "node/act/journal.hpp"

#include "model/backup.hpp"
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

std::optional<model::ChangeNote> last_change_in(std::string_view journal) {
  while (!journal.empty()) {
    const auto end = journal.find_last_of('\n', journal.size() - 2);
    const auto begin = journal.size() < 2 || end == std::string_view::npos ? 0 : end + 1;
    const auto line = model::parse_json(journal.substr(begin));
    journal = journal.substr(0, begin);
    if (!line.is_object() || !(line.contains("certificate") || line.contains("corrects"))) continue;
    const auto why = model::field<std::string>(line, "why", "");
    return model::ChangeNote{
        .at = model::field<std::string>(line, "at", ""),
        .from = model::field<std::string>(line, "from", ""),
        .to = model::field<std::string>(line, "to", ""),
        .loss = model::field<std::string>(line, "loss", ""),
        .gap_ms =
            line.contains("gap_ms") ? model::exactly<std::int64_t>(line["gap_ms"]) : std::nullopt,
        .restored_to =
            why.starts_with(model::kWentBackTo) ? why.substr(model::kWentBackTo.size()) : ""};
  }
  return std::nullopt;
}

// The journal may have been rotated since.
std::optional<model::ChangeNote> last_change(const Context& context) {
  for (const std::string part : {"", ".1"}) {
    const auto journal = context.store.read(kJournalRecord + part);
    const auto change = journal && *journal ? last_change_in(**journal) : std::nullopt;
    if (change) return change;
  }
  return std::nullopt;
}

}  // namespace pgmahout::act
