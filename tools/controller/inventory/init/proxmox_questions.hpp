#pragma once

#include <span>
#include <string>

#include "controller/inventory/init/questions.hpp"

namespace pgmahout::inventory {

/// `init --proxmox` asks these after the other questions. The token is asked apart, as a secret.
[[nodiscard]] std::span<const Question> proxmox_questions();

/// The answers as settings, without the token and the mark.
[[nodiscard]] model::NewProxmox new_proxmox(const InitInput& input);

/// The file group_vars/postgres/proxmox.yml.
[[nodiscard]] std::string proxmox_text(const model::NewProxmox& wanted);

/// VMs that do not exist yet cannot be asked for their system.
[[nodiscard]] Question system_question();

}  // namespace pgmahout::inventory
