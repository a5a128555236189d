#pragma once

#include <string>

#include "model/secret.hpp"

namespace pgmahout::model {

/// Whether `password` matches the role's MD5 hash or SCRAM verifier from pg_authid. False for any
/// other format.
[[nodiscard]] bool is_password_of(const std::string& role, const model::Secret& stored,
                                  const model::Secret& password);

/// What PostgreSQL stores of a password (RFC 5803). Sending this keeps the password out of its log.
[[nodiscard]] Secret scram_verifier(const Secret& password, const std::string& salt);

}  // namespace pgmahout::model
