#include "controller/inventory/init/questions.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <sstream>

#include "controller/inventory/init/proxmox_questions.hpp"
#include "model/names.hpp"
#include "model/platforms.hpp"
#include "settings/address.hpp"
#include "settings/scalars.hpp"
#include "settings/settings.hpp"

namespace pgmahout::inventory {

namespace {

using settings::find_setting;

// NAMEDATALEN - 1: the name is the node's application_name, which PostgreSQL would truncate.
constexpr std::size_t kLongestHostName = 63;
constexpr std::size_t kFewestNewNodes = 2;
constexpr std::size_t kMostNewNodes = 15;

std::string without_blanks_around(const std::string& text) {
  const std::size_t first = text.find_first_not_of(" \t");
  if (first == std::string::npos) return {};
  return text.substr(first, text.find_last_not_of(" \t") - first + 1);
}

bool is_of_host_name(char character) {
  const auto byte = static_cast<unsigned char>(character);
  return std::isalnum(byte) != 0 || character == '-' || character == '.' || character == '_';
}

// Ansible reads a name with brackets or commas as a pattern, and uses the names in kTaken itself.
std::string objection_to_name(const std::string& name) {
  constexpr std::array<std::string_view, 4> kTaken{"all", "ungrouped", "postgres", "localhost"};
  const bool begins_well = !name.empty() && std::isalpha(static_cast<unsigned char>(name[0])) != 0;
  if (!begins_well || name.size() > kLongestHostName || !std::ranges::all_of(name, is_of_host_name))
    return fmt::format(
        "\"{}\" is not a valid host name: 1 to {} letters, digits, \"-\", \".\" or \"_\", a letter "
        "first",
        name, kLongestHostName);
  if (std::ranges::contains(kTaken, name))
    return fmt::format("a host cannot be called {}, which means something else to Ansible", name);
  return {};
}

// The default replication slot name for this host name.
std::string slot_of(const std::string& name) {
  model::Cluster cluster;
  model::Node node{.name = name};
  settings::Policy policy;
  settings::Target target{&cluster, &node, &policy};
  settings::find_setting("pgmahout_slot_name")->derive(target);
  return node.slot_name;
}

std::string objection_to_node(const model::NewNode& node,
                              const std::vector<model::NewNode>& before) {
  if (std::string why = objection_to_name(node.name); !why.empty()) return why;
  const auto address = settings::parse_address(node.address);
  if (!address) return fmt::format("\"{}\" of {} is not an IP address", node.address, node.name);
  for (const auto& other : before) {
    if (other.name == node.name) return fmt::format("there are two nodes named {}", node.name);
    if (slot_of(other.name) == slot_of(node.name))
      return fmt::format("{} and {} would share the replication slot {}", other.name, node.name,
                         slot_of(node.name));
    if (settings::parse_address(other.address) == address)
      return fmt::format("{} is the address of {} and of {}", node.address, other.name, node.name);
  }
  return {};
}

model::Stack stack_of(const InitInput& input) {
  return input.stack.empty() ? model::Stack::pgpool : model::value_of<model::Stack>(input.stack);
}

model::Combination combination_for(const InitInput& input) {
  return model::choose_combination(
      {.system = input.system,
       .stack = stack_of(input),
       .repository = input.pgdg ? model::Repository::pgdg : model::Repository::distribution,
       .postgresql = input.postgresql_version,
       .ipv6 = input.vip.contains(':') || input.nodes.contains(':')});
}

std::vector<std::string> cautions_for(const model::Combination& chosen) {
  if (auto caution = model::caution_about(chosen); !caution.empty()) return {caution};
  return {};
}

std::vector<model::NewNode> nodes_of(const InitInput& input) {
  return parse_nodes(input.nodes).value_or(std::vector<model::NewNode>{});
}

// Pgpool-II needs the first ids for the servers.
std::vector<model::NewNode> with_witness_last(const InitInput& input) {
  auto nodes = nodes_of(input);
  for (auto& node : nodes) node.witness = node.name == input.witness;
  std::ranges::stable_sort(nodes, {}, &model::NewNode::witness);
  return nodes;
}

std::string objection_to_cluster_name(const InitInput& input) {
  return objection_of_table("pgmahout_cluster_name", input.cluster_name);
}

std::string objection_to_nodes(const InitInput& input) {
  const auto nodes = parse_nodes(input.nodes);
  return nodes ? "" : nodes.error();
}

std::string objection_to_vip(const InitInput& input) {
  if (input.vip == kNoVip) return {};
  if (!input.entry_address.empty()) return "cannot be combined with --entry-address";
  if (std::string why = objection_of_table("pgmahout_vip", input.vip); !why.empty()) return why;
  const auto vip = settings::parse_address(input.vip);
  for (const auto& node : nodes_of(input))
    if (settings::parse_address(node.address) == vip)
      return fmt::format("{} is the address of {}: choose an unused address in the nodes' network",
                         input.vip, node.name);
  return {};
}

// The hosts whose networks the cluster has.
std::vector<model::NewNode> hosts_of(const InitInput& input) {
  auto hosts = nodes_of(input);
  if (input.vip != kNoVip) hosts.push_back({"the virtual address", input.vip});
  return hosts;
}

// A small cluster usually lives in a /24 (IPv6: /64). A virtual address allows only its own.
std::string usual_network(const InitInput& input) {
  std::vector<std::string> networks;
  for (const auto& host : hosts_of(input)) {
    auto base = settings::parse_address(input.vip == kNoVip ? host.address : input.vip);
    if (!base) return {};
    const int prefix = base->v6 ? 64 : 24;
    std::fill(base->bytes.begin() + prefix / 8, base->bytes.end(), std::uint8_t{0});
    auto network = fmt::format("{}/{}", to_string(*base), prefix);
    if (!std::ranges::contains(networks, network)) networks.push_back(std::move(network));
  }
  return fmt::format("{}", fmt::join(networks, ", "));
}

std::string objection_to_host(const model::NewNode& host, const std::string& networks) {
  const auto address = settings::parse_address(host.address);
  if (!address) return {};
  const auto network = settings::network_with(settings::words_between_commas(networks), *address);
  if (!network) return "is not in the network";
  if (network->is_base(*address) || network->is_broadcast(*address))
    return "is the reserved first or last address of the network";
  return {};
}

std::string objection_to_network(const InitInput& input) {
  if (std::string why = objection_of_table("pgmahout_network", input.network); !why.empty())
    return why;
  for (const auto& host : hosts_of(input)) {
    const std::string why = objection_to_host(host, input.network);
    if (!why.empty())
      return fmt::format("{} ({}) {} {}", host.address, host.name, why, input.network);
  }
  return {};
}

// Without synchronous replication a needless failover may lose commits.
std::string usual_profile(const InitInput& input) {
  return input.synchronous == "off" ? "balanced" : "fast";
}

std::string objection_to_version(const InitInput& input) {
  return objection_of_table("pgmahout_postgresql_version", input.postgresql_version);
}

std::string objection_to_profile(const InitInput& input) {
  return objection_of_table("pgmahout_failover_profile", input.profile);
}

std::string objection_to_synchronous(const InitInput& input) {
  return objection_of_table("pgmahout_synchronous", input.synchronous);
}

// The name passes through ssh's arguments and Ansible's templates; neither may interpret it.
std::string objection_to_ssh_user(const InitInput& input) {
  const auto allowed = [](char character) {
    const auto byte = static_cast<unsigned char>(character);
    return std::isalnum(byte) != 0 || std::string_view("_-.@").contains(character);
  };
  if (std::ranges::all_of(input.ssh_user, allowed) && input.ssh_user.front() != '-') return {};
  return "must be a login name: letters, digits, \"_\", \"-\", \".\" or \"@\"";
}

constexpr std::array kQuestions{
    Question{"--cluster-name", "pgmahout_cluster_name", "Name of the cluster", "mycluster",
             &InitInput::cluster_name,
             [](const InitInput&) { return default_of_table("pgmahout_cluster_name"); },
             objection_to_cluster_name},
    Question{"--nodes", "pgmahout_address", "Nodes, as NAME=ADDRESS,..., the initial primary first",
             "postgres1=10.0.0.181,postgres2=10.0.0.182,postgres3=10.0.0.183", &InitInput::nodes,
             nullptr, objection_to_nodes},
    Question{"--vip", "pgmahout_vip", "Virtual address, unused and in the nodes' network, or none",
             "10.0.0.180", &InitInput::vip, nullptr, objection_to_vip},
    Question{"--network", "pgmahout_network", "Network of the nodes and the virtual address",
             "10.0.0.0/24", &InitInput::network, usual_network, objection_to_network},
    Question{"--pg-version", "pgmahout_postgresql_version", "Major version of PostgreSQL", "17",
             &InitInput::postgresql_version,
             [](const InitInput& input) { return combination_for(input).postgresql; },
             objection_to_version},
    Question{"--profile", "pgmahout_failover_profile",
             "How soon an unreachable node counts as failed: fast, balanced or safe", "fast",
             &InitInput::profile, usual_profile, objection_to_profile},
    Question{"--synchronous", "pgmahout_synchronous", "", "quorum", &InitInput::synchronous,
             [](const InitInput&) { return default_of_table("pgmahout_synchronous"); },
             objection_to_synchronous},
    Question{
        "--stack", "pgmahout_stack", "", "patroni", &InitInput::stack,
        [](const InitInput&) { return default_of_table("pgmahout_stack"); },
        [](const InitInput& input) { return objection_of_table("pgmahout_stack", input.stack); }},
    Question{"--ssh-user", "ansible_user", "", "debian", &InitInput::ssh_user,
             [](const InitInput& input) { return std::string(input.proxmox ? "debian" : "root"); },
             objection_to_ssh_user},
};

// Whole names only: some setting names are prefixes of others.
void replace_name(std::string& text, std::string_view name, std::string_view by) {
  const auto goes_on = [](char c) {
    return c == '_' || std::isalnum(static_cast<unsigned char>(c)) != 0;
  };
  for (std::size_t at = 0; (at = text.find(name, at)) != std::string::npos;) {
    const std::size_t end = at + name.size();
    const bool whole = end == text.size() || !goes_on(text[end]);
    if (whole) text.replace(at, name.size(), by);
    at += whole ? by.size() : name.size();
  }
}

}  // namespace

std::expected<std::vector<model::NewNode>, std::string> parse_nodes(const std::string& text) {
  std::vector<model::NewNode> nodes;
  std::istringstream stream(text);
  for (std::string part; std::getline(stream, part, ',');) {
    const std::size_t equals = part.find('=');
    if (equals == std::string::npos)
      return std::unexpected(
          fmt::format("\"{}\" is not NAME=ADDRESS", without_blanks_around(part)));
    const model::NewNode node{without_blanks_around(part.substr(0, equals)),
                              without_blanks_around(part.substr(equals + 1))};
    if (std::string why = objection_to_node(node, nodes); !why.empty()) return std::unexpected(why);
    nodes.push_back(node);
  }
  if (nodes.size() < kFewestNewNodes || nodes.size() > kMostNewNodes)
    return std::unexpected(fmt::format("a cluster has {} to {} nodes, not {}", kFewestNewNodes,
                                       kMostNewNodes, nodes.size()));
  return nodes;
}

std::string objection_of_table(std::string_view key, const std::string& text) {
  model::Cluster cluster;
  model::Node node;
  settings::Policy policy;
  settings::Target target{&cluster, &node, &policy};
  const auto value = std::make_shared<const settings::Value>(settings::Value{.data = text});
  const auto complaints = settings::apply(*find_setting(key), value, target);
  return complaints.empty() ? "" : complaints.front().what;
}

std::string default_of_table(std::string_view key) {
  return std::string(find_setting(key)->default_text);
}

std::vector<Question> questions(const InitInput& input) {
  std::vector<Question> all(kQuestions.begin(), kQuestions.end());
  // With an image as an option, a script may leave the system out, and gets a caution.
  if (input.proxmox && input.proxmox_source.empty())
    all.insert(std::ranges::find(all, "--pg-version", &Question::option), system_question());
  if (input.proxmox) std::ranges::copy(proxmox_questions(), std::back_inserter(all));
  return all;
}

model::Result<void> check_witness(const InitInput& input) {
  if (input.witness.empty() || with_witness_last(input).back().witness) return {};
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::invalid,
                   .what = "--witness: " + input.witness + " is not one of the nodes",
                   .hint = "give its name as it appears in --nodes"});
}

model::NewInventory new_inventory(const InitInput& input) {
  const auto chosen = combination_for(input);
  auto unasked = input;
  unasked.postgresql_version.clear();
  return {.cluster_name = input.cluster_name,
          .nodes = with_witness_last(input),
          .vip = input.vip == kNoVip ? "" : input.vip,
          .entry_address = input.entry_address,
          .entry_hook = input.entry_hook,
          .network = input.network,
          .postgresql_version = input.postgresql_version,
          .profile = input.profile,
          .synchronous = input.synchronous,
          .stack = chosen.stack,
          .ssh_user = input.ssh_user,
          .system = input.system,
          .names_version =
              input.pgdg || input.postgresql_version != combination_for(unasked).postgresql,
          .takes_pgdg = input.pgdg,
          .cautions = cautions_for(chosen),
          .proxmox = input.proxmox ? std::optional(new_proxmox(input)) : std::nullopt};
}

model::Error with_option_names(model::Error error) {
  error.where.reset();
  for (std::string* text : {&error.what, &error.hint}) {
    for (const auto& question : questions({.proxmox = true}))
      if (!question.key.empty()) replace_name(*text, question.key, question.option);
    replace_name(*text, "ansible_host", "--nodes");
    replace_name(*text, "pgmahout_witness", "--witness");
    replace_name(*text, "pgmahout_entry_address", "--entry-address");
    replace_name(*text, "pgmahout_entry_hook", "--entry-hook");
  }
  return error;
}

}  // namespace pgmahout::inventory
