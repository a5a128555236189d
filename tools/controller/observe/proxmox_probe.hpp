#pragma once

#include "controller/model/proxmox_state.hpp"
#include "controller/ports/proxmox/proxmox_api.hpp"

namespace pgmahout::observe {

/// Reads what matters for this cluster's VMs, once the token's own tasks have ended. A Proxmox node
/// that does not answer counts as offline. Errors: those of ProxmoxApi::get().
[[nodiscard]] model::Result<model::ProxmoxState> probe_proxmox(ports::ProxmoxApi& api,
                                                               const model::Cluster& cluster);

}  // namespace pgmahout::observe
