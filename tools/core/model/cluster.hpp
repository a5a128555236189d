#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "model/replication.hpp"
#include "model/schedule.hpp"
#include "model/secret.hpp"
#include "model/ssh_way.hpp"
#include "model/version.hpp"

namespace pgmahout::model {

/// Names and values of configuration parameters as the user wrote them, unquoted.
using Parameters = std::map<std::string, std::string>;

/// Which packaging conventions a node follows (paths, service and package names; see layout.hpp).
enum class OsFamily : std::uint8_t { debian, el };

/// The cluster manager, which decides that a primary is lost. model/stack.hpp has their
/// differences.
enum class Stack : std::uint8_t { pgpool, patroni };

/// Where the server's packages come from.
enum class Repository : std::uint8_t { pgdg, distribution, none };

/// From which every timer of Pgpool-II, libpq and the executables is derived.
enum class FailoverProfile : std::uint8_t { fast, balanced, safe };

/// How a node whose data went another way than the primary's comes back without a person.
enum class Rejoin : std::uint8_t {
  rewind,  ///< pg_rewind, or not at all
  clone,   ///< pg_rewind; where that cannot work, copied afresh
  manual,  ///< not at all
};

/// What becomes of a primary whose PostgreSQL has crashed.
enum class Restart : std::uint8_t {
  first,     ///< it is restarted in place
  never,     ///< another node takes its place
  quickest,  ///< whichever lets clients write sooner, where nothing can be lost by it
};

/// Whether connections are encrypted.
enum class TlsMode : std::uint8_t {
  off,
  offered,   ///< whoever asks for it gets it
  required,  ///< nobody connects without it, and the nodes verify each other
};

/// How servers prove who they are.
struct Tls {
  TlsMode mode = TlsMode::offered;
  std::string authorities;  ///< PEM of those whose servers are trusted, the one that signs first
  Secret authority_key;     ///< of the first; empty: certificates are given, or sign themselves
  std::vector<std::string> names;  ///< further names and addresses that clients use
};

/// The guard's timers where the user wants others than the profile's. In milliseconds; 0: the
/// profile's. What they are is said at settings::Timers.
struct GuardTimers {
  int fence_after_ms = 0;
  int stop_bound_ms = 0;
  int promotion_wait_ms = 0;

  bool operator==(const GuardTimers&) const = default;
};

/// What is known of one machine; the part behind "facts" is asked of the machine, not configured.
struct Node {
  std::string name;              ///< inventory host name; also application_name and cluster_name
  int id = 0;                    ///< Pgpool-II backend and watchdog id, dense from 0
  std::string address;           ///< IPv4 or IPv6 address of the node in the cluster's network
  bool initial_primary = false;  ///< who is primary when the cluster is first made; never later
  std::string slot_name;         ///< its physical replication slot on whoever is primary
  double backend_weight = 1.0;
  int watchdog_priority = 1;

  std::string ssh_host;               ///< where the controller reaches it (ansible_host)
  std::uint16_t ssh_port = 22;        ///< where its sshd listens, for the other nodes
  std::uint16_t controller_port = 0;  ///< where the controller reaches it; 0: as its ssh has it
  std::string ssh_user;               ///< empty: the user who runs the command
  std::string ssh_private_key_file;   ///< empty: the agent and the default keys
  Secret ssh_password;                ///< ansible_password; empty: keys only
  SshWords ssh_words;                 ///< what else Ansible gives the controller's ssh
  std::optional<SshWay> ssh_way;      ///< asked of the controller's ssh; empty: TCP to ssh_host
  std::string given_certificate;      ///< PEM with its chain; empty: the cluster's authority signs
  Secret given_key;

  OsFamily os_family = OsFamily::debian;
  bool in_use = false;         ///< facts: it is a node of the cluster already
  std::string os_version;      ///< facts: "12" of Debian 12; empty: unknown
  std::int64_t memory_mb = 0;  ///< facts: MiB of memory; 0: unknown
  std::string interface;       ///< facts: the network device that holds address; empty: unknown
  std::vector<std::string> ssh_host_keys;  ///< facts: "ssh-ed25519 AAAA..." lines without a host
  std::string postgresql_certificate;      ///< facts: what PostgreSQL has there; empty: none
  std::string pgpool_certificate;          ///< facts: the same of Pgpool-II
};

/// One line of pg_hba.conf or pool_hba.conf.
struct HbaRule {
  std::string type;  ///< local, host, hostssl, hostnossl
  std::string database;
  std::string user;
  std::string address;  ///< empty for local
  std::string method;
  std::string options;
};

/// A login role that the user wants, beside the three of the cluster itself.
struct DatabaseUser {
  std::string name;
  Secret password;
  std::vector<std::string> attributes;  ///< e.g. CREATEDB; LOGIN is implied
  std::vector<std::string> groups;      ///< roles that it is a member of
  Secret password_hash;                 ///< as stored for MD5, where nobody knows the password
};

struct Database {
  std::string name;
  std::string owner;          ///< empty: the superuser
  std::string locale;         ///< of sorting and of characters; empty: the template's
  std::string encoding;       ///< empty: the locale's, or the template's
  std::string template_name;  ///< empty: template1, or template0 where locale or encoding need it
};

struct Extension {
  std::string name;
  std::string database;
};

/// PostgreSQL on every node: the nodes differ only in what Node says.
struct Postgresql {
  Version version{15, 0, 0};
  std::string instance = "main";  ///< Debian's name of the server; EL's has none
  std::uint16_t port = 5432;
  std::string data_directory;
  std::string archive_directory;
  int archive_timeout = 0;  ///< seconds after which an unfinished WAL file is archived; 0: never
  std::string archive_size = "-1";  ///< the most that is kept there, as PostgreSQL writes sizes
  std::string superuser = "postgres";
  Secret superuser_password;
  bool superuser_from_network = true;  ///< else he may log in from the nodes only
  std::string replication_user = "repl";
  Secret replication_password;
  int max_connections = 0;
  int max_wal_senders = 10;
  int max_replication_slots = 10;
  std::string max_slot_wal_keep_size = "10GB";
  Parameters settings;             ///< the user's own, they win over ours
  std::vector<HbaRule> hba_rules;  ///< the user's own, after ours
  std::vector<DatabaseUser> users;
  std::vector<Database> databases;
  std::vector<Extension> extensions;
};

/// Pgpool-II on every node.
struct Pgpool {
  Version version{4, 3, 0};
  std::uint16_t port = 9999;
  std::uint16_t pcp_port = 9898;
  std::uint16_t watchdog_port = 9000;
  std::uint16_t heartbeat_port = 9694;
  std::string user = "pgpool";  ///< health checks, replication checks and PCP
  Secret password;
  Secret pcp_password;
  Secret watchdog_key;  ///< wd_authkey
  Secret password_key;  ///< what .pgpoolkey holds: encrypts the AES entries of pool_passwd
  int num_init_children = 32;
  int max_pool = 2;
  bool balance_reads = true;       ///< standbys serve some, which may lack the last rows
  Parameters settings;             ///< the user's own, they win over ours
  std::vector<HbaRule> hba_rules;  ///< the user's own of pool_hba.conf, after ours
};

/// Patroni on every node, and etcd on the first three or five.
struct Patroni {
  std::uint16_t port = 8009;  ///< of its REST API
  std::uint16_t etcd_port = 2379;
  std::uint16_t etcd_peer_port = 2380;
};

/// HAProxy on every node: ports that lead to the right server, whoever that is.
struct Proxy {
  bool wanted = false;
  std::uint16_t write_port = 5000;     ///< leads to the primary
  std::uint16_t read_port = 5001;      ///< leads to standbys
  std::uint16_t handover_port = 5002;  ///< for clients that came to another node
  std::uint16_t statistics_port = 8404;
  std::uint16_t health_port = 8008;   ///< where the guard says what its server is
  std::string most_behind = "10MB";   ///< of a standby that serves reads
  std::vector<std::string> networks;  ///< whose clients are let in; empty: the cluster's own
};

/// What runs on the nodes so that people hear of trouble without asking.
enum class Monitors : std::uint8_t {
  off,
  exporters,   ///< what a Prometheus elsewhere asks
  prometheus,  ///< that, and on every node a Prometheus and an Alertmanager that watch all nodes
};

/// How mail leaves for those who are told of alerts.
struct MailServer {
  std::string address;  ///< "smtp.example.com:587"
  std::string user;     ///< empty: nobody logs in there
  Secret password;
  std::string sender;
};

/// What people are told without asking, and by what.
struct Monitoring {
  Monitors kind = Monitors::off;
  std::string network;              ///< who may ask the exporters and Prometheus, beside the nodes
  std::string user = "prometheus";  ///< the role that the exporter logs in as
  std::uint16_t node_exporter_port = 9100;
  std::uint16_t postgres_exporter_port = 9187;
  std::uint16_t prometheus_port = 9090;
  std::uint16_t alertmanager_port = 9093;
  std::uint16_t alertmanager_peer_port = 9094;  ///< where the Alertmanagers talk to each other
  Secret receivers;  ///< mail addresses and webhooks, with commas between them
  Secret heartbeat;  ///< a webhook that is called all the time; empty: none
  MailServer mail;

  [[nodiscard]] bool wanted() const { return kind != Monitors::off; }
  [[nodiscard]] bool has_prometheus() const { return kind == Monitors::prometheus; }
};

/// Where backups and archived WAL go, outside of the nodes, and when backups are made.
struct Backup {
  std::string target;       ///< a mounted directory, https://HOST/BUCKET or ssh://HOST/DIRECTORY
  std::string region;       ///< of the object store
  std::string authorities;  ///< PEM of those that sign its certificate; empty: the system's own
  Secret key;               ///< who we are to the object store
  Secret secret;            ///< and how we prove it
  Secret passphrase;        ///< encrypts all that is kept there
  Schedule full;
  Schedule difference;  ///< since the last full one
  Schedule trial;       ///< when one is restored for proof
  int keep_days = 14;
  int processes = 2;

  /// Whether there are backups at all.
  [[nodiscard]] bool wanted() const { return !target.empty(); }
  /// The days with a backup of either kind, as in a Schedule.
  [[nodiscard]] unsigned days() const { return static_cast<unsigned>(full.days | difference.days); }
};

/// Everything that the inventory says, with every default filled in and every rule checked.
struct Cluster {
  std::string name;
  std::string vip;
  std::string network;        ///< CIDR; the nodes' addresses and the VIP lie in it
  int network_prefix = 0;     ///< the number behind the slash of network
  std::string vip_interface;  ///< on every node; empty: each node's own Node::interface
  FailoverProfile failover_profile = FailoverProfile::balanced;
  Repository repository = Repository::pgdg;
  std::string firewall = "auto";
  std::string known_hosts_file;  ///< pinned host keys that the controller trusts
  std::string adopt;             ///< node whose server the cluster is made from; empty: a new one
  Replication replication;
  Restart restart = Restart::first;
  Rejoin rejoin = Rejoin::clone;
  GuardTimers guard_timers;
  Tls tls;
  Postgresql postgresql;
  Stack stack = Stack::pgpool;
  Pgpool pgpool;
  Patroni patroni;
  Proxy proxy;
  Monitoring monitoring;
  Backup backup;
  std::vector<Node> nodes;  ///< by id

  /// The node of that name, or null.
  [[nodiscard]] const Node* find(const std::string& node_name) const;
  /// The node that is primary when the cluster is first made.
  [[nodiscard]] const Node& initial_primary() const;
};

}  // namespace pgmahout::model
