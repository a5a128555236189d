#include "health_port.hpp"

#include <netdb.h>

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include "node/act/entrance/stranded_clients.hpp"
#include "node/act/guard/health_answer.hpp"
#include "node/act/records/port_notes.hpp"
#include "settings/address.hpp"
#include "settings/parameter_value.hpp"

namespace pgmahout {

namespace {

constexpr unsigned kSecondsOfSilence = 5;
constexpr unsigned kConnections = 200;
constexpr double kMostBytes = 0x1p60;
constexpr double kLongestWaitMs = 1000;

constexpr std::array<std::string_view, 3> kMethods{"GET", "HEAD", "OPTIONS"};

// The lag limit in bytes, as in "?lag=10MB". Without the parameter there is no limit.
std::int64_t most_behind(MHD_Connection* connection) {
  const char* lag = MHD_lookup_connection_value(connection, MHD_GET_ARGUMENT_KIND, "lag");
  const auto bytes = lag == nullptr
                         ? std::nullopt
                         : settings::read_number(settings::real("B", 0, kMostBytes), lag);
  return static_cast<std::int64_t>(std::min(bytes.value_or(kMostBytes), kMostBytes));
}

// How long a "no" may be held back in case it turns into a "yes", as in "?wait=200ms".
ports::Duration longest_wait(MHD_Connection* connection) {
  const char* wait = MHD_lookup_connection_value(connection, MHD_GET_ARGUMENT_KIND, "wait");
  const auto milliseconds =
      wait == nullptr ? std::nullopt
                      : settings::read_number(settings::real("ms", 0, kLongestWaitMs), wait);
  return ports::Duration{
      static_cast<std::int64_t>(std::clamp(milliseconds.value_or(0), 0.0, kLongestWaitMs))};
}

bool is_from_node(const model::Cluster& cluster, MHD_Connection* connection) {
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-vararg): the library has no other way
  const auto* client = MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CLIENT_ADDRESS);
  std::array<char, NI_MAXHOST> printed{};
  // NOLINTNEXTLINE(cppcoreguidelines-pro-type-union-access)
  if (client == nullptr || getnameinfo(client->client_addr, sizeof(sockaddr_in6), printed.data(),
                                       printed.size(), nullptr, 0, NI_NUMERICHOST) != 0)
    return false;
  const auto address = settings::parse_address(printed.data());
  return address && std::ranges::any_of(cluster.nodes, [&](const model::Node& node) {
           return settings::parse_address(node.address) == address;
         });
}

unsigned status_of(decide::Offer offer) {
  switch (offer) {
    case decide::Offer::yes:
      return MHD_HTTP_OK;
    case decide::Offer::no:
      return MHD_HTTP_NOT_FOUND;
    case decide::Offer::unknown:
      break;
  }
  return MHD_HTTP_SERVICE_UNAVAILABLE;
}

}  // namespace

void HealthPort::poll() {
  if (daemon_) return;
  const auto address = settings::parse_address(context_.self.address);
  const unsigned families = address && address->v6 ? MHD_USE_DUAL_STACK : MHD_NO_FLAG;
  const std::uint16_t port = context_.cluster.proxy.health_port;
  // Each connection gets a thread, so that a held-back answer delays no other check.
  const unsigned threads = MHD_USE_AUTO_INTERNAL_THREAD | MHD_USE_THREAD_PER_CONNECTION;
  daemon_.reset(MHD_start_daemon(threads | families, port, nullptr, nullptr, answer, this,
                                 MHD_OPTION_CONNECTION_TIMEOUT, kSecondsOfSilence,
                                 MHD_OPTION_CONNECTION_LIMIT, kConnections, MHD_OPTION_END));
  if (!daemon_ && !was_logged_)
    context_.log.error(
        "cannot open port {}, so HAProxy must ask the other guards: another program uses it "
        "(ss -ltnp); set pgmahout_health_port to a free port",
        port);
  was_logged_ = !daemon_;
}

// libmicrohttpd calls this once for the request's headers and again when the request is complete.
// The library dictates the parameters. NOLINTNEXTLINE(readability-function-size)
MHD_Result HealthPort::answer(void* self, MHD_Connection* connection, const char* path,
                              const char* method, const char* /*version*/, const char* /*upload*/,
                              std::size_t* upload_size, void** state) {
  static char seen;
  if (*state == nullptr) {
    *state = &seen;
    return MHD_YES;
  }
  *upload_size = 0;
  const bool asks = std::ranges::contains(kMethods, std::string_view(method));
  const auto& port = *static_cast<HealthPort*>(self);
  std::string body = asks && std::string_view(path) == act::kDoorPath ? port.doors_.own_text() : "";
  unsigned status = asks ? MHD_HTTP_OK : MHD_HTTP_METHOD_NOT_ALLOWED;
  if (asks && std::string_view(path) == "/route") {
    const bool turns_away = act::noted_door(port.context_).turns_away;
    status = turns_away ? MHD_HTTP_SERVICE_UNAVAILABLE : MHD_HTTP_OK;
    body = turns_away ? "no commits" : "open";
  }
  if (asks && std::string_view(path) == act::kClientsPath) {
    const auto clients = is_from_node(port.context_.cluster, connection)
                             ? act::clients_of_vip(port.context_)
                             : std::nullopt;
    status = clients ? MHD_HTTP_OK : MHD_HTTP_NOT_FOUND;
    body = clients.value_or("");
  } else if (asks && body.empty()) {
    status = port.status_of(connection, path);
  }
  MHD_Response* response =
      MHD_create_response_from_buffer(body.size(), body.data(), MHD_RESPMEM_MUST_COPY);
  const auto queued = MHD_queue_response(connection, status, response);
  MHD_destroy_response(response);
  return queued;
}

unsigned HealthPort::status_of(MHD_Connection* connection, const char* path) const {
  if (std::string_view(path) == "/stand-in") {
    const char* node = MHD_lookup_connection_value(connection, MHD_GET_ARGUMENT_KIND, "node");
    const auto offer = act::answer_for_other(asking_, node == nullptr ? "" : node);
    return offer ? pgmahout::status_of(*offer) : MHD_HTTP_BAD_REQUEST;
  }
  const auto ask = [&] {
    return act::answer_health_check(context_, last_observation_, path, most_behind(connection));
  };
  auto offer = ask();
  if (offer == decide::Offer::no) {
    last_observation_.await_acceptance(longest_wait(connection));
    offer = ask();
  }
  return offer ? pgmahout::status_of(*offer) : MHD_HTTP_BAD_REQUEST;
}

}  // namespace pgmahout
