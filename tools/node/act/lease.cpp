#include "node/act/lease.hpp"

#include "model/json.hpp"
#include "node/act/ask_nodes.hpp"

namespace pgmahout::act {

namespace {

// Its times are this host's uptime. It needs no disk, and a reboot removes it.
constexpr const char* kLeaseNote = ".pgmahout-lease";

}  // namespace

// An owner that is at work renews its lease, so the next question finds it changed. An owner that
// was killed does not, and its command can be run again as soon as the lease has run out.
model::Result<nlohmann::json> answer_lease(const Context& context,
                                           const agent::LeaseRequest& request) {
  const auto now = context.deadline.clock().uptime().count();
  const std::string before = context.server.note(kLeaseNote);
  const auto lease = model::parse_json(before);
  const auto purpose = model::field<std::string>(lease, "purpose", "");
  nlohmann::json not_yet{{"taken", false}, {"purpose", purpose}};
  if (lease.is_object() && model::field<std::string>(lease, "owner", "") != request.owner) {
    const auto heard = model::field<std::int64_t>(lease, "heard", 0);
    if (now - std::clamp<std::int64_t>(heard, 0, now) < request.looked_ms_ago)
      return std::unexpected(model::Error{
          .kind = model::ErrorKind::refused,
          .what = "another change has been at work since the cluster was checked: " + purpose,
          .hint = "nothing was done; see pgmahout status, and run it again"});
    if (now < model::field<std::int64_t>(lease, "until", 0)) return not_yet;
  }
  const auto lasts = std::clamp<std::int64_t>(request.lasts_ms, 0, agent::kLeaseTime.count());
  const auto noted = context.server.replace_note(kLeaseNote, before,
                                                 model::to_line({{"owner", request.owner},
                                                                 {"purpose", request.purpose},
                                                                 {"heard", now},
                                                                 {"until", now + lasts}}));
  if (!noted) return std::unexpected(noted.error());
  return *noted ? nlohmann::json{{"taken", true}} : not_yet;
}

model::Result<void> with_lease(const Context& context, const std::string& purpose,
                               ports::TimePoint looked, const std::function<void()>& change) {
  agent::LeaseWish wish{
      .owner = context.self.name + " " + purpose + " " + ports::timestamp(context.deadline.clock()),
      .purpose = "pgmahout-heal on " + context.self.name + " " + purpose,
      .looked = looked,
      .ask = [&](const model::Node& node, const agent::LeaseRequest& request,
                 const ports::Deadline& deadline) {
        if (node.id == context.self.id) return answer_lease(context, request);
        return ask_agent(uninterrupted(context, deadline.remaining()), node, to_wire(request));
      }};
  for (const auto& node : context.cluster.nodes) wish.nodes.push_back(&node);
  return agent::with_lease(wish, context.runner, context.deadline, change);
}

}  // namespace pgmahout::act
