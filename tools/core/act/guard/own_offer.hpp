#pragma once

#include <optional>
#include <string_view>

#include "act/context.hpp"
#include "act/guard/last_look.hpp"
#include "decide/offer.hpp"

namespace pgmahout::act {

/// Answers HAProxy's health check: whether the local server has the role that `path` names. Uses
/// the guard's latest observation and queries no server.
[[nodiscard]] std::optional<decide::Offer> own_offer(const Context& context,
                                                     const LastLook& last_look,
                                                     std::string_view path,
                                                     std::int64_t most_behind);

}  // namespace pgmahout::act
