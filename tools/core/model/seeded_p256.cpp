#include "model/seeded_p256.hpp"

#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/sha.h>
#include <openssl/x509.h>

#include <array>
#include <memory>
#include <span>
#include <vector>

namespace pgmahout::model {

namespace {

using Digest = std::array<unsigned char, SHA256_DIGEST_LENGTH>;

template <typename Object>
auto owned(Object* object, void (*release)(Object*)) {
  return std::unique_ptr<Object, void (*)(Object*)>(object, release);
}

Digest digest_of(std::span<const unsigned char> first, const std::string& second = {}) {
  std::vector<unsigned char> bytes(first.begin(), first.end());
  bytes.append_range(second);
  Digest digest{};
  SHA256(bytes.data(), bytes.size(), digest.data());
  return digest;
}

auto number_from(std::span<const unsigned char> bytes) {
  return owned(BN_bin2bn(bytes.data(), static_cast<int>(bytes.size()), nullptr), BN_clear_free);
}

// The signature of ECDSA, with a nonce that only the key's owner can know.
ECDSA_SIG* signature_of(const Digest& message, EVP_PKEY* signing) {
  constexpr int kLongestKey = 66;
  std::array<char, 64> name{};
  BIGNUM* secret = nullptr;
  EVP_PKEY_get_group_name(signing, name.data(), name.size(), nullptr);
  EVP_PKEY_get_bn_param(signing, OSSL_PKEY_PARAM_PRIV_KEY, &secret);
  const auto key = owned(secret, BN_clear_free);
  const auto curve = owned(EC_GROUP_new_by_curve_name(OBJ_txt2nid(name.data())), EC_GROUP_free);
  std::vector<unsigned char> known(kLongestKey);
  if (!key || !curve || BN_bn2binpad(key.get(), known.data(), kLongestKey) < 0) return nullptr;
  known.append_range(message);
  // Far longer than any curve's order, so that the remainder is not biased.
  std::vector<unsigned char> drawn;
  for (; drawn.size() < 2UZ * kLongestKey; known.push_back(0)) drawn.append_range(digest_of(known));
  const auto nonce = number_from(drawn);
  const auto work = owned(BN_CTX_new(), BN_CTX_free);
  const auto point = owned(EC_POINT_new(curve.get()), EC_POINT_free);
  auto r = owned(BN_new(), BN_free);
  auto s = owned(BN_new(), BN_free);
  auto signature = owned(ECDSA_SIG_new(), ECDSA_SIG_free);
  if (!point || !work || !nonce || !r || !s || !signature) return nullptr;
  const BIGNUM* order = EC_GROUP_get0_order(curve.get());
  const bool is_made =
      BN_nnmod(nonce.get(), nonce.get(), order, work.get()) == 1 &&
      EC_POINT_mul(curve.get(), point.get(), nonce.get(), nullptr, nullptr, work.get()) == 1 &&
      EC_POINT_get_affine_coordinates(curve.get(), point.get(), r.get(), nullptr, work.get()) ==
          1 &&
      BN_nnmod(r.get(), r.get(), order, work.get()) == 1 &&
      BN_mod_mul(s.get(), r.get(), key.get(), order, work.get()) == 1 &&
      BN_add(s.get(), s.get(), number_from(message).get()) == 1 &&
      BN_mod_inverse(nonce.get(), nonce.get(), order, work.get()) != nullptr &&
      BN_mod_mul(s.get(), s.get(), nonce.get(), order, work.get()) == 1 &&
      ECDSA_SIG_set0(signature.get(), r.release(), s.release()) == 1;
  return is_made ? signature.release() : nullptr;
}

}  // namespace

// Read as an ECPrivateKey of RFC 5915, from which libcrypto computes the public key.
EVP_PKEY* seeded_p256_key(const Secret& seed) {
  constexpr auto kBefore = std::to_array<unsigned char>({0x30, 0x31, 2, 1, 1, 4, 0x20});
  constexpr auto kCurve =
      std::to_array<unsigned char>({0xa0, 0x0a, 6, 8, 0x2a, 0x86, 0x48, 0xce, 0x3d, 3, 1, 7});
  std::vector<unsigned char> encoded(kBefore.begin(), kBefore.end());
  encoded.append_range(digest_of({}, seed.reveal()));
  encoded.append_range(kCurve);
  const unsigned char* next = encoded.data();
  return d2i_PrivateKey(EVP_PKEY_EC, nullptr, &next, std::ssize(encoded));
}

bool sign_repeatably(X509* certificate, EVP_PKEY* key) {
  std::vector<unsigned char> bytes(
      static_cast<std::size_t>(std::max(i2d_re_X509_tbs(certificate, nullptr), 0)));
  unsigned char* next = bytes.data();
  if (bytes.empty() || i2d_re_X509_tbs(certificate, &next) <= 0) return false;
  const auto signature = owned(signature_of(digest_of(bytes), key), ECDSA_SIG_free);
  next = bytes.data();  // the signed part is longer than any signature
  const int size = signature ? i2d_ECDSA_SIG(signature.get(), &next) : 0;
  const ASN1_BIT_STRING* place = nullptr;
  X509_get0_signature(&place, nullptr, certificate);
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast): libcrypto has no setter
  return size > 0 &&
         ASN1_STRING_set(const_cast<ASN1_BIT_STRING*>(place), bytes.data(), size) == 1 &&
         X509_verify(certificate, key) == 1;
}

}  // namespace pgmahout::model
