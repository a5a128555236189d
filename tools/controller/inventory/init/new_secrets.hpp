#pragma once

#include <cstddef>
#include <string>

#include "model/error.hpp"
#include "model/secret.hpp"
#include "model/server_certificate.hpp"

namespace pgmahout::inventory {

/// Bytes of the kernel's random number generator. Errors: failed.
[[nodiscard]] model::Result<std::string> random_bytes(std::size_t count);

/// A new password: 32 letters and digits, 190 bits, which every password file, connection string,
/// YAML and the watchdog's protocol carry unchanged. Errors: failed.
[[nodiscard]] model::Result<model::Secret> new_password();

/// The vault's variables: a new value for every secret that the settings table requires.
/// Errors: failed.
[[nodiscard]] model::Result<model::Secret> new_secrets_text();

/// The line of the vault with a new password for the application's role. Errors: failed.
[[nodiscard]] model::Result<model::Secret> application_secret_text();

/// The vault's lines with the cluster's certificate authority.
[[nodiscard]] model::Secret authority_text(const model::CertificateAndKey& authority);

/// The text encrypted as an ansible-vault file with that password. Errors: failed.
[[nodiscard]] model::Result<std::string> sealed(const model::Secret& text,
                                                const model::Secret& password);

}  // namespace pgmahout::inventory
