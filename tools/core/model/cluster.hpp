#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <ranges>
#include <set>
#include <string>
#include <vector>

#include "model/commit_guard_names.hpp"
#include "model/kubernetes.hpp"
#include "model/proxmox.hpp"
#include "model/replication.hpp"
#include "model/schedule.hpp"
#include "model/secret.hpp"
#include "model/ssh_route.hpp"
#include "model/two_sites.hpp"
#include "model/version.hpp"

namespace pgmahout::model {

/// Names and values of configuration parameters as the user wrote them, unquoted.
using Parameters = std::map<std::string, std::string>;

/// Which packaging conventions a node follows (paths, service and package names; see layout.hpp).
enum class OsFamily : std::uint8_t { debian, el };

/// The cluster manager, which detects a lost primary. See model/stack.hpp for the differences.
enum class Stack : std::uint8_t { pgpool, patroni };

/// Where the server's packages come from.
enum class Repository : std::uint8_t { pgdg, distribution, none };

/// The preset from which all timers of Pgpool-II, libpq and our executables are derived.
enum class FailoverProfile : std::uint8_t { fast, balanced, safe };

/// How a node that has diverged from the primary rejoins automatically.
enum class Rejoin : std::uint8_t {
  rewind,  ///< pg_rewind only
  clone,   ///< pg_rewind, or a new clone where that cannot work
  manual,  ///< never automatically
};

/// What happens to a primary whose PostgreSQL has crashed.
enum class Restart : std::uint8_t {
  first,     ///< restart in place
  never,     ///< fail over
  quickest,  ///< whichever lets clients write sooner, provided that no data can be lost
};

/// Whether connections are encrypted.
enum class TlsMode : std::uint8_t {
  off,
  offered,   ///< clients may use TLS
  required,  ///< clients must use TLS, and the nodes verify each other
};

/// Server certificates and their certificate authorities (CAs).
struct Tls {
  TlsMode mode = TlsMode::offered;
  std::string authorities;  ///< trusted CAs as PEM, the signing CA first
  Secret authority_key;     ///< of the first CA; empty: certificates are supplied or self-signed
  std::vector<std::string> names;  ///< further names and addresses that clients use
  std::string client_authorities;  ///< CAs of the clients' certificates as PEM; empty: none
};

/// The user's overrides of the guard's timers, in milliseconds; 0: the profile's value. See
/// settings::Timers.
struct GuardTimers {
  int fence_after_ms = 0;
  int stop_bound_ms = 0;
  int promotion_wait_ms = 0;
  int disk_timeout_ms = 0;
  int brake_ms = 0;  ///< further wait for a silent primary after repeated changes; 0: none

  bool operator==(const GuardTimers&) const = default;
};

/// One node. Fields marked "facts" are gathered from the host, not configured.
struct Node {
  std::string name;              ///< inventory host name; also application_name and cluster_name
  int id = 0;                    ///< Pgpool-II backend and watchdog id, dense from 0
  std::string address;           ///< IPv4 or IPv6 address of the node in the cluster's network
  bool initial_primary = false;  ///< primary at cluster creation; meaningless afterwards
  std::string slot_name;         ///< its physical replication slot on the primary; empty: none
  double backend_weight = 1.0;
  int watchdog_priority = 1;

  bool witness = false;  ///< it votes, and runs no server
  bool never_promote = false;
  bool no_reads = false;
  int delay_seconds = 0;  ///< its server replays each commit so much later; implies both tags

  std::string ssh_host;               ///< where the controller reaches it (ansible_host)
  std::uint16_t ssh_port = 22;        ///< of its sshd, for the other nodes; 0: they have no key
  std::uint16_t controller_port = 0;  ///< the controller's SSH port; 0: from ssh's configuration
  std::string ssh_user;               ///< empty: the user who runs the command
  std::string ssh_private_key_file;   ///< empty: the agent and the default keys
  Secret ssh_password;                ///< ansible_password; empty: keys only
  SshArguments ssh_words;             ///< extra ssh arguments from the inventory
  std::optional<SshRoute> ssh_route;  ///< resolved by the controller's ssh; empty: TCP to ssh_host
  std::string given_certificate;      ///< PEM with its chain; empty: the cluster's CA signs one
  Secret given_key;
  WantedVm vm;

  OsFamily os_family = OsFamily::debian;
  bool in_use = false;         ///< facts: it is a node of the cluster already
  std::string os_version;      ///< facts: "12" of Debian 12; empty: unknown
  std::int64_t memory_mb = 0;  ///< facts: MiB of memory; 0: unknown
  std::int64_t disk_mb = 0;    ///< facts: the size of the file system of its data; 0: unknown
  std::string interface;       ///< facts: the network device that holds address; empty: unknown
  std::vector<std::string> ssh_host_keys;  ///< facts: "ssh-ed25519 AAAA..." lines without a host
  std::string postgresql_certificate;      ///< facts: PostgreSQL's current one; empty: none
  std::string pgpool_certificate;          ///< facts: Pgpool-II's current one

  [[nodiscard]] bool has_server() const { return !witness; }
  [[nodiscard]] bool is_delayed() const { return delay_seconds > 0; }
  /// Its server keeps up with the primary, so Pgpool-II and HAProxy know it as a backend.
  [[nodiscard]] bool is_backend() const { return has_server() && !is_delayed(); }
  [[nodiscard]] bool may_lead() const { return is_backend() && !never_promote; }
  [[nodiscard]] bool serves_reads() const { return is_backend() && !no_reads; }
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

/// A user-defined login role, in addition to the cluster's own three.
struct DatabaseUser {
  std::string name;
  Secret password;
  std::vector<std::string> attributes;  ///< e.g. CREATEDB; LOGIN is implied
  std::vector<std::string> groups;      ///< roles that it is a member of
  Secret password_hash;                 ///< the stored MD5 hash, if the password is unknown
};

struct Database {
  std::string name;
  std::string owner;          ///< empty: the superuser
  std::string locale;         ///< LC_COLLATE and LC_CTYPE; empty: the template's
  std::string encoding;       ///< empty: the locale's, or the template's
  std::string template_name;  ///< empty: template1, or template0 where locale or encoding need it
  std::vector<std::string> readers;  ///< roles that may read all its tables
  std::vector<std::string> writers;  ///< and those that may also change their rows
};

struct Extension {
  std::string name;
  std::string database;
};

/// The superuser role of the nodes' own programs. People never use it, so its password and its
/// settings are ours.
inline constexpr const char* kNodeRole = commit_guard::kRoleOfNodes;

/// pg_hba.conf cannot name an attribute. So pgmahout-heal keeps all superusers in the first group,
/// and all other roles with REPLICATION in the second.
inline constexpr const char* kSuperusersGroup = "pgmahout_superusers";
inline constexpr const char* kReplicatorsGroup = "pgmahout_replicators";

/// The PostgreSQL configuration of all nodes. Only the fields of Node differ between them.
struct Postgresql {
  Version version{15, 0, 0};
  std::string instance = "main";  ///< Debian's cluster name; unused on EL
  std::uint16_t port = 5432;
  std::string data_directory;
  std::string wal_directory;  ///< empty: each node's WAL stays where it is
  std::string archive_directory;
  int archive_timeout = 0;  ///< seconds after which an unfinished WAL file is archived; 0: never
  std::string archive_size = "-1";  ///< size limit of the archive, in PostgreSQL's notation
  std::string superuser = "postgres";
  Secret superuser_password;
  bool superuser_from_network = true;  ///< false: it may log in from the nodes only
  bool logical_slots = false;          ///< they shall survive a change of primary
  std::string replication_user = "repl";
  Secret replication_password;
  int max_connections = 0;
  int max_wal_senders = 10;
  int max_replication_slots = 10;
  std::string max_slot_wal_keep_size = "10GB";
  Parameters settings;             ///< user-defined; they override ours
  std::vector<HbaRule> hba_rules;  ///< user-defined, after ours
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
  bool balance_reads = true;          ///< send reads to standbys too, which may lag
  Parameters settings;                ///< user-defined; they override ours
  std::vector<HbaRule> hba_rules;     ///< user-defined, after ours in pool_hba.conf
  std::vector<std::string> networks;  ///< of its clients; empty: as the rules say
  bool is_for_nodes_only = false;
};

/// Patroni on every node, and etcd on the first three or five.
struct Patroni {
  std::uint16_t port = 8009;  ///< of its REST API
  std::uint16_t etcd_port = 2379;
  std::uint16_t etcd_peer_port = 2380;

  bool operator==(const Patroni&) const = default;
};

/// HAProxy on every node. Its ports follow the servers' current roles.
struct Proxy {
  bool wanted = false;
  std::uint16_t write_port = 5000;          ///< leads to the primary
  std::uint16_t read_port = 5001;           ///< leads to standbys
  std::uint16_t handover_port = 5002;       ///< for clients forwarded by another node
  std::uint16_t read_handover_port = 5003;  ///< the same for those of read_port
  bool kernel_handover = true;              ///< nftables serves that port in place of HAProxy
  std::uint16_t statistics_port = 8404;
  std::uint16_t health_port = 8008;   ///< where the guard reports its server's role
  std::string most_behind = "10MB";   ///< maximum lag of a standby that serves reads
  std::vector<std::string> networks;  ///< allowed client networks; empty: the cluster's network
};

/// The role with which PgBouncer looks its clients' passwords up.
inline constexpr const char* kPoolerRole = "pgmahout_pooler";

/// PgBouncer on every node, in front of that node's HAProxy.
struct Pooler {
  bool wanted = false;
  std::uint16_t port = 6432;
  int pool_size = 0;             ///< server sessions of one node for one database; 0: derived
  bool shares_sessions = false;  ///< pool_size counts for a role in all databases together
  Version version;               ///< its branch
  bool admits_all = true;        ///< false: only `users`
  std::vector<std::string> users;
};

/// The one address of clients, beside Cluster::vip. See model/entrance.hpp.
struct Entrance {
  std::string address;           ///< of a load balancer, or the one that the hook moves
  std::string hook;              ///< the user's executable, on the controller
  bool follows_primary = false;  ///< otherwise it stays on any healthy node
  bool left_to_pgpool = false;   ///< see migrations.cpp
};

/// The monitoring services that run on the nodes.
enum class Monitors : std::uint8_t {
  off,
  exporters,   ///< for an external Prometheus to scrape
  prometheus,  ///< exporters, plus on every node a Prometheus and an Alertmanager for all nodes
};

/// The SMTP server for alert mail.
struct MailServer {
  std::string address;  ///< "smtp.example.com:587"
  std::string user;     ///< empty: no authentication
  Secret password;
  std::string sender;
};

/// Monitoring and alerting.
struct Monitoring {
  Monitors kind = Monitors::off;
  std::string network;              ///< may query the exporters too; commas between several
  std::string user = "prometheus";  ///< the role that the exporter logs in as
  std::uint16_t node_exporter_port = 9100;
  std::uint16_t postgres_exporter_port = 9187;
  std::uint16_t prometheus_port = 9090;
  std::uint16_t alertmanager_port = 9093;
  std::uint16_t alertmanager_peer_port = 9094;  ///< where the Alertmanagers talk to each other
  Secret receivers;                             ///< comma-separated mail addresses and webhooks
  Secret heartbeat;  ///< a webhook called at regular intervals; empty: none
  MailServer mail;
  bool has_receivers = false;     ///< for the nodes' description, which has no secrets
  bool may_reach_nobody = false;  ///< the user accepts that

  [[nodiscard]] bool wanted() const { return kind != Monitors::off; }
  [[nodiscard]] bool has_prometheus() const { return kind == Monitors::prometheus; }
};

/// The repository for backups and archived WAL, and the backup schedule.
struct Backup {
  std::string target;  ///< a mounted directory, https://HOST/BUCKET or ssh://HOST/DIRECTORY
  std::string node;    ///< that HOST, if it is a node
  bool may_stay_on_nodes = false;  ///< the user accepts that, or having none
  std::string region;              ///< of the object store
  std::string authorities;         ///< PEM of the CAs of its certificate; empty: the system's
  Secret key;                      ///< access key of the object store
  Secret secret;                   ///< secret key of the object store
  Secret passphrase;               ///< encrypts the repository
  Secret copy_key;  ///< reads the object store of the cluster that this one is a copy of
  Secret copy_secret;
  Schedule full;
  Schedule difference;  ///< differential backups
  Schedule test_restore;
  int keep_days = 14;
  int processes = 2;
  std::string test_directory;  ///< empty: beside the data
  int test_mb_per_second = 0;  ///< 0: no limit

  bool is_second = false;  ///< see model/repositories.hpp

  [[nodiscard]] bool wanted() const { return !target.empty(); }
  /// Ends the names of this repository's files, directories and units.
  [[nodiscard]] std::string suffix() const { return is_second ? "-second" : ""; }
  /// The days with a backup of either kind, as in a Schedule.
  [[nodiscard]] unsigned days() const { return static_cast<unsigned>(full.days | difference.days); }
};

/// A further repository. It has the schedule and the passphrase of the first.
struct SecondRepository {
  std::string target;  ///< empty: there is none
  std::string region;
  std::string authorities;
  Secret key;
  Secret secret;
  int keep_days = 0;
};

/// The validated inventory, with all defaults filled in.
struct Cluster {
  std::string name;
  std::string vip;                          ///< empty: none
  std::string network;                      ///< CIDR; the VIP lies in it
  int network_prefix = 0;                   ///< prefix length of network
  std::vector<std::string> other_networks;  ///< of nodes outside of network
  std::string vip_interface;  ///< on every node; empty: each node's own Node::interface
  FailoverProfile failover_profile = FailoverProfile::balanced;
  Repository repository = Repository::pgdg;
  std::string firewall = "auto";
  std::string known_hosts_file;  ///< pinned host keys that the controller trusts
  std::string adopt;             ///< node whose existing server is adopted; empty: a new cluster
  Replication replication;
  Restart restart = Restart::first;
  Rejoin rejoin = Rejoin::clone;
  bool has_rewind_filter = true;  ///< pg_rewind does not see recycled WAL files
  GuardTimers guard_timers;
  int slowness = 1;  ///< our programs' clocks run so many times slower
  Tls tls;
  Postgresql postgresql;
  Stack stack = Stack::pgpool;
  Pgpool pgpool;
  Patroni patroni;
  Proxy proxy;
  Pooler pooler;
  Entrance entrance;
  Monitoring monitoring;
  Backup backup;
  SecondRepository second_repository;
  Proxmox proxmox;
  Kubernetes kubernetes;
  OtherSite other_site;
  std::vector<Node> nodes;  ///< by id
  /// The settings whose defaults depend on the hosts, if those were not asked.
  std::set<std::string> guessed;

  [[nodiscard]] const Node& at(int id) const { return nodes.at(static_cast<std::size_t>(id)); }
  /// The node with that id, or null.
  [[nodiscard]] const Node* find(int id) const;
  /// The node of that name, or null.
  [[nodiscard]] const Node* find(const std::string& node_name) const;
  /// The witness, or null.
  [[nodiscard]] const Node* witness() const;
  /// The node on which the backups lie, or null.
  [[nodiscard]] const Node* repository_node() const {
    return backup.is_second ? nullptr : find(backup.node);
  }
  /// The last node that may become primary. The rules of the inventory leave two.
  [[nodiscard]] const Node& last_successor() const;

  /// Whether that node's word can acknowledge a commit. A node that never leads confirms nothing,
  /// or it could hold the only copy. Patroni admits no witness as a synchronous standby.
  [[nodiscard]] bool confirms(const Node& node) const;
  /// Whether that node is a witness that receives WAL.
  [[nodiscard]] bool keeps_wal(const Node& node) const { return node.witness && confirms(node); }
  /// Whether that node gets the primary's WAL, into a server or not.
  [[nodiscard]] bool receives_wal(const Node& node) const {
    return node.has_server() || keeps_wal(node);
  }
  /// How many other nodes can confirm the commits of that primary.
  [[nodiscard]] int confirmers_beside(int primary) const;

  /// The nodes that run a server, and those of them that are backends.
  [[nodiscard]] auto servers() const { return nodes | std::views::filter(&Node::has_server); }
  [[nodiscard]] auto backends() const { return nodes | std::views::filter(&Node::is_backend); }

  /// Whether servers outside of the cluster stream from it, as kReplicaRole and without a slot.
  [[nodiscard]] bool has_outside_replicas() const {
    return !kubernetes.networks.empty() || other_site.exists();
  }

  /// Whether a client can verify the servers by Tls::authorities, also where it need not.
  [[nodiscard]] bool has_verifiable_servers() const;

  /// All networks of the nodes.
  [[nodiscard]] std::vector<std::string> networks() const;
  /// The node that is primary when the cluster is created.
  [[nodiscard]] const Node& initial_primary() const;
};

}  // namespace pgmahout::model
