#include "model/stored_password.hpp"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <array>
#include <string_view>

#include "model/byte_text.hpp"
#include "model/parse.hpp"

namespace pgmahout::model {

namespace {

// "SCRAM-SHA-256$4096:salt$stored key:server key", the last three in base64.
constexpr std::string_view kScramMark = "SCRAM-SHA-256$";

const unsigned char* as_bytes(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

// Empty on failure.
std::string digest(const EVP_MD* kind, std::string_view text) {
  std::array<unsigned char, EVP_MAX_MD_SIZE> sum{};
  unsigned int size = 0;
  if (EVP_Digest(text.data(), text.size(), sum.data(), &size, kind, nullptr) != 1) return {};
  return {sum.begin(), sum.begin() + size};
}

std::string scram_key(std::string_view name, const std::string& password, const std::string& salt,
                      int rounds) {
  std::array<unsigned char, 32> salted{};
  std::array<unsigned char, EVP_MAX_MD_SIZE> key{};
  unsigned int size = 0;
  const bool done =
      PKCS5_PBKDF2_HMAC(password.data(), static_cast<int>(password.size()), as_bytes(salt),
                        static_cast<int>(salt.size()), rounds, EVP_sha256(),
                        static_cast<int>(salted.size()), salted.data()) == 1 &&
      HMAC(EVP_sha256(), salted.data(), static_cast<int>(salted.size()), as_bytes(name),
           name.size(), key.data(), &size) != nullptr;
  OPENSSL_cleanse(salted.data(), salted.size());
  return done ? std::string(key.begin(), key.begin() + size) : std::string();
}

std::string stored_key(const std::string& password, const std::string& salt, int rounds) {
  return digest(EVP_sha256(), scram_key("Client Key", password, salt, rounds));
}

bool fits_verifier(std::string_view verifier, const std::string& password) {
  verifier.remove_prefix(kScramMark.size());
  const auto colon = verifier.find(':');
  const auto dollar = verifier.find('$');
  const auto last = verifier.rfind(':');
  if (colon == std::string_view::npos || dollar == std::string_view::npos || colon > dollar ||
      last < dollar)
    return false;
  const int rounds = model::leading_number<int>(verifier.substr(0, colon)).value_or(0);
  constexpr int kMostRounds = 10'000'000;
  if (rounds < 1 || rounds > kMostRounds) return false;
  const std::string salt =
      model::from_base64(verifier.substr(colon + 1, dollar - colon - 1)).value_or("");
  const std::string wanted =
      model::from_base64(verifier.substr(dollar + 1, last - dollar - 1)).value_or("");
  return !wanted.empty() && stored_key(password, salt, rounds) == wanted;
}

}  // namespace

bool is_password_of(const std::string& role, const model::Secret& stored,
                    const model::Secret& password) {
  const std::string& kept = stored.reveal();
  if (kept.starts_with("md5"))
    return kept == "md5" + model::to_hex(digest(EVP_md5(), password.reveal() + role));
  return kept.starts_with(kScramMark) && fits_verifier(kept, password.reveal());
}

Secret scram_verifier(const Secret& password, const std::string& salt) {
  constexpr int kRounds = 4096;
  return Secret(std::string(kScramMark) + std::to_string(kRounds) + ":" + to_base64(salt) + "$" +
                to_base64(stored_key(password.reveal(), salt, kRounds)) + ":" +
                to_base64(scram_key("Server Key", password.reveal(), salt, kRounds)));
}

}  // namespace pgmahout::model
