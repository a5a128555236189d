#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Stops a standby's WAL receiver, resumes a paused replay, and waits until the end of its WAL is
/// known. Otherwise a half-dead primary could feed one standby during the election. The standby
/// keeps `followed` as pgmahout.followed, because it confirmed that node's commits. An empty
/// address keeps the old value. Error kind refused: a promotion is under way there. Kind failed:
/// the standby must not count in the election.
[[nodiscard]] model::Result<void> freeze(ports::SqlSession& standby, const std::string& followed,
                                         const ports::Deadline& deadline);

}  // namespace pgmahout::act
