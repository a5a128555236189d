#include "controller/inventory/rules.hpp"

#include <doctest/doctest.h>

#include <algorithm>
#include <ctime>
#include <set>
#include <vector>

#include "inventory/fixture.hpp"
#include "model/server_certificate.hpp"
#include "model/services.hpp"

using pgmahout::inventory::all_rules;
using pgmahout::inventory::test::Sample;

namespace {

// An inventory that breaks exactly one rule, and the expected message.
struct Violation {
  std::string rule;
  Sample sample;
  std::string message;
};

Sample with(const std::string& variables) { return {.variables = variables}; }

// Without the optional services and the derived sizes, so that one setting breaks one rule.
auto load_plain(Sample sample) {
  std::vector<std::string> plain{"postgresql_version: 15",
                                 "failover_profile: balanced",
                                 "tls: offered",
                                 "monitoring: 'off'",
                                 "backup_target: none",
                                 "pgbouncer: false",
                                 "pgbouncer_shares_sessions: false",
                                 "superuser_from_network: true"};
  if (!sample.variables.contains("stack: patroni"))
    plain.insert(plain.end(), {"haproxy: false", "max_pool: 2", "num_init_children: 32"});
  for (const auto& line : plain)
    if (!sample.variables.contains("pgmahout_" + line.substr(0, line.find(' '))))
      sample.variables += "    pgmahout_" + line + "\n";
  return pgmahout::inventory::test::load_sample(sample);
}

Sample with_hosts(const std::string& hosts) { return {.hosts = hosts}; }

std::string hosts(int count) {
  std::string text;
  for (int index = 1; index <= count; ++index)
    text += "    n" + std::to_string(index) + ": {ansible_host: 10.0.0." + std::to_string(index) +
            "}\n";
  return text;
}

const std::string kPatroni = "    pgmahout_stack: patroni\n";

const std::string kTwo =
    "    postgres1: {ansible_host: 10.0.0.181}\n    postgres2: {ansible_host: 10.0.0.182}\n";

std::vector<Violation> about_nodes() {
  return {
      {"node-count", with_hosts(hosts(1)), "there are 1 hosts"},
      {"node-count",
       {.hosts = hosts(16),
        .variables = "    pgmahout_max_wal_senders: 40\n"
                     "    pgmahout_max_replication_slots: 40\n"},
       "there are 16 hosts"},
      {"rows-of-own-stack", with("    pgmahout_etcd_port: 2479\n"),
       "pgmahout_etcd_port belongs to the stack patroni"},
      {"rows-of-own-stack", with(kPatroni + "    pgmahout_pcp_port: 9797\n"),
       "pgmahout_pcp_port belongs to the stack pgpool"},
      {"patroni-can-serve", {.hosts = kTwo, .variables = kPatroni}, "etcd needs three nodes"},
      {"patroni-can-serve", with(kPatroni + "    pgmahout_haproxy: false\n"), "needs HAProxy"},
      {"patroni-can-serve", with(kPatroni + "    pgmahout_synchronous: priority\n"),
       "no fixed order"},
      {"dense-ids", with_hosts(kTwo + "    n3: {ansible_host: 10.0.0.3, pgmahout_node_id: 7}\n"),
       "7 leaves a gap"},
      {"dense-ids", with_hosts(kTwo + "    n3: {ansible_host: 10.0.0.3, pgmahout_node_id: 1}\n"),
       "1 is the id of postgres2 too"},
      {"one-initial-primary", with("    pgmahout_role: standby\n"),
       "no node is the initial primary"},
      {"one-initial-primary",
       with_hosts("    n1: {ansible_host: 10.0.0.1, pgmahout_role: primary}\n"
                  "    n2: {ansible_host: 10.0.0.2, pgmahout_role: primary}\n"
                  "    n3: {ansible_host: 10.0.0.3}\n"),
       "more than one initial primary"},
      {"unique-slots",
       with_hosts("    n-1: {ansible_host: 10.0.0.1}\n"
                  "    n.1: {ansible_host: 10.0.0.2}\n"
                  "    n3: {ansible_host: 10.0.0.3}\n"),
       "n_1 is the slot of n-1 too"},
  };
}

std::vector<Violation> about_tags() {
  const auto host = [](int number, const std::string& tags) {
    const auto id = std::to_string(number);
    return "    n" + id + ": {ansible_host: 10.0.0." + id + ", " + tags + "}\n";
  };
  const std::string witness = "pgmahout_witness: true";
  const auto beside_witness = [&](const std::string& variables) {
    return Sample{.hosts = kTwo + host(3, witness), .variables = variables};
  };
  return {
      {"one-witness", with_hosts(kTwo + host(3, witness) + host(4, witness)), "a witness too"},
      {"one-witness", with_hosts(kTwo + host(3, witness + ", pgmahout_no_reads: true")),
       "a tag means nothing"},
      {"successor-exists",
       with_hosts(hosts(1) + host(2, "pgmahout_never_promote: true") +
                  host(3, "pgmahout_delay_seconds: 60")),
       "could have no successor"},
      {"first-primary-may-lead", with_hosts(kTwo + host(3, witness + ", pgmahout_role: primary")),
       "cannot begin as primary"},
      {"witness-can-vouch", with_hosts(hosts(3) + host(4, witness)), "a witness serves two"},
      {"witness-can-vouch", beside_witness("    pgmahout_durability: preferred\n"),
       "exactly one other node"},
      {"witness-can-vouch",
       beside_witness("    pgmahout_postgresql_settings: {synchronous_commit: remote_apply}\n"),
       "applies no WAL"},
      {"backends-come-first", with_hosts(host(3, witness) + kTwo), "needs the ids 0 to 1"},
      {"witness-is-member",
       {.hosts = hosts(3) + host(4, witness), .variables = kPatroni},
       "would not vote"},
  };
}

std::vector<Violation> about_entrance() {
  const std::string proxy = "    pgmahout_haproxy: true\n";
  const std::string no_vip = "    pgmahout_vip: ''\n";
  const std::string pooler = "    pgmahout_pgbouncer: true\n";
  return {
      {"networks-fit", with("    pgmahout_network: 10.0.0.0/24, 10.0.1.0/24\n"), "cannot move"},
      {"networks-fit", with(proxy + no_vip + "    pgmahout_network: 10.0.0.0/24, fd00::/64\n"),
       "both IPv4 and IPv6"},
      {"one-entrance", with(no_vip), "without HAProxy clients have no other endpoint"},
      {"one-entrance", with("    pgmahout_entry_address: db.example.org\n"), "cannot be combined"},
      {"one-entrance", with(proxy + no_vip + "    pgmahout_entry_hook: move\n"),
       "needs the address"},
      {"pooler-can-serve", with(pooler), "PgBouncer needs HAProxy"},
      {"pooler-can-serve", with(kPatroni + pooler + "    pgmahout_vip_follows_primary: true\n"),
       "while their address moves"},
      {"room-for-pooler",
       with(proxy + pooler +
            "    pgmahout_pgbouncer_pool_size: 40\n    pgmahout_max_connections: 300\n"),
       "PgBouncer may open 126 connections, and max_connections leaves it 105"},
  };
}

std::vector<Violation> about_network() {
  return {
      {"addresses-are-addresses", with_hosts(kTwo + "    db.example.org:\n"),
       "\"db.example.org\" is not an IP address"},
      {"addresses-in-network", with_hosts(kTwo + "    n3: {ansible_host: 10.0.1.3}\n"),
       "10.0.1.3 is not in the network 10.0.0.0/24"},
      {"addresses-in-network", with_hosts(kTwo + "    n3: {ansible_host: 10.0.0.255}\n"),
       "broadcast"},
      {"unique-addresses", with_hosts(kTwo + "    n3: {ansible_host: 10.0.0.181}\n"),
       "10.0.0.181 is the address of postgres1 too"},
      {"vip-in-network", with("    pgmahout_vip: 10.9.0.1\n"), "10.9.0.1 is not in the network"},
      {"vip-in-network", with("    pgmahout_vip: 10.0.0.0\n"), "the network's own"},
      {"vip-is-free", with("    pgmahout_vip: 10.0.0.182\n"),
       "10.0.0.182 is the address of postgres2"},
      {"distinct-ports", with("    pgmahout_pcp_port: 9999\n"),
       "9999 is the port of pgmahout_pgpool_port too"},
  };
}

std::vector<Violation> about_versions_and_capacity() {
  return {
      {"ipv6-works",
       {.hosts = "    n1: {ansible_host: 'fd00::1'}\n    n2: {ansible_host: 'fd00::2'}\n"
                 "    n3: {ansible_host: 'fd00::3'}\n",
        .variables = "    pgmahout_network: fd00::/64\n    pgmahout_vip: fd00::80\n"
                     "    pgmahout_pgpool_version: 4.3\n"},
       "speaks IPv4 only"},
      {"enough-connections", with("    pgmahout_max_connections: 194\n"),
       "3 nodes x 32 (num_init_children) x 2 (max_pool) = 192 connections do not fit into 194 "
       "(max_connections) - 3"},
      {"enough-connections",
       with("    pgmahout_postgresql_settings: {superuser_reserved_connections: 200}\n"),
       "do not fit into 350 (max_connections) - 200"},
      {"enough-senders", with("    pgmahout_max_wal_senders: 3\n"), "3 are too few"},
      {"enough-slots", with("    pgmahout_max_replication_slots: 1\n"), "1 are too few"},
  };
}

std::vector<Violation> about_replication() {
  return {
      {"enough-confirmers", with("    pgmahout_synchronous_confirmations: 3\n"),
       "pgmahout_synchronous_confirmations: 3 other nodes cannot acknowledge a commit: there are "
       "2"},
      {"enough-confirmers",
       with("    pgmahout_synchronous: priority\n    pgmahout_synchronous_confirmations: 14\n"),
       "14 other nodes cannot acknowledge"},
      {"failover-possible", with("    pgmahout_synchronous: off\n"),
       "pgmahout_synchronous: with off, no standby can prove"},
      {"nothing-acknowledged-alone", with("    pgmahout_standbys_lost: degrade\n"),
       "pgmahout_standbys_lost: a primary that continues alone"},
  };
}

std::vector<Violation> about_durability() {
  const auto settings = [](const std::string& text) {
    return with("    pgmahout_postgresql_settings: {" + text + "}\n");
  };
  const std::string early =
      " acknowledges commits that no other node has on disk, and pgmahout_durability: required "
      "promises that none of them is ever lost";
  const std::string nowhere =
      " acknowledges commits that are not on disk, and pgmahout_durability: required promises that "
      "none "
      "of them is ever lost";
  const std::string key = "pgmahout_postgresql_settings: ";
  return {
      {"confirmed-is-on-disk", settings("synchronous_commit: off"),
       key + "synchronous_commit: off" + early},
      {"confirmed-is-on-disk", settings("Synchronous_Commit: 'LOCAL'"),
       key + "synchronous_commit: LOCAL" + early},
      {"confirmed-is-on-disk", settings("synchronous_commit: remote_write"),
       key + "synchronous_commit: remote_write" + early},
      {"confirmed-is-on-disk", settings("synchronous_commit: '0'"),
       key + "synchronous_commit: 0" + early},
      {"confirmed-is-on-disk", settings("fsync: off"), key + "fsync: off" + nowhere},
      {"confirmed-is-on-disk", settings("fsync: 'F'"), key + "fsync: F" + nowhere},
      {"slots-can-be-copied",
       with("    pgmahout_postgresql_settings: {Hot_Standby_Feedback: off}\n"
            "    pgmahout_logical_slots: true\n    pgmahout_repository: pgdg\n"),
       key + "pgmahout_logical_slots needs to set hot_standby_feedback itself"},
      {"slots-can-be-copied",
       with("    pgmahout_postgresql_settings: {wal_level: replica}\n"
            "    pgmahout_logical_slots: true\n    pgmahout_repository: none\n"),
       key + "pgmahout_logical_slots needs to set wal_level itself"},
  };
}

std::vector<Violation> about_timers() {
  const auto timers = [](const std::string& settings) {
    return with("    pgmahout_pgpool_settings: {" + settings + "}\n");
  };
  return {
      {"slow-only-if-strict",
       with("    pgmahout_slowness: 2\n    pgmahout_durability: preferred\n"),
       "only timers prevent two writers"},
      {"timers-are-numbers", timers("wd_interval: 10s"), "wd_interval must be a plain number"},
      {"checks-run", timers("health_check_period: 0"), "switches health checks off"},
      {"checks-run", timers("health_check_timeout: 0, connect_timeout: 0"),
       "health_check_timeout = 0 waits for ever"},
      {"votes-meet", timers("health_check_timeout: 6"), "the slowest health check takes 15 s"},
      {"heartbeat-fits", timers("wd_heartbeat_deadtime: 5"), "less than three times 2"},
      {"connect-within-check", timers("connect_timeout: 4001"), "connect_timeout = 4001 ms"},
      {"fence-before-promotion", timers("wd_heartbeat_deadtime: 11"),
       "pgmahout_pgpool_settings: an isolated primary may take 16000 ms"},
      {"fence-before-promotion", timers("wd_interval: 3"), "may be promoted after 16000 ms"},
      {"fence-before-promotion", with("    pgmahout_fence_after_ms: 1501\n"),
       "pgmahout_fence_after_ms: an isolated primary may take 15501 ms"},
      {"fence-before-promotion", with("    pgmahout_stop_bound_ms: 2501\n"),
       "set pgmahout_promotion_wait_ms to 16001 or more"},
      {"fence-before-promotion", with("    pgmahout_promotion_wait_ms: 15499\n"),
       "pgmahout_promotion_wait_ms: "},
  };
}

std::vector<Violation> about_paths() {
  return {
      {"data-and-archive-apart",
       with("    pgmahout_postgresql_archive_directory: /data1/pgsql/15/data/\n"),
       "is the data directory too"},
      {"data-and-archive-apart",
       with("    pgmahout_postgresql_archive_directory: /data1/pgsql/15/data/wal/archive\n"),
       "is inside the data directory"},
      {"data-and-archive-apart", with("    pgmahout_postgresql_archive_directory: /data1/pgsql\n"),
       "holds the data directory"},
      {"own-data-directory", with("    pgmahout_postgresql_data_directory: /var/lib/\n"),
       "belongs to the system"},
      {"own-wal-directory",
       with("    pgmahout_postgresql_data_directory: /d/a/data\n"
            "    pgmahout_postgresql_wal_directory: /d/a/data/wal\n"),
       "overlap"},
      {"own-archive-directory", with("    pgmahout_postgresql_archive_directory: /mnt\n"),
       "belongs to the system"},
  };
}

std::vector<Violation> about_names() {
  const auto user = [](const std::string& fields) {
    return with("    pgmahout_users: [{" + fields + ", password: long and unguessable}]\n");
  };
  return {
      {"distinct-roles", with("    pgmahout_replication_user: postgres\n"),
       "the role postgres is named in pgmahout_superuser already"},
      {"distinct-roles", user("name: pgpool"), "the role pgpool is named in pgmahout_pgpool_user"},
      {"usable-role-names", user("name: 'a:b'"), "holds a colon"},
      {"usable-role-names", user("name: pg_app"), "reserves the role name pg_app"},
      {"names-pass-sql", user(R"(name: 'a"b')"), R"(the name a"b holds a double quote)"},
      {"names-pass-sql", user("name: app, groups: [pg_50%s]"), "the name pg_50%s holds"},
      {"names-pass-sql", with("    pgmahout_databases: [{name: 100%}]\n"), "the name 100% holds"},
      {"known-attributes", user("name: app, attributes: [CREATDB]"), "did you mean CREATEDB?"},
      {"known-groups", user("name: app, groups: [nobody]"), "nobody, which is not a role"},
      {"usable-databases", with("    pgmahout_databases: [{name: app}, {name: app}]\n"),
       "the database app is listed twice"},
      {"usable-databases",
       with("    pgmahout_haproxy: true\n    pgmahout_pgbouncer: true\n    pgmahout_databases: "
            "[{name: pgbouncer}]\n"),
       "PgBouncer keeps that name"},
      {"usable-databases", with("    pgmahout_databases: [{name: template1}]\n"),
       "exists in every cluster"},
      {"usable-databases", with("    pgmahout_databases: [{name: app, owner: nobody}]\n"),
       "nobody cannot own the database app"},
      {"readers-exist", with("    pgmahout_databases: [{name: app, writers: [nobody]}]\n"),
       "nobody cannot get rights in the database app"},
      {"one-scheduler",
       with("    pgmahout_extensions: [{name: pg_cron, database: postgres}, {name: pg_cron, "
            "database: template1}]\n"),
       "only one database"},
      {"templates-exist",
       with("    pgmahout_databases: [{name: app, template: old}, {name: old}]\n"),
       "app uses the template old, which is not created before it"},
      {"extensions-have-databases",
       with("    pgmahout_extensions: [{name: hstore, database: app}]\n"),
       "app, which is not a database"},
      {"extensions-have-databases",
       with("    pgmahout_extensions: [{name: a, database: postgres}, {name: a, database: "
            "postgres}]\n"),
       "listed twice"},
  };
}

std::vector<Violation> about_secrets() {
  return {
      {"secrets-not-empty", with("    pgmahout_pcp_password: ''\n"),
       "pgmahout_pcp_password: it is empty"},
      {"secrets-without-line-breaks",
       with("    pgmahout_postgres_password: \"two\\nlines of it\"\n"), "holds a line break"},
      {"secrets-without-line-breaks", with("    pgmahout_password_key: \"a NUL \\0 within\"\n"),
       "holds a line break or a NUL"},
      {"secrets-not-weak", with("    pgmahout_postgres_password: ChangeMe\n"), "is well known"},
      {"secrets-not-weak", with("    pgmahout_postgres_password: Change_Me123!\n"),
       "is well known"},
      {"secrets-not-weak", with("    pgmahout_password_key: '1234567890'\n"), "is well known"},
      {"secrets-not-weak",
       with("    pgmahout_replication_user: streaming\n"
            "    pgmahout_replication_password: Streaming1\n"),
       "pgmahout_replication_password: it is well known"},
      {"secrets-not-weak", with("    pgmahout_watchdog_key: a1b2c3d\n"), "shorter than 8"},
      {"secrets-not-weak", with("    pgmahout_users: [{name: app, password: secret}]\n"),
       "the password of app is well known"},
      {"secrets-are-no-hashes",
       with("    pgmahout_postgres_password: md50123456789abcdef0123456789abcdef\n"), "is a hash"},
      {"secrets-are-no-hashes",
       with("    pgmahout_users: [{name: app, password: 'SCRAM-SHA-256$4096:c2FsdA==$a:b'}]\n"),
       "the password of app is a hash"},
      {"hashes-for-md5", with("    pgmahout_users: [{name: app, password_hash: md5}]\n"),
       "the password_hash of app is not an MD5 hash"},
      {"adopts-first-primary", with("    pgmahout_adopt: elsewhere\n"), "it names no host"},
      {"plain-watchdog-key", with("    pgmahout_watchdog_key: with-some-dashes\n"),
       "other characters than letters and digits"},
  };
}

std::vector<Violation> about_access() {
  const auto hba = [](const std::string& fields) {
    return with("    pgmahout_postgresql_hba: [{database: all, user: all, " + fields + "}]\n");
  };
  const auto pool = [](const std::string& fields) {
    return with("    pgmahout_pool_hba: [{database: all, user: all, " + fields + "}]\n");
  };
  return {
      {"hba-well-formed", hba("type: hosts, address: all, method: md5"), "has the type \"hosts\""},
      {"hba-well-formed", hba("type: host, address: all, method: scram"),
       "has the method \"scram\""},
      {"hba-well-formed", hba("type: host, method: md5"), "needs an address"},
      {"hba-well-formed", hba("type: host, address: 10.0.0.300/24, method: md5"),
       "which is not valid"},
      {"hba-well-formed", hba("type: local, address: all, method: md5"),
       "must not have an address"},
      {"hba-well-formed", hba("type: host, address: all, method: peer"), "is for local only"},
      {"hba-well-formed", hba("type: host, address: all, method: cert"), "needs hostssl"},
      {"hba-well-formed", hba("type: local, method: ident"), "uses ident, which is not for local"},
      {"hba-encryption",
       with("    pgmahout_tls: off\n"
            "    pgmahout_postgresql_hba: [{database: all, user: all, type: hostssl,"
            " address: 10.0.0.0/24, method: cert}]\n"),
       "ssl is off"},
      {"hba-behind-pgpool",
       with("    pgmahout_tls: off\n    pgmahout_postgresql_settings: {ssl: on}\n"
            "    pgmahout_postgresql_hba: [{database: all, user: all, type: hostnossl,"
            " address: 0.0.0.0/0, method: reject}]\n"),
       "rejects every client of Pgpool-II"},
      {"pool-hba-well-formed", pool("type: hostgssenc, address: all, method: md5"), "has the type"},
      {"pool-hba-well-formed", pool("type: host, address: all, method: gss"), "has the method"},
      {"pool-or-proxy", with("    pgmahout_pgpool_networks: none\n"), "leaves clients no port"},
      {"distinct-ports", with("    pgmahout_haproxy: true\n    pgmahout_write_port: 9999\n"),
       "9999 is the port of pgmahout_pgpool_port too"},
      {"hba-trusts-few", hba("type: host, address: 0.0.0.0/0, method: trust"), "lets everybody in"},
      {"pool-hba-trusts-few", pool("type: host, address: '::/0', method: trust"),
       "lets everybody in"},
      {"server-parameters-once",
       with("    pgmahout_postgresql_settings: {work_mem: 1MB, Work_Mem: 2MB}\n"),
       "are the same parameter"},
      {"pool-parameters-once",
       with("    pgmahout_pgpool_settings: {log_connections: on, LOG_connections: on}\n"),
       "are the same parameter"},
      {"no-secrets-in-parameters", with("    pgmahout_pgpool_settings: {sr_check_password: x}\n"),
       "sr_check_password is a secret"},
      {"no-secrets-in-parameters", with("    pgmahout_pgpool_settings: {wd_authkey: x}\n"),
       "wd_authkey is a secret"},
      {"server-takes-values", with("    pgmahout_postgresql_settings: {shared_buffers: 4G}\n"),
       "shared_buffers: \"4G\" is not a size; PostgreSQL writes it 4GB"},
      {"server-takes-values",
       with("    pgmahout_postgresql_version: 14\n"
            "    pgmahout_postgresql_settings: {wal_compression: lz4}\n"),
       "wal_compression: \"lz4\" is neither on nor off"},
      {"pool-takes-values", with("    pgmahout_pgpool_settings: {child_life_time: 5m}\n"),
       "child_life_time: \"5m\" is not a time; Pgpool-II writes it 5min"},
      {"pool-takes-values", with("    pgmahout_pgpool_settings: {wd_heartbeat_keepalive: 0}\n"),
       "wd_heartbeat_keepalive: \"0\" is too small; Pgpool-II takes 1s or more"},
  };
}

// A setting whose value has lines.
std::string lines(const std::string& key, const std::string& text) {
  std::string block = "    " + key + ": |\n";
  for (std::size_t from = 0; from < text.size(); from = text.find('\n', from) + 1)
    block += "      " + text.substr(from, text.find('\n', from) - from) + "\n";
  return block;
}

std::string in_quotes(const std::string& text) {
  std::string quoted = "\"";
  for (const char character : text) quoted += character == '\n' ? "\\n" : std::string(1, character);
  return quoted + "\"";
}

std::vector<Violation> about_tls() {
  const std::int64_t now = std::time(nullptr);
  const auto authority = pgmahout::model::new_authority("mine", now).value();
  const auto other = pgmahout::model::new_authority("others", now).value();
  const std::string ca = lines("pgmahout_tls_ca", authority.certificate);
  const auto given = [&](const pgmahout::model::CertificateAndKey& signer, std::int64_t then) {
    const auto server = pgmahout::model::new_certificate(
        &signer, {.names = {"10.0.0.180", "10.0.0.181", "10.0.0.182", "10.0.0.183"}}, then);
    return Sample{.hosts = "    postgres1: {ansible_host: 10.0.0.181, pgmahout_tls_certificate: " +
                           in_quotes(server->certificate) +
                           ", pgmahout_tls_key: " + in_quotes(server->key.reveal()) +
                           "}\n    postgres2: {ansible_host: 10.0.0.182}\n",
                  .variables = ca};
  };
  constexpr std::int64_t kTwentyYears = 20LL * 365 * 86400;
  return {
      {"tls-authority", with(ca + lines("pgmahout_tls_ca_key", other.key.reveal())),
       "is not the key of its first certificate"},
      {"tls-authority", with(lines("pgmahout_tls_ca_key", other.key.reveal())),
       "the CA's key is set, but its certificate is not"},
      {"tls-required", with("    pgmahout_tls: required\n    pgmahout_tls_ca: ''\n"),
       "required needs a certificate authority"},
      {"tls-required", with("    pgmahout_tls: required\n" + ca),
       "there is no CA key to sign the certificate of postgres1"},
      {"tls-required",
       with("    pgmahout_tls: required\n"
            "    pgmahout_postgresql_settings: {ssl_cert_file: /etc/ssl/mine.pem}\n"),
       "required cannot be combined with ssl_cert_file"},
      {"tls-given-certificates", given(other, now), "none of the authorities"},
      {"tls-given-certificates", given(authority, now - kTwentyYears), "it has expired"},
      {"tls-given-certificates", given(authority, now + kTwentyYears), "it is not valid yet"},
  };
}

std::vector<Violation> about_backups() {
  const std::string store = "    pgmahout_backup_target: https://s3.example.com/bucket\n";
  return {
      {"object-store-wants-keys", with(store + "    pgmahout_backup_key: AKIA\n"),
       "needs the access key's secret"},
      {"object-store-wants-keys", with(store + "    pgmahout_backup_secret: abc\n"),
       "needs an access key"},
      {"one-way-to-archive",
       with("    pgmahout_backup_target: /mnt/backups\n"
            "    pgmahout_postgresql_settings: {archive_command: cp %p /mnt/wal/%f}\n"),
       "archive_command would keep WAL from reaching"},
      {"one-way-to-archive",
       with("    pgmahout_backup_target: /mnt/backups\n"
            "    pgmahout_postgresql_settings: {Archive_Command: cp %p /mnt/wal/%f}\n"),
       "Archive_Command would keep WAL"},
      {"second-repository", with("    pgmahout_second_backup_target: /mnt/far\n"),
       "no first repository"},
      {"second-repository",
       with("    pgmahout_backup_target: /mnt/near\n    pgmahout_second_backup_target: "
            "/mnt/near/far\n"),
       "in the same place"},
      {"backups-lie-apart", with("    pgmahout_backup_target: /data1/pgsql/15/archive/b\n"),
       "is inside /data1/pgsql/15/archive"},
  };
}

std::vector<Violation> about_monitoring() {
  const std::string on = "    pgmahout_monitoring: prometheus\n";
  return {
      {"receivers-are-addresses", with(on + "    pgmahout_alert_receivers: 'https://x/y, ops'\n"),
       "receiver 2 is neither a mail address nor a webhook URL"},
      {"receivers-are-addresses", with(on + "    pgmahout_alert_receivers: ops@example.com\n"),
       "is a mail address, but no mail server is set"},
      {"heartbeat-is-webhook", with(on + "    pgmahout_alert_heartbeat: hc.example.com/KEY\n"),
       "it is not a webhook URL"},
      {"exporter-has-role-of-its-own",
       with(on + "    pgmahout_users: [{name: prometheus, password: 'a long one 7'}]\n"),
       "the role \"prometheus\" is used for something else"},
      {"distinct-ports", with(on + "    pgmahout_prometheus_port: 9000\n"),
       "9000 is the port of pgmahout_watchdog_port too"},
  };
}

std::vector<Violation> about_proxmox() {
  const auto on = [](const std::string& changed, const std::string& value) {
    std::map<std::string, std::string> settings{{"url", "https://pve1:8006"},
                                                {"token", "me@pve!make=0-a"},
                                                {"mark", "abcdefgh"},
                                                {"gateway", "10.0.0.1"},
                                                {"image", "https://example.com/a.qcow2"}};
    settings[changed] = value;
    std::string text;
    for (const auto& [key, each] : settings)
      text.append("    pgmahout_proxmox_").append(key).append(": \"").append(each) += "\"\n";
    return text;
  };
  return {
      {"proxmox-token-is-whole", with(on("token", "me@pve!make")), "must be an API token"},
      {"proxmox-token-is-whole", with(on("token", "me@pve!make=a\\nHost: b")), "an API token"},
      {"vms-have-a-mark", with(on("mark", "")), "the VMs need a mark"},
      {"vms-have-a-gateway", with(on("gateway", "10.9.0.1")), "a router in 10.0.0.0/24"},
      {"vms-have-a-source", with(on("image", "")), "the VMs need a cloud image"},
      {"vms-have-a-source", with(on("image", "http://example.com/a.qcow2")), "nothing verifies"},
      {"vms-can-be-named",
       {.hosts = kTwo + "    post_gres: {ansible_host: 10.0.0.183}\n",
        .variables = on("vlan", "0")},
       "only a DNS name"},
      {"vms-can-be-named",
       {.hosts = kTwo + "    n3: {ansible_host: 10.0.0.183, pgmahout_proxmox_vmid: 99}\n",
        .variables = on("vlan", "0")},
       "begin at 100"},
  };
}

std::vector<Violation> about_other_site() {
  return {
      {"other-site-fits", with("    pgmahout_follows: 10.0.0.182\n"), "is a node of this cluster"},
      {"other-site-fits",
       with("    pgmahout_follows: 10.0.1.1\n    pgmahout_followed_by: 10.0.2.1\n"),
       "only one other site"},
      {"other-site-fits",
       with("    pgmahout_followed_by: 10.0.1.1, 10.0.1.2, 10.0.1.3, 10.0.1.4, "
            "10.0.1.5\n    pgmahout_max_wal_senders: 10\n"),
       "could take the WAL senders"}};
}

std::vector<Violation> violations() {
  std::vector<Violation> all;
  for (const auto& part :
       {about_nodes(), about_tags(), about_network(), about_entrance(),
        about_versions_and_capacity(), about_replication(), about_durability(), about_timers(),
        about_paths(), about_names(), about_secrets(), about_access(), about_tls(), about_backups(),
        about_monitoring(), about_proxmox(), about_other_site()})
    all.insert(all.end(), part.begin(), part.end());
  return all;
}

}  // namespace

TEST_CASE("each rule, broken alone, is reported alone, with position, node or key and a hint") {
  for (const auto& violation : violations()) {
    CAPTURE(violation.rule);
    CAPTURE(violation.message);
    const auto loaded = load_plain(violation.sample);
    CHECK_FALSE(loaded.has_value());
    if (loaded) continue;
    CHECK(loaded.error().size() == 1);
    const auto& error = loaded.error().front();
    CHECK(to_string(error).find(violation.message) != std::string::npos);
    CHECK(error.kind == pgmahout::model::ErrorKind::invalid);
    CHECK_FALSE(error.hint.empty());
    REQUIRE(error.where.has_value());
    CHECK(error.where->line > 0);
    CHECK(error.where->column > 0);
    CHECK(error.what.starts_with("pgmahout_"));
  }
}

TEST_CASE("every rule that refuses has a violation above") {
  std::set<std::string_view> tested{"maintained",
                                    "heartbeat-works",
                                    "distinct-priorities",
                                    "room-beside-data",
                                    "hba-client-certificates",
                                    "pool-new-sessions",
                                    "databases-multiply-sessions"};  // they only warn
  const auto all = violations();
  for (const auto& violation : all) tested.insert(violation.rule);
  std::set<std::string_view> known;
  for (const auto& rule : all_rules()) {
    known.insert(rule.name);
    CHECK_MESSAGE(tested.contains(rule.name), rule.name);
    CHECK_FALSE(rule.doc.empty());
    CHECK_FALSE(rule.reads.empty());
  }
  CHECK(tested == known);
}

TEST_CASE("the good inventory breaks no rule and warns of nothing") {
  const auto loaded = pgmahout::inventory::test::load_sample({});
  REQUIRE(loaded.has_value());
  CHECK(loaded->warnings.empty());
}

TEST_CASE("many databases get a warning, unless a role's sessions serve them all") {
  std::string many =
      "    pgmahout_haproxy: true\n    pgmahout_pgbouncer: true\n    pgmahout_databases:\n";
  for (int each = 0; each < 300; ++each) many += "      - name: shop" + std::to_string(each) + "\n";
  const auto warned = load_plain(with(many));
  REQUIRE(warned.has_value());
  REQUIRE(warned->warnings.size() == 1);
  CHECK(warned->warnings.front().contains("pgmahout_pgbouncer_shares_sessions"));
  CHECK(load_plain(with(many + "    pgmahout_pgbouncer_shares_sessions: true\n"))
            .value()
            .warnings.empty());
}

TEST_CASE("a name that YAML would change is refused, and one that it keeps is not") {
  const auto refusal = [](const std::string& line) {
    const auto loaded = load_plain(with("    " + line + "\n"));
    return loaded ? "" : to_string(loaded.error().front());
  };
  CHECK(refusal("pgmahout_databases: [{name: 007}]")
            .contains("name is text, but YAML reads this as the number 7"));
  CHECK(refusal("pgmahout_databases: [{name: 2024_01}]").contains("the number 202401"));
  CHECK(refusal("pgmahout_databases: [{name: app, readers: [1.10]}]").contains("the number 1.1"));
  CHECK(refusal("pgmahout_replication_user: 12:30").contains("the number 750"));
  CHECK(refusal("pgmahout_databases: [{name: '007'}, {name: 2024}]") == "");
  CHECK(refusal("pgmahout_postgresql_settings: {random_page_cost: 1.10}") == "");
}

TEST_CASE("an access rule that cannot hold gets a warning") {
  const auto warning = [](const std::string& variables) {
    const auto loaded = load_plain(with(variables));
    REQUIRE(loaded.has_value());
    REQUIRE(loaded->warnings.size() == 1);
    return loaded->warnings.front();
  };
  CHECK(warning("    pgmahout_postgresql_hba: [{type: hostssl, database: all, user: app, "
                "address: all, method: cert}]\n")
            .contains("pgmahout_tls_client_ca"));
  CHECK(warning("    pgmahout_pgpool_settings: {connection_cache: on}\n").contains("reuses"));
}

TEST_CASE("settings within the rules of replication and fencing are accepted") {
  const std::string asynchronous =
      "    pgmahout_synchronous: off\n    pgmahout_durability: preferred\n";
  for (const auto& variables : {
           std::string("    pgmahout_synchronous_confirmations: 2\n"),
           asynchronous,
           asynchronous + "    pgmahout_synchronous_confirmations: 14\n",
           std::string("    pgmahout_standbys_lost: degrade\n    pgmahout_durability: preferred\n"),
           asynchronous +
               "    pgmahout_postgresql_settings: {synchronous_commit: local, fsync: off}\n",
           std::string("    pgmahout_durability: preferred\n"
                       "    pgmahout_postgresql_settings: {synchronous_commit: off}\n"),
           std::string("    pgmahout_postgresql_settings: {synchronous_commit: remote_apply}\n"),
           std::string("    pgmahout_postgresql_settings: {synchronous_commit: on, fsync: on}\n"),
           std::string("    pgmahout_failover_profile: fast\n"),
           std::string("    pgmahout_failover_profile: safe\n"),
           std::string("    pgmahout_fence_after_ms: 1500\n"),
           std::string("    pgmahout_stop_bound_ms: 2500\n"),
           std::string("    pgmahout_promotion_wait_ms: 15500\n"),
           std::string("    pgmahout_pgpool_settings: {wd_heartbeat_deadtime: 20}\n"
                       "    pgmahout_promotion_wait_ms: 25500\n"),
       }) {
    CAPTURE(variables);
    CHECK(load_plain(with(variables)).has_value());
  }
}

TEST_CASE("each wrong server parameter is reported with its position") {
  const auto loaded =
      load_plain(with("    pgmahout_postgresql_settings:\n"
                      "      work_mem: 64MB\n"
                      "      shared_buffers: 4G\n"
                      "      jit: perhaps\n"));
  REQUIRE_FALSE(loaded.has_value());
  REQUIRE(loaded.error().size() == 2);
  const auto first = loaded.error().front().where.value();
  CHECK(loaded.error().back().where->line == first.line + 1);
  CHECK(first.column == 23);
}

TEST_CASE("a YAML boolean or number is accepted as a parameter value") {
  CHECK(load_plain(with("    pgmahout_postgresql_settings: {jit: false, log_lock_waits: yes, "
                        "huge_pages: on, commit_siblings: 7, random_page_cost: 1.1, work_mem: "
                        "65536, checkpoint_completion_target: 1, log_file_mode: 0640}\n"
                        "    pgmahout_pgpool_settings: {log_connections: true, "
                        "client_idle_limit: 300, check_temp_table: off}\n"))
            .has_value());
}

TEST_CASE("settings that work but are unwise cause a warning") {
  const auto warning = [](const Sample& sample) {
    const auto loaded = load_plain(sample);
    REQUIRE(loaded.has_value());
    return loaded->warnings.size() == 1 ? loaded->warnings.front() : "";
  };
  CHECK(warning(with("    pgmahout_postgresql_data_directory: /pgdata/\n"))
            .find("new nodes are refused; /pgdata/15/data works") != std::string::npos);
  CHECK(warning(with_hosts(kTwo + "    n3: {ansible_host: 10.0.0.3, "
                                  "pgmahout_watchdog_priority: 128}\n"))
            .find("the same watchdog priority") != std::string::npos);
}

TEST_CASE("a sound choice with a drawback gets a note, and no warning") {
  const auto note = [](const Sample& sample) {
    const auto loaded = load_plain(sample);
    REQUIRE(loaded.has_value());
    CHECK(loaded->warnings.empty());
    REQUIRE(loaded->notes.size() == 1);
    return loaded->notes.front();
  };
  CHECK(note(with_hosts(kTwo)).contains("with two nodes"));
  CHECK(note(with_hosts(hosts(4))).contains("4 nodes survive no more failures than 3"));
  CHECK(note(with("    pgmahout_pgpool_version: 4.6\n")).contains("4.6.3 or later"));
  CHECK(note(with("    pgmahout_pgpool_version: 4.1\n")).contains("no longer maintained"));
}

TEST_CASE("a lab may have weak passwords, but no empty ones") {
  const std::string lab = "    pgmahout_allow_weak_passwords: true\n";
  CHECK(load_plain(with(lab + "    pgmahout_postgres_password: ChangeMe\n")).has_value());
  CHECK_FALSE(load_plain(with(lab + "    pgmahout_postgres_password: ''\n")).has_value());
}

TEST_CASE("any other password is fine") {
  for (const std::string password :
       {R"('it''s "quoted"')", R"('back\slash and colon: 100% $HOME #1')", R"('  blanks  ')",
        R"("pässwörd 漢字 😀")", R"("tab\tinside it")"})
    CHECK(load_plain(with("    pgmahout_postgres_password: " + password + "\n")).has_value());
  CHECK(load_plain(with("    pgmahout_postgres_password: '" + std::string(100, 'x') + "'\n"))
            .has_value());
}

TEST_CASE("the rule of distinct ports reads the setting of every port") {
  namespace model = pgmahout::model;
  const auto rules = all_rules();
  const auto rule = std::ranges::find(rules, "distinct-ports", &pgmahout::inventory::Rule::name);
  model::Cluster cluster{.proxy = {.wanted = true},
                         .monitoring = {.kind = model::Monitors::prometheus}};
  for (const auto stack : {model::Stack::pgpool, model::Stack::patroni}) {
    cluster.stack = stack;
    for (const auto& port : model::ports_of(cluster))
      CHECK_MESSAGE(std::ranges::count(rule->reads, port.setting) == 1, port.setting);
  }
}
