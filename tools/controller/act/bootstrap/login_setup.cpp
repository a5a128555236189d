#include "controller/act/bootstrap/login_setup.hpp"

#include <algorithm>
#include <string_view>

#include "controller/observe/embedded_scripts.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kLoginSetupTimeout{20000};

model::Result<std::string> run_at(const LoginContext& context, const ports::Target& target,
                                  const ports::Command& command, const std::string& doing) {
  const auto deadline = context.deadline.within(kLoginSetupTimeout);
  const auto done = ports::run_checked(context.shell, target, command, deadline);
  if (done) return done->output;
  auto error = done.error();
  error.command = doing;  // the script itself would be unreadable in a message
  return std::unexpected(std::move(error));
}

model::Result<bool> becomes_root(const LoginContext& context, const ports::Target& target) {
  const ports::Command command{.argv = {"sh", "-c", "[ \"$(id -u)\" = 0 ] || sudo -n true"}};
  const auto done = context.shell.run(target, command, context.deadline.within(kLoginSetupTimeout));
  if (!done) return std::unexpected(done.error());
  return done->exit_status == 0;
}

std::unexpected<model::Error> not_possible(const ports::Target& target, std::string what,
                                           std::string hint) {
  return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                      .what = std::move(what),
                                      .node = target.node,
                                      .hint = std::move(hint)});
}

ports::Target with_password(const LoginTask& task) {
  ports::Target target = task.target;
  if (!task.first_user.empty()) target.ssh->user = task.first_user;
  target.ssh->password = task.password;
  return target;
}

model::Result<void> expect_user(const LoginContext& context, const LoginTask& task,
                                const ports::Target& first) {
  const std::string& user = task.target.ssh->user;
  const ports::Command command{.argv = {"id", "-u", "--", user}};
  const auto done = context.shell.run(first, command, context.deadline.within(kLoginSetupTimeout));
  if (!done) return std::unexpected(done.error());
  if (done->exit_status == 0) return {};
  return not_possible(
      first, "there is no user " + user,
      "create that user there, or write ansible_user: " + first.ssh->user + " into the inventory");
}

// Root switches to the user first, so that links in the home directory cannot redirect its writes.
model::Result<bool> authorize(const LoginContext& context, const LoginTask& task,
                              const ports::Target& first) {
  ports::Command command{.argv = {"sh", "-s", "--", task.public_key},
                         .input = std::string(scripts::authorize_key())};
  if (first.ssh->user != task.target.ssh->user) {
    if (const auto there = expect_user(context, task, first); !there)
      return std::unexpected(there.error());
    const std::vector<std::string> as_user{"runuser", "-u", task.target.ssh->user, "--"};
    command.argv.insert(command.argv.begin(), as_user.begin(), as_user.end());
  }
  const auto printed = run_at(context, first, command, "adding the key to authorized_keys");
  if (!printed) return std::unexpected(printed.error());
  return printed->contains("added");
}

model::Result<void> set_up_key(const LoginContext& context, const LoginTask& task,
                               model::LoginOutcome& outcome) {
  const auto first = with_password(task);
  if (task.password.empty())
    return not_possible(first, "the key does not let " + outcome.user + " in",
                        "give the password: on a terminal, or with --password-file");
  const auto let_in = context.host_probe.lets_in(first, context.deadline);
  if (!let_in) return std::unexpected(let_in.error());
  if (!*let_in)
    return not_possible(first, "neither key nor password let " + first.ssh->user + " in",
                        "check the password, and that sshd there accepts passwords for that user "
                        "(PasswordAuthentication, PermitRootLogin); --login names another user");
  const auto added = authorize(context, task, first);
  if (!added) return std::unexpected(added.error());
  outcome.key_added = *added;
  const auto works = context.host_probe.lets_in(task.target, context.deadline);
  if (!works) return std::unexpected(works.error());
  outcome.key_works = *works;
  if (*works) return {};
  return not_possible(
      task.target,
      "the key is in authorized_keys of " + outcome.user + ", but sshd does not accept it",
      "check PubkeyAuthentication and AuthorizedKeysFile in sshd_config there");
}

// The name goes into a sudoers file, so it must not contain any sudoers syntax.
bool is_plain(const std::string& user) {
  return !user.empty() && std::ranges::all_of(user, [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '_' ||
           c == '-' || c == '.';
  });
}

model::Result<void> set_up_sudo(const LoginContext& context, const LoginTask& task,
                                model::LoginOutcome& outcome) {
  const std::string& user = task.target.ssh->user;
  const std::string by_hand = "as root there: echo '" + user +
                              " ALL=(ALL:ALL) NOPASSWD: ALL' >/etc/sudoers.d/90-pgmahout-login && "
                              "chmod 0440 /etc/sudoers.d/90-pgmahout-login; sudo must be installed";
  if (task.password.empty() || !is_plain(user))
    return not_possible(task.target, user + " does not become root without a password", by_hand);
  const bool by_root = task.first_user == "root";
  ports::Command command{
      .argv = {"sh", "-c", std::string(scripts::let_become_root()), "sudoers", user}};
  if (!by_root) {
    const std::vector<std::string> as_root{"sudo", "-k", "-S", "-p", "", "--"};
    command.argv.insert(command.argv.begin(), as_root.begin(), as_root.end());
    command.input = task.password.reveal() + "\n";
  }
  const auto& target = by_root ? with_password(task) : task.target;
  const auto printed = run_at(context, target, command, "writing a file of /etc/sudoers.d");
  if (!printed) {
    auto error = printed.error();
    if (error.hint.empty()) error.hint = by_hand;
    return std::unexpected(std::move(error));
  }
  outcome.sudo_added = true;
  const auto root = becomes_root(context, task.target);
  if (!root) return std::unexpected(root.error());
  outcome.becomes_root = *root;
  if (*root) return {};
  return not_possible(task.target, user + " still does not become root without a password",
                      "does /etc/sudoers there read /etc/sudoers.d?");
}

}  // namespace

model::Result<model::LoginOutcome> check_login(const LoginContext& context,
                                               const ports::Target& target) {
  model::LoginOutcome found{.node = target.node, .user = target.ssh->user};
  const auto let_in = context.host_probe.lets_in(target, context.deadline);
  if (!let_in) return std::unexpected(let_in.error());
  found.key_works = *let_in;
  if (!found.key_works) return found;
  const auto root = becomes_root(context, target);
  if (!root) return std::unexpected(root.error());
  found.becomes_root = *root;
  return found;
}

model::Result<model::LoginOutcome> set_up_login(const LoginContext& context, const LoginTask& task,
                                                model::LoginOutcome found) {
  if (!found.key_works) {
    if (const auto done = set_up_key(context, task, found); !done)
      return std::unexpected(done.error());
    const auto root = becomes_root(context, task.target);
    if (!root) return std::unexpected(root.error());
    found.becomes_root = *root;
  }
  if (found.becomes_root) return found;
  if (const auto done = set_up_sudo(context, task, found); !done)
    return std::unexpected(done.error());
  return found;
}

}  // namespace pgmahout::act
