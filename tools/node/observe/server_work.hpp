#pragma once

#include <cstdint>
#include <functional>
#include <nlohmann/json_fwd.hpp>
#include <optional>

#include "node/ports/local_server.hpp"

namespace pgmahout::observe {

/// The work that a server should be at. Its other processes may go on while that work hangs.
enum class ServerWork : std::uint8_t {
  checkpoint,
  recovery,  ///< with the checkpoint at its end
  shutdown,  ///< sessions end, a checkpoint is written, and the last WAL is archived and sent
};

/// Nothing: the marks are not known now.
using LookAtServer = std::function<std::optional<ports::WorkMarks>()>;

/// For Deadline::watching(): whether that work has moved since the last look.
[[nodiscard]] std::function<bool()> server_works(ServerWork work, LookAtServer look);

/// The agent's answer to "work", and the way back.
[[nodiscard]] nlohmann::json marks_to_json(const ports::WorkMarks& marks);
[[nodiscard]] ports::WorkMarks marks_from_json(const nlohmann::json& answer);

}  // namespace pgmahout::observe
