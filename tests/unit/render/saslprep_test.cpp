#include "render/saslprep.hpp"

#include <doctest/doctest.h>
#include <libpq-fe.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <array>
#include <memory>

using namespace pgmahout;

namespace {

const unsigned char* as_octets(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

// libpq prepares the password as the server does, and needs no connection for that.
std::string verifier_by_libpq(const std::string& password) {
  const std::unique_ptr<PGconn, decltype(&PQfinish)> none(PQconnectStart("nonsense"), PQfinish);
  const std::unique_ptr<char, decltype(&PQfreemem)> made(
      PQencryptPasswordConn(none.get(), password.c_str(), "user", "scram-sha-256"), PQfreemem);
  REQUIRE(made);
  return made.get();
}

// Computes the server key from the bytes as they are, like Pgpool-II. The verifier reads
// SCRAM-SHA-256$4096:SALT$STORED_KEY:SERVER_KEY.
bool bytes_fit(const std::string& bytes, const std::string& verifier) {
  std::array<unsigned char, 18> salt{};
  EVP_DecodeBlock(salt.data(), as_octets(verifier) + verifier.find(':') + 1, 24);
  std::array<unsigned char, 32> salted{};
  PKCS5_PBKDF2_HMAC(bytes.data(), static_cast<int>(bytes.size()), salt.data(), 16, 4096,
                    EVP_sha256(), 32, salted.data());
  std::array<unsigned char, 32> key{};
  HMAC(EVP_sha256(), salted.data(), 32, as_octets("Server Key"), 10, key.data(), nullptr);
  std::array<unsigned char, 45> text{};
  EVP_EncodeBlock(text.data(), key.data(), 32);
  return verifier.ends_with(reinterpret_cast<const char*>(text.data()));
}

}  // namespace

TEST_CASE("a password that PostgreSQL normalises is stored in that form") {
  for (const std::string password : {"no\u00A0break", "wait\u2026", "brand\u2122", "\uFF21\uFF22c",
                                     "cafe\u0301", "\u1112\u1161\u11AB", "soft\u00ADhyphen"}) {
    CAPTURE(password);
    const auto verifier = verifier_by_libpq(password);
    CHECK_FALSE(bytes_fit(password, verifier));
    CHECK(bytes_fit(render::saslprep(model::Secret(password)).reveal(), verifier));
  }
}

TEST_CASE("a password that PostgreSQL takes as it is stays as it is") {
  for (const std::string password :
       {"plain\tASCII", "caf\u00E9", "\uD55C\uAE00", "emoji\u2026\U0001F418", "bell\a\u2026",
        "\u05D0 mixed\u2026", "\u00AD", "latin1 \xE9\xA0"}) {
    CAPTURE(password);
    CHECK(bytes_fit(password, verifier_by_libpq(password)));
    CHECK(render::saslprep(model::Secret(password)).reveal() == password);
  }
}
