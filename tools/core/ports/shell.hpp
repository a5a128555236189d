#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/error.hpp"
#include "model/secret.hpp"
#include "model/ssh_route.hpp"
#include "ports/clock.hpp"

namespace pgmahout::ports {

/// How to reach a machine over SSH.
struct SshEndpoint {
  std::string host;  ///< address or name; IPv6 without brackets
  std::uint16_t port = 22;
  std::string user;
  std::string private_key_file;        ///< empty: the SSH agent and the user's default keys
  model::Secret password;              ///< empty: keys only
  std::string known_hosts_file;        ///< the only place where host keys are looked up
  Duration connect_within{0};          ///< for the TCP connect; 0: the limit of the whole login
  std::string key_alias;               ///< its name in known_hosts_file; empty: host and port
  std::vector<std::string> key_files;  ///< replace the default keys, if no private_key_file
  std::string agent;                   ///< socket of the SSH agent; empty: the default
  model::SshProxyCommand carrier;      ///< a proxy command to use instead of TCP

  bool operator==(const SshEndpoint&) const = default;
};

/// Where a command runs.
struct Target {
  std::string node;                ///< for messages
  std::optional<SshEndpoint> ssh;  ///< empty: on this machine
};

/// A command and its input. Arguments and environment never contain a secret.
struct Command {
  std::vector<std::string> argv;
  std::string input;                               ///< its standard input, then end of file
  std::map<std::string, std::string> environment;  ///< set besides what is inherited; local only
  std::function<void(std::string_view)> on_output_line;  ///< each line of standard output, whole
  std::function<void(std::string_view)> on_error_line;   ///< each line of standard error, whole
  std::size_t output_limit = std::size_t{4} << 20U;      ///< bytes kept of each stream; more is cut
  Duration to_end{0};  ///< time to exit after the SIGINT of a stop request; local only
  /// Its work grows with the data, so its reading and writing count as progress; local only.
  bool is_long = false;
};

/// The result of a command that exited by itself.
struct ShellResult {
  int exit_status = 0;  ///< 128 + n when signal n ended it
  std::string output;
  std::string errors;
  bool truncated = false;  ///< output or errors are longer than output_limit
};

/// Runs commands locally or remotely. There are three outcomes:
/// - a ShellResult: the command exited, with any status;
/// - an error of kind failed or refused: it certainly never ran;
/// - an error of kind no_answer or interrupted: it may or may not have taken effect.
class Shell {
 public:
  virtual ~Shell() = default;
  [[nodiscard]] virtual model::Result<ShellResult> run(const Target& target, const Command& command,
                                                       const Deadline& deadline) = 0;
};

/// The command line for messages and for the far side of SSH, where a POSIX shell will split it:
/// every argument comes out as exactly itself. The only place where arguments are quoted.
[[nodiscard]] std::string quote(std::span<const std::string> argv);

/// Turns a non-zero exit status into an error with the command, the status and its last output.
[[nodiscard]] model::Result<ShellResult> expect_success(model::Result<ShellResult> result,
                                                        const Target& target,
                                                        const Command& command);

/// Runs the command, and applies expect_success().
[[nodiscard]] inline model::Result<ShellResult> run_checked(Shell& shell, const Target& target,
                                                            const Command& command,
                                                            const Deadline& deadline) {
  return expect_success(shell.run(target, command, deadline), target, command);
}

}  // namespace pgmahout::ports
