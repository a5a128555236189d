#include <grp.h>
#include <ifaddrs.h>
#include <netdb.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <memory>
#include <sstream>
#include <utility>

#include "model/parse.hpp"
#include "model/services.hpp"
#include "node/observe/inspect_parts.hpp"
#include "node/observe/os_release.hpp"
#include "ports/files.hpp"

namespace pgmahout::observe {

namespace {

struct HeldAddress {
  std::string device;
  std::string address;
};

// The address as text, without the %device of link-local ones.
std::string to_text(const sockaddr* address) {
  std::array<char, NI_MAXHOST> text{};
  const socklen_t size = address->sa_family == AF_INET ? sizeof(sockaddr_in) : sizeof(sockaddr_in6);
  if (getnameinfo(address, size, text.data(), text.size(), nullptr, 0, NI_NUMERICHOST) != 0)
    return {};
  const std::string whole = text.data();
  return whole.substr(0, whole.find('%'));
}

std::vector<HeldAddress> held_addresses() {
  ifaddrs* list = nullptr;
  if (getifaddrs(&list) != 0) return {};
  const std::unique_ptr<ifaddrs, decltype(&freeifaddrs)> owner(list, &freeifaddrs);
  std::vector<HeldAddress> held;
  for (const ifaddrs* entry = list; entry != nullptr; entry = entry->ifa_next) {
    if (entry->ifa_addr == nullptr) continue;
    const int family = entry->ifa_addr->sa_family;
    if (family == AF_INET || family == AF_INET6)
      held.push_back({entry->ifa_name, to_text(entry->ifa_addr)});
  }
  return held;
}

// MiB in steps of 64, as the roles count them. A new kernel or a balloon driver shifts the total by
// a few MiB, which must not change any derived parameter.
std::int64_t memory_mb() {
  const auto text = ports::read_file("/proc/meminfo");
  if (!text || !text->starts_with("MemTotal:")) return 0;
  const auto rest = model::trimmed(std::string_view(*text).substr(text->find(':') + 1));
  const auto kib = model::leading_number<std::int64_t>(rest).value_or(0);
  constexpr std::int64_t kStep = 64;
  return kib / 1024 / kStep * kStep;
}

// "type key" of every public host key. The order must match that of the roles, because files are
// rendered from this list.
std::vector<std::string> host_keys() {
  std::vector<std::string> keys;
  for (const std::string kind : {"ed25519", "ecdsa", "rsa"}) {
    const auto text = ports::read_file("/etc/ssh/ssh_host_" + kind + "_key.pub");
    std::istringstream words(text.value_or(""));
    std::string type;
    std::string key;
    if (words >> type >> key) keys.push_back(type + " " + key);
  }
  return keys;
}

// Ubuntu's releases are named by year and month, the others' by one number.
std::string os_version(const std::string& release) {
  const std::string version = os_release(release, "VERSION_ID");
  return os_release(release, "ID") == "ubuntu" ? version : version.substr(0, version.find('.'));
}

bool is_el(const std::string& release) {
  const std::string kin = os_release(release, "ID") + " " + os_release(release, "ID_LIKE");
  return kin.find("rhel") != std::string::npos || kin.find("fedora") != std::string::npos;
}

// "net.ipv4.tcp_retries2" is /proc/sys/net/ipv4/tcp_retries2. All dots are replaced, so a name
// cannot escape that folder with "..".
std::string place_of(std::string name) {
  std::ranges::replace(name, '.', '/');
  return "/proc/sys/" + name;
}

// The kernel separates several values by tabs, while settings use spaces.
std::string in_one_line(const std::string& text) {
  std::istringstream words(text);
  std::string line;
  for (std::string word; words >> word;) line += (line.empty() ? "" : " ") + word;
  return line;
}

constexpr std::string_view kSuffix = ".service";

std::string value_of(const std::string& line) { return line.substr(line.find('=') + 1); }

std::string without_suffix(std::string name) {
  if (name.ends_with(kSuffix)) name.resize(name.size() - kSuffix.size());
  return name;
}

}  // namespace

std::vector<std::string> inspect_addresses() {
  std::vector<std::string> addresses;
  for (HeldAddress& held : held_addresses()) addresses.push_back(std::move(held.address));
  return addresses;
}

model::Facts inspect_facts(const std::string& address) {
  const std::string release = ports::read_file("/etc/os-release").value_or("");
  model::Facts facts{.os_family = is_el(release) ? model::OsFamily::el : model::OsFamily::debian,
                     .os_version = os_version(release),
                     .memory_mb = memory_mb(),
                     .interface = "",
                     .ssh_host_keys = host_keys()};
  for (const HeldAddress& held : held_addresses())
    if (held.address == address) facts.interface = held.device;
  return facts;
}

std::map<std::string, std::string> inspect_kernel(const std::vector<std::string>& names) {
  std::map<std::string, std::string> values;
  for (const std::string& name : names)
    if (const auto text = ports::read_file(place_of(name))) values[name] = in_one_line(*text);
  return values;
}

std::vector<std::int64_t> inspect_groups() {
  std::vector<gid_t> held(static_cast<std::size_t>(std::max(0, getgroups(0, nullptr))));
  const int count = getgroups(static_cast<int>(held.size()), held.data());
  held.resize(static_cast<std::size_t>(std::max(0, count)));
  std::vector<std::int64_t> groups{getegid()};
  groups.append_range(held);
  return groups;
}

std::vector<model::UnitState> parse_units(const std::string& output) {
  std::vector<model::UnitState> units;
  std::istringstream lines(output);
  bool between = true;  // an empty line stands between two units
  for (std::string line; std::getline(lines, line);) {
    if (std::exchange(between, line.empty()) && !line.empty()) units.emplace_back();
    if (line.starts_with("Id=")) units.back().name = without_suffix(value_of(line));
    if (line.starts_with("ActiveState=")) units.back().active = value_of(line);
    if (line.starts_with("UnitFileState=")) units.back().enabled = value_of(line);
    if (line.starts_with("ExecStartPre=")) units.back().before_start += value_of(line) + "\n";
  }
  return units;
}

std::vector<model::UnitState> inspect_units(const model::Layout& layout, Units units,
                                            ports::Shell& shell, const ports::Deadline& deadline) {
  ports::Command command{.argv = {layout.systemctl_command, "show",
                                  "--property=Id,ActiveState,UnitFileState,ExecStartPre", "--"}};
  for (const auto& service :
       units == Units::all ? model::all_units(layout) : model::failover_units(layout))
    command.argv.push_back(service + ".service");
  const auto shown = shell.run({}, command, deadline);
  return shown ? parse_units(shown->output) : std::vector<model::UnitState>{};
}

// The playbooks create and remove the rules file, so it exists only if the ports should be closed.
std::optional<bool> inspect_internal_ports(const model::Layout& layout, ports::Shell& shell,
                                           const ports::Deadline& deadline) {
  if (!ports::read_file(layout.internal_ports)) return std::nullopt;
  ports::Command command{.argv = model::show_internal_rules(), .environment = {{"LC_ALL", "C"}}};
  command.argv.insert(command.argv.begin(), {"sudo", "-n"});
  const auto shown = shell.run({}, command, deadline);
  if (!shown) return std::nullopt;
  if (shown->exit_status == 0) return true;
  // Any other error comes from a sudo that does not allow the command yet.
  if (shown->errors.contains("No such file or directory")) return false;
  return std::nullopt;
}

}  // namespace pgmahout::observe
