#include "node/ports/local/tcp_connections.hpp"

#include <arpa/inet.h>
#include <netdb.h>
#include <sys/socket.h>

#include <array>
#include <fstream>
#include <memory>
#include <span>
#include <sstream>

#include "model/parse.hpp"
#include "ports/file_descriptor.hpp"

namespace pgmahout::ports::local {

namespace {

// /proc/net/tcp has "0100007F:1538": words of the address as they lie in memory, and the port.
std::pair<std::string, std::uint16_t> end_of_connection(const std::string& text) {
  constexpr std::size_t kDigits = 8;
  const auto colon = text.find(':');
  std::array<std::uint32_t, 4> words{};
  for (std::size_t at = 0; at < words.size() && (at + 1) * kDigits <= colon; ++at)
    words.at(at) =
        model::parse_number<std::uint32_t>(text.substr(at * kDigits, kDigits), 16).value_or(0);
  std::array<char, INET6_ADDRSTRLEN> printed{};
  inet_ntop(colon == kDigits ? AF_INET : AF_INET6, words.data(), printed.data(), printed.size());
  std::string address = printed.data();
  if (address.contains('.')) address.erase(0, address.rfind(':') + 1);
  return {address, model::parse_number<std::uint16_t>(text.substr(colon + 1), 16).value_or(0)};
}

using NumericHost = std::unique_ptr<addrinfo, decltype(&freeaddrinfo)>;

NumericHost numeric_host(const std::string& address) {
  const addrinfo hints{.ai_flags = AI_NUMERICHOST};
  addrinfo* found = nullptr;
  return {getaddrinfo(address.c_str(), nullptr, &hints, &found) == 0 ? found : nullptr,
          freeaddrinfo};
}

// The checksum covers the two addresses, the protocol and the length too (RFC 9293).
std::uint16_t checksum_of(const TcpConnection& connection, int family,
                          std::span<const std::uint16_t> segment) {
  std::uint32_t sum = htons(IPPROTO_TCP) + htons(static_cast<std::uint16_t>(segment.size_bytes()));
  for (const auto* address : {&connection.own_address, &connection.peer_address}) {
    std::array<std::uint16_t, 8> words{};
    inet_pton(family, address->c_str(), words.data());
    for (const auto word : words) sum += word;
  }
  for (const auto word : segment) sum += word;
  while (sum > 0xFFFFU) sum = (sum & 0xFFFFU) + (sum >> 16U);
  return static_cast<std::uint16_t>(~sum);
}

}  // namespace

std::vector<TcpConnection> tcp_connections() {
  std::vector<TcpConnection> found;
  for (const char* table : {"/proc/net/tcp", "/proc/net/tcp6"}) {
    std::ifstream lines(table);
    for (std::string line; std::getline(lines, line);) {
      std::array<std::string, 4> cells;  // number, own end, peer's end, state
      std::istringstream(line) >> cells[0] >> cells[1] >> cells[2] >> cells[3];
      if (cells[3] != "01") continue;
      auto& connection = found.emplace_back();
      std::tie(connection.own_address, connection.own_port) = end_of_connection(cells[1]);
      std::tie(connection.peer_address, connection.peer_port) = end_of_connection(cells[2]);
    }
  }
  return found;
}

// Its sequence number lies outside the peer's window, which the peer must answer.
bool make_peer_answer(const TcpConnection& connection) {
  constexpr std::uint16_t kBareAcknowledgement = 0x5010;
  constexpr std::uint16_t kWindow = 1024;
  const auto own = numeric_host(connection.own_address);
  const auto peer = numeric_host(connection.peer_address);
  if (!own || !peer) return false;
  std::array<std::uint16_t, 10> segment{htons(connection.own_port),
                                        htons(connection.peer_port),
                                        0,
                                        0,
                                        0,
                                        0,
                                        htons(kBareAcknowledgement),
                                        htons(kWindow)};
  segment[8] = checksum_of(connection, own->ai_family, segment);
  const FileDescriptor raw(socket(own->ai_family, SOCK_RAW | SOCK_CLOEXEC, IPPROTO_TCP));
  return raw.is_open() && bind(raw.get(), own->ai_addr, own->ai_addrlen) == 0 &&
         sendto(raw.get(), segment.data(), sizeof segment, MSG_DONTWAIT, peer->ai_addr,
                peer->ai_addrlen) > 0;
}

}  // namespace pgmahout::ports::local
