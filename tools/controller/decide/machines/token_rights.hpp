#pragma once

#include "controller/model/proxmox_state.hpp"
#include "model/error.hpp"

namespace pgmahout::decide {

/// Whether the token sees the pool's VMs. Nothing can be concluded from their absence otherwise.
[[nodiscard]] bool sees_pool(const model::Cluster& cluster, const model::ProxmoxState& state);

/// Errors: refused, with every missing right and the commands that grant them.
[[nodiscard]] model::Result<void> check_rights(const model::Cluster& cluster,
                                               const model::ProxmoxState& state);

}  // namespace pgmahout::decide
