#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace pgmahout::model {

/// Ansible's ssh arguments, as written in the inventory. They may contain a password, so they must
/// not appear in any message or document.
struct SshArguments {
  std::string args;         ///< ansible_ssh_args
  std::string common_args;  ///< ansible_ssh_common_args
  std::string extra_args;   ///< ansible_ssh_extra_args
};

/// A proxy command that relays a connection over its standard input and output: ssh through a jump
/// host, or the user's ProxyCommand.
struct SshProxyCommand {
  std::vector<std::string> argv;  ///< empty: none, the connection is direct
  std::string name;               ///< for messages, "the jump host gate"
  std::string hint;               ///< what to try when it cannot connect

  bool operator==(const SshProxyCommand&) const = default;
};

/// How the controller reaches a host, as its ssh resolves Ansible's arguments.
struct SshRoute {
  std::string host;
  std::uint16_t port = 22;
  std::string user;
  std::string key_alias;               ///< the name of the host key; empty: host and port
  std::vector<std::string> key_files;  ///< private keys that replace the default ones
  std::string agent;                   ///< socket of the SSH agent; empty: the default
  SshProxyCommand carrier;
};

}  // namespace pgmahout::model
