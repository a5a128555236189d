#include "node/act/entrance/doors.hpp"

#include "model/json.hpp"
#include "render/subject.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kDoorTimeout{1000};

template <typename Enumeration>
Enumeration level_in(const nlohmann::json& word, const char* name, Enumeration last) {
  return std::min(static_cast<Enumeration>(model::field<std::uint8_t>(word, name, 0)), last);
}

}  // namespace

void Doors::set_own(const decide::Door& door) {
  const std::scoped_lock lock(mutex_);
  own_ = door;
}

std::string Doors::own_text() const {
  const std::scoped_lock lock(mutex_);
  if (!own_) return "";
  return model::to_line({{"node", own_->node},
                         {"fitness", own_->fitness},
                         {"primary", own_->is_primary},
                         {"hold", own_->hold},
                         {"term", own_->term},
                         {"hears_holder", own_->hears_holder}});
}

void Doors::ask(const Context& context, const model::Node& node) {
  const auto answer = context.http->send(
      {.url = url_at(node.address, context.cluster.proxy.health_port, kDoorPath)},
      context.deadline.within(kDoorTimeout));
  const auto word = model::parse_json(answer ? answer->body : "");
  if (!word.is_object() || model::field<std::string>(word, "node", "") != node.name) return;
  const std::scoped_lock lock(mutex_);
  words_[node.name] = {.door = {.node = node.name,
                                .fitness = level_in(word, "fitness", decide::Fitness::preferred),
                                .is_primary = model::field(word, "primary", false),
                                .hold = level_in(word, "hold", decide::Hold::holds),
                                .term = model::field<std::int32_t>(word, "term", 0),
                                .hears_holder = model::field(word, "hears_holder", false)},
                       .when = context.deadline.clock().now()};
}

std::vector<decide::Door> Doors::heard_since(ports::TimePoint since) const {
  const std::scoped_lock lock(mutex_);
  std::vector<decide::Door> heard;
  for (const auto& [name, word] : words_)
    if (word.when >= since) heard.push_back(word.door);
  return heard;
}

std::string Doors::last_holder() const {
  const std::scoped_lock lock(mutex_);
  const decide::Door* newest = nullptr;
  for (const auto& [name, word] : words_)
    if (word.door.hold == decide::Hold::holds &&
        (newest == nullptr || word.door.term > newest->term))
      newest = &word.door;
  return newest == nullptr ? "" : newest->node;
}

std::string url_at(const std::string& address, std::uint16_t port, const std::string& path) {
  return "http://" + render::place(address, port) + path;
}

}  // namespace pgmahout::act
