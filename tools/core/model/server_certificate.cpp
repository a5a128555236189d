#include "model/server_certificate.hpp"

#include <arpa/inet.h>
#include <openssl/bio.h>
#include <openssl/ec.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <algorithm>
#include <array>
#include <memory>
#include <string_view>

#include "model/entrance.hpp"
#include "model/seeded_p256.hpp"

namespace pgmahout::model {

namespace {

constexpr std::int64_t kDay = 86400;
// Long enough to need no attention: site.yml renews a server certificate long before it expires,
// even if it is run only once in six years.
constexpr std::int64_t kAuthorityDays = 30LL * 365;
constexpr std::int64_t kServerDays = 10LL * 365;
// Backdated, or a host whose clock is behind would reject a new certificate as not yet valid.
constexpr std::int64_t kEarlier = 30 * kDay;

template <auto Function>
struct Free {
  template <typename T>
  void operator()(T* object) const {
    Function(object);
  }
};
using Bio = std::unique_ptr<BIO, Free<BIO_free_all>>;
using Key = std::unique_ptr<EVP_PKEY, Free<EVP_PKEY_free>>;
using Certificate = std::unique_ptr<X509, Free<X509_free>>;
using X509Extension = std::unique_ptr<X509_EXTENSION, Free<X509_EXTENSION_free>>;
using Store = std::unique_ptr<X509_STORE, Free<X509_STORE_free>>;
using StoreContext = std::unique_ptr<X509_STORE_CTX, Free<X509_STORE_CTX_free>>;

struct FreeChain {
  void operator()(STACK_OF(X509) * chain) const { sk_X509_pop_free(chain, X509_free); }
};
using Chain = std::unique_ptr<STACK_OF(X509), FreeChain>;

Error libcrypto_failure() { return {.what = "libcrypto cannot create the certificate"}; }

Bio reader(const std::string& text) {
  return Bio(BIO_new_mem_buf(text.data(), static_cast<int>(text.size())));
}

std::string written(BIO* bio) {
  char* data = nullptr;
  const auto size = BIO_get_mem_data(bio, &data);
  return size <= 0 ? std::string() : std::string(data, static_cast<std::size_t>(size));
}

// In the order of the text: the server's own comes first, its chain after it.
std::vector<Certificate> read_certificates(const std::string& text) {
  std::vector<Certificate> all;
  const Bio bio = reader(text);
  while (X509* one = PEM_read_bio_X509(bio.get(), nullptr, nullptr, nullptr)) all.emplace_back(one);
  return all;
}

Certificate first_certificate(const std::string& text) {
  auto all = read_certificates(text);
  return all.empty() ? nullptr : std::move(all.front());
}

// Without this callback libcrypto would prompt on the terminal for a passphrase.
int no_passphrase(char* /*buffer*/, int /*size*/, int /*writing*/, void* /*data*/) { return -1; }

Key read_key(const Secret& text) {
  const Bio bio = reader(text.reveal());
  return Key(PEM_read_bio_PrivateKey(bio.get(), nullptr, no_passphrase, nullptr));
}

bool is_address(const std::string& name) {
  std::array<unsigned char, sizeof(in6_addr)> bytes{};
  return inet_pton(AF_INET, name.c_str(), bytes.data()) == 1 ||
         inet_pton(AF_INET6, name.c_str(), bytes.data()) == 1;
}

std::string alternative_names(const ServerNames& server) {
  std::string text;
  const auto add = [&text](const char* kind, const std::string& name) {
    text += (text.empty() ? "" : ",") + std::string(kind) + name;
  };
  for (const auto& name : server.names) {
    if (is_address(name)) add("IP:", name);
    if (!is_address(name) || server.addresses_are_names) add("DNS:", name);
  }
  return text;
}

// The content of a certificate before it is signed.
struct Draft {
  std::string name;
  std::int64_t days;
  std::vector<std::pair<int, std::string>> extensions;
  Secret seed;  // empty: the key is random
  bool is_for_clients = false;
};

// Seeded certificates must not depend on the day of rendering: they last from 2020 for 100 years.
constexpr std::int64_t kSeededSince = 1'580'428'800;
constexpr std::int64_t kSeededDays = 100LL * 365;

// Seeded keys for the nodes alone are Ed25519, whose signatures are deterministic too.
Key key_for(const Draft& draft) {
  if (draft.seed.empty()) return Key(EVP_EC_gen("P-256"));
  if (draft.is_for_clients) return Key(seeded_p256_key(draft.seed));
  const std::string& seed = draft.seed.reveal();
  return Key(EVP_PKEY_new_raw_private_key(
      EVP_PKEY_ED25519, nullptr, reinterpret_cast<const unsigned char*>(seed.data()), seed.size()));
}

bool set_name(X509* certificate, const std::string& name) {
  X509_NAME* subject = X509_get_subject_name(certificate);
  // The CN holds at most 64 characters. Clients ignore it when there are alternative names.
  const std::string text = name.substr(0, 64);
  return X509_NAME_add_entry_by_txt(subject, "CN", MBSTRING_UTF8,
                                    reinterpret_cast<const unsigned char*>(text.data()),
                                    static_cast<int>(text.size()), -1, 0) == 1;
}

bool set_serial(X509* certificate) {
  constexpr int kLength = 16;
  std::array<unsigned char, EVP_MAX_MD_SIZE> bytes{};
  unsigned int length = 0;
  // No key is signed twice, so its digest is unique.
  if (X509_pubkey_digest(certificate, EVP_sha256(), bytes.data(), &length) != 1) return false;
  bytes[0] &= 0x7f;  // a serial number is positive
  const std::unique_ptr<BIGNUM, Free<BN_free>> number(BN_bin2bn(bytes.data(), kLength, nullptr));
  return number && BN_to_ASN1_INTEGER(number.get(), X509_get_serialNumber(certificate)) != nullptr;
}

bool set_times(X509* certificate, std::int64_t now, std::int64_t days) {
  return ASN1_TIME_set(X509_getm_notBefore(certificate), now - kEarlier) != nullptr &&
         ASN1_TIME_set(X509_getm_notAfter(certificate), now + days * kDay) != nullptr;
}

bool add_extensions(X509* certificate, X509* issuer, const Draft& draft) {
  X509V3_CTX context{};
  X509V3_set_ctx(&context, issuer, certificate, nullptr, nullptr, 0);
  return std::ranges::all_of(draft.extensions, [&](const auto& wanted) {
    const X509Extension extension(
        X509V3_EXT_conf_nid(nullptr, &context, wanted.first, wanted.second.c_str()));
    return extension && X509_add_ext(certificate, extension.get(), -1) == 1;
  });
}

Result<CertificateAndKey> as_text(X509* certificate, EVP_PKEY* key) {
  const Bio shown(BIO_new(BIO_s_mem()));
  const Bio hidden(BIO_new(BIO_s_secmem()));
  if (PEM_write_bio_X509(shown.get(), certificate) != 1 ||
      PEM_write_bio_PrivateKey(hidden.get(), key, nullptr, nullptr, 0, nullptr, nullptr) != 1)
    return std::unexpected(libcrypto_failure());
  return CertificateAndKey{written(shown.get()), Secret(written(hidden.get()))};
}

// Self-signed if `issuer` is null.
Result<CertificateAndKey> signed_draft(const Draft& draft, X509* issuer, EVP_PKEY* issuer_key,
                                       std::int64_t now) {
  const Key key = key_for(draft);
  const Certificate certificate(X509_new());
  if (!key || !certificate) return std::unexpected(libcrypto_failure());
  X509* const signer = issuer == nullptr ? certificate.get() : issuer;
  EVP_PKEY* const signing = issuer_key == nullptr ? key.get() : issuer_key;
  constexpr long kVersion3 = 2;
  const bool made =
      X509_set_version(certificate.get(), kVersion3) == 1 &&
      set_name(certificate.get(), draft.name) && set_times(certificate.get(), now, draft.days) &&
      X509_set_issuer_name(certificate.get(), X509_get_subject_name(signer)) == 1 &&
      X509_set_pubkey(certificate.get(), key.get()) == 1 && set_serial(certificate.get()) &&
      add_extensions(certificate.get(), signer, draft) &&
      X509_sign(certificate.get(), signing,
                EVP_PKEY_is_a(signing, "ED25519") == 1 ? nullptr : EVP_sha256()) > 0 &&
      (draft.seed.empty() || EVP_PKEY_is_a(signing, "EC") != 1 ||
       sign_repeatably(certificate.get(), signing));
  if (!made) return std::unexpected(libcrypto_failure());
  return as_text(certificate.get(), key.get());
}

Draft authority_draft(std::string name, std::int64_t days, Secret seed = {}) {
  return {.name = std::move(name),
          .days = days,
          .extensions = {{NID_basic_constraints, "critical,CA:TRUE,pathlen:0"},
                         {NID_key_usage, "critical,keyCertSign,cRLSign"},
                         {NID_subject_key_identifier, "hash"}},
          .seed = std::move(seed)};
}

Draft leaf_draft(const ServerNames& server, const char* uses, std::int64_t days, Secret seed = {}) {
  return {.name = server.names.empty() ? "postgresql" : server.names.front(),
          .days = days,
          .extensions = {{NID_basic_constraints, "critical,CA:FALSE"},
                         {NID_key_usage, "critical,digitalSignature"},
                         {NID_ext_key_usage, uses},
                         {NID_subject_key_identifier, "hash"},
                         {NID_authority_key_identifier, "keyid"},
                         {NID_subject_alt_name, alternative_names(server)}},
          .seed = std::move(seed)};
}

bool covers(X509* certificate, const std::string& name) {
  if (is_address(name)) return X509_check_ip_asc(certificate, name.c_str(), 0) == 1;
  return X509_check_host(certificate, name.data(), name.size(), 0, nullptr) == 1;
}

std::int64_t seconds_of(const ASN1_TIME* time) {
  const std::unique_ptr<ASN1_TIME, Free<ASN1_TIME_free>> epoch(ASN1_TIME_set(nullptr, 0));
  int days = 0;
  int seconds = 0;
  if (!epoch || ASN1_TIME_diff(&days, &seconds, epoch.get(), time) != 1) return 0;
  return days * kDay + seconds;
}

}  // namespace

ServerNames server_names(const Cluster& cluster, const Node& node) {
  constexpr int kMatchesAddresses = 15;
  ServerNames server{
      .names = {node.name, node.address},
      .addresses_are_names = cluster.postgresql.version.major_number < kMatchesAddresses};
  // HAProxy passes TLS through, so a client that lists the nodes may meet any server at any of
  // them.
  auto further = entrance_hosts(cluster);
  further.insert(further.end(), {"localhost", "127.0.0.1", "::1"});
  further.append_range(cluster.tls.names);
  for (const auto& name : further)
    if (!std::ranges::contains(server.names, name)) server.names.push_back(name);
  return server;
}

Result<CertificateAndKey> new_authority(const std::string& cluster_name, std::int64_t now) {
  return signed_draft(authority_draft("pgmahout cluster " + cluster_name, kAuthorityDays), nullptr,
                      nullptr, now);
}

Result<CertificateAndKey> seeded_authority(const Secret& seed) {
  return signed_draft(authority_draft("pgmahout members", kSeededDays, seed), nullptr, nullptr,
                      kSeededSince);
}

Result<CertificateAndKey> derived_authority(const Secret& seed) {
  auto draft = authority_draft("pgmahout cluster", kSeededDays, seed);
  draft.is_for_clients = true;
  return signed_draft(draft, nullptr, nullptr, kSeededSince);
}

Result<CertificateAndKey> derived_certificate(const CertificateAndKey* authority,
                                              const Secret& seed, const ServerNames& names) {
  auto draft = leaf_draft(names, "serverAuth", kSeededDays, seed);
  draft.is_for_clients = true;
  if (authority == nullptr) return signed_draft(draft, nullptr, nullptr, kSeededSince);
  return signed_draft(draft, first_certificate(authority->certificate).get(),
                      read_key(authority->key).get(), kSeededSince);
}

Result<CertificateAndKey> seeded_member(const CertificateAndKey& authority, const Secret& seed,
                                        const ServerNames& names) {
  return signed_draft(leaf_draft(names, "serverAuth,clientAuth", kSeededDays, seed),
                      first_certificate(authority.certificate).get(), read_key(authority.key).get(),
                      kSeededSince);
}

Result<CertificateAndKey> new_certificate(const CertificateAndKey* authority,
                                          const ServerNames& server, std::int64_t now) {
  const Draft draft = leaf_draft(server, "serverAuth", kServerDays);
  if (authority == nullptr) return signed_draft(draft, nullptr, nullptr, now);
  const Certificate issuer = first_certificate(authority->certificate);
  const Key key = read_key(authority->key);
  if (!issuer || !key || X509_check_private_key(issuer.get(), key.get()) != 1)
    return std::unexpected(
        Error{.kind = ErrorKind::invalid,
              .what = "the certificate authority's key does not match its certificate"});
  return signed_draft(draft, issuer.get(), key.get(), now);
}

// Ignores expiry, so that the result does not change over time.
bool is_signed_by(const std::string& certificate, const std::string& authorities) {
  auto chain = read_certificates(certificate);
  if (chain.empty()) return false;
  const Store store(X509_STORE_new());
  for (const auto& authority : read_certificates(authorities))
    X509_STORE_add_cert(store.get(), authority.get());
  X509_STORE_set_flags(store.get(), X509_V_FLAG_NO_CHECK_TIME | X509_V_FLAG_PARTIAL_CHAIN);
  const Chain between(sk_X509_new_null());
  for (std::size_t index = 1; index < chain.size(); ++index)
    sk_X509_push(between.get(), chain[index].release());
  const StoreContext context(X509_STORE_CTX_new());
  return X509_STORE_CTX_init(context.get(), store.get(), chain.front().get(), between.get()) == 1 &&
         X509_verify_cert(context.get()) == 1;
}

std::string first_of(const std::string& certificates) {
  constexpr std::string_view kEnd = "-----END CERTIFICATE-----";
  const std::size_t end = certificates.find(kEnd);
  return end == std::string::npos ? certificates : certificates.substr(0, end + kEnd.size()) + "\n";
}

bool fits(const std::string& certificate, const Secret& key) {
  const Certificate first = first_certificate(certificate);
  const Key own = read_key(key);
  return first && own && X509_check_private_key(first.get(), own.get()) == 1;
}

std::vector<std::string> names_missing(const std::string& certificate,
                                       const std::vector<std::string>& names) {
  const Certificate first = first_certificate(certificate);
  std::vector<std::string> missing;
  for (const auto& name : names)
    if (!first || !covers(first.get(), name)) missing.push_back(name);
  return missing;
}

Result<Validity> validity_of(const std::string& certificate) {
  const Certificate first = first_certificate(certificate);
  if (!first)
    return std::unexpected(Error{.kind = ErrorKind::invalid,
                                 .what = "it contains no certificate",
                                 .hint = "a certificate begins with -----BEGIN CERTIFICATE-----"});
  return Validity{.from = seconds_of(X509_get0_notBefore(first.get())),
                  .until = seconds_of(X509_get0_notAfter(first.get()))};
}

}  // namespace pgmahout::model
