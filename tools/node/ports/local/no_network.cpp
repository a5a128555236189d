#include "node/ports/local/no_network.hpp"

#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/syscall.h>

#include <array>
#include <bit>
#include <cerrno>
#include <cstddef>
#include <cstring>
#include <thread>

namespace pgmahout::ports::local {

namespace {

// A network namespace would need rights that hardened systems deny. A filter needs none.
model::Result<void> forbid_connections() {
  constexpr unsigned kFamily =
      offsetof(seccomp_data, args) + (std::endian::native == std::endian::big ? 4 : 0);
  std::array<sock_filter, 7> rules{{
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(seccomp_data, nr)),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_connect, 3, 0),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_socket, 0, 3),
      BPF_STMT(BPF_LD | BPF_W | BPF_ABS, kFamily),
      BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, AF_UNIX, 1, 0),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENETUNREACH),
      BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
  }};
  const sock_fprog filter{.len = rules.size(), .filter = rules.data()};
  if (prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
      prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) == 0)
    return {};
  return std::unexpected(model::Error{
      .what = std::string("cannot keep a server off the network: ") + std::strerror(errno),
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
