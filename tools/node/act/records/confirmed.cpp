#include "node/act/records/confirmed.hpp"

#include "model/json.hpp"

namespace pgmahout::act {

namespace {

constexpr const char* kConfirmedRecord = "confirmed.json";

}  // namespace

model::Result<void> record_confirmed(const Context& context, const model::WalPosition& position) {
  const nlohmann::json record{{"timeline", position.timeline.number},
                              {"lsn", to_string(position.lsn)}};
  return context.store.write(kConfirmedRecord, model::to_line(record) + "\n");
}

model::WalPosition recorded_confirmed(const Context& context) {
  const auto text = context.store.read(kConfirmedRecord);
  const auto record = model::parse_json(text ? text->value_or("") : "");
  const auto lsn = model::parse_lsn(model::field<std::string>(record, "lsn", ""));
  if (!lsn) return {};
  return {{model::field<std::uint32_t>(record, "timeline", 0)}, *lsn};
}

}  // namespace pgmahout::act
