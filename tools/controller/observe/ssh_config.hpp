#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/ssh_route.hpp"
#include "ports/shell.hpp"

namespace pgmahout::observe {

/// Splits a command line as Ansible does (Python's shlex). Empty optional if a quote is not closed
/// or the text ends in a backslash.
[[nodiscard]] std::optional<std::vector<std::string>> split_words(std::string_view text);

/// The configuration file that these ssh arguments name with -F, or empty. The ssh to a jump host
/// reads the same file.
[[nodiscard]] std::string configuration_in(const std::vector<std::string>& words);

/// A machine as an inventory names it.
struct SshQuestion {
  std::string node;        ///< for messages
  std::string host;        ///< an address, a name, or a Host of ~/.ssh/config
  std::uint16_t port = 0;  ///< 0: from ssh's configuration
  std::string user;        ///< empty: from ssh's configuration
  model::SshArguments words;
};

/// Runs the local `ssh -G` with Ansible's arguments to learn the route to a host, without
/// connecting. Jump hosts and ~/.ssh/config thus apply as they do for ansible-playbook. Returns an
/// empty optional if ssh is not installed and no setting needs it. Errors: invalid, if the
/// arguments or ssh's configuration are wrong.
[[nodiscard]] model::Result<std::optional<model::SshRoute>> ask_ssh_route(
    ports::Shell& shell, const SshQuestion& question, const ports::Deadline& deadline);

/// The `ssh -G` command for a host; an error if a quote is not closed.
[[nodiscard]] model::Result<ports::Command> ssh_route_command(const SshQuestion& question);

/// Parses the output of `ssh -G`: one key and its value per line.
[[nodiscard]] model::SshRoute read_ssh_route(const SshQuestion& question,
                                             const std::string& output);

/// The endpoint with that route applied.
[[nodiscard]] ports::SshEndpoint with_route(ports::SshEndpoint endpoint,
                                            const model::SshRoute& route);

}  // namespace pgmahout::observe
