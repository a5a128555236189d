#include "node/agent/operations/restore_target.hpp"

#include <algorithm>
#include <array>

#include "node/agent/operations/named_nodes.hpp"

namespace pgmahout::agent {

using model::RestoreTarget;

model::Result<RestoreTarget> target_in(const Request& request) {
  constexpr std::array<std::string_view, 4> kTargetKinds{"latest", "time", "name", "lsn"};
  const auto by = request.text("by");
  if (!by) return std::unexpected(by.error());
  const auto target = request.text("target");
  if (!target) return std::unexpected(target.error());
  const auto marked = request.text("marked");
  if (!marked) return std::unexpected(marked.error());
  const auto position = model::parse_lsn(*marked);
  const auto known_kind = std::ranges::find(kTargetKinds, *by);
  if (known_kind != kTargetKinds.end())
    return RestoreTarget{static_cast<RestoreTarget::By>(known_kind - kTargetKinds.begin()), *target,
                         position ? std::optional(*position) : std::nullopt};
  return std::unexpected(model::Error{.kind = model::ErrorKind::invalid,
                                      .what = "\"by\" must be latest, time, name or lsn"});
}

model::Result<std::optional<model::Timeline>> timeline_in(const Request& request) {
  const auto text = request.text("timeline");
  if (!text) return std::unexpected(text.error());
  if (text->empty()) return std::nullopt;
  const auto timeline = model::parse_timeline(*text);
  if (!timeline) return std::unexpected(timeline.error());
  return *timeline;
}

namespace {

model::Result<std::optional<model::SystemIdentifier>> lost_cluster(const Request& request) {
  const auto lost = request.text("lost");
  if (!lost) return std::unexpected(lost.error());
  if (lost->empty()) return std::nullopt;
  const auto identifier = model::parse_system_identifier(*lost);
  if (!identifier) return std::unexpected(identifier.error());
  return *identifier;
}

}  // namespace

model::Result<act::AsideOrder> aside_order_in(const Request& request, const Session& session) {
  const auto target = target_in(request);
  if (!target) return std::unexpected(target.error());
  const auto primary = node_named(request, "primary", session.context);
  if (!primary) return std::unexpected(primary.error());
  const auto lost = lost_cluster(request);
  if (!lost) return std::unexpected(lost.error());
  const auto timeline = timeline_in(request);
  if (!timeline) return std::unexpected(timeline.error());
  return act::AsideOrder{.primary = *primary,
                         .lost = *lost,
                         .timeline = *timeline,
                         .target = *target,
                         .on_step =
                             [&](const std::string& step) {
                               session.progress({{"step", step}});
                             },
                         .on_progress =
                             [&](int percent) {
                               session.progress({{"percent", percent}});
                             }};
}

}  // namespace pgmahout::agent
