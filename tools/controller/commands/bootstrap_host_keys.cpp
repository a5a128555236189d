#include <iostream>

#include "bootstrap_command.hpp"
#include "controller/act/bootstrap/host_keys.hpp"
#include "controller/report/bootstrap_output.hpp"

namespace pgmahout::cli {

namespace {

std::string names_of(const std::vector<model::HostKey>& keys) {
  std::string names;
  for (const auto& key : keys) names += (names.empty() ? "" : ", ") + key.node;
  return names;
}

model::Error unknown_keys(const std::vector<model::HostKey>& keys) {
  return {.kind = model::ErrorKind::refused,
          .what = "the host keys of " + names_of(keys) + " are not pinned",
          .hint =
              "compare each fingerprint shown with the machine's own (at its console: ssh-keygen "
              "-lf /etc/ssh/ssh_host_ed25519_key.pub); then pass --fingerprint NODE=SHA256:... for "
              "each, or --accept-new-host-keys on a trusted network"};
}

model::Result<decide::HostKeyTrust> trust_of(const BootstrapOptions& options) {
  decide::HostKeyTrust trust{.fingerprints = {}, .accept_new = options.accept_new_host_keys};
  for (const auto& text : options.fingerprints) {
    auto read = decide::read_fingerprint(text);
    if (!read) return std::unexpected(read.error());
    trust.fingerprints.insert(std::move(*read));
  }
  return trust;
}

// Only the full word "yes" is accepted, and --yes does not answer this question.
model::Result<void> ask_about(BootstrapWork& work, const std::vector<model::HostKey>& keys) {
  std::cerr << "These host keys are not known yet. Compare each with the machine's own, at its "
               "console:\n  ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub\n"
            << report::host_keys_text(keys) << std::flush;
  if (!work.terminal.is_terminal()) return std::unexpected(unknown_keys(keys));
  const auto answer = work.terminal.ask("Do the fingerprints match? Type yes to pin them: ");
  if (!answer) return std::unexpected(answer.error());
  if (*answer == "yes") return {};
  return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                      .what = "the host keys were not accepted; nothing was done"});
}

// With --check unknown keys are only listed, so the machines cannot be checked any further.
bool show_unknown(BootstrapWork& work, const std::vector<model::HostKey>& unknown) {
  std::cerr << "Not pinned yet:\n" << report::host_keys_text(unknown) << std::flush;
  work.give_up({unknown_keys(unknown)});
  work.result.exit_code = model::ExitCode::not_as_it_should_be;
  return false;
}

bool pin(BootstrapWork& work, decide::HostKeyChoice choice) {
  if (!choice.to_ask.empty())
    if (const auto accepted = ask_about(work, choice.to_ask); !accepted)
      return work.give_up({accepted.error()});
  choice.to_pin.append_range(choice.to_ask);
  if (const auto done = act::pin_host_keys(work.cluster.known_hosts_file, choice.to_pin); !done)
    return work.give_up({done.error()});
  for (const auto& key : choice.to_pin)
    work.print(key.node + ": pinned " + key.fingerprint + " in " + work.cluster.known_hosts_file);
  return true;
}

}  // namespace

bool trust_hosts(BootstrapWork& work) {
  const auto trust = trust_of(work.options);
  if (!trust) return work.give_up({trust.error()});
  const ports::Deadline deadline(work.clock, kFirstContactTimeout, work.stop);
  model::Errors errors;
  work.result.host_keys =
      parted(act::scan_host_keys(work.host_probe, work.runner, work.targets, deadline), errors);
  if (!errors.empty()) return work.give_up(std::move(errors));
  auto choice =
      decide::choose_host_keys(work.result.host_keys, *trust, work.cluster.known_hosts_file);
  if (!choice.refusals.empty()) return work.give_up(std::move(choice.refusals));
  if (!work.options.check) return pin(work, std::move(choice));
  choice.to_ask.append_range(choice.to_pin);
  return choice.to_ask.empty() || show_unknown(work, choice.to_ask);
}

}  // namespace pgmahout::cli
