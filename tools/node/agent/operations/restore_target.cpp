#include "node/agent/operations/restore_target.hpp"

#include <algorithm>
#include <array>

#include "node/agent/operations/named_nodes.hpp"

namespace pgmahout::agent {

using model::RestoreTarget;

model::Result<RestoreTarget> target_in(const RecoveryTarget& request) {
  constexpr std::array<std::string_view, 4> kTargetKinds{"latest", "time", "name", "lsn"};
  const auto position = model::parse_lsn(request.marked);
  const auto known_kind = std::ranges::find(kTargetKinds, request.by);
  if (known_kind != kTargetKinds.end())
    return RestoreTarget{static_cast<RestoreTarget::By>(known_kind - kTargetKinds.begin()),
                         request.target, position ? std::optional(*position) : std::nullopt};
  return std::unexpected(model::Error{.kind = model::ErrorKind::invalid,
                                      .what = "\"by\" must be latest, time, name or lsn"});
}

model::Result<std::optional<model::Timeline>> timeline_in(const RecoveryTarget& request) {
  if (!request.timeline || request.timeline->empty()) return std::nullopt;
  const auto timeline = model::parse_timeline(*request.timeline);
  if (!timeline) return std::unexpected(timeline.error());
  return *timeline;
}

namespace {

model::Result<std::optional<model::SystemIdentifier>> lost_cluster(const std::string& lost) {
  if (lost.empty()) return std::nullopt;
  const auto identifier = model::parse_system_identifier(lost);
  if (!identifier) return std::unexpected(identifier.error());
  return *identifier;
}

}  // namespace

model::Result<act::AsideOrder> aside_order_in(const PrivateRequest& request,
                                              const Session& session) {
  const auto target = target_in(request);
  if (!target) return std::unexpected(target.error());
  const auto primary = node_named(request.primary, session.context);
  if (!primary) return std::unexpected(primary.error());
  const auto lost = lost_cluster(request.lost);
  if (!lost) return std::unexpected(lost.error());
  const auto timeline = timeline_in(request);
  if (!timeline) return std::unexpected(timeline.error());
  return act::AsideOrder{.primary = *primary,
                         .lost = *lost,
                         .timeline = *timeline,
                         .target = *target,
                         .on_step = session.on_step()};
}

}  // namespace pgmahout::agent
