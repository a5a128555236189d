#include "controller/agent/drill/observer.hpp"

#include <algorithm>

#include "model/json.hpp"

namespace pgmahout::agent {

namespace {

constexpr ports::Duration kLongestConnection{600000};
constexpr ports::Duration kReconnectDelay{200};
constexpr std::int64_t kSilentMs = 1500;
constexpr std::int64_t kSilentFromTheStartMs = 6000;
constexpr ports::Duration kTick{100};

std::optional<model::SeenRole> role_named(const std::string& name) {
  using model::SeenRole;
  for (const auto role : {SeenRole::down, SeenRole::standby, SeenRole::primary})
    if (to_string(role) == name) return role;
  return std::nullopt;
}

}  // namespace

void take_sample(Seen& seen, const nlohmann::json& message, int node, std::int64_t at_ms) {
  if (!message.is_object()) return;
  if (const auto role = role_named(model::field<std::string>(message, "role", "")))
    seen.samples.push_back({.node = node,
                            .at_ms = at_ms,
                            .role = *role,
                            .streams = model::field(message, "streams", false),
                            .holds_vip = model::field(message, "vip", false)});
  const auto committed = message.find("committed");
  if (committed == message.end() || !committed->is_object()) return;
  const auto took_us = model::field<std::int64_t>(*committed, "took_us", 0);
  seen.commits.push_back({.node = node,
                          .begun_ms = at_ms - took_us / 1000,
                          .ended_ms = at_ms,
                          .timeline = model::field<std::uint32_t>(*committed, "timeline", 0)});
}

Observer::Observer(const DrillContext& context, const DrillClock& clock)
    : clock_(clock), quick_(context.reach) {
  quick_.target_of = [&context](const model::Node& node) {
    auto target = context.reach.target_of(node);
    if (target.ssh) target.ssh->connect_within = ports::Duration{1000};
    return target;
  };
  for (const auto& node : context.cluster.nodes) connections_.push_back({.node = node});
  for (auto& connection : connections_)
    threads_.emplace_back(
        [this, &connection](const std::stop_token& stop) { watch(connection, stop); });
  threads_.emplace_back([this](const std::stop_token& stop) {
    while (!stop.stop_requested()) {
      end_silent_connections();
      clock_.clock().sleep_for(kTick);
    }
  });
}

// Requests all stops before joining, because each thread takes a moment to notice.
Observer::~Observer() {
  for (auto& thread : threads_) thread.request_stop();
}

Seen Observer::seen() const {
  const std::lock_guard lock(mutex_);
  return seen_;
}

std::optional<model::Error> Observer::unseen() const {
  const std::lock_guard lock(mutex_);
  const auto connection = std::ranges::find(connections_, false, &AgentConnection::ever_answered);
  if (connection == connections_.end()) return std::nullopt;
  return model::Error{.kind = model::ErrorKind::no_answer,
                      .what = "its agent sends no samples" +
                              (connection->failure.empty() ? "" : ": " + connection->failure),
                      .node = connection->node.name,
                      .hint = "is the same version of pgmahout installed on every node?"};
}

void Observer::watch(AgentConnection& connection, const std::stop_token& stop) {
  while (!stop.stop_requested()) {
    const auto spell = begin(connection);
    const std::stop_callback ending(stop, [this, &connection] {
      const std::lock_guard lock(mutex_);
      connection.spell.request_stop();
    });
    const ports::Deadline deadline(clock_.clock(), kLongestConnection, spell);
    const auto answer = call(quick_, connection.node, {{"operation", "watch"}}, deadline,
                             [&](const nlohmann::json& message) { receive(connection, message); });
    note_end(connection, answer);
    clock_.clock().sleep_for(kReconnectDelay);
  }
}

std::stop_token Observer::begin(AgentConnection& connection) {
  const std::lock_guard lock(mutex_);
  connection.spell = std::stop_source();
  connection.heard_ms = clock_.now_ms();
  connection.answered = false;
  return connection.spell.get_token();
}

void Observer::receive(AgentConnection& connection, const nlohmann::json& message) {
  const auto at_ms = clock_.now_ms();
  const std::lock_guard lock(mutex_);
  connection.heard_ms = at_ms;
  connection.answered = connection.ever_answered = true;
  take_sample(seen_, message, connection.node.id, at_ms);
}

void Observer::note_end(AgentConnection& connection, const model::Result<nlohmann::json>& answer) {
  const std::lock_guard lock(mutex_);
  connection.failure = answer ? "" : answer.error().what;
}

void Observer::end_silent_connections() {
  const auto now_ms = clock_.now_ms();
  const std::lock_guard lock(mutex_);
  for (auto& connection : connections_) {
    const auto allowed = connection.answered ? kSilentMs : kSilentFromTheStartMs;
    if (now_ms - connection.heard_ms > allowed) connection.spell.request_stop();
  }
}

}  // namespace pgmahout::agent
