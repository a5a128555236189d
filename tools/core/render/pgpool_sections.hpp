#pragma once

#include <vector>

#include "model/version.hpp"
#include "render/parameters.hpp"
#include "render/subject.hpp"

namespace pgmahout::render {

// The releases at which parameters of pgpool.conf were renamed or changed their meaning.
inline constexpr model::Version k42{4, 2, 0};
inline constexpr model::Version k43{4, 3, 0};
inline constexpr model::Version k44{4, 4, 0};
inline constexpr model::Version k46{4, 6, 0};
inline constexpr model::Version k47{4, 7, 0};

// The sections of pgpool.conf as this version writes them; pgpool_conf.cpp puts them together.

[[nodiscard]] Section pgpool_connections(const Subject& subject);
[[nodiscard]] Section pgpool_backends(const Subject& subject);
[[nodiscard]] Section pgpool_pools(const Subject& subject);
/// Fails when the password cannot be encrypted.
[[nodiscard]] model::Result<Section> pgpool_checks(const Subject& subject);
[[nodiscard]] Section pgpool_failover(const Subject& subject);
[[nodiscard]] Section pgpool_recovery(const Subject& subject);
[[nodiscard]] Section pgpool_log(const Subject& subject);
[[nodiscard]] Section pgpool_watchdog(const Subject& subject);
[[nodiscard]] Section pgpool_watchdog_nodes(const Subject& subject);
[[nodiscard]] Section pgpool_heartbeat(const Subject& subject);
/// Fails when the device is not known.
[[nodiscard]] model::Result<Section> pgpool_vip(const Subject& subject);

}  // namespace pgmahout::render
