#include "controller/observe/host_system.hpp"

#include <array>
#include <string_view>

#include "controller/observe/embedded_scripts.hpp"

namespace pgmahout::observe {

namespace {

struct GreetingSign {
  std::string_view openssh;
  std::string_view vendor;
  std::string_view system;
};

// The first that fits counts. Debian marks its updates and backports with the release. Otherwise a
// release keeps the OpenSSH that it came with.
constexpr auto kGreetingSigns = std::to_array<GreetingSign>({
    {"", "+deb11", "debian11"},
    {"", "+deb12", "debian12"},
    {"", "~bpo12", "debian12"},
    {"", "+deb13", "debian13"},
    {"", "~bpo13", "debian13"},
    {"OpenSSH_9.2p", " Debian-", "debian12"},
    {"OpenSSH_10.0p", " Debian-", "debian13"},
    {"OpenSSH_10.", " Debian-", "debian14"},
    {"OpenSSH_8.9p", " Ubuntu-", "ubuntu22"},
    {"OpenSSH_9.6p", " Ubuntu-", "ubuntu24"},
    {"OpenSSH_10.2p", " Ubuntu-", "ubuntu26"},
});

}  // namespace

std::string system_in_greeting(const std::string& greeting) {
  for (const auto& sign : kGreetingSigns)
    if (greeting.contains(sign.openssh) && greeting.contains(sign.vendor))
      return std::string(sign.system);
  return {};
}

ports::Command host_question() {
  return {.argv = {"sh", "-s"}, .input = std::string(scripts::describe_host())};
}

}  // namespace pgmahout::observe
