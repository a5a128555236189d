#include "ports/ssh/session.hpp"

#include <fmt/format.h>
#include <libssh/libssh.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/socket.h>

#include <array>
#include <cerrno>
#include <memory>
#include <sstream>
#include <utility>

#include "model/scrub.hpp"
#include "ports/files.hpp"
#include "ports/ssh/channel.hpp"
#include "ports/ssh/connect.hpp"

namespace pgmahout::ports::ssh {

namespace {

// Matches hashed names too.
bool is_line_of(const std::string& name, const std::string& line) {
  ssh_knownhosts_entry* entry = nullptr;
  if (ssh_known_hosts_parse_line(name.c_str(), line.c_str(), &entry) != SSH_OK) return false;
  ssh_knownhosts_entry_free(entry);
  return true;
}

struct FreeKey {
  void operator()(ssh_key key) const { ssh_key_free(key); }
};
using Key = std::unique_ptr<std::remove_pointer_t<ssh_key>, FreeKey>;

std::string fingerprint(ssh_session session) {
  const auto [type, print] = shown_key(session);
  return type + " " + print;
}

model::Error untrusted(const Target& target, const std::string& what, const std::string& print) {
  return {.kind = model::ErrorKind::refused,
          .what = fmt::format("{} (it shows {})", what, print),
          .node = target.node,
          .hint = fmt::format("compare the fingerprint with the machine's own (ssh-keygen -lf "
                              "/etc/ssh/ssh_host_*_key.pub there); if it is right, write the key "
                              "into {}",
                              target.ssh->known_hosts_file)};
}

// sshd sends its answers in small pieces and waits for our acknowledgement in between (Nagle's
// algorithm), which the kernel delays by 40 ms unless told not to; it forgets that with each read.
void acknowledge_at_once(int socket) {
  constexpr int kOn = 1;
  setsockopt(socket, IPPROTO_TCP, TCP_QUICKACK, &kOn, sizeof kOn);
}

// The system's messages for an unreachable host, which ssh passes on.
bool means_unreachable(const std::string& words) {
  return words.contains("timed out") || words.contains("No route to host") ||
         words.contains("Network is unreachable");
}

struct FreeServerKey {
  void operator()(ssh_key key) const { ssh_key_free(key); }
};
using ServerKey = std::unique_ptr<std::remove_pointer_t<ssh_key>, FreeServerKey>;

model::HostKeyState state_of(ssh_known_hosts_e known) {
  switch (known) {
    case SSH_KNOWN_HOSTS_OK:
      return model::HostKeyState::pinned;
    case SSH_KNOWN_HOSTS_CHANGED:
    case SSH_KNOWN_HOSTS_OTHER:
      return model::HostKeyState::changed;
    default:
      return model::HostKeyState::unknown;
  }
}

}  // namespace

std::string name_in_known_hosts(const std::string& host, unsigned int port) {
  constexpr unsigned int kUsualPort = 22;
  return port == kUsualPort ? host : "[" + host + "]:" + std::to_string(port);
}

FileDescriptor lines_for_stand_in(const std::string& name, const std::string& known_hosts_file) {
  FileDescriptor file(memfd_create(kStandIn, MFD_CLOEXEC));
  std::istringstream lines(read_file(known_hosts_file).value_or(""));
  std::string text;
  for (std::string line; std::getline(lines, line);)
    if (!line.starts_with('@') && is_line_of(name, line))
      text += kStandIn + line.substr(line.find(' ')) + "\n";
  // A short write is safe: a key is missing then, and the host is refused.
  (void)!write(file.get(), text.data(), text.size());
  return file;
}

std::string path_of(const FileDescriptor& file) {
  return "/proc/self/fd/" + std::to_string(file.get());
}

int repeat(ssh_session session, int again, const Deadline& deadline,
           const std::function<int()>& step) {
  while (true) {
    const int result = step();
    if (result != again || deadline.over()) return result;
    const int flags = ssh_get_poll_flags(session);
    short events = POLLIN;
    if ((flags & SSH_WRITE_PENDING) != 0) events = POLLIN | POLLOUT;
    pollfd entry{.fd = ssh_get_fd(session), .events = events, .revents = 0};
    acknowledge_at_once(entry.fd);
    poll(&entry, 1, deadline.poll_timeout());
  }
}

model::Error ssh_error(ssh_session session, const Target& target, const std::string& what) {
  return {.kind = model::ErrorKind::failed,
          .what = what + ": " + ssh_get_error(session),
          .node = target.node};
}

model::Error too_late(const Target& target, const Deadline& deadline, const std::string& what) {
  return {.kind = deadline.stopped() ? model::ErrorKind::interrupted : model::ErrorKind::no_answer,
          .what = what,
          .node = target.node};
}

void Session::Free::operator()(ssh_session session) const {
  // From 0.11 on, libssh leaves a socket open while this option names it. sshd would count it as a
  // login that never ends, and lock this host out.
  ssh_options_set(session, SSH_OPTIONS_FD, nullptr);
  // Not ssh_disconnect, which may wait for a peer that is gone. Closing the socket is enough.
  ssh_silent_disconnect(session);
  ssh_free(session);
}

Session::Session(const Target& target) : target_(target), session_(ssh_new()) {}

// We connect the socket ourselves, so host and port only select the known_hosts entry. An alias has
// no port.
bool Session::name_host() {
  constexpr unsigned int kUsualPort = 22;
  const SshEndpoint& endpoint = *target_.ssh;
  const bool has_alias = !endpoint.key_alias.empty();
  const std::string& host = has_alias ? endpoint.key_alias : endpoint.host;
  const unsigned int port = has_alias ? kUsualPort : endpoint.port;
  ssh_session session = session_.get();
  if (ssh_options_set(session, SSH_OPTIONS_HOST, host.c_str()) == SSH_OK)
    return ssh_options_set(session, SSH_OPTIONS_PORT, &port) == SSH_OK;
  stand_in_ = lines_for_stand_in(name_in_known_hosts(host, port), endpoint.known_hosts_file);
  return ssh_options_set(session, SSH_OPTIONS_HOST, kStandIn) == SSH_OK &&
         ssh_options_set(session, SSH_OPTIONS_KNOWNHOSTS, path_of(stand_in_).c_str()) == SSH_OK;
}

model::Result<void> Session::configure() {
  const SshEndpoint& endpoint = *target_.ssh;
  const bool process_config = false;
  ssh_session session = session_.get();
  int failures = 0;
  const auto set = [&](ssh_options_e option, const void* value) {
    failures += ssh_options_set(session, option, value) == SSH_OK ? 0 : 1;
  };
  set(SSH_OPTIONS_PROCESS_CONFIG, &process_config);
  if (!endpoint.user.empty()) set(SSH_OPTIONS_USER, endpoint.user.c_str());
  set(SSH_OPTIONS_KNOWNHOSTS, endpoint.known_hosts_file.c_str());
  set(SSH_OPTIONS_GLOBAL_KNOWNHOSTS, "/dev/null");
  if (!endpoint.agent.empty()) set(SSH_OPTIONS_IDENTITY_AGENT, endpoint.agent.c_str());
  if (name_host() && failures == 0) return {};
  return std::unexpected(ssh_error(session, target_, "cannot set up SSH"));
}

// connect_within does not apply to a proxy command, which needs time for its own login.
model::Result<FileDescriptor> Session::reach(const Deadline& deadline) {
  if (!target_.ssh->carrier.argv.empty()) {
    carrier_ = std::make_unique<ProxyProcess>(target_.ssh->carrier);
    return carrier_->socket();
  }
  const auto patience = target_.ssh->connect_within;
  return connect_to(*target_.ssh,
                    patience > Duration::zero() ? deadline.within(patience) : deadline);
}

// Reports the proxy command's error output if it has exited, and otherwise our own error.
model::Error Session::not_carried(model::Error error) {
  std::optional<std::string> words;
  if (error.kind == model::ErrorKind::failed) words = carrier_->last_words();
  if (words) error.what = words->empty() ? "it exited without a message" : *words;
  if (words && means_unreachable(*words)) error.kind = model::ErrorKind::no_answer;
  const SshEndpoint& endpoint = *target_.ssh;
  error.what =
      fmt::format("no connection to {} port {} through {}: {}", endpoint.host, endpoint.port,
                  endpoint.carrier.name, model::without_secret_shapes(error.what));
  error.hint = endpoint.carrier.hint;
  return error;
}

model::Result<void> Session::handshake(const Deadline& deadline) {
  auto socket = reach(deadline);
  if (!socket) {
    socket.error().node = target_.node;
    return std::unexpected(socket.error());
  }
  ssh_session session = session_.get();
  const int number = socket->release();
  ssh_options_set(session, SSH_OPTIONS_FD, &number);
  ssh_set_blocking(session, 0);
  const int result = repeat(session, SSH_AGAIN, deadline, [&] { return ssh_connect(session); });
  if (result == SSH_OK) return {};
  const auto error = result == SSH_AGAIN
                         ? too_late(target_, deadline, "sshd did not answer in time")
                         : ssh_error(session, target_, "the SSH handshake failed");
  return std::unexpected(carrier_ ? not_carried(error) : error);
}

model::Result<void> Session::check_host_key() {
  const std::string& file = target_.ssh->known_hosts_file;
  const std::string print = fingerprint(session_.get());
  switch (ssh_session_is_known_server(session_.get())) {
    case SSH_KNOWN_HOSTS_OK:
      return {};
    case SSH_KNOWN_HOSTS_CHANGED:
    case SSH_KNOWN_HOSTS_OTHER:
      return std::unexpected(
          untrusted(target_, "the host key is not the one pinned in " + file, print));
    case SSH_KNOWN_HOSTS_NOT_FOUND:
    case SSH_KNOWN_HOSTS_UNKNOWN:
      return std::unexpected(untrusted(target_, "no host key is pinned in " + file, print));
    case SSH_KNOWN_HOSTS_ERROR:
      break;
  }
  return std::unexpected(ssh_error(session_.get(), target_, "cannot check the host key"));
}

model::Result<void> Session::by_key_file(const std::string& path, const Deadline& deadline) {
  ssh_key raw = nullptr;
  if (ssh_pki_import_privkey_file(path.c_str(), "", nullptr, nullptr, &raw) != SSH_OK)
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::failed,
        .what = kUnreadableKey + path,
        .node = target_.node,
        .hint = "it must exist, belong to you and have no passphrase (or be in the SSH agent)"});
  const Key key(raw);
  ssh_session session = session_.get();
  const int result = repeat(session, SSH_AUTH_AGAIN, deadline,
                            [&] { return ssh_userauth_publickey(session, nullptr, key.get()); });
  if (result == SSH_AUTH_SUCCESS) return {};
  if (result == SSH_AUTH_AGAIN)
    return std::unexpected(too_late(target_, deadline, "sshd did not answer in time"));
  return std::unexpected(ssh_error(session, target_, "the key " + path + " is not accepted"));
}

// Key files from ssh's configuration replace the default ones. They are tried before the agent,
// whose many keys could exhaust sshd's limit on attempts.
int Session::by_keys(const Deadline& deadline) {
  const auto& files = target_.ssh->key_files;
  for (const auto& file : files)
    if (by_key_file(file, deadline)) return SSH_AUTH_SUCCESS;
  ssh_session session = session_.get();
  return repeat(session, SSH_AUTH_AGAIN, deadline, [&] {
    return files.empty() ? ssh_userauth_publickey_auto(session, nullptr, nullptr)
                         : ssh_userauth_agent(session, nullptr);
  });
}

model::Result<void> Session::authenticate(const Deadline& deadline) {
  ssh_session session = session_.get();
  const SshEndpoint& endpoint = *target_.ssh;
  const bool password = !endpoint.password.empty();
  if (!endpoint.private_key_file.empty()) {
    auto done = by_key_file(endpoint.private_key_file, deadline);
    // As with ssh, the agent may hold a key that has a passphrase.
    const auto by_agent = [&] { return ssh_userauth_agent(session, nullptr); };
    if (!done && done.error().what.starts_with(kUnreadableKey) &&
        repeat(session, SSH_AUTH_AGAIN, deadline, by_agent) == SSH_AUTH_SUCCESS)
      return {};
    if (done || !password || deadline.over()) return done;
  }
  int result = SSH_AUTH_DENIED;
  if (endpoint.private_key_file.empty()) result = by_keys(deadline);
  if (result != SSH_AUTH_SUCCESS && result != SSH_AUTH_AGAIN && password)
    result = repeat(session, SSH_AUTH_AGAIN, deadline, [&] {
      return ssh_userauth_password(session, nullptr, endpoint.password.reveal().c_str());
    });
  if (result == SSH_AUTH_SUCCESS) return {};
  if (result == SSH_AUTH_AGAIN)
    return std::unexpected(too_late(target_, deadline, "sshd did not answer in time"));
  auto error = ssh_error(session, target_, "sshd rejected the login");
  error.hint = "set an authorized key, e.g. ansible_ssh_private_key_file, or load the SSH agent";
  return std::unexpected(error);
}

model::Result<Session> Session::open(const Target& target, const Deadline& deadline) {
  Session opened(target);
  if (auto done = opened.configure(); !done) return std::unexpected(done.error());
  if (auto done = opened.handshake(deadline); !done) return std::unexpected(done.error());
  if (auto done = opened.check_host_key(); !done) return std::unexpected(done.error());
  if (auto done = opened.authenticate(deadline); !done) return std::unexpected(done.error());
  return opened;
}

model::Result<ShellResult> Session::run(const Command& command, const Deadline& deadline) {
  Channel channel(session_.get(), target_);
  return channel.run(command, deadline);
}

bool Session::is_for(const SshEndpoint& endpoint) const { return target_.ssh == endpoint; }

bool Session::is_alive() const {
  char byte = 0;
  const auto got = recv(ssh_get_fd(session_.get()), &byte, 1, MSG_PEEK | MSG_DONTWAIT);
  return ssh_is_connected(session_.get()) != 0 && (got > 0 || (got < 0 && errno == EAGAIN));
}

std::string Session::line_for_known_hosts() const {
  char* entry = nullptr;
  if (ssh_session_export_known_hosts_entry(session_.get(), &entry) != SSH_OK) return {};
  std::string line(entry);
  ssh_string_free_char(entry);
  line.erase(line.find_last_not_of("\r\n") + 1);
  if (!stand_in_.is_open()) return line;
  const SshEndpoint& endpoint = *target_.ssh;
  return (endpoint.key_alias.empty() ? name_in_known_hosts(endpoint.host, endpoint.port)
                                     : endpoint.key_alias) +
         line.substr(line.find(' '));
}

ShownKey shown_key(ssh_session session) {
  ShownKey shown{.type = "unknown", .fingerprint = "unknown"};
  ssh_key raw = nullptr;
  if (ssh_get_server_publickey(session, &raw) != SSH_OK) return shown;
  const ServerKey key(raw);
  unsigned char* hash = nullptr;
  std::size_t length = 0;
  if (ssh_get_publickey_hash(key.get(), SSH_PUBLICKEY_HASH_SHA256, &hash, &length) != 0)
    return shown;
  shown.type = ssh_key_type_to_char(ssh_key_type(key.get()));
  if (char* text = ssh_get_fingerprint_hash(SSH_PUBLICKEY_HASH_SHA256, hash, length);
      text != nullptr) {
    shown.fingerprint = text;
    ssh_string_free_char(text);
  }
  ssh_clean_pubkey_hash(&hash);
  return shown;
}

model::Result<model::HostKey> Session::scan_host_key(const Target& target,
                                                     const Deadline& deadline) {
  Session opened(target);
  if (auto done = opened.configure(); !done) return std::unexpected(done.error());
  if (auto done = opened.handshake(deadline); !done) return std::unexpected(done.error());
  ssh_session session = opened.session_.get();
  const auto known = ssh_session_is_known_server(session);
  if (known == SSH_KNOWN_HOSTS_ERROR)
    return std::unexpected(ssh_error(session, target, "cannot read the pinned host keys"));
  auto [type, fingerprint] = shown_key(session);
  return model::HostKey{.node = target.node,
                        .fingerprint = std::move(fingerprint),
                        .type = std::move(type),
                        .line = opened.line_for_known_hosts(),
                        .state = state_of(known)};
}

model::Result<std::string> Session::greeting(const Target& target, const Deadline& deadline) {
  Session opened(target);
  if (auto done = opened.configure(); !done) return std::unexpected(done.error());
  if (auto done = opened.handshake(deadline); !done) return std::unexpected(done.error());
  const char* line = ssh_get_serverbanner(opened.session_.get());
  return line == nullptr ? "" : line;
}

model::Result<bool> Session::lets_in(const Target& target, const Deadline& deadline) {
  Session opened(target);
  if (auto done = opened.configure(); !done) return std::unexpected(done.error());
  if (auto done = opened.handshake(deadline); !done) return std::unexpected(done.error());
  if (auto done = opened.check_host_key(); !done) return std::unexpected(done.error());
  const auto done = opened.authenticate(deadline);
  if (done) return true;
  if (done.error().kind == model::ErrorKind::failed) return false;
  return std::unexpected(done.error());
}

}  // namespace pgmahout::ports::ssh
