#include <pwd.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <map>

#include "bootstrap_command.hpp"
#include "controller/act/bootstrap/key_pair.hpp"
#include "controller/act/bootstrap/login_setup.hpp"
#include "controller/act/bootstrap/password.hpp"
#include "controller/agent/reach.hpp"

namespace pgmahout::cli {

namespace {

constexpr ports::Duration kLoginTimeout{120000};

std::string current_user() {
  std::array<char, 4096> buffer{};
  struct passwd entry{};
  struct passwd* found = nullptr;
  if (::getpwuid_r(::geteuid(), &entry, buffer.data(), buffer.size(), &found) != 0 || !found)
    return "root";
  return entry.pw_name;
}

bool is_ready(const model::LoginOutcome& login) { return login.key_works && login.becomes_root; }

model::Error not_ready(const model::LoginOutcome& login) {
  return {.kind = model::ErrorKind::refused,
          .what = login.key_works ? login.user + " cannot become root without a password"
                                  : "the user " + login.user + " accepts none of your SSH keys",
          .node = login.node,
          .hint = "run without --check to set this up with the password"};
}

bool show_not_ready(BootstrapWork& work) {
  model::Errors errors;
  for (const auto& login : work.result.logins)
    if (!is_ready(login)) errors.push_back(not_ready(login));
  work.give_up(std::move(errors));
  work.result.exit_code = model::ExitCode::not_as_it_should_be;
  return false;
}

// One password for all machines, as fresh machines of one kind share it. Empty if none is given and
// there is no terminal.
model::Result<model::Secret> password_for(BootstrapWork& work) {
  const auto& options = work.options;
  if (options.password_file) return act::read_password_file(*options.password_file);
  const auto& nodes = work.cluster.nodes;
  const auto with_password = std::ranges::find_if(
      nodes, [](const model::Node& node) { return !node.ssh_password.empty(); });
  if (with_password != nodes.end() && options.login.empty()) return with_password->ssh_password;
  if (!work.terminal.is_terminal()) return model::Secret();
  const std::string user = options.login.empty() ? work.targets.front().ssh->user : options.login;
  return work.terminal.ask_secret("Password of " + user + " on the machines: ");
}

using PublicKeys = std::map<std::filesystem::path, std::string>;

// Runs sequentially, because several machines may need the same new key.
model::Result<PublicKeys> public_keys(BootstrapWork& work) {
  PublicKeys keys;
  const ports::Deadline deadline(work.clock, kFirstContactTimeout, work.stop);
  for (std::size_t index = 0; index < work.targets.size(); ++index) {
    const auto file = act::key_file_of(work.targets[index]);
    if (work.result.logins[index].key_works || keys.contains(file)) continue;
    auto line = act::ensure_key_pair(work.shell, file, deadline);
    if (!line) return std::unexpected(line.error());
    keys.emplace(file, std::move(*line));
  }
  return keys;
}

std::string setup_summary(const model::LoginOutcome& login) {
  std::string text;
  if (login.key_added) text = "the user " + login.user + " accepts your SSH key now";
  if (login.sudo_added)
    text += (text.empty() ? "" : ", and ") + login.user + " can become root without a password";
  return text;
}

bool set_up(BootstrapWork& work, const model::Secret& password, const PublicKeys& keys) {
  const act::LoginContext context{
      work.host_probe, work.shell, {work.clock, kLoginTimeout, work.stop}};
  std::vector<std::size_t> places(work.targets.size());
  for (std::size_t index = 0; index < places.size(); ++index) places[index] = index;
  auto answers = ports::at_once(work.runner, places, [&](std::size_t index) {
    const auto& found = work.result.logins[index];
    if (is_ready(found)) return model::Result<model::LoginOutcome>(found);
    const auto& target = work.targets[index];
    const auto key = keys.find(act::key_file_of(target));
    return act::set_up_login(context,
                             {.target = target,
                              .first_user = work.options.login,
                              .password = password,
                              .public_key = key == keys.end() ? "" : key->second},
                             found);
  });
  model::Errors errors;
  auto done = parted(std::move(answers), errors);
  for (const auto& login : done)
    if (const auto text = setup_summary(login); !text.empty()) work.print(login.node + ": " + text);
  if (!errors.empty()) return work.give_up(std::move(errors));
  work.result.logins = std::move(done);
  return true;
}

}  // namespace

std::vector<ports::Target> login_targets(const model::Cluster& cluster) {
  std::vector<ports::Target> targets;
  for (const auto& node : cluster.nodes) {
    auto target = agent::controller_target(cluster, node);
    target.ssh->password = model::Secret();
    if (target.ssh->user.empty()) target.ssh->user = current_user();
    targets.push_back(std::move(target));
  }
  return targets;
}

bool ensure_ansible_login(BootstrapWork& work) {
  const act::LoginContext context{
      work.host_probe, work.shell, {work.clock, kFirstContactTimeout, work.stop}};
  model::Errors errors;
  work.result.logins = parted(ports::at_once(work.runner, work.targets,
                                             [&](const ports::Target& target) {
                                               return act::check_login(context, target);
                                             }),
                              errors);
  if (!errors.empty()) return work.give_up(std::move(errors));
  if (std::ranges::all_of(work.result.logins, is_ready)) return true;
  if (work.options.check) return show_not_ready(work);
  const auto password = password_for(work);
  if (!password) return work.give_up({password.error()});
  const auto keys = public_keys(work);
  if (!keys) return work.give_up({keys.error()});
  return set_up(work, *password, *keys);
}

}  // namespace pgmahout::cli
