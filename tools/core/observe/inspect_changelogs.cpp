#include <algorithm>

#include "observe/inspect_parts.hpp"

namespace pgmahout::observe {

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
  const std::string docs = "/usr/share/doc/";
  const std::string file = "/changelog.Debian.gz";
  const ports::Command command{
      .argv =
          request.os_family == model::OsFamily::debian
              ? std::vector<std::string>{"zgrep", "-hso", "CVE-[0-9-]*",
                                         docs + "postgresql-" + major + file,
                                         docs + "pgpool2" + file}
              : std::vector<std::string>{"rpm", "-q", "--changelog",
                                         "postgresql" + major + "-server", "pgpool-II-pg" + major}};
  const auto shown = shell.run({}, command, deadline);
  return shown ? parse_cve_ids(shown->output) : std::vector<std::string>{};
}

}  // namespace pgmahout::observe
