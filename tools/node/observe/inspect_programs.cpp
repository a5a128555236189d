#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <ctime>
#include <iterator>
#include <sstream>

#include "model/parse.hpp"
#include "model/services.hpp"
#include "node/observe/inspect_parts.hpp"
#include "ports/files.hpp"

// Which releases a node has installed, and whether its processes run them.

namespace pgmahout::observe {

namespace {

constexpr std::array kHelperPackages{"pgbouncer", "haproxy", "patroni", "etcd-server",
                                     "pgbackrest"};

std::vector<std::string> words_in(const std::string& text) {
  std::istringstream words(text);
  return {std::istream_iterator<std::string>(words), {}};
}

std::string of_process(const std::string& pid, const std::string& file) {
  return ports::read_file(fmt::format("/proc/{}/{}", pid, file)).value_or("");
}

// The name of a process may have blanks and brackets, so its fields are counted from the last one.
std::optional<double> seconds_since_start(const std::string& pid) {
  constexpr std::size_t kStartField = 19;
  const std::string line = of_process(pid, "stat");
  const auto fields = words_in(line.substr(line.rfind(')') + 1));
  timespec up{};
  if (fields.size() <= kStartField || clock_gettime(CLOCK_BOOTTIME, &up) != 0) return std::nullopt;
  const auto ticks = model::leading_number<std::int64_t>(fields[kStartField]).value_or(0);
  return static_cast<double>(up.tv_sec) + static_cast<double>(up.tv_nsec) / 1e9 -
         static_cast<double>(ticks) / static_cast<double>(sysconf(_SC_CLK_TCK));
}

std::string program_of(const std::string& pid) {
  std::string line = of_process(pid, "cmdline");
  std::ranges::replace(line, '\0', ' ');
  const auto words = words_in(line);
  if (words.empty()) return "";
  return words[0].contains("/python") && words.size() > 1 ? words[1] : words[0];
}

// Only root may see which file another user's process runs. So this compares times, by whole
// seconds: a service may be restarted right after its installation.
bool is_older_than(const std::string& pid, const std::string& program) {
  struct stat file{};
  const auto age = seconds_since_start(pid);
  return age && program.starts_with('/') && stat(program.c_str(), &file) == 0 &&
         *age > static_cast<double>(std::time(nullptr) - file.st_ctim.tv_sec + 1);
}

}  // namespace

std::vector<std::string> parse_cve_ids(std::string_view changelog) {
  constexpr std::string_view kBegin = "CVE-";
  std::vector<std::string> names;
  while ((changelog.remove_prefix(std::min(changelog.find(kBegin), changelog.size())),
          !changelog.empty())) {
    const auto end = changelog.find_first_not_of("0123456789-", kBegin.size());
    names.emplace_back(changelog.substr(0, end));
    changelog.remove_prefix(names.back().size());
  }
  std::ranges::sort(names);
  names.erase(std::ranges::unique(names).begin(), names.end());
  return names;
}

// A package without its changelog, as in minimal images, shows no fixed CVEs.
std::vector<std::string> inspect_changelogs(const InspectRequest& request, ports::Shell& shell,
                                            const ports::Deadline& deadline) {
  const std::string major = std::to_string(request.postgresql_major);
  const bool is_debian = request.os_family == model::OsFamily::debian;
  std::vector<std::string> packages{
      is_debian ? "postgresql-" + major : "postgresql" + major + "-server",
      is_debian ? "pgpool2" : "pgpool-II-pg" + major};
  packages.append_range(kHelperPackages);
  ports::Command command{.argv = {"rpm", "-q", "--changelog"}};
  if (is_debian) command.argv = {"zgrep", "-hso", "CVE-[0-9-]*"};
  for (const auto& package : packages)
    command.argv.push_back(is_debian ? "/usr/share/doc/" + package + "/changelog.Debian.gz"
                                     : package);
  const auto shown = shell.run({}, command, deadline);
  return shown ? parse_cve_ids(shown->output) : std::vector<std::string>{};
}

std::map<std::string, std::string> inspect_packages(const InspectRequest& request,
                                                    ports::Shell& shell,
                                                    const ports::Deadline& deadline) {
  ports::Command command{.argv = {"rpm", "-q", "--queryformat=%{NAME} %{VERSION}\n"}};
  if (request.os_family == model::OsFamily::debian)
    command.argv = {"dpkg-query", "--show", "--showformat=${Package} ${Version}\n"};
  command.argv.append_range(kHelperPackages);
  const auto shown = shell.run({}, command, deadline);
  std::map<std::string, std::string> versions;
  std::istringstream lines(shown ? shown->output : "");
  for (std::string line; std::getline(lines, line);)
    if (const auto words = words_in(line); words.size() == 2) versions[words[0]] = words[1];
  return versions;
}

std::vector<std::string> replaced_among(const std::vector<std::string>& pids) {
  std::vector<std::string> replaced;
  for (const auto& pid : pids) {
    const std::string program = program_of(pid);
    // At a reload HAProxy's first process loads the new program. Its old workers keep their
    // clients.
    const auto running = program.ends_with("/haproxy")
                             ? words_in(of_process(pid, "task/" + pid + "/children"))
                             : std::vector{pid};
    for (const auto& each : running)
      if (is_older_than(each, program))
        replaced.push_back(fmt::format("process {}: {}", each, program));
  }
  return replaced;
}

// Under Patroni the server is not its unit's first process. Debian's file names it.
std::vector<std::string> inspect_replaced(const InspectRequest& request, ports::Shell& shell,
                                          const ports::Deadline& deadline) {
  const auto layout = layout_for(request);
  ports::Command command{
      .argv = {layout.systemctl_command, "show", "--value", "--property=MainPID", "--"}};
  for (const auto& unit : {layout.postgresql_service, layout.arbiter_service, layout.proxy_service,
                           layout.pooler_service, layout.guard_service, layout.heal_service})
    if (!unit.empty()) command.argv.push_back(unit + ".service");
  const auto shown = shell.run({}, command, deadline);
  const auto server = ports::read_file(fmt::format("{}/{}-{}.pid", layout.postgresql_socket,
                                                   request.postgresql_major, request.instance));
  auto pids = words_in((shown ? shown->output : "") + "\n" + server.value_or(""));
  std::ranges::sort(pids);
  pids.erase(std::ranges::unique(pids).begin(), pids.end());
  return replaced_among(pids);
}

}  // namespace pgmahout::observe
