#pragma once

#include <string>

#include "controller/ports/host_probe.hpp"
#include "model/bootstrap.hpp"
#include "ports/shell.hpp"

namespace pgmahout::act {

/// The ports and the deadline for checking and setting up a login.
struct LoginContext {
  ports::HostProbe& host_probe;
  ports::Shell& shell;
  ports::Deadline deadline;
};

/// The login to set up on one machine.
struct LoginTask {
  ports::Target target;    ///< as Ansible will log in: by key
  std::string first_user;  ///< the user for the password login; empty: the target's user
  model::Secret password;
  std::string public_key;  ///< the line to add; needed only where the key does not work yet
};

/// Checks whether the key logs the user in, and whether the user can become root. Errors: no
/// answer, or a host key that is not pinned.
[[nodiscard]] model::Result<model::LoginOutcome> check_login(const LoginContext& context,
                                                             const ports::Target& target);

/// Adds the key to the user's authorized_keys and grants sudo without a password, each only if
/// missing. The password travels only over standard input or the SSH login. Kind refused: the
/// password is wrong or missing, or the user does not exist on the machine.
[[nodiscard]] model::Result<model::LoginOutcome> set_up_login(const LoginContext& context,
                                                              const LoginTask& task,
                                                              model::LoginOutcome found);

}  // namespace pgmahout::act
