#pragma once

#include <string>

#include "model/secret.hpp"

namespace pgmahout::inventory {

/// Whether `password` matches the role's MD5 hash or SCRAM verifier from pg_authid. False for any
/// other format.
[[nodiscard]] bool is_password_of(const std::string& role, const model::Secret& stored,
                                  const model::Secret& password);

}  // namespace pgmahout::inventory
