#include "controller/ports/proxmox/pinned_https.hpp"

#include <curl/curl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <openssl/pem.h>
#include <openssl/sha.h>
#include <openssl/x509.h>

#include <algorithm>
#include <array>

#include "model/byte_text.hpp"
#include "model/lower_case.hpp"
#include "model/parse.hpp"

namespace pgmahout::ports {

namespace {

constexpr long kHttpsConnectTimeoutMs = 10000;
constexpr std::size_t kLongestHttpsAnswer = std::size_t{32} << 20U;

std::size_t keep_body(const char* data, std::size_t /*one*/, std::size_t size, void* answer) {
  std::string& body = static_cast<HttpsAnswer*>(answer)->body;
  return body.append(data, size).size() > kLongestHttpsAnswer ? 0 : size;
}

// Older versions of Proxmox give the reason for an error only in the status line.
std::size_t keep_reason(const char* data, std::size_t /*one*/, std::size_t size, void* answer) {
  constexpr std::string_view kBeforeReason = "HTTP/1.1 500";
  const std::string_view line(data, size);
  if (line.starts_with("HTTP/") && size > kBeforeReason.size())
    static_cast<HttpsAnswer*>(answer)->reason = model::trimmed(line.substr(kBeforeReason.size()));
  return size;
}

int end_if_over(void* deadline, curl_off_t /*a*/, curl_off_t /*b*/, curl_off_t /*c*/,
                curl_off_t /*d*/) {
  return static_cast<const Deadline*>(deadline)->over() ? 1 : 0;
}

struct Digests {
  std::string certificate;  // as Proxmox shows it
  std::string public_key;   // as libcurl pins it
};

Digests digests_of(std::string_view pem) {
  const std::unique_ptr<BIO, decltype(&BIO_free)> text(
      BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())), BIO_free);
  const std::unique_ptr<X509, decltype(&X509_free)> certificate(
      PEM_read_bio_X509(text.get(), nullptr, nullptr, nullptr), X509_free);
  std::array<unsigned char, SHA256_DIGEST_LENGTH> hash{};
  if (!certificate || X509_digest(certificate.get(), EVP_sha256(), hash.data(), nullptr) != 1)
    return {};
  Digests digests{.certificate = fmt::format("{:02X}", fmt::join(hash, ":"))};
  unsigned char* key = nullptr;
  const int size = i2d_X509_PUBKEY(X509_get_X509_PUBKEY(certificate.get()), &key);
  if (size <= 0) return {};
  SHA256(key, static_cast<std::size_t>(size), hash.data());
  OPENSSL_free(key);
  digests.public_key = "sha256//" + model::to_base64(std::string(hash.begin(), hash.end()));
  return digests;
}

Digests digests_shown(CURL* handle) {
  constexpr std::string_view kField = "Cert:";
  curl_certinfo* chain = nullptr;
  if (curl_easy_getinfo(handle, CURLINFO_CERTINFO, &chain) != CURLE_OK || chain->num_of_certs < 1)
    return {};
  for (const curl_slist* field = chain->certinfo[0]; field != nullptr; field = field->next)
    if (const std::string_view text = field->data; text.starts_with(kField))
      return digests_of(text.substr(kField.size()));
  return {};
}

std::unexpected<model::Error> not_trusted(const std::string& url, const std::string& why) {
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::refused,
      .what = fmt::format("the certificate of {} is not trusted, so the token was not sent: {}",
                          url, why),
      .hint = "set pgmahout_proxmox_fingerprint to what \"pvenode cert info\" shows on that node, "
              "or pgmahout_proxmox_ca"});
}

}  // namespace

void PinnedHttps::Close::operator()(void* handle) const { curl_easy_cleanup(handle); }

model::Result<void> PinnedHttps::perform(void* handle, const std::string& path,
                                         const Deadline& deadline) const {
  std::array<char, CURL_ERROR_SIZE> why{};
  const std::string url = proxmox_.url.substr(0, proxmox_.url.find_last_not_of('/') + 1) + path;
  curl_easy_setopt(handle, CURLOPT_URL, url.c_str());
  curl_easy_setopt(handle, CURLOPT_PROXY, "");
  curl_easy_setopt(handle, CURLOPT_NOSIGNAL, 1L);
  curl_easy_setopt(handle, CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_1_1});
  curl_easy_setopt(handle, CURLOPT_CONNECTTIMEOUT_MS, kHttpsConnectTimeoutMs);
  curl_easy_setopt(handle, CURLOPT_NOPROGRESS, 0L);
  curl_easy_setopt(handle, CURLOPT_XFERINFOFUNCTION, end_if_over);
  curl_easy_setopt(handle, CURLOPT_XFERINFODATA, &deadline);
  curl_easy_setopt(handle, CURLOPT_ERRORBUFFER, why.data());
  const CURLcode code = deadline.over() ? CURLE_ABORTED_BY_CALLBACK : curl_easy_perform(handle);
  curl_easy_setopt(handle, CURLOPT_ERRORBUFFER, nullptr);
  curl_easy_setopt(handle, CURLOPT_NOPROGRESS, 1L);
  if (code == CURLE_OK) return {};
  if (code == CURLE_PEER_FAILED_VERIFICATION || code == CURLE_SSL_PINNEDPUBKEYNOTMATCH ||
      code == CURLE_SSL_CACERT_BADFILE)
    return not_trusted(proxmox_.url, why.data());
  if (deadline.stopped())
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::interrupted, .what = "interrupted by a signal"});
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::no_answer,
      .what = fmt::format("no answer from {}: {}", proxmox_.url,
                          code == CURLE_ABORTED_BY_CALLBACK ? "timed out" : why.data()),
      .hint = "check pgmahout_proxmox_url; the usual port is 8006"});
}

// libcurl can pin only a public key. So a first connection, which sends nothing, fetches the
// certificate that has the fingerprint.
model::Result<void> PinnedHttps::pin_public_key(const Deadline& deadline) {
  const std::unique_ptr<void, Close> look(curl_easy_init());
  curl_easy_setopt(look.get(), CURLOPT_CONNECT_ONLY, 1L);
  curl_easy_setopt(look.get(), CURLOPT_CERTINFO, 1L);
  curl_easy_setopt(look.get(), CURLOPT_SSL_VERIFYPEER, 0L);
  curl_easy_setopt(look.get(), CURLOPT_SSL_VERIFYHOST, 0L);
  if (auto done = perform(look.get(), "/", deadline); !done) return done;
  const Digests shown = digests_shown(look.get());
  if (model::lower_case(shown.certificate) != model::lower_case(proxmox_.fingerprint))
    return not_trusted(proxmox_.url, "its fingerprint is " + shown.certificate);
  public_key_ = shown.public_key;
  return {};
}

model::Result<void> PinnedHttps::open(const Deadline& deadline) {
  if (handle_) return {};
  if (!proxmox_.fingerprint.empty())
    if (auto pinned = pin_public_key(deadline); !pinned) return pinned;
  handle_.reset(curl_easy_init());
  return {};
}

bool PinnedHttps::set_trust() const {
  CURL* handle = handle_.get();
  if (!public_key_.empty())
    return curl_easy_setopt(handle, CURLOPT_PINNEDPUBLICKEY, public_key_.c_str()) == CURLE_OK &&
           curl_easy_setopt(handle, CURLOPT_SSL_VERIFYPEER, 0L) == CURLE_OK &&
           curl_easy_setopt(handle, CURLOPT_SSL_VERIFYHOST, 0L) == CURLE_OK;
  if (proxmox_.authorities.empty()) return true;
  std::string pem = proxmox_.authorities;
  curl_blob blob{.data = pem.data(), .len = pem.size(), .flags = CURL_BLOB_COPY};
  return curl_easy_setopt(handle, CURLOPT_CAINFO_BLOB, &blob) == CURLE_OK &&
         curl_easy_setopt(handle, CURLOPT_CAPATH, nullptr) == CURLE_OK;
}

model::Result<HttpsAnswer> PinnedHttps::send(const std::string& method, const std::string& path,
                                             const std::string& form, const Deadline& deadline) {
  if (auto opened = open(deadline); !opened) return std::unexpected(opened.error());
  CURL* handle = handle_.get();
  curl_easy_reset(handle);
  if (!set_trust()) return not_trusted(proxmox_.url, "this libcurl is too old to check it");
  std::string login = "Authorization: PVEAPIToken=" + proxmox_.token.reveal();
  std::string no_wait = "Expect:";  // Proxmox never answers 100
  curl_slist second{.data = no_wait.data(), .next = nullptr};
  curl_slist headers{.data = login.data(), .next = &second};
  HttpsAnswer answer;
  curl_easy_setopt(handle, CURLOPT_HTTPHEADER, &headers);
  curl_easy_setopt(handle, CURLOPT_CUSTOMREQUEST, method.c_str());
  if (method == "POST" || method == "PUT")
    curl_easy_setopt(handle, CURLOPT_POSTFIELDS, form.c_str());
  // libcurl silently repeats a request if a connection that it had kept breaks.
  if (method != "GET") curl_easy_setopt(handle, CURLOPT_FRESH_CONNECT, 1L);
  curl_easy_setopt(handle, CURLOPT_WRITEFUNCTION, keep_body);
  curl_easy_setopt(handle, CURLOPT_WRITEDATA, &answer);
  curl_easy_setopt(handle, CURLOPT_HEADERFUNCTION, keep_reason);
  curl_easy_setopt(handle, CURLOPT_HEADERDATA, &answer);
  const auto done = perform(handle, path, deadline);
  curl_easy_getinfo(handle, CURLINFO_RESPONSE_CODE, &answer.status);
  curl_easy_reset(handle);  // it points into this frame
  if (!done) return std::unexpected(done.error());
  return answer;
}

}  // namespace pgmahout::ports
