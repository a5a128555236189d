// A client of the read port cannot write, even if that port leads to the primary, or its standby
// is promoted.
#include <arpa/inet.h>
#include <sys/socket.h>

#include <array>
#include <string_view>

#include "model/commit_guard_names.hpp"
#include "server_symbols.hpp"

// NOLINTBEGIN(cppcoreguidelines-*)
namespace pgmahout::preload {

namespace {

constexpr int kReadOnlyTransaction = 2 + (5 << 6) + (6 << 24);  // 25006

bool is_reader = false;

bool has_come_through_read_port() {
  sockaddr_in own{};
  socklen_t size = sizeof own;
  std::array<char, INET_ADDRSTRLEN> address{};
  return MyProcPort != nullptr &&
         getsockname(*MyProcPort, reinterpret_cast<sockaddr*>(&own), &size) == 0 &&
         own.sin_family == AF_INET &&
         inet_ntop(AF_INET, &own.sin_addr, address.data(), address.size()) != nullptr &&
         std::string_view(address.data()).starts_with(model::commit_guard::kReadersAddresses);
}

}  // namespace

void set_up_reader() {
  is_reader = has_come_through_read_port();
  if (is_reader) SetConfigOption("default_transaction_read_only", "on", kOfReload, kAboveAll);
}

// The client can override that default.
void refuse_readers_writes() {
  if (is_reader)
    raise_error(kReadOnlyTransaction, "cannot commit a change through the read port",
                "Connect to the port for writes.");
}

}  // namespace pgmahout::preload
// NOLINTEND(cppcoreguidelines-*)
