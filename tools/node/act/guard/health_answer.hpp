#pragma once

#include <optional>
#include <string_view>

#include "node/act/context.hpp"
#include "node/act/records/last_observation.hpp"
#include "node/decide/offer.hpp"

namespace pgmahout::act {

/// Answers HAProxy's health check: whether the local server has the role that `path` names. Uses
/// the guard's latest observation and queries no server.
[[nodiscard]] std::optional<decide::Offer> answer_health_check(
    const Context& context, const LastObservation& last_observation, std::string_view path,
    std::int64_t most_behind);

/// Answers in place of another node's guard that is away: whether the server there is a primary
/// that commits. `name` is the node's name in HAProxy's configuration. Nothing for an unknown name.
[[nodiscard]] std::optional<decide::Offer> answer_for_other(const Context& context,
                                                            std::string_view name);

}  // namespace pgmahout::act
