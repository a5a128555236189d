#include <algorithm>
#include <array>

#include "ports/local/pgbackrest.hpp"

namespace pgmahout::ports::local {

namespace {

struct KnownFailure {
  std::string_view words;  // of pgBackRest, ssh or the object store
  const char* what;
  const char* hint;
  model::ErrorKind kind = model::ErrorKind::failed;
};

constexpr const char* kMakeRoom = "free some space there, or lower pgmahout_backup_keep_days";
constexpr const char* kPassphrase =
    "were the backups made with another pgmahout_backup_passphrase, or pgmahout_password_key?";

constexpr std::array<KnownFailure, 16> kKnownFailures{{
    {"<Code>InvalidAccessKeyId<", "the object store does not know the access key",
     "correct pgmahout_backup_key"},
    {"<Code>SignatureDoesNotMatch<", "the object store rejects the secret key",
     "correct pgmahout_backup_secret"},
    {"<Code>AccessDenied<", "the object store denies access",
     "allow the key to list, read, write and delete in the bucket"},
    {"<Code>NoSuchBucket<", "the object store has no such bucket",
     "create it, or correct pgmahout_backup_target"},
    {"<Code>AuthorizationHeaderMalformed<", "the bucket is in another region",
     "set pgmahout_backup_region"},
    {"<Code>RequestTimeTooSkewed<", "the clocks of the node and the object store are too far apart",
     "see timedatectl on both"},
    {"QuotaExceeded<", "the object store is full", kMakeRoom},
    {"StorageFull<", "the object store is full", kMakeRoom},
    {"unable to verify certificate", "the object store's certificate is not trusted",
     "set its certificate authority in pgmahout_backup_ca"},
    {"for greeting key 'version'", "the hosts have different versions of pgBackRest",
     "install the same version on the nodes and on the backup host"},
    {"Host key verification failed", "the SSH host key differs from the pinned one",
     "if the host was reinstalled, run site.yml"},
    {"Permission denied (publickey", "sshd rejects pgBackRest's login",
     "AllowUsers must include postgres on the nodes and pgmahout-backup on the backup host"},
    {"unable to acquire lock", "another backup is running", "wait until it has finished",
     model::ErrorKind::refused},
    {"is or was the repo encrypted", "the passphrase is wrong", kPassphrase},
    // A wrong passphrase decrypts a file to garbage.
    {"ini section should end with", "the passphrase is wrong", kPassphrase},
    {"key/value found outside of section", "the passphrase is wrong", kPassphrase},
}};

std::string line_at(const std::string& text, std::size_t begin) {
  return text.substr(begin, text.find('\n', begin) - begin);
}

// "... ERROR: [103]: unable to find a valid repository:" has its cause in the next line. Later
// lines may hold a request with its access key.
std::string cause_in(const std::string& text) {
  constexpr std::string_view kMark = "ERROR: ";
  const auto mark = text.find(kMark);
  const auto begin = mark == std::string::npos ? 0 : mark + kMark.size();
  std::string cause = line_at(text, begin);
  for (auto end = begin + cause.size(); cause.ends_with(':');) {
    const auto next = text.find_first_not_of(" \n", end);
    if (next == std::string::npos || text[next] == '*') break;
    cause = line_at(text, next);
    end = next + cause.size();
  }
  return cause;
}

}  // namespace

model::Error explain_failure(const std::string& text) {
  const auto known = std::ranges::find_if(
      kKnownFailures, [&](const KnownFailure& each) { return text.contains(each.words); });
  if (known == kKnownFailures.end()) return {.what = "pgBackRest: " + cause_in(text)};
  return {.kind = known->kind, .what = known->what, .hint = known->hint};
}

}  // namespace pgmahout::ports::local
