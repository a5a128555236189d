#include <algorithm>
#include <array>

#include "model/json.hpp"
#include "model/parse.hpp"
#include "model/wal_file.hpp"
#include "node/ports/local/pgbackrest.hpp"

namespace pgmahout::ports::local {

namespace {

using nlohmann::json;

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
    {"for greeting key 'version'", kOtherVersion,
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

// pgBackRest's status codes.
constexpr int kOk = 0;
constexpr int kNothing = 1;
constexpr int kNoBackup = 2;

// pgBackRest does not report the segment size, but only one size maps that LSN to that file.
std::uint64_t segment_bytes_of(const std::string& file, model::Lsn position) {
  const auto fits = [&](std::uint64_t bytes) {
    const auto named = model::parse_wal_name(file, bytes);
    return named && named->number == position.bytes / bytes;
  };
  if (!fits(model::kUsualSegmentBytes))
    for (std::uint64_t bytes = 1U << 20U; bytes <= 1U << 30U; bytes *= 2)
      if (fits(bytes)) return bytes;
  return model::kUsualSegmentBytes;
}

model::StoredBackup kept(const json& row) {
  const std::string type = row.at("type");
  const auto kind = std::ranges::find(model::kBackupKinds, type);
  if (kind == model::kBackupKinds.end()) throw std::out_of_range("a backup of type " + type);
  const auto& info = row.at("info");
  const auto& stored = info.at("repository");
  const auto begin = model::parse_lsn(row.at("lsn").at("start").get<std::string>());
  const auto end = model::parse_lsn(row.at("lsn").at("stop").get<std::string>());
  const auto timeline =
      model::parse_hex(row.at("archive").at("stop").get<std::string>().substr(0, 8));
  if (!begin || !end || !timeline) throw std::out_of_range("the WAL range of a backup");
  return {.label = row.at("label"),
          .kind = static_cast<model::BackupKind>(kind - model::kBackupKinds.begin()),
          .began = model::number<std::int64_t>(row.at("timestamp"), "start"),
          .ended = model::number<std::int64_t>(row.at("timestamp"), "stop"),
          .begin = *begin,
          .end = {{static_cast<std::uint32_t>(*timeline)}, *end},
          .bytes = model::number<std::uint64_t>(info, "size"),
          .stored_bytes = model::number<std::uint64_t>(stored, "delta"),
          .damaged = model::field(row, "error", false),
          .segment_bytes = segment_bytes_of(row.at("archive").at("start"), *begin)};
}

model::Error nothing_there() {
  return {
      .kind = model::ErrorKind::refused,
      .what = "the backup repository is not initialised for this cluster",
      .hint =
          "the primary initialises it: see journalctl -u pgmahout-archive there; a directory has "
          "to be mounted on every node"};
}

model::Error cannot_read(const std::string& why) {
  auto error = explain_failure(why);
  error.what = "the backups cannot be read: " + error.what;
  return error;
}

// Messages may contain arbitrary bytes that would break the parser. All other output is ASCII.
std::string in_ascii(std::string text) {
  std::ranges::replace_if(text, [](char letter) { return letter < ' ' || letter > '~'; }, ' ');
  return text;
}

model::Result<model::StoredBackups> read(const json& document) {
  model::StoredBackups backups;
  if (document.empty()) return backups;
  const auto& cluster = document.at(0);
  const int code = model::number<int>(cluster.at("status"), "code");
  if (code == kNothing) return std::unexpected(nothing_there());
  if (code != kOk && code != kNoBackup)
    return std::unexpected(cannot_read(cluster.at("repo").at(0).at("status").at("message")));
  for (const auto& row : cluster.at("backup")) backups.push_back(kept(row));
  return backups;
}

// In "000000010000000000000004-<checksum>.zst" the name precedes the checksum. The only other files
// of this form are the partial ones that a full disk leaves.
bool is_wal(const std::string& name) {
  return name.size() > model::kWalNameLength && name[model::kWalNameLength] == '-' &&
         !name.ends_with(".tmp");
}

std::unexpected<model::Error> not_understood(const std::string& why) {
  return std::unexpected(model::Error{.what = "cannot parse pgBackRest's list of backups: " + why});
}

}  // namespace

model::Error explain_failure(const std::string& text) {
  const auto known = std::ranges::find_if(
      kKnownFailures, [&](const KnownFailure& each) { return text.contains(each.words); });
  if (known == kKnownFailures.end()) return {.what = "pgBackRest: " + cause_in(text)};
  return {.kind = known->kind, .what = known->what, .hint = known->hint};
}

model::Result<model::StoredBackups> parse_backup_info(const std::string& text) {
  try {
    return read(model::parse_json(in_ascii(text)));
  } catch (const json::exception& error) {
    return not_understood(error.what());
  } catch (const std::out_of_range& error) {
    return not_understood(error.what());
  }
}

std::vector<model::ArchivedWal> parse_archive(const std::string& text) {
  std::vector<model::ArchivedWal> files;
  const auto document = model::parse_json(in_ascii(text));
  if (!document.is_object()) return files;
  for (const auto& [path, file] : document.items()) {
    const auto name = path.substr(path.rfind('/') + 1);
    const auto came = model::field<std::int64_t>(file, "time", 0);
    if (name.ends_with(".saved")) files.push_back({name, came});
    if (is_wal(name)) files.push_back({name.substr(0, model::kWalNameLength), came});
  }
  return files;
}

std::vector<model::StoredCluster> clusters_in(const std::string& text) {
  std::vector<model::StoredCluster> clusters;
  const auto document = model::parse_json(in_ascii(text));
  for (const auto& cluster : document.is_array() ? document : json::array()) {
    const auto identifier =
        model::parse_system_identifier(model::field<std::string>(cluster, "name", ""));
    const auto backups = cluster.value("backup", json::array());
    if (!identifier || backups.empty()) continue;
    const auto versions = cluster.value("db", json::array());
    const auto version =
        versions.empty() ? "" : model::field<std::string>(versions.back(), "version", "");
    const auto& last = backups.back();
    clusters.push_back(
        {.identifier = *identifier,
         .major_version = model::leading_number<int>(version).value_or(0),
         .bytes = model::field<std::uint64_t>(last.value("info", json::object()), "size", 0),
         .last_backup =
             model::field<std::int64_t>(last.value("timestamp", json::object()), "stop", 0)});
  }
  return clusters;
}

Arrivals arrivals_in(const std::string& text) {
  Arrivals last;
  const auto document = model::parse_json(in_ascii(text));
  if (!document.is_object()) return last;
  for (const auto& [path, file] : document.items()) {
    const auto came = model::field<std::int64_t>(file, "time", 0);  // a directory has none
    last.of_any = std::max(last.of_any, came);
    if (is_wal(path.substr(path.rfind('/') + 1))) last.of_wal = std::max(last.of_wal, came);
  }
  return last;
}

std::vector<std::string> folders_in(const std::string& text) {
  std::vector<std::string> folders;
  const auto document = model::parse_json(in_ascii(text));
  if (!document.is_object()) return folders;
  for (const auto& [path, file] : document.items())
    if (path != "." && model::field<std::string>(file, "type", "") == "path")
      folders.push_back(path);
  return folders;
}

// Each major version of PostgreSQL has its own archive, and the newest is listed last.
std::string newest_part_in(const std::string& text) {
  const auto document = model::parse_json(in_ascii(text));
  if (!document.is_array() || document.empty()) return "";
  const auto parts = document.at(0).value("archive", json::array());
  return parts.empty() ? "" : model::field<std::string>(parts.back(), "id", "");
}

}  // namespace pgmahout::ports::local
