#pragma once

#include <cstddef>
#include <string>

#include "model/error.hpp"
#include "model/secret.hpp"

namespace pgmahout::render {

/// The longest password, in bytes, whose AES entry Pgpool-II reads completely. It truncates fields
/// of pool_passwd at 128 characters. "AES" plus 80 encrypted bytes in base64 are 111 characters,
/// and one more cipher block makes 131.
inline constexpr std::size_t kLongestAesPassword = 79;

/// The longest password, in bytes, of a TEXT entry, for the same limit.
inline constexpr std::size_t kLongestTextPassword = 124;

/// A pool_passwd entry as pg_enc writes it: "AES" and the base64 of the password encrypted with
/// AES-256-CBC. Key and IV come from EVP_BytesToKey with SHA-1, no salt and one round (Pgpool-II's
/// src/utils/ssl_utils.c). The length is not checked.
[[nodiscard]] model::Result<model::Secret> aes_entry(const model::Secret& password,
                                                     const model::Secret& key);

/// pcp.conf's hash: MD5 of the password alone, in hexadecimal digits, as pg_md5 writes it.
[[nodiscard]] model::Result<std::string> pcp_hash(const model::Secret& password);

}  // namespace pgmahout::render
