#pragma once

#include <string>

#include "controller/model/machine_plan.hpp"
#include "controller/model/proxmox_state.hpp"
#include "controller/ports/proxmox/proxmox_api.hpp"

namespace pgmahout::act {

inline constexpr std::size_t kVmRandomBytes = 36;

/// The login and the randomness of a new VM.
struct VmIdentity {
  std::string user;
  std::string public_key;
  std::string random;  ///< kVmRandomBytes, for its UUID and its secret serial number
};

/// The request that carries a step out; for `prove` the one that ends it. The step has its ID.
[[nodiscard]] ports::ApiRequest request_for(const model::Cluster& cluster,
                                            const model::ProxmoxState& state,
                                            const model::MachineStep& step,
                                            const VmIdentity& identity);

}  // namespace pgmahout::act
