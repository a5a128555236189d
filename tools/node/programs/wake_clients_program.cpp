#include <iostream>

#include "model/exit_code.hpp"
#include "node/ports/local/tcp_connections.hpp"
#include "programs.hpp"

namespace pgmahout {

// It runs as root, and sudoers fixes its argument: the virtual IP. Each line of its input is a
// connection to that address, as "PORT CLIENT CLIENTS_PORT".
int run_wake_clients(int argc, char** argv) {
  if (argc != 2) return model::to_int(model::ExitCode::usage);
  ports::local::TcpConnection connection{.own_address = argv[1]};
  bool are_all_sent = true;
  while (std::cin >> connection.own_port >> connection.peer_address >> connection.peer_port)
    are_all_sent = ports::local::make_peer_answer(connection) && are_all_sent;
  return model::to_int(are_all_sent ? model::ExitCode::ok : model::ExitCode::failed);
}

}  // namespace pgmahout
