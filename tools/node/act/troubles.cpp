#include "node/act/troubles.hpp"

#include <array>

#include "model/json.hpp"

namespace pgmahout::act {

namespace {

constexpr std::array kTroubleTopics{
    model::kFailoverTrouble, model::kRejoinTrouble, model::kStartTrouble,   model::kDiskTrouble,
    model::kFilesTrouble,    model::kLoginsTrouble, model::kPutBackTrouble, model::kDoorTrouble,
    model::kEntranceTrouble, model::kLookupTrouble, model::kSlotsTrouble,   model::kWitnessTrouble};

std::string trouble_note(const std::string& topic) { return ".pgmahout-trouble-" + topic; }

model::Trouble read_trouble(const Context& context, const std::string& topic) {
  const auto text = context.server.note(trouble_note(topic));
  if (text.empty()) return {};
  const auto note = model::parse_json(text);
  return {.topic = topic,
          .what = model::field<std::string>(note, "what", ""),
          .next = model::field<std::string>(note, "next", ""),
          .since = model::field<std::string>(note, "since", "")};
}

void write_trouble(const Context& context, const std::string& topic, const std::string& text) {
  if (context.server.note(trouble_note(topic)) == text) return;
  if (const auto done = context.server.leave_note(trouble_note(topic), text); !done)
    context.log.debug("{}", to_string(done.error()));
}

}  // namespace

void note_trouble(const Context& context, const std::string& topic, const model::Error& error) {
  auto since = read_trouble(context, topic).since;
  if (since.empty()) since = ports::timestamp(context.deadline.clock());
  write_trouble(context, topic,
                model::to_line({{"what", error.what}, {"next", error.hint}, {"since", since}}));
}

void end_trouble(const Context& context, const std::string& topic) {
  write_trouble(context, topic, "");
}

std::string trouble_since(const Context& context, const std::string& topic) {
  return read_trouble(context, topic).since;
}

std::vector<model::Trouble> noted_troubles(const Context& context) {
  std::vector<model::Trouble> troubles;
  for (const char* topic : kTroubleTopics)
    if (auto trouble = read_trouble(context, topic); !trouble.what.empty())
      troubles.push_back(std::move(trouble));
  return troubles;
}

std::string trouble_path(const Context& context, const std::string& topic) {
  return context.layout.postgresql_socket + "/" + trouble_note(topic);
}

}  // namespace pgmahout::act
