#pragma once

#include <openssl/types.h>

#include "model/secret.hpp"

// A certificate that is rendered anew at each run must have the same bytes. OpenSSL signs with
// ECDSA repeatably only from version 3.2 on, and Debian 12 has 3.0.
namespace pgmahout::model {

/// The caller owns it. Null if libcrypto fails.
[[nodiscard]] EVP_PKEY* seeded_p256_key(const Secret& seed);

/// Replaces the signature of a certificate that this elliptic key has signed with SHA-256.
[[nodiscard]] bool sign_repeatably(X509* certificate, EVP_PKEY* key);

}  // namespace pgmahout::model
