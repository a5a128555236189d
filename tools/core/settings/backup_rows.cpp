#include <array>

#include "settings/backup_target.hpp"
#include "settings/derived.hpp"
#include "settings/table.hpp"

namespace pgmahout::settings {

namespace {

constexpr std::int64_t kLongestKept = 3650;
constexpr std::int64_t kMostProcesses = 64;
constexpr std::int64_t kAnHour = 3600;
constexpr int kUsualArchiveTimeout = 60;

constexpr std::array kBackupRows{
    Setting{
        .key = "pgmahout_backup_target",
        .scope = Scope::cluster,
        .type = TextType{&form::kBackupTarget,
                         [](Target& t, std::string v) { t.cluster->backup.target = std::move(v); }},
        .default_text = "",
        .doc = "Where backups go: a bucket in an object store that speaks S3, like "
               "https://s3.example.com/bucket; a directory that every node has mounted; "
"or one on another host of the inventory, like ssh://10.0.0.190/srv/backups. "
               "Empty: there are no backups, for only you know a place that survives the "
               "nodes."},
    Setting{.key = "pgmahout_backup_key",
            .scope = Scope::cluster,
            .type = SecretType{[](Target& t, model::Secret v) {
              t.cluster->backup.key = std::move(v);
            }},
            .default_text = "",
            .doc = "The access key of the object store, by which it knows us."},
    Setting{.key = "pgmahout_backup_secret",
            .scope = Scope::cluster,
            .type = SecretType{[](Target& t, model::Secret v) {
              t.cluster->backup.secret = std::move(v);
            }},
            .default_text = "",
            .doc = "The secret that belongs to it, by which it believes us."},
    Setting{
        .key = "pgmahout_backup_region",
        .scope = Scope::cluster,
        .type = TextType{&form::kAnything,
                         [](Target& t, std::string v) { t.cluster->backup.region = std::move(v); }},
        .default_text = "the one in the address of Amazon's hosts, else us-east-1",
        .doc = "The region of the object store. Most stores but Amazon's take any.",
        .derive =
            [](Target& t) {
              const auto store = parse_object_store(t.cluster->backup.target);
              t.cluster->backup.region = store ? region_of(*store) : "";
            }},
    Setting{.key = "pgmahout_backup_ca",
            .scope = Scope::cluster,
            .type = TextType{&form::kCertificates,
                             [](Target& t, std::string v) {
                               t.cluster->backup.authorities = std::move(v);
                             }},
            .default_text = "",
            .doc = "Certificates of those that have signed the object store's. Empty: those that "
                   "the nodes' systems trust."},
    Setting{.key = "pgmahout_backup_passphrase",
            .scope = Scope::cluster,
            .type = SecretType{[](Target& t, model::Secret v) {
              t.cluster->backup.passphrase = std::move(v);
            }},
            .default_text = "made from pgmahout_password_key",
            .doc = "Encrypts the backups. Without it, or the key that it is made from, nothing can "
                   "be restored: keep a copy of the inventory and its vault elsewhere.",
            .derive =
                [](Target& t) {
                  t.cluster->backup.passphrase = derived_backup_passphrase(*t.cluster);
                }},
    Setting{.key = "pgmahout_backup_full",
            .scope = Scope::cluster,
            .type = TextType{&form::kSchedule,
                             [](Target& t, std::string v) {
                               const std::string text = std::move(v);
                               t.cluster->backup.full = model::parse_schedule(text).value();
                             }},
            .default_text = "Sun 01:00",
            .doc = "When everything is backed up, by the nodes' clocks. Once a week, when few "
                   "people work."},
    Setting{.key = "pgmahout_backup_diff",
            .scope = Scope::cluster,
            .type = TextType{&form::kSchedule,
                             [](Target& t, std::string v) {
                               const std::string text = std::move(v);
                               t.cluster->backup.difference = model::parse_schedule(text).value();
                             }},
            .default_text = "Mon..Sat 01:00",
            .doc = "When the files are that have changed since. Daily, so that a restore has "
                   "little WAL to replay."},
    Setting{.key = "pgmahout_backup_trial",
            .scope = Scope::cluster,
            .type = TextType{&form::kSchedule,
                             [](Target& t, std::string v) {
                               const std::string text = std::move(v);
                               t.cluster->backup.trial = model::parse_schedule(text).value();
                             }},
            .default_text = "Sat 03:00",
            .doc = "When the data of some moment are brought back beside the cluster, checked and "
                   "thrown away again. Once a week: a backup that nobody has restored is a hope."},
    Setting{.key = "pgmahout_backup_keep_days",
            .scope = Scope::cluster,
            .type = IntegerType{1, kLongestKept,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->backup.keep_days = static_cast<int>(v);
                                }},
            .default_text = "14",
            .doc = "How many days back one can restore. Two weeks, for mistakes are found late."},
    Setting{.key = "pgmahout_backup_processes",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMostProcesses,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->backup.processes = static_cast<int>(v);
                                }},
            .default_text = "2",
            .doc = "How many files are compressed at a time. Few, for the node has other work."},
    Setting{.key = "pgmahout_archive_timeout",
            .scope = Scope::cluster,
            .type =
                IntegerType{
                    0, kAnHour,
                    [](Target& t, std::int64_t v) {
                      t.cluster->postgresql.archive_timeout = static_cast<int>(v);
                    }},
            .default_text = "60 with pgmahout_backup_target, else 0",
            .doc = "Seconds after which WAL is archived though its file is not full: as much may "
                   "be lost with all nodes together. 0: when it is full.",
            .derive =
                [](Target& t) {
                  t.cluster->postgresql.archive_timeout =
                      t.cluster->backup.wanted() ? kUsualArchiveTimeout : 0;
                }},
};

}  // namespace

std::span<const Setting> backup_rows() { return kBackupRows; }

}  // namespace pgmahout::settings
