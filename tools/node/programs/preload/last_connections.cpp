// A role that leaks connections cannot take the last ones. They stay for the roles that hold few:
// the other applications, the administrator's own, and those of PgBouncer, Pgpool-II and the
// probes.
#include <sys/socket.h>

#include <algorithm>
#include <string_view>

#include "model/commit_guard_names.hpp"
#include "server_symbols.hpp"

// NOLINTBEGIN(readability-identifier-naming,cppcoreguidelines-*)
extern "C" {
extern int MaxConnections;
bool HaveNFreeProcs(int wanted, int* found);  // before 16 without the second argument
int CountUserBackends(unsigned role);
unsigned GetAuthenticatedUserId();
}

namespace pgmahout::preload {

namespace {

constexpr int kTooManyConnections = 5 + (3 << 6) + (3 << 12);  // 53300

bool is_local_superuser() {
  sockaddr_storage own{};
  socklen_t size = sizeof own;
  return std::string_view(setting("is_superuser")) == "on" &&
         getsockname(*MyProcPort, reinterpret_cast<sockaddr*>(&own), &size) == 0 &&
         own.ss_family == AF_UNIX;
}

}  // namespace

void keep_last_connections() {
  const int kept = std::min(10, MaxConnections / 10);
  const int reserved = number_in(setting("superuser_reserved_connections")) +
                       number_in(setting("reserved_connections"));
  int found = 0;
  if (HaveNFreeProcs(reserved + kept, &found) ||
      CountUserBackends(GetAuthenticatedUserId()) <= std::max(kept, 2) ||
      std::string_view(setting("session_authorization")) == model::commit_guard::kRoleOfNodes ||
      is_local_superuser())
    return;
  raise_error(kTooManyConnections,
              "remaining connection slots are reserved for roles that hold few connections",
              "Close connections of this role. pgmahout status counts them.");
}

}  // namespace pgmahout::preload
// NOLINTEND(readability-identifier-naming,cppcoreguidelines-*)
