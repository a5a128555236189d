#include "node/act/patroni/line.hpp"

#include "model/json.hpp"
#include "node/act/patroni/api.hpp"

namespace pgmahout::act::patroni {

namespace {

nlohmann::json line_of(const model::ServerState& server) {
  std::string history;
  for (const auto& [from, at] : server.history.ancestors)
    history += std::to_string(from.number) + "\t" + to_string(at) + "\n";
  return {{"timeline", server.timeline.number}, {"history", history}};
}

}  // namespace

model::Result<std::optional<decide::Line>> read_line(const Context& context) {
  const auto key = read_key(context, kLineKey);
  if (!key) return std::unexpected(key.error());
  const auto kept = model::parse_json(key->value);
  const auto timeline = static_cast<std::uint32_t>(model::field(kept, "timeline", 0));
  const auto history =
      model::parse_history({timeline}, model::field<std::string>(kept, "history", ""));
  if (timeline == 0 || !history) return std::nullopt;
  decide::Line line{.history = *history};
  if (const auto at = model::parse_lsn(model::field<std::string>(kept, "opened_at", "")))
    line.opened_at = *at;
  return line;
}

// The timeline ends where replay ends, which may be before the end of what was received.
model::Result<void> open_line(const Context& context, const model::ServerState& standby) {
  auto line = line_of(standby);
  line["opened_at"] = to_string(standby.replay);
  return write_key_as_leader(context, kLineKey, model::to_line(line));
}

model::Result<void> keep_line(const Context& context, const model::ServerState& primary) {
  const auto key = read_key(context, kLineKey);
  if (!key) return std::unexpected(key.error());
  const std::string line = model::to_line(line_of(primary));
  if (key->value == line) return {};
  return write_key_as_leader(context, kLineKey, line);
}

}  // namespace pgmahout::act::patroni
