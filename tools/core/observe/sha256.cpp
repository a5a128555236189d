#include "observe/sha256.hpp"

#include <openssl/evp.h>

#include <array>
#include <stdexcept>

#include "model/byte_text.hpp"

namespace pgmahout::observe {

std::string sha256(std::string_view text) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
  unsigned int size = 0;
  if (EVP_Digest(text.data(), text.size(), digest.data(), &size, EVP_sha256(), nullptr) != 1)
    throw std::runtime_error("OpenSSL has no SHA-256");
  return model::to_hex(std::string(digest.begin(), digest.begin() + size));
}

}  // namespace pgmahout::observe
