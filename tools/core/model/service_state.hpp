#pragma once

#include <cstdint>

namespace pgmahout::model {

/// The state of PostgreSQL's unit in the service manager.
enum class ServiceState : std::uint8_t {
  running,
  changing,  ///< starting or stopping
  stopped,   ///< on purpose, or never started
  failed,    ///< it exited unexpectedly or could not start
};

}  // namespace pgmahout::model
