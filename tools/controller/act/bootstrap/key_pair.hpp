#pragma once

#include <filesystem>
#include <string>

#include "ports/shell.hpp"

namespace pgmahout::act {

/// Returns the public key ("ssh-ed25519 AAAA... comment", no newline) of the private key in that
/// file. A missing key is created atomically (ed25519, no passphrase, mode 0600), with its
/// directory. Errors: the key needs a passphrase, or ssh-keygen is not installed.
[[nodiscard]] model::Result<std::string> ensure_key_pair(ports::Shell& shell,
                                                         const std::filesystem::path& file,
                                                         const ports::Deadline& deadline);

/// The same, but a key with a passphrase is served by its .pub file. An agent then logs in with it.
[[nodiscard]] model::Result<std::string> public_key_for(ports::Shell& shell,
                                                        const std::filesystem::path& file,
                                                        const ports::Deadline& deadline);

/// The private key that Ansible's ssh will use.
[[nodiscard]] std::filesystem::path key_file_of(const ports::Target& target);

}  // namespace pgmahout::act
