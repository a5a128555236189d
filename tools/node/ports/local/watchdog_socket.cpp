#include "node/ports/local/watchdog_socket.hpp"

#include <arpa/inet.h>
#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <nlohmann/json.hpp>
#include <optional>

#include "ports/file_descriptor.hpp"

namespace pgmahout::ports::local {

namespace {

// wd_ipc_defines.h and wd_lifecheck.h of Pgpool-II, the same in every release.
constexpr char kNodeStatusChange = '2';
constexpr char kNodesList = '3';
constexpr char kGood = '7';
constexpr int kDead = 1;
constexpr int kAlive = 2;
constexpr int kAllNodes = -1;

constexpr std::size_t kHead = 1 + sizeof(std::uint32_t);
// A cluster of a hundred nodes needs a third of this.
constexpr std::size_t kLongestAnswer = 100'000;

model::Error not_heard(model::ErrorKind kind, const std::string& why) {
  return {.kind = kind,
          .what = "cannot talk to the watchdog of this node: " + why,
          .hint = "is Pgpool-II running here?"};
}

model::Result<FileDescriptor> connect_to(const std::string& path) {
  sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
  if (path.size() >= sizeof address.sun_path)
    return std::unexpected(not_heard(model::ErrorKind::failed, "the path is too long: " + path));
  path.copy(static_cast<char*>(address.sun_path), path.size());
  FileDescriptor socket(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-reinterpret-cast): what connect(2) asks for
  const auto* generic = reinterpret_cast<const sockaddr*>(&address);
  if (connect(socket.get(), generic, sizeof address) == 0) return socket;
  const bool busy = errno == EAGAIN;
  return std::unexpected(not_heard(busy ? model::ErrorKind::no_answer : model::ErrorKind::failed,
                                   path + ": " + std::strerror(errno)));
}

std::string packet(char command, const nlohmann::json& content) {
  const auto body = content.dump();
  const std::uint32_t length = htonl(static_cast<std::uint32_t>(body.size()));
  std::string bytes(1, command);
  bytes.resize(kHead);
  std::memcpy(&bytes[1], &length, sizeof length);
  return bytes + body;
}

model::Result<FileDescriptor> send_packet(const std::string& path, const std::string& bytes) {
  auto socket = connect_to(path);
  if (!socket) return socket;
  const auto sent = send(socket->get(), bytes.data(), bytes.size(), MSG_NOSIGNAL);
  if (sent == static_cast<ssize_t>(bytes.size())) return socket;
  return std::unexpected(not_heard(model::ErrorKind::failed, std::strerror(errno)));
}

// Returns what the watchdog sends next; empty when it has closed.
model::Result<std::string> receive(const FileDescriptor& socket, const Deadline& deadline) {
  while (!deadline.over()) {
    pollfd entry{.fd = socket.get(), .events = POLLIN, .revents = 0};
    if (poll(&entry, 1, deadline.poll_timeout()) <= 0) continue;
    std::array<char, 4096> part{};
    const auto got = recv(socket.get(), part.data(), part.size(), 0);
    return std::string(part.data(), static_cast<std::size_t>(std::max<ssize_t>(got, 0)));
  }
  return std::unexpected(not_heard(model::ErrorKind::no_answer, "it does not answer"));
}

// The total length of the answer, once its header has arrived.
std::optional<std::size_t> whole_length(const std::string& answer) {
  if (answer.size() < kHead) return std::nullopt;
  std::uint32_t length = 0;
  std::memcpy(&length, &answer[1], sizeof length);
  return kHead + ntohl(length);
}

model::Result<std::string> receive_all(const FileDescriptor& socket, const Deadline& deadline) {
  std::string answer;
  while (answer.size() < whole_length(answer).value_or(kHead)) {
    const auto part = receive(socket, deadline);
    if (!part) return part;
    if (part->empty() || answer.size() > kLongestAnswer)
      return std::unexpected(
          not_heard(model::ErrorKind::failed, "its answer is incomplete or too long"));
    answer += *part;
  }
  if (answer.front() != kGood)
    return std::unexpected(
        not_heard(model::ErrorKind::failed, "it rejects the request or its key"));
  // The JSON is NUL-terminated.
  return answer.substr(kHead, answer.find('\0', kHead) - kHead);
}

// The wording of pcp_watchdog_info.
std::string quorum_by(int number) {
  if (number == 1) return "QUORUM EXIST";
  if (number == 0) return "QUORUM IS ON THE EDGE";
  return number == -1 ? "QUORUM ABSENT" : "NO LEADER NODE";
}

}  // namespace

// Up to 4.1 the leader is called master.
model::Result<model::WatchdogState> parse_nodes(std::string_view json) {
  const auto document = nlohmann::json::parse(json, nullptr, false);
  try {
    const auto leader = document.contains("LeaderHostName") ? "LeaderHostName" : "MasterHostName";
    model::WatchdogState state{.quorum = quorum_by(document.at("QuorumStatus")),
                               .escalated = document.at("Escalated") != 0,
                               .leader_host = document.at(leader),
                               .members = {}};
    for (const auto& node : document.at("WatchdogNodes"))
      state.members.push_back({.host = node.at("HostName"),
                               .status = node.at("StateName"),
                               .membership = node.value("MembershipString", "")});
    return state;
  } catch (const nlohmann::json::exception& error) {
    return std::unexpected(not_heard(model::ErrorKind::failed, error.what()));
  }
}

// The watchdog closes the connection to accept a report, and answers only to reject it.
model::Result<void> WatchdogSocket::report(const LifeReport& report, const Deadline& deadline) {
  const auto socket =
      send_packet(path_, packet(kNodeStatusChange, {{"IPCAuthKey", key_.reveal()},
                                                    {"NodeID", report.node},
                                                    {"NodeStatus", report.alive ? kAlive : kDead},
                                                    {"Message", report.message}}));
  if (!socket) return std::unexpected(socket.error());
  const auto answer = receive(*socket, deadline);
  if (!answer) return std::unexpected(answer.error());
  if (answer->empty()) return {};
  return std::unexpected(not_heard(model::ErrorKind::failed, "it rejects the request or its key"));
}

model::Result<model::WatchdogState> WatchdogSocket::state(const Deadline& deadline) {
  const auto socket = send_packet(
      path_, packet(kNodesList, {{"IPCAuthKey", key_.reveal()}, {"NodeID", kAllNodes}}));
  if (!socket) return std::unexpected(socket.error());
  const auto answer = receive_all(*socket, deadline);
  if (!answer) return std::unexpected(answer.error());
  return parse_nodes(*answer);
}

}  // namespace pgmahout::ports::local
