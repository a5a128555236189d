#pragma once

#include <cstdint>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>

#include "act/context.hpp"

namespace pgmahout::act {

/// What another node's agent reports about its stopped server.
struct StoppedServer {
  std::string system_identifier;  ///< empty: there is no data directory
  bool has_data = false;
  bool fenced = false;         ///< it restarts only as a standby
  std::uint32_t timeline = 0;  ///< the newest that it knows; 0: unknown
  std::string follows_host;    ///< the address it is configured to stream from
};

/// Parses the agent's answer. Empty if the server runs or the answer is malformed: a guessed value
/// could let a second primary start.
[[nodiscard]] std::optional<StoppedServer> stopped_server_from_json(const nlohmann::json& answer);

/// Asks that node's agent about its stopped server. Empty if the agent does not answer in time or
/// the server runs.
[[nodiscard]] std::optional<StoppedServer> ask_stopped_server(const Context& context,
                                                              const model::Node& node,
                                                              ports::Duration patience);

}  // namespace pgmahout::act
