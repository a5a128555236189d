#pragma once

#include <random>
#include <string>

namespace pgmahout::ports {

/// Random bytes for a SCRAM verifier, as many as PostgreSQL takes.
[[nodiscard]] inline std::string new_salt() {
  std::random_device chance;
  std::string salt(16, '\0');
  for (char& byte : salt) byte = static_cast<char>(chance());
  return salt;
}

}  // namespace pgmahout::ports
