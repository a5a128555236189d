#include "controller/act/init/adopt.hpp"

#include <algorithm>
#include <sstream>

#include "controller/act/bootstrap/password.hpp"
#include "controller/act/init/new_hosts.hpp"
#include "controller/decide/adoption.hpp"
#include "controller/observe/server_probe.hpp"
#include "model/stack.hpp"
#include "model/stored_password.hpp"
#include "settings/derived.hpp"

namespace pgmahout::act {

namespace {

using model::Error;
using model::ErrorKind;
using Passwords = std::map<std::string, model::Secret>;

std::unexpected<model::Errors> failed(Error error) {
  return std::unexpected(model::Errors{std::move(error)});
}

const model::NewNode* find_node(const model::NewInventory& inventory, const std::string& host) {
  const auto found = std::ranges::find_if(inventory.nodes, [&](const model::NewNode& node) {
    return node.name == host || node.address == host;
  });
  return found == inventory.nodes.end() ? nullptr : &*found;
}

model::Result<model::FoundServer> probe_server(const model::NewNode& node, const std::string& user,
                                               const std::string& instance, ports::Shell& shell,
                                               const ports::Deadline& deadline) {
  const auto target = target_of(node, {user, shell, deadline});
  if (!target) return std::unexpected(target.error());
  const auto question = observe::server_question(instance);
  auto answer = ports::run_checked(shell, *target, question, deadline);
  if (answer) return observe::read_found_server(answer->output);
  answer.error().command.clear();  // the whole script would be unreadable in a message
  return std::unexpected(answer.error());
}

// Does not quote the line, because it holds a password.
Error wrong_line(const std::filesystem::path& file, int number) {
  return {.kind = ErrorKind::invalid,
          .what = "the line is not ROLE=PASSWORD",
          .where = model::SourcePosition{.file = file.string(), .line = number}};
}

model::Result<Passwords> read_passwords(const std::filesystem::path& file) {
  const auto text = read_private_file(file);
  if (!text) return std::unexpected(text.error());
  Passwords passwords;
  std::istringstream lines(text->reveal());
  int number = 0;
  for (std::string line; std::getline(lines, line);) {
    ++number;
    if (line.ends_with('\r')) line.pop_back();
    if (line.empty()) continue;
    const auto equals = line.find('=');
    if (equals == std::string::npos || equals == 0)
      return std::unexpected(wrong_line(file, number));
    passwords[line.substr(0, equals)] = model::Secret(line.substr(equals + 1));
  }
  return passwords;
}

// A wrong password would be set on the role, and lock its applications out.
model::Errors objections_to_passwords(const model::FoundServer& found, const Passwords& given) {
  model::Errors errors;
  for (const auto& [name, password] : given) {
    const auto role = std::ranges::find(found.roles, name, &model::FoundRole::name);
    if (role == found.roles.end() || !model::is_password_of(name, role->stored, password))
      errors.push_back({.kind = ErrorKind::invalid,
                        .what = "the password given for " + name +
                                " does not match the role's password on the server",
                        .hint = "give the password that the role's applications use"});
  }
  return errors;
}

model::Result<void> ask_for_password(const model::FoundRole& role, ports::Terminal& terminal,
                                     Passwords& passwords) {
  const std::string question =
      "Password of the role " + role.name + ", which Pgpool-II has to know (Enter to skip): ";
  for (std::string why;;) {
    const auto typed = terminal.ask_secret(why + question);
    if (!typed) return std::unexpected(typed.error());
    if (typed->empty()) return {};
    if (model::is_password_of(role.name, role.stored, *typed)) {
      passwords[role.name] = *typed;
      return {};
    }
    why = "  wrong password\n";
  }
}

std::expected<Passwords, model::Errors> all_passwords(const model::FoundServer& found,
                                                      const AdoptServer& request,
                                                      ports::Terminal& terminal) {
  Passwords passwords;
  if (request.passwords) {
    auto given = read_passwords(*request.passwords);
    if (!given) return failed(given.error());
    passwords = *std::move(given);
  }
  if (auto errors = objections_to_passwords(found, passwords); !errors.empty())
    return std::unexpected(std::move(errors));
  if (request.passwords || !terminal.is_terminal()) return passwords;
  for (const auto& role : decide::roles_without_hash(found))
    if (const auto done = ask_for_password(role, terminal, passwords); !done)
      return failed(done.error());
  return passwords;
}

// Keeps the server's max_connections only if it exceeds the derived value, which usually covers the
// existing clients.
void settle_connections(const model::NewInventory& inventory, model::AdoptedServer& adopted) {
  model::Cluster cluster;
  cluster.nodes.resize(inventory.nodes.size());
  constexpr int kFewestClients = 64;
  adopted.num_init_children = std::max(adopted.num_init_children, kFewestClients);
  cluster.pgpool.num_init_children = adopted.num_init_children;
  cluster.pgpool.max_pool = 1;
  const int derived = settings::derived_max_connections(cluster);
  int& theirs = adopted.postgresql.max_connections;
  if (theirs < derived)
    adopted.changes.push_back("max_connections: " + std::to_string(theirs) + " -> " +
                              std::to_string(derived));
  if (theirs <= derived) theirs = 0;
}

}  // namespace

std::expected<void, model::Errors> describe_server(model::NewInventory& inventory,
                                                   const AdoptServer& request, ports::Shell& shell,
                                                   ports::Terminal& terminal,
                                                   const ports::Deadline& deadline) {
  const auto* node = find_node(inventory, request.host);
  if (node == nullptr)
    return failed(
        {.kind = ErrorKind::usage,
         .what = "--adopt: " + request.host + " is not one of the nodes",
         .hint = "give the name or address of the existing server as it appears in --nodes"});
  const auto found = probe_server(*node, inventory.ssh_user, request.instance, shell, deadline);
  if (!found) return failed(found.error());
  decide::AdoptionRequest wanted{
      .node = node->name,
      .lost_slots = {request.lost_slots.begin(), request.lost_slots.end()},
      .keeps_trust = request.keeps_trust};
  if (auto errors = decide::objections_to_adoption(*found, wanted); !errors.empty())
    return std::unexpected(std::move(errors));
  auto passwords = all_passwords(*found, request, terminal);
  if (!passwords) return std::unexpected(passwords.error());
  wanted.passwords = *std::move(passwords);
  inventory.adopted = decide::adopt(*found, wanted);
  inventory.cautions.clear();  // they are about packages that init would have chosen
  inventory.postgresql_version = found->instance.version;
  settle_connections(inventory, *inventory.adopted);
  return {};
}

}  // namespace pgmahout::act
