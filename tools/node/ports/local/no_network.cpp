#include "node/ports/local/no_network.hpp"

#include <seccomp.h>
#include <sys/socket.h>

#include <cerrno>
#include <cstring>
#include <memory>
#include <thread>

namespace pgmahout::ports::local {

namespace {

// A network namespace would need rights that hardened systems deny. A filter needs none.
model::Result<void> forbid_connections() {
  const std::unique_ptr<void, decltype(&seccomp_release)> filter(seccomp_init(SCMP_ACT_ALLOW),
                                                                 seccomp_release);
  constexpr auto kRefuse = SCMP_ACT_ERRNO(ENETUNREACH);
  const scmp_arg_cmp is_not_local{.arg = 0, .op = SCMP_CMP_NE, .datum_a = AF_UNIX};
  int code = seccomp_rule_add_array(filter.get(), kRefuse, SCMP_SYS(connect), 0, nullptr);
  if (code == 0)
    code = seccomp_rule_add_array(filter.get(), kRefuse, SCMP_SYS(socket), 1, &is_not_local);
  if (code == 0) code = seccomp_load(filter.get());
  if (code == 0) return {};
  return std::unexpected(model::Error{
      .what = std::string("cannot keep a server off the network: ") + std::strerror(-code),
      .hint = "the kernel must allow seccomp filters"});
}

}  // namespace

model::Result<void> without_network(const std::function<model::Result<void>()>& start) {
  model::Result<void> done;
  std::thread([&] {
    done = forbid_connections();
    if (done) done = start();
  }).join();
  return done;
}

}  // namespace pgmahout::ports::local
