#include "node/act/troubles.hpp"

#include <array>
#include <utility>

#include "model/entrance.hpp"
#include "model/json.hpp"
#include "model/logical_slots.hpp"

namespace pgmahout::act {

namespace {

// Only the task that writes a note ends it. A new configuration may have taken that task away.
std::vector<const char*> watched_topics(const Context& context) {
  const auto& cluster = context.cluster;
  const bool has_server = context.self.has_server();
  const std::array watched{
      std::pair{model::kFailoverTrouble, true},
      std::pair{model::kRejoinTrouble, true},
      std::pair{model::kStartTrouble, has_server},
      std::pair{model::kDiskTrouble, true},
      std::pair{model::kFullTrouble, has_server},
      std::pair{model::kFilesTrouble, has_server},
      std::pair{model::kSocketTrouble, has_server},
      std::pair{model::kLoginsTrouble, has_server},
      std::pair{model::kPutBackTrouble, has_server},
      std::pair{model::kDoorTrouble, true},
      std::pair{model::kUntestedTrouble, true},
      std::pair{model::kReadersTrouble, cluster.proxy.wanted},
      std::pair{model::kHandoverTrouble, has_server && cluster.proxy.wanted},
      std::pair{model::kStaleTrouble, has_server && cluster.proxy.wanted},
      std::pair{model::kServerTrouble, has_server},
      std::pair{model::kLockedTrouble, has_server},
      std::pair{model::kClientsLockedTrouble, has_server},
      std::pair{model::kPagesTrouble, has_server},
      std::pair{model::kSortingTrouble, has_server},
      std::pair{model::kIndexesTrouble, has_server},
      std::pair{model::kStuckTrouble, has_server},
      std::pair{model::kNextStartTrouble, has_server},
      std::pair{model::kRejectedTrouble, has_server},
      std::pair{model::kConnectionsTrouble, has_server},
      std::pair{model::kInvalidIndexTrouble, has_server},
      std::pair{model::kUncomparedTrouble, has_server},
      std::pair{model::kLacksTrouble, has_server},
      std::pair{model::kCommitGuardTrouble, has_server},
      std::pair{model::kRefusedBySiteTrouble, cluster.other_site.may_follow_us()},
      std::pair{model::kRoomTrouble, has_server},
      std::pair{model::kSmallPagesTrouble, has_server},
      std::pair{model::kEntranceTrouble, model::guards_move_entrance(cluster)},
      std::pair{model::kLookupTrouble, has_server && cluster.pooler.wanted},
      std::pair{model::kSlotsTrouble, context.self.is_backend() && model::decodes_wal(cluster)},
      std::pair{model::kWitnessTrouble, context.self.witness}};
  std::vector<const char*> topics;
  for (const auto& [topic, is_watched] : watched)
    if (is_watched) topics.push_back(topic);
  return topics;
}

std::string trouble_note(const std::string& topic) { return ".pgmahout-trouble-" + topic; }

void write_trouble(const Context& context, const std::string& topic, const std::string& text) {
  if (context.server.note(trouble_note(topic)) == text) return;
  if (const auto done = context.server.leave_note(trouble_note(topic), text); !done)
    context.log.debug("{}", to_string(done.error()));
}

}  // namespace

model::Trouble read_trouble(const Context& context, const std::string& topic) {
  const auto text = context.server.note(trouble_note(topic));
  if (text.empty()) return {};
  const auto note = model::parse_json(text);
  return {.topic = topic,
          .what = model::field<std::string>(note, "what", ""),
          .next = model::field<std::string>(note, "next", ""),
          .since = model::field<std::string>(note, "since", "")};
}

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
  for (const char* topic : watched_topics(context))
    if (auto trouble = read_trouble(context, topic); !trouble.what.empty())
      troubles.push_back(std::move(trouble));
  return troubles;
}

std::string trouble_path(const Context& context, const std::string& topic) {
  return context.layout.postgresql_socket + "/" + trouble_note(topic);
}

}  // namespace pgmahout::act
