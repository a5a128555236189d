#include "node/act/records/arm_primary.hpp"

#include "decide/present_primary.hpp"
#include "model/commit_guard_names.hpp"
#include "model/json.hpp"

namespace pgmahout::act {

namespace {

constexpr const char* kRecordName = "primary.json";

}  // namespace

model::Result<std::optional<PrimaryRecord>> read_primary_record(const Context& context) {
  const auto text = context.store.read(kRecordName);
  if (!text) return std::unexpected(text.error());
  return model::parse_primary_record(model::parse_json(text->value_or("")));
}

model::Result<void> arm_primary(const Context& context, const PrimaryRecord& record) {
  const auto before = read_primary_record(context);
  if (!before) return std::unexpected(before.error());
  if (*before != record) {
    const nlohmann::json json{{"system_identifier", to_string(record.system_identifier)},
                              {"timeline", record.timeline.number}};
    if (auto done = context.store.write(kRecordName, json.dump() + "\n"); !done) return done;
  }
  if (context.server.has_standby_signal()) return {};
  return context.server.set_standby_signal(true);
}

model::Result<void> forget_primary(const Context& context) {
  const auto done = context.store.remove(model::commit_guard::kVisibleRecord);
  return done ? context.store.remove(kRecordName) : done;
}

bool has_led(const Context& context, const model::ServerState& server) {
  const auto record = read_primary_record(context);
  return record && *record && (*record)->system_identifier == server.system_identifier &&
         (*record)->timeline == server.timeline;
}

bool is_noted_as_primary(const Context& context, const model::ControlData& control) {
  const auto record = read_primary_record(context);
  return record && *record &&
         decide::was_primary(**record, control, context.server.is_fresh_copy());
}

}  // namespace pgmahout::act
