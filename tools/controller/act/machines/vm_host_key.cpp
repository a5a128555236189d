#include "controller/act/machines/vm_host_key.hpp"

#include "controller/act/bootstrap/host_keys.hpp"
#include "controller/observe/embedded_scripts.hpp"
#include "model/parse.hpp"
#include "ports/files.hpp"
#include "ports/ssh/session.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kAddressProbeTimeout{5000};
constexpr ports::Duration kFirstBootTimeout = std::chrono::minutes(15);
constexpr ports::Duration kFirstLoginTimeout{60000};
constexpr ports::Duration kFirstLoginInterval{2000};

// ssh-keygen also finds hashed names. It replaces a link, so it gets the file itself.
ports::Command on_known_hosts(const ports::SshEndpoint& ssh, const std::string& option) {
  std::error_code ignored;
  return {.argv = {"ssh-keygen", "-f",
                   std::filesystem::weakly_canonical(ssh.known_hosts_file, ignored), option,
                   ssh.key_alias.empty() ? ports::ssh::name_in_known_hosts(ssh.host, ssh.port)
                                         : ssh.key_alias}};
}

bool has_pinned_key(const HostKeyTools& tools, const ports::Target& target) {
  return ports::run_checked(tools.shell, {}, on_known_hosts(*target.ssh, "-F"), tools.deadline)
      .has_value();
}

ports::Command as_vm_root(const ports::Target& target, std::vector<std::string> argv) {
  if (target.ssh->user != "root") argv.insert(argv.begin(), {"sudo", "-n"});
  return {.argv = std::move(argv)};
}

struct Claim {
  model::HostKey key;
  std::string serial;
};

// The login is by key, whose signature holds for this connection only. So a machine in between
// cannot pass it on to the real VM and ask there.
model::Result<Claim> hear_claim(const HostKeyTools& tools, const ports::Target& target) {
  const auto deadline = tools.deadline.within(kFirstLoginTimeout);
  const auto key = tools.probe.host_key(target, deadline);
  if (!key) return std::unexpected(key.error());
  if (key->state == model::HostKeyState::changed) return Claim{.key = *key};
  if (auto kept = ports::write_file(tools.scratch, key->line + "\n"); !kept)
    return std::unexpected(kept.error());
  ports::Target unproven = target;
  unproven.ssh->known_hosts_file = tools.scratch;
  // A connection of its own: one that was kept open may be that of another key.
  auto session = ports::ssh::Session::open(unproven, deadline);
  if (!session) return std::unexpected(session.error());
  const auto ask = as_vm_root(target, {"cat", "/sys/class/dmi/id/product_serial"});
  const auto answer = ports::expect_success(session->run(ask, deadline), target, ask);
  if (!answer) return std::unexpected(answer.error());
  return Claim{*key, std::string(model::trimmed(answer->output))};
}

model::Result<Claim> await_claim(const HostKeyTools& tools, const ports::Target& target) {
  model::Result<Claim> claim;
  const auto heard = [&] {
    claim = hear_claim(tools, target);
    return claim || claim.error().what.starts_with(ports::ssh::kUnreadableKey);
  };
  if (wait_until(heard, tools.deadline.within(kFirstBootTimeout), kFirstLoginInterval))
    return claim;
  return std::unexpected(
      model::Error{.what = "the new VM cannot be logged in to: " + claim.error().what,
                   .hint = "see its console in Proxmox. If its bridge, VLAN or gateway is wrong, "
                           "correct the inventory and run this again. If its image lacks "
                           "cloud-init, begin with pgmahout machines destroy"});
}

// A machine that drops all packets still answers ARP, which the attempt at SSH has just asked.
bool shows_life(const HostKeyTools& tools, const std::string& address) {
  const ports::Command ask{
      .argv = {"sh", "-c",
               R"(ip neighbour show to "$0" | grep -q REACHABLE || ping -c 1 -W 1 "$0")", address}};
  return ports::run_checked(tools.shell, {}, ask, tools.deadline.within(kAddressProbeTimeout))
      .has_value();
}

}  // namespace

// Behind a jump host or a forwarded port, it is not the node's address that answers.
model::AddressUse address_use(const HostKeyTools& tools, const ports::Target& target,
                              const std::string& address) {
  const auto key = tools.probe.host_key(target, tools.deadline.within(kAddressProbeTimeout));
  if (key) return {.answers = true, .pinned = key->state == model::HostKeyState::pinned};
  const bool is_direct = target.ssh->host == address && target.ssh->carrier.argv.empty();
  return {.pinned = has_pinned_key(tools, target),
          .is_taken = is_direct && (key.error().what.contains("Connection refused") ||
                                    shows_life(tools, address))};
}

model::Result<void> prove_host_key(const HostKeyTools& tools, const ports::Target& target,
                                   const model::Secret& serial) {
  const auto claim = await_claim(tools, target);
  if (!claim) return std::unexpected(claim.error());
  if (claim->key.state == model::HostKeyState::changed)
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::refused,
                     .what = "another host key is pinned for " + target.ssh->host,
                     .hint = "if it is that of a former machine, remove it: " +
                             ports::quote(on_known_hosts(*target.ssh, "-R").argv)});
  if (serial.empty() || claim->serial != serial.reveal())
    return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                        .what = "the machine at " + target.ssh->host +
                                                " is not the new VM, so its host key " +
                                                claim->key.fingerprint + " was not pinned",
                                        .hint = "find out which other machine has that address"});
  if (claim->key.state != model::HostKeyState::pinned)
    if (auto pinned = pin_host_keys(target.ssh->known_hosts_file, {claim->key}); !pinned)
      return pinned;
  auto settle = as_vm_root(target, {"sh", "-s"});
  settle.input = scripts::settle_cloud_init();
  return model::without_value(
      ports::run_checked(tools.shell, target, settle, tools.deadline.within(kFirstBootTimeout)));
}

model::Result<void> unpin_host_key(const HostKeyTools& tools, const ports::Target& target) {
  if (!has_pinned_key(tools, target)) return {};
  return model::without_value(
      ports::run_checked(tools.shell, {}, on_known_hosts(*target.ssh, "-R"), tools.deadline));
}

}  // namespace pgmahout::act
