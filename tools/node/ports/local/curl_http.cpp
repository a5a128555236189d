#include "node/ports/local/curl_http.hpp"

#include <curl/curl.h>

#include <algorithm>
#include <array>
#include <memory>

namespace pgmahout::ports::local {

namespace {

std::size_t append_body(char* bytes, std::size_t /*one*/, std::size_t count, void* target) {
  constexpr std::size_t kLongestBody = std::size_t{4} << 20U;
  auto& body = *static_cast<std::string*>(target);
  return body.append(bytes, count).size() > kLongestBody ? 0 : count;
}

}  // namespace

// The first curl_easy_init() sets the library up, which only one thread may do.
CurlHttp::Handle CurlHttp::take() {
  const std::scoped_lock lock(mutex_);
  if (idle_.empty()) return {curl_easy_init(), curl_easy_cleanup};
  Handle handle = std::move(idle_.back());
  idle_.pop_back();
  return handle;
}

model::Result<HttpAnswer> CurlHttp::send(const HttpRequest& request, const Deadline& deadline) {
  std::array<char, CURL_ERROR_SIZE> why{};
  Handle handle = take();
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-vararg): libcurl has no other way
  const auto set = [&](CURLoption option, auto value) {
    curl_easy_setopt(handle.get(), option, value);
  };
  // No Accept header: etcd logs a warning for each request that has one and a client certificate.
  const std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> headers(
      curl_slist_append(nullptr, "Accept:"), curl_slist_free_all);
  HttpAnswer answer;
  set(CURLOPT_HTTPHEADER, headers.get());
  set(CURLOPT_URL, request.url.c_str());
  set(CURLOPT_CUSTOMREQUEST, request.method.c_str());
  if (!request.body.empty()) set(CURLOPT_POSTFIELDS, request.body.c_str());
  set(CURLOPT_HTTP_VERSION, long{CURL_HTTP_VERSION_1_1});
  set(CURLOPT_PROXY, "");
  set(CURLOPT_CAINFO, authority_file_.c_str());
  set(CURLOPT_CAPATH, static_cast<const char*>(nullptr));
  set(CURLOPT_SSLCERT, certificate_file_.c_str());
  set(CURLOPT_NOSIGNAL, 1L);
  set(CURLOPT_TIMEOUT_MS, std::max<long>(1, deadline.remaining().count()));
  set(CURLOPT_WRITEFUNCTION, append_body);
  set(CURLOPT_WRITEDATA, &answer.body);
  set(CURLOPT_ERRORBUFFER, why.data());
  const CURLcode code = curl_easy_perform(handle.get());
  if (code != CURLE_OK)
    return std::unexpected(model::Error{
        .kind = code == CURLE_OPERATION_TIMEDOUT ? model::ErrorKind::no_answer
                                                 : model::ErrorKind::failed,
        .what = request.url + ": " + (why.front() == 0 ? curl_easy_strerror(code) : why.data())});
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-vararg): libcurl has no other way
  curl_easy_getinfo(handle.get(), CURLINFO_RESPONSE_CODE, &answer.status);
  curl_easy_reset(handle.get());
  const std::scoped_lock lock(mutex_);
  idle_.push_back(std::move(handle));
  return answer;
}

}  // namespace pgmahout::ports::local
