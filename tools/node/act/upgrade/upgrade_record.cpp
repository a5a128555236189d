#include "node/act/upgrade/upgrade_record.hpp"

#include <fmt/format.h>

#include "model/json.hpp"

namespace pgmahout::act::upgrade {

model::Result<std::optional<Record>> read_record(const Context& context) {
  const auto text = context.store.read(model::kUpgradeRecord);
  if (!text) return std::unexpected(text.error());
  if (!*text) return std::nullopt;
  if (auto record = model::parse_upgrade_record(model::parse_json(**text))) return record;
  return std::unexpected(
      model::Error{.what = context.layout.state + "/" + model::kUpgradeRecord + " is damaged",
                   .hint = "replace it with that of another node"});
}

Done write_record(const Context& context, const Record& record) {
  return context.store.write(model::kUpgradeRecord, model::to_line(to_json(record)) + "\n");
}

void tell_notes(const OnStep& on_step, const Notes& notes) {
  for (const auto& note : notes) on_step(std::string(model::kNoteStep) + note);
}

model::Trouble as_trouble(const Record& record) {
  if (record.stage == model::UpgradeStage::switching)
    return model::Trouble{
        .topic = model::kSwitchTrouble,
        .what = fmt::format("a switch away from PostgreSQL {} is at work, or was cut off",
                            record.leaving),
        .next = std::string("if no command is at work, run pgmahout upgrade ") +
                (record.leaving == record.from ? "switch" : "back")};
  return model::Trouble{
      .topic = model::kUpgradeTrouble,
      .what = fmt::format("the upgrade from PostgreSQL {} to {} is open: {} serves{}", record.from,
                          record.to, record.serving, record.online ? ", and refuses DDL" : ""),
      .next = record.is_switched() ? "pgmahout upgrade finish, or pgmahout upgrade back"
                                   : "pgmahout upgrade goes on; pgmahout upgrade cancel undoes it"};
}

}  // namespace pgmahout::act::upgrade
