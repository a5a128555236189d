#include "node/act/records/alone_record.hpp"

#include <fmt/format.h>

#include <limits>

#include "model/commit_guard_names.hpp"
#include "model/json.hpp"
#include "model/parse.hpp"

namespace pgmahout::act {

namespace {

Alone parse_alone(const std::string& text) {
  const auto record = model::parse_json(text);
  return {.node = model::field<std::string>(record, "node", ""),
          .since = model::field<std::string>(record, "since", ""),
          .is_ordered = model::field(record, "ordered", false),
          .is_survivor = model::field(record, "survivor", false)};
}

model::Lsn recorded_visible(const Context& context) {
  const auto text = context.store.read(model::commit_guard::kVisibleRecord).value_or(std::nullopt);
  return {model::leading_number<std::uint64_t>(text.value_or("")).value_or(0)};
}

// A primary without the commit guard may have been lost before pgmahout-heal saw its empty names.
bool has_broken_promise(const Context& context, const char* file, std::string_view sign) {
  return context.store.read(model::commit_guard::kPromiseRecord).value_or(std::nullopt) &&
         context.server.data_file(file).contains(sign);
}

bool was_started_without_names(const Context& context) {
  return has_broken_promise(context, "postmaster.opts", "synchronous_standby_names=");
}

}  // namespace

std::optional<Alone> read_alone(const Context& context) {
  return context.store.read(kAloneRecord).value_or("").transform(parse_alone);
}

bool is_survivor(const Context& context) {
  return read_alone(context).value_or(Alone{}).is_survivor;
}

model::Result<void> write_alone(const Context& context, const Alone& alone) {
  if (read_alone(context) == alone) return {};
  return model::without_value(
      context.store.exchange(kAloneRecord, model::to_line({{"node", alone.node},
                                                           {"since", alone.since},
                                                           {"ordered", alone.is_ordered},
                                                           {"survivor", alone.is_survivor}})));
}

model::Result<void> note_alone_of_other(const Context& context, Alone alone) {
  if (read_alone(context).value_or(Alone{}).node == context.self.name)
    alone.node = context.self.name;
  return write_alone(context, alone);
}

model::Result<void> remove_alone(const Context& context, const Alone& alone) {
  const auto text = context.store.read(kAloneRecord);
  if (!text || !*text || parse_alone(**text) != alone) return model::without_value(text);
  return model::without_value(context.store.remove_if(kAloneRecord, **text));
}

model::Result<void> note_start_without_names(const Context& context) {
  if (!was_started_without_names(context) ||
      read_alone(context).value_or(Alone{}).node == context.self.name)
    return {};
  return write_alone(
      context, {.node = context.self.name, .since = ports::timestamp(context.deadline.clock())});
}

model::Lsn visible_commits(const Context& context) {
  const bool was_emptied =
      was_started_without_names(context) ||
      has_broken_promise(context, "postgresql.auto.conf", "synchronous_standby_names = ''");
  if (was_emptied || read_alone(context).value_or(Alone{}).node == context.self.name)
    return {std::numeric_limits<std::uint64_t>::max()};
  return recorded_visible(context);
}

// In the library's width, because that writes in place.
model::Result<void> record_visible(const Context& context, model::Lsn end) {
  if (recorded_visible(context) >= end) return {};
  return context.store.write(model::commit_guard::kVisibleRecord,
                             fmt::format("{:020}\n", end.bytes));
}

}  // namespace pgmahout::act
