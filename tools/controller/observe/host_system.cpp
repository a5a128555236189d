#include "controller/observe/host_system.hpp"

#include <array>
#include <sstream>
#include <string_view>

#include "controller/model/platforms.hpp"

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

// Debian testing has no VERSION_ID.
ports::Command system_question() {
  return {.argv = {"sh", "-c",
                   ". /etc/os-release; [ \"$VERSION_CODENAME\" != forky ] || VERSION_ID=14; "
                   "echo \"system $ID $VERSION_ID\""}};
}

std::string read_system(const std::string& answer) {
  // A login script may have printed something before.
  const auto begin = answer.rfind("system ");
  if (begin == std::string::npos) return {};
  std::istringstream words(answer.substr(begin));
  std::string mark;
  std::string os_id;
  std::string os_version;
  words >> mark >> os_id >> os_version;
  return model::system_id(os_id, os_version);
}

}  // namespace pgmahout::observe
