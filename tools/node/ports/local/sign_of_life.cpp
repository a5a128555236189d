#include "node/ports/local/sign_of_life.hpp"

#include <sys/socket.h>
#include <sys/un.h>

#include <condition_variable>
#include <cstddef>
#include <cstdlib>
#include <mutex>
#include <string>

#include "ports/file_descriptor.hpp"

namespace pgmahout::ports::local {

// The protocol of sd_notify(3) is one datagram, which is not worth a library.
std::jthread give_signs_of_life() {
  const char* named = std::getenv("NOTIFY_SOCKET");
  std::string path = named == nullptr ? "" : named;
  unsetenv("NOTIFY_SOCKET");  // systemd would complain of messages from our children
  sockaddr_un address{.sun_family = AF_UNIX};
  if (path.empty() || path.size() >= sizeof address.sun_path) return {};
  if (path.front() == '@') path.front() = '\0';
  path.copy(address.sun_path, path.size());
  const auto length = static_cast<socklen_t>(offsetof(sockaddr_un, sun_path) + path.size());
  return std::jthread([address, length](const std::stop_token& stop) {
    constexpr std::string_view kAlive = "WATCHDOG=1";
    const FileDescriptor socket(::socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0));
    std::mutex mutex;
    std::condition_variable_any stopping;
    std::unique_lock lock(mutex);
    while (!stop.stop_requested()) {
      sendto(socket.get(), kAlive.data(), kAlive.size(), MSG_DONTWAIT | MSG_NOSIGNAL,
             reinterpret_cast<const sockaddr*>(&address), length);
      stopping.wait_for(lock, stop, std::chrono::seconds{1}, [] { return false; });
    }
  });
}

}  // namespace pgmahout::ports::local
