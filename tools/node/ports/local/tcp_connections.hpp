#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace pgmahout::ports::local {

struct TcpConnection {
  std::string own_address;  ///< IPv4 in its usual form, also on a socket for both families
  std::uint16_t own_port = 0;
  std::string peer_address;
  std::uint16_t peer_port = 0;
};

/// The established connections of this host.
[[nodiscard]] std::vector<TcpConnection> tcp_connections();

/// Sends the peer an empty segment of that connection, which needs root. A peer that still has the
/// connection answers it, and this host's kernel resets a connection that it does not know.
/// Returns false if the segment could not be sent.
[[nodiscard]] bool make_peer_answer(const TcpConnection& connection);

}  // namespace pgmahout::ports::local
