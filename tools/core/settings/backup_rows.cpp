#include <array>

#include "settings/backup_target.hpp"
#include "settings/derived.hpp"
#include "settings/host_defaults.hpp"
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
                         set_backup_target},
        .default_text = "a directory on the last node",
.doc = "The backup repository: an S3 bucket (https://s3.example.com/bucket), a directory that every node has mounted, or a directory on an inventory host (ssh://10.0.0.190/srv/backups). none: no backups, which is the default beside an archive_command of your own.",
.derive = default_backup_target},
    Setting{.key = "pgmahout_accept_backups_on_nodes", .scope = Scope::cluster,
.type = BooleanType{[](Target& t, bool v) { t.cluster->backup.may_stay_on_nodes = v; }},
.default_text = "false", .doc = "Whether it is intended that no backup lies outside the nodes. status names that otherwise."},
    Setting{.key = "pgmahout_backup_key",
            .scope = Scope::cluster,
            .type = SecretType{[](Target& t, model::Secret v) {
              t.cluster->backup.key = std::move(v);
            }},
            .default_text = "",
            .doc = "Access key ID for the S3 object store that holds the backups."},
    Setting{.key = "pgmahout_backup_secret",
            .scope = Scope::cluster,
            .type = SecretType{[](Target& t, model::Secret v) {
              t.cluster->backup.secret = std::move(v);
            }},
            .default_text = "",
            .doc = "Secret access key that belongs to pgmahout_backup_key."},
    Setting{
        .key = "pgmahout_backup_region",
        .scope = Scope::cluster,
        .type = TextType{&form::kAnything,
                         [](Target& t, std::string v) { t.cluster->backup.region = std::move(v); }},
        .default_text = "the region in an Amazon host name, else us-east-1",
        .doc = "Region of the object store. Most stores other than Amazon's accept any region.",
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
            .doc = "CA certificates for verifying the object store. Empty: the nodes' system "
                   "trust store."},
    Setting{.key = "pgmahout_backup_passphrase",
            .scope = Scope::cluster,
            .type = SecretType{[](Target& t, model::Secret v) {
              t.cluster->backup.passphrase = std::move(v);
            }},
            .default_text = "derived from pgmahout_password_key",
            .doc = "Encrypts the backups. A restore needs this passphrase or the key it is "
                   "derived from, so keep a copy of the inventory and its vault elsewhere.",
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
            .doc = "Schedule of full backups, by the nodes' clocks. Weekly by default, at a quiet "
                   "time."},
    Setting{.key = "pgmahout_backup_diff",
            .scope = Scope::cluster,
            .type = TextType{&form::kSchedule,
                             [](Target& t, std::string v) {
                               const std::string text = std::move(v);
                               t.cluster->backup.difference = model::parse_schedule(text).value();
                             }},
            .default_text = "Mon..Sat 01:00",
            .doc = "Schedule of differential backups (files changed since the full backup). Daily "
                   "by default, so that a restore has little WAL to replay."},
    Setting{.key = "pgmahout_backup_trial",
            .scope = Scope::cluster,
            .type = TextType{&form::kSchedule,
                             [](Target& t, std::string v) {
                               const std::string text = std::move(v);
                               t.cluster->backup.test_restore = model::parse_schedule(text).value();
                             }},
            .default_text = "Sat 03:00",
            .doc = "Schedule of test restores: the data is restored to a point in time beside the "
                   "cluster, checked and deleted. Weekly by default, because an untested backup "
                   "may not restore."},
    Setting{.key = "pgmahout_backup_keep_days",
            .scope = Scope::cluster,
            .type = IntegerType{1, kLongestKept,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->backup.keep_days = static_cast<int>(v);
                                }},
            .default_text = "14",
            .doc = "How many days back you can restore. Two weeks by default, because mistakes "
                   "are noticed late."},
    Setting{.key = "pgmahout_backup_processes",
            .scope = Scope::cluster,
            .type = IntegerType{1, kMostProcesses,
                                [](Target& t, std::int64_t v) {
                                  t.cluster->backup.processes = static_cast<int>(v);
                                }},
            .default_text = "2",
            .doc = "How many files are compressed in parallel. Low by default, because the node "
                   "has other work."},
    Setting{.key = "pgmahout_backup_test_directory",
            .scope = Scope::cluster,
            .type = TextType{&form::kPathOrNone, [](Target& t, std::string v) { t.cluster->backup.test_directory = std::move(v); }},
            .default_text = "",
            .doc = "Where the test restore and `restore --table` put their copy of the data, such as a disk of its own. Empty: beside the data, which needs their size again."},
    Setting{.key = "pgmahout_backup_test_mb_per_second",
            .scope = Scope::cluster,
            .type = IntegerType{0, 100000, [](Target& t, std::int64_t v) { t.cluster->backup.test_mb_per_second = static_cast<int>(v); }},
            .default_text = "0",
            .doc = "How fast the scheduled test restore may read and write its disk. 0: it only yields to other work, which not every disk's scheduler can arrange."},
    Setting{.key = "pgmahout_second_backup_target",
            .scope = Scope::cluster,
            .type = TextType{&form::kBackupTarget, [](Target& t, std::string v) { t.cluster->second_repository.target = v == "none" ? "" : std::move(v); }},
            .default_text = "",
            .doc = "A second repository, in the same forms as pgmahout_backup_target. It gets its own backups and all WAL, by the same schedule and with the same passphrase. Empty: there is one repository."},
    Setting{.key = "pgmahout_second_backup_key",
            .scope = Scope::cluster,
            .type = SecretType{[](Target& t, model::Secret v) { t.cluster->second_repository.key = std::move(v); }},
            .default_text = "",
            .doc = "Access key ID, if the second repository is an object store."},
    Setting{.key = "pgmahout_second_backup_secret",
            .scope = Scope::cluster,
            .type = SecretType{[](Target& t, model::Secret v) { t.cluster->second_repository.secret = std::move(v); }},
            .default_text = "",
            .doc = "Secret access key that belongs to pgmahout_second_backup_key."},
    Setting{.key = "pgmahout_second_backup_region",
            .scope = Scope::cluster,
            .type = TextType{&form::kAnything, [](Target& t, std::string v) { t.cluster->second_repository.region = std::move(v); }},
            .default_text = "the region in an Amazon host name, else us-east-1",
            .doc = "Region of the second repository's object store.",
 .derive = [](Target& t) { const auto store = parse_object_store(t.cluster->second_repository.target); t.cluster->second_repository.region = store ? region_of(*store) : ""; }},
    Setting{.key = "pgmahout_second_backup_ca",
            .scope = Scope::cluster,
            .type = TextType{&form::kCertificates, [](Target& t, std::string v) { t.cluster->second_repository.authorities = std::move(v); }},
            .default_text = "",
            .doc = "CA certificates for verifying that object store. Empty: the nodes' system trust store."},
    Setting{.key = "pgmahout_second_backup_keep_days",
            .scope = Scope::cluster,
            .type = IntegerType{1, kLongestKept, [](Target& t, std::int64_t v) { t.cluster->second_repository.keep_days = static_cast<int>(v); }},
            .default_text = "pgmahout_backup_keep_days",
            .doc = "How many days back the second repository can restore.",
 .derive = [](Target& t) { t.cluster->second_repository.keep_days = t.cluster->backup.keep_days; }},
    Setting{.key = "pgmahout_copy_key",
            .scope = Scope::cluster,
            .type = SecretType{[](Target& t, model::Secret v) {
              t.cluster->backup.copy_key = std::move(v);
            }},
            .default_text = "",
            .doc = "For pgmahout copy: an access key ID that may only list and read the original's "
                   "object store. Empty by default, because the original's own key may write."},
    Setting{.key = "pgmahout_copy_secret",
            .scope = Scope::cluster,
            .type = SecretType{[](Target& t, model::Secret v) {
              t.cluster->backup.copy_secret = std::move(v);
            }},
            .default_text = "",
            .doc = "Secret access key that belongs to pgmahout_copy_key."},
    Setting{.key = "pgmahout_archive_timeout",
            .scope = Scope::cluster,
            .type =
                IntegerType{
                    0, kAnHour,
                    [](Target& t, std::int64_t v) {
                      t.cluster->postgresql.archive_timeout = static_cast<int>(v);
                    }},
            .default_text = "60 with backups, else 0",
            .doc = "Seconds after which a WAL segment is archived even if it is not full. This "
                   "much may be lost if all nodes are lost together. 0: archive only full "
                   "segments.",
            .derive =
                [](Target& t) {
                  t.cluster->postgresql.archive_timeout =
                      t.cluster->backup.wanted() ? kUsualArchiveTimeout : 0;
                }},
};

}  // namespace

std::span<const Setting> backup_rows() { return kBackupRows; }

}  // namespace pgmahout::settings
