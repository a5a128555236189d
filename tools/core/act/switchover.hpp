#pragma once

#include <functional>

#include "act/context.hpp"

namespace pgmahout::act {

/// What is told while it goes on: one sentence each.
using OnStep = std::function<void(const std::string&)>;

/// Makes that standby primary, or with none named whoever is best, through the manager of this
/// node, which must lead. Returns the new primary when the other nodes stream from it and the
/// manager has taken them in. Kinds: refused (nobody was promoted: `from` is not primary any more,
/// another switchover or a failover is at work, or this node does not lead), failed, incomplete
/// (somebody is primary, or about to be; what is left heals by itself, or the message says what).
[[nodiscard]] model::Result<const model::Node*> switch_over(const Context& context,
                                                            const model::Node& from,
                                                            const model::Node* to,
                                                            const OnStep& on_step);

}  // namespace pgmahout::act
