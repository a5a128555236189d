#pragma once

#include "ports/agent/message.hpp"

namespace pgmahout::agent {

struct MoveRequest {
  /// - look: answered with model::MoveSource;
  /// - stop, deliver, return: see node/act/move.hpp. "deliver" is answered with {"end":LSN}.
  std::string step;
  bool replica_is_gone = false;  ///< for "return"

  static constexpr std::string_view kOperation = "move";
  static constexpr auto kFields =
      std::tuple{MessageField{"step", &MoveRequest::step},
                 MessageField{"replica_is_gone", &MoveRequest::replica_is_gone}};
};

}  // namespace pgmahout::agent
