#pragma once

#include <filesystem>

#include "controller/model/machine_plan.hpp"
#include "controller/ports/host_probe.hpp"

namespace pgmahout::act {

struct HostKeyTools {
  ports::HostProbe& probe;
  ports::Shell& shell;
  const ports::Deadline& deadline;
  std::filesystem::path scratch;  ///< a file of our own, for a key that is not proven yet
};

[[nodiscard]] model::AddressUse address_use(const HostKeyTools& tools, const ports::Target& target,
                                            const std::string& address);

/// Waits for the new VM, and pins its key if the machine that has this key knows the serial number.
/// The number is never sent. Errors: refused for an impostor or another pinned key; failed.
[[nodiscard]] model::Result<void> prove_host_key(const HostKeyTools& tools,
                                                 const ports::Target& target,
                                                 const model::Secret& serial);

[[nodiscard]] model::Result<void> unpin_host_key(const HostKeyTools& tools,
                                                 const ports::Target& target);

}  // namespace pgmahout::act
