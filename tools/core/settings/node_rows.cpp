#include <algorithm>
#include <array>
#include <cctype>

#include "settings/address.hpp"
#include "settings/table.hpp"

namespace pgmahout::settings {

namespace {

constexpr std::array<std::string_view, 2> kRoles{"primary", "standby"};
constexpr std::int64_t kMaximumPort = 65535;
constexpr std::int64_t kLongestDelay =
    2'147'483;                         // PostgreSQL counts it in 31 bits of milliseconds
constexpr int kHighestPriority = 128;  // one more than the highest node number

// PostgreSQL allows lower-case letters, digits and "_" in slot names, at most 63 of them.
std::string slot_name_of(const std::string& host) {
  std::string name = host.substr(0, 63);
  std::ranges::transform(name, name.begin(), [](char c) {
    if (c >= 'A' && c <= 'Z') return static_cast<char>(c - 'A' + 'a');
    const bool allowed = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
    return allowed ? c : '_';
  });
  return name;
}

constexpr std::array kAnsibleRows{
    Setting{.key = "ansible_host",
            .scope = Scope::node,
            .type = TextType{&form::kHostOrAddress,
                             [](Target& t, std::string v) { t.node->ssh_host = std::move(v); }},
            .default_text = "the host's name in the inventory",
            .doc = "Where the controller reaches the host by SSH. Ansible's own variable.",
            .derive = [](Target& t) { t.node->ssh_host = t.node->name; }},
    Setting{.key = "ansible_port",
            .scope = Scope::node,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.node->controller_port = static_cast<std::uint16_t>(v);
                                }},
            .default_text = "22",
            .doc = "The SSH port that the controller connects to. If it is not set, ~/.ssh/config "
                   "also applies. Ansible's own variable.",
            .derive = [](Target& t) { t.node->controller_port = 0; }},
    Setting{.key = "ansible_user",
            .scope = Scope::node,
            .type = TextType{&form::kAnything,
                             [](Target& t, std::string v) { t.node->ssh_user = std::move(v); }},
            .default_text = "",
            .doc = "The SSH user, which must be allowed to use sudo. Empty: the current user, as "
                   "with ssh. Ansible's own variable."},
    Setting{.key = "ansible_ssh_private_key_file",
            .scope = Scope::node,
            .type = TextType{&form::kAnything,
                             [](Target& t, std::string v) {
                               t.node->ssh_private_key_file = std::move(v);
                             }},
            .default_text = "",
            .doc = "The private key to log in with. Empty: the agent's and the default keys, as "
                   "with ssh. Ansible's own variable."},
    Setting{
        .key = "ansible_password",
        .scope = Scope::node,
        .type = SecretType{[](Target& t, model::Secret v) { t.node->ssh_password = std::move(v); }},
        .default_text = "",
        .doc = "The password to log in with. Empty: keys only, which is better. Ansible's own "
               "variable."},
    Setting{
        .key = "ansible_ssh_args",
        .scope = Scope::node,
        .type = TextType{&form::kWords,
                         [](Target& t, std::string v) { t.node->ssh_words.args = std::move(v); }},
        .default_text = "",
        .doc = "Options for the controller's ssh, before all others. Ansible's own variable."},
    Setting{.key = "ansible_ssh_common_args",
            .scope = Scope::node,
            .type = TextType{&form::kWords,
                             [](Target& t, std::string v) {
                               t.node->ssh_words.common_args = std::move(v);
                             }},
            .default_text = "",
            .doc = "Options for the controller's ssh, such as -J gate.example.org for a jump host. "
                   "Ansible's own variable."},
    Setting{.key = "ansible_ssh_extra_args",
            .scope = Scope::node,
            .type = TextType{&form::kWords,
                             [](Target& t, std::string v) {
                               t.node->ssh_words.extra_args = std::move(v);
                             }},
            .default_text = "",
            .doc = "Options for the controller's ssh, after all others. Ansible's own variable."},
};

constexpr std::array kNodeRows{
    Setting{
        .key = "pgmahout_node_id",
        .scope = Scope::node,
        .type = IntegerType{0, 127,
                            [](Target& t, std::int64_t v) { t.node->id = static_cast<int>(v); }},
        .default_text = "the host's position in the group postgres, from 0",
        .doc = "The node's backend and watchdog number in Pgpool-II. Set it before you reorder "
               "hosts: a node must keep its number until another node is removed.",
        .derive = [](Target& /*target*/) {}},
    Setting{.key = "pgmahout_role",
            .scope = Scope::node,
            .type = ChoiceType{kRoles,
                               [](Target& t, std::size_t v) { t.node->initial_primary = v == 0; }},
            .default_text = "standby; primary for node 0 if no host is set to primary",
            .doc = "Chooses the primary when the cluster is created. Afterwards it is ignored and "
                   "the running cluster is asked.",
            .derive = [](Target& t) { t.node->initial_primary = false; }},
    Setting{.key = "pgmahout_witness",
            .scope = Scope::node,
            .type = BooleanType{[](Target& t, bool v) { t.node->witness = v; }},
            .default_text = "false",
            .doc = "Makes this host the third voter beside two servers. It runs no PostgreSQL "
                   "server. With the stack pgpool it also stores WAL and acknowledges commits. See "
                   "docs/witness.md."},
    Setting{.key = "pgmahout_never_promote",
            .scope = Scope::node,
            .type = BooleanType{[](Target& t, bool v) { t.node->never_promote = v; }},
            .default_text = "false",
            .doc = "No failover or switchover makes this node the primary. It then acknowledges no "
                   "commits either. See docs/tags.md."},
    Setting{.key = "pgmahout_no_reads",
            .scope = Scope::node,
            .type = BooleanType{[](Target& t, bool v) { t.node->no_reads = v; }},
            .default_text = "false",
            .doc = "Neither Pgpool-II nor HAProxy sends reads to this node while it is a standby."},
    Setting{.key = "pgmahout_delay_seconds",
            .scope = Scope::node,
            .type = IntegerType{0, kLongestDelay,
                                [](Target& t, std::int64_t v) {
                                  t.node->delay_seconds = static_cast<int>(v);
                                }},
            .default_text = "0",
            .doc = "This standby replays each commit so much later, which leaves time to rescue "
                   "what was deleted by mistake. It is never promoted and gets no reads. See "
                   "docs/tags.md."},
    Setting{.key = "pgmahout_address",
            .scope = Scope::node,
            .type = TextType{&form::kAddress,
                             [](Target& t, std::string v) { t.node->address = std::move(v); }},
            .default_text = "ansible_host",
            .doc = "The node's address in pgmahout_network. It is not a name, because DNS can fail "
                   "too and Pgpool-II compares addresses as text. The default fits most hosts, "
                   "which are managed through their service address. A name in ansible_host is "
                   "resolved on the controller.",
            .derive = [](Target& t) { t.node->address = t.node->ssh_host; }},
    Setting{.key = "pgmahout_ssh_port",
            .scope = Scope::node,
            .type = IntegerType{1, kMaximumPort,
                                [](Target& t, std::int64_t v) {
                                  t.node->ssh_port = static_cast<std::uint16_t>(v);
                                }},
            .default_text = "ansible_port",
            .doc = "The port of the node's sshd, which the other nodes connect to. Set it if the "
                   "controller uses a different port, such as a forwarded one.",
            .derive =
                [](Target& t) {
                  constexpr std::uint16_t kUsual = 22;
                  const auto port = t.node->controller_port;
                  t.node->ssh_port = port == 0 ? kUsual : port;
                }},
    Setting{.key = "pgmahout_slot_name",
            .scope = Scope::node,
            .type = TextType{&form::kSlotName,
                             [](Target& t, std::string v) { t.node->slot_name = std::move(v); }},
            .default_text = "the host's name in lower case, other characters as \"_\"",
            .doc = "Name of the node's replication slot on the current primary.",
            .derive = [](Target& t) { t.node->slot_name = slot_name_of(t.node->name); },
            .only = model::Stack::pgpool},
    Setting{
        .key = "pgmahout_backend_weight",
        .scope = Scope::node,
        .type = NumberType{0, 1000000, [](Target& t, double v) { t.node->backend_weight = v; }},
        .default_text = "1",
        .doc =
            "The node's relative share of load-balanced reads. The default suits equal machines.",
        .only = model::Stack::pgpool},
    Setting{.key = "pgmahout_watchdog_priority",
            .scope = Scope::node,
            .type = IntegerType{1, 1000,
                                [](Target& t, std::int64_t v) {
                                  t.node->watchdog_priority = static_cast<int>(v);
                                }},
            .default_text = "128 minus the node id",
            .doc = "The highest priority wins a watchdog election; an existing leader stays "
                   "leader. Keep the values distinct: two equal nodes started in the same second "
                   "refuse each other, and the election takes 12 seconds or more instead of 6.",
            .derive = [](Target& t) { t.node->watchdog_priority = kHighestPriority - t.node->id; },
            .only = model::Stack::pgpool},
    Setting{.key = "pgmahout_memory_mb",
            .scope = Scope::node,
            .type = IntegerType{0, std::int64_t{1} << 40,
                                [](Target& t, std::int64_t v) { t.node->memory_mb = v; }},
            .default_text = "0",
            .doc = "Memory in MiB from which shared_buffers and others are computed. 0: what the "
                   "host reports."},
    Setting{.key = "pgmahout_interface",
            .scope = Scope::node,
            .type = TextType{&form::kInterface,
                             [](Target& t, std::string v) { t.node->interface = std::move(v); }},
            .default_text = "",
            .doc = "Network device that holds the node's address. Empty: what the host reports."},
};

constexpr std::array kPlaybookRows{
    Setting{.key = "pgmahout_package",
            .scope = Scope::playbook,
            .type = PlaybookType{"path"},
            .default_text =
                "the package of this build, else the one shipped with the installed package",
            .doc = "The pgmahout package (.deb or .rpm) to install on the nodes."},
    Setting{.key = "pgmahout_packages",
            .scope = Scope::playbook,
            .type = PlaybookType{"list of names"},
            .default_text = "[]",
            .doc = "Additional packages for every node, such as postgresql-17-postgis-3 for an "
                   "extension. A package that you remove from the list stays installed."},
    Setting{.key = "pgmahout_tablespaces",
            .scope = Scope::playbook,
            .type = PlaybookType{"list of paths"},
            .default_text = "[]",
            .doc = "Tablespace directories to create on every node. List a directory here and run "
                   "site.yml before CREATE TABLESPACE: without it, a standby stops at that "
                   "statement and at every start."},
    Setting{.key = "pgmahout_command",
            .scope = Scope::playbook,
            .type = PlaybookType{"path"},
            .default_text = "pgmahout in the PATH",
            .doc = "The pgmahout executable on the controller, which renders the nodes' files."},
    Setting{.key = "pgmahout_secure_logging",
            .scope = Scope::playbook,
            .type = PlaybookType{"boolean"},
            .default_text = "true",
            .doc = "Hides task results that hold secrets. Switch it off only to debug, never where "
                   "logs are kept."},
    Setting{.key = "pgmahout_close_internal_ports",
            .scope = Scope::playbook,
            .type = PlaybookType{"boolean"},
            .default_text = "true",
            .doc =
                "Restricts the watchdog, heartbeat and PCP ports to the cluster's nodes. Pgpool-II "
                "has had bugs that let an attacker with access to these ports become leader."},
    Setting{.key = "pgmahout_restart_primary",
            .scope = Scope::playbook,
            .type = PlaybookType{"boolean"},
            .default_text = "false",
            .doc = "Whether a run may restart the primary for a parameter that needs it, which "
                   "interrupts writes for some seconds. Meant for one run: -e "
                   "pgmahout_restart_primary=true."},
    Setting{.key = "pgmahout_shut_out_clients",
            .scope = Scope::playbook,
            .type = PlaybookType{"boolean"},
            .default_text = "false",
            .doc = "Whether a run goes ahead although clients that are connected could not log in "
                   "afterwards. Meant for one run: -e pgmahout_shut_out_clients=true."},
    Setting{
        .key = "pgmahout_adopt_restart",
        .scope = Scope::playbook,
        .type = PlaybookType{"boolean"},
        .default_text = "false",
        .doc = "Whether a run may restart the server of pgmahout_adopt, which is needed once. On a "
               "terminal the run asks. Meant for one run: -e pgmahout_adopt_restart=true."},
    Setting{.key = "pgmahout_replace_data",
            .scope = Scope::playbook,
            .type = PlaybookType{"boolean"},
            .default_text = "false",
            .doc = "Whether a run may clone a standby whose data directory holds other data, which "
                   "is then lost. Meant for one run: -e pgmahout_replace_data=true."},
};

}  // namespace

std::span<const Setting> ansible_rows() { return kAnsibleRows; }
std::span<const Setting> node_rows() { return kNodeRows; }
std::span<const Setting> playbook_rows() { return kPlaybookRows; }

}  // namespace pgmahout::settings
