#pragma once

#include <libssh/libssh.h>

#include <functional>
#include <memory>
#include <string>

#include "model/bootstrap.hpp"
#include "model/error.hpp"
#include "ports/file_descriptor.hpp"
#include "ports/shell.hpp"
#include "ports/ssh/proxy_process.hpp"

namespace pgmahout::ports::ssh {

/// The substitute for a host name that libssh rejects, such as one with "_".
inline constexpr const char* kStandIn = "pinned";

/// How the error begins if the key file is missing, or has a passphrase that no agent knows.
inline constexpr const char* kUnreadableKey = "cannot read the private key ";

/// The name under which OpenSSH looks a host up in known_hosts.
[[nodiscard]] std::string name_in_known_hosts(const std::string& host, unsigned int port);

/// An in-memory known_hosts file with the entries of that name, renamed to kStandIn.
[[nodiscard]] FileDescriptor lines_for_stand_in(const std::string& name,
                                                const std::string& known_hosts_file);

/// The file's path, for this process alone.
[[nodiscard]] std::string path_of(const FileDescriptor& file);

/// One authenticated SSH connection. It is non-blocking with a deadline on every step, because
/// libssh would wait forever for a peer that stops answering during authentication.
class Session {
 public:
  /// Connects, checks the host key against the endpoint's known_hosts file, and authenticates by
  /// the given key, the agent, default keys, or the password. An unknown or changed host key is
  /// refused, with its fingerprint.
  [[nodiscard]] static model::Result<Session> open(const Target& target, const Deadline& deadline);

  /// The key that the host presents, compared with the endpoint's known_hosts file. Does not log
  /// in.
  [[nodiscard]] static model::Result<model::HostKey> scan_host_key(const Target& target,
                                                                   const Deadline& deadline);
  /// The first line that the host's sshd sends. Does not log in, nor check the host's key.
  [[nodiscard]] static model::Result<std::string> greeting(const Target& target,
                                                           const Deadline& deadline);
  /// Whether open() can log in; false if the host rejects the login. Other errors are as for
  /// open().
  [[nodiscard]] static model::Result<bool> lets_in(const Target& target, const Deadline& deadline);

  /// Runs one command line over the connection.
  [[nodiscard]] model::Result<ShellResult> run(const Command& command, const Deadline& deadline);

  /// Whether it was opened with exactly that endpoint.
  [[nodiscard]] bool is_for(const SshEndpoint& endpoint) const;
  /// False once the other side is known to have closed it.
  [[nodiscard]] bool is_alive() const;

 private:
  struct Free {
    void operator()(ssh_session session) const;
  };

  explicit Session(const Target& target);
  [[nodiscard]] model::Result<void> configure();
  [[nodiscard]] bool name_host();
  [[nodiscard]] std::string line_for_known_hosts() const;
  [[nodiscard]] model::Result<FileDescriptor> reach(const Deadline& deadline);
  [[nodiscard]] model::Result<void> handshake(const Deadline& deadline);
  [[nodiscard]] model::Error not_carried(model::Error error);
  [[nodiscard]] model::Result<void> check_host_key();
  [[nodiscard]] model::Result<void> authenticate(const Deadline& deadline);
  [[nodiscard]] model::Result<void> by_key_file(const std::string& path, const Deadline& deadline);
  [[nodiscard]] int by_keys(const Deadline& deadline);

  Target target_;
  std::unique_ptr<ProxyProcess> carrier_;  // null: a direct connection
  FileDescriptor stand_in_;  // substitute known_hosts, if libssh rejects the host name
  std::unique_ptr<std::remove_pointer_t<ssh_session>, Free> session_;
};

/// The key that the host presented in the handshake.
struct ShownKey {
  std::string type;         ///< "ssh-ed25519"
  std::string fingerprint;  ///< "SHA256:..."
};
[[nodiscard]] ShownKey shown_key(ssh_session session);

/// Repeats a non-blocking libssh call while it returns `again`, waiting for the socket in between.
/// Returns `again` at the deadline.
[[nodiscard]] int repeat(ssh_session session, int again, const Deadline& deadline,
                         const std::function<int()>& step);

/// An error with libssh's last message.
[[nodiscard]] model::Error ssh_error(ssh_session session, const Target& target,
                                     const std::string& what);

/// The error for an expired or stopped deadline (kind no_answer or interrupted).
[[nodiscard]] model::Error too_late(const Target& target, const Deadline& deadline,
                                    const std::string& what);

}  // namespace pgmahout::ports::ssh
