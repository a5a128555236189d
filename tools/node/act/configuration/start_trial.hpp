#pragma once

#include "node/act/context.hpp"

namespace pgmahout::act {

/// Tries the files that are on this node now, and leaves its server alone. Kind refused: the server
/// would not start with them. Any other kind: the trial itself has failed.
[[nodiscard]] model::Result<void> try_start(const Context& context);

/// The same with a real start on empty data, so that it also meets a port that is taken. A failure
/// shows that the node's data are not to blame. The node's own server must be kept down.
[[nodiscard]] model::Result<void> try_start_on_empty_data(const Context& context);

/// A result that only a refusal makes an error.
[[nodiscard]] inline model::Result<void> unless_refused(model::Result<void> tried) {
  if (tried || tried.error().kind == model::ErrorKind::refused) return tried;
  return {};
}

}  // namespace pgmahout::act
