// Asks a stand-in for the watchdog, over a socket like its own.
#include "node/ports/local/watchdog_socket.hpp"

#include <arpa/inet.h>
#include <doctest/doctest.h>
#include <sys/socket.h>
#include <sys/un.h>

#include <array>
#include <cstring>
#include <thread>

#include "ports/file_descriptor.hpp"
#include "temporary_directory.hpp"

using namespace pgmahout;
using ports::Duration;
using ports::local::parse_nodes;
using test::TemporaryDirectory;

namespace {

// The answer of Pgpool-II 4.3.5, without the fields that we do not read.
constexpr const char* kNodes =
    R"({"RemoteNodeCount":1,"QuorumStatus":1,"AliveNodeCount":1,"Escalated":1,)"
    R"("LeaderNodeName":"10.0.0.1:9999 Linux p1","LeaderHostName":"10.0.0.1","NodeCount":2,)"
    R"("WatchdogNodes": [{"ID":0,"MembershipString":"MEMBER","HostName":"10.0.0.1",)"
    R"("StateName":"LEADER"},{"ID":1,"MembershipString":"MEMBER","HostName":"10.0.0.2",)"
    R"("StateName":"STANDBY"}]})";

std::string packet(char kind, const std::string& body) {
  const std::uint32_t length = htonl(static_cast<std::uint32_t>(body.size()));
  std::string bytes(1 + sizeof length, kind);
  std::memcpy(&bytes[1], &length, sizeof length);
  return bytes + body;
}

// Accepts one connection, reads one request, and answers in two parts.
class Listener {
 public:
  explicit Listener(std::string answer) : answer_(std::move(answer)) {
    const std::string path = directory_.path() / ".s.PGPOOLWD_CMD.9000";
    sockaddr_un address{.sun_family = AF_UNIX, .sun_path = {}};
    path.copy(static_cast<char*>(address.sun_path), path.size());
    REQUIRE(bind(socket_.get(), reinterpret_cast<sockaddr*>(&address), sizeof address) == 0);
    REQUIRE(listen(socket_.get(), 1) == 0);
    thread_ = std::jthread([this] { serve(); });
  }

  model::Result<model::WatchdogState> ask(Duration patience = Duration{5000}) {
    ports::SystemClock clock;
    ports::local::WatchdogSocket watchdog(directory_.path(), 9000, model::Secret("the key"));
    return watchdog.state({clock, patience});
  }
  std::string heard() {
    thread_.join();
    return heard_;
  }

 private:
  void serve() {
    const ports::FileDescriptor client(accept(socket_.get(), nullptr, nullptr));
    std::array<char, 1000> part{};
    heard_.assign(part.data(),
                  static_cast<std::size_t>(recv(client.get(), part.data(), part.size(), 0)));
    const auto half = answer_.size() / 2;
    (void)send(client.get(), answer_.data(), half, MSG_NOSIGNAL);
    std::this_thread::sleep_for(Duration{20});
    (void)send(client.get(), &answer_[half], answer_.size() - half, MSG_NOSIGNAL);
    // Until the client has disconnected or timed out.
    (void)recv(client.get(), part.data(), part.size(), 0);
  }

  TemporaryDirectory directory_;
  ports::FileDescriptor socket_{::socket(AF_UNIX, SOCK_STREAM, 0)};
  std::string answer_;
  std::string heard_;
  std::jthread thread_;
};

}  // namespace

TEST_CASE("the watchdog is queried with its key, and reports the leader") {
  Listener listener(packet('7', std::string(kNodes) + '\0'));
  const auto state = listener.ask();
  REQUIRE(state);
  CHECK(state->quorum == "QUORUM EXIST");
  CHECK(state->escalated);
  CHECK(state->leader_host == "10.0.0.1");
  REQUIRE(state->members.size() == 2);
  CHECK(state->members[1].host == "10.0.0.2");
  CHECK(state->members[1].status == "STANDBY");
  CHECK(state->members[1].membership == "MEMBER");
  CHECK(listener.heard() == packet('3', R"({"IPCAuthKey":"the key","NodeID":-1})"));
}

TEST_CASE("a watchdog that refuses, is silent or is missing gives a distinct error") {
  Listener refusing(packet('6', R"({"MESSAGE":"no"})"));
  CHECK(refusing.ask().error().what.contains("it rejects the request or its key"));
  Listener silent("");
  CHECK(silent.ask(Duration{50}).error().kind == model::ErrorKind::no_answer);
  Listener garbled(packet('7', "not what it says"));
  CHECK(garbled.ask().error().kind == model::ErrorKind::failed);
  ports::SystemClock clock;
  ports::local::WatchdogSocket nobody("/nonexistent", 9000, model::Secret("k"));
  CHECK(nobody.state({clock, Duration{1000}}).error().kind == model::ErrorKind::failed);
}

TEST_CASE("quorum and leader are read as every release writes them") {
  const auto of = [](const std::string& quorum, const std::string& leader) {
    return parse_nodes(R"({"QuorumStatus":)" + quorum + R"(,"Escalated":0,")" + leader +
                       R"(HostName":"Not Set","WatchdogNodes":[]})");
  };
  CHECK(of("0", "Leader")->quorum == "QUORUM IS ON THE EDGE");
  CHECK(of("-1", "Leader")->quorum == "QUORUM ABSENT");
  CHECK(of("-2", "Master")->quorum == "NO LEADER NODE");
  CHECK(of("-2", "Master")->leader_host == "Not Set");
  CHECK_FALSE(of("1", "Nobody"));
}
