#include "controller/model/known_holes.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <utility>

namespace pgmahout::model {

namespace {

// When the table was last compared with its sources, and the same as days since 1970.
constexpr std::string_view kCompared = "2027-01-09";
constexpr std::int64_t kComparedDay = 20827;
constexpr std::int64_t kOldAfterDays = 180;

// https://jvn.jp/en/jp/JVN22475874/ and https://pgpool.net/news/2026-09-29/
constexpr std::array<std::string_view, 7> kPgpoolNames{
    "CVE-2026-92867", "CVE-2026-92868", "CVE-2026-92869", "CVE-2026-92870",
    "CVE-2026-92871", "CVE-2026-92872", "CVE-2026-92873"};
constexpr std::array<Version, 5> kPgpoolRepaired{
    {{4, 3, 21}, {4, 4, 18}, {4, 5, 13}, {4, 6, 8}, {4, 7, 3}}};

// https://www.postgresql.org/support/security/CVE-2026-6460/, the gravest of the 52 that were
// repaired that day. PostgreSQL's releases hold all repairs before them, so the newest row serves.
constexpr std::array<std::string_view, 1> kPostgresqlNames{"CVE-2026-6460"};
constexpr std::array<Version, 5> kPostgresqlRepaired{
    {{14, 25}, {15, 20}, {16, 16}, {17, 12}, {18, 7}}};

// https://www.pgbouncer.org/changelog.html, from 1.25.2 to 1.26.2: those that our configuration
// meets. The crash of 1.18 has no CVE, so no changelog closes it.
constexpr std::array<std::string_view, 4> kPgbouncerNames{"CVE-2026-6664", "CVE-2026-6668",
                                                          "CVE-2026-19888", "CVE-2026-107349"};
constexpr std::array<Version, 1> kPgbouncerRepaired{{{1, 26, 1}}};
constexpr std::array<std::string_view, 2> kOtherRoleNames{"CVE-2026-107350", "CVE-2026-145683"};
constexpr std::array<Version, 1> kOtherRoleRepaired{{{1, 26, 2}}};
constexpr std::array<std::string_view, 2> kNoPasswordNames{"CVE-2026-145678", "CVE-2026-145680"};
constexpr std::array<std::string_view, 1> kCancelNames{"no CVE"};
constexpr std::array<Version, 1> kCancelRepaired{{{1, 21, 0}}};

// Debian's changelog of haproxy 3.2.20-1.
constexpr std::array<std::string_view, 1> kHaproxyNames{"CVE-2026-55204"};
constexpr std::array<Version, 1> kHaproxyRepaired{{{3, 2, 20}}};

// https://github.com/etcd-io/etcd/security/advisories/GHSA-6vch-q96h-7gc3. The other holes of that
// year are in etcd's own users and roles, which we do not use.
constexpr std::array<std::string_view, 1> kEtcdNames{"CVE-2026-73500"};
constexpr std::array<Version, 3> kEtcdRepaired{{{3, 5, 33}, {3, 6, 14}, {3, 7, 1}}};

// https://pgbackrest.org/news.html, "Weak Encryption Subkeys and Salts".
constexpr std::array<Version, 1> kPgbackrestRepaired{{{2, 59, 3}}};

// Patroni's release notes name no hole of a release that we accept.
constexpr std::array<KnownHole, 9> kKnownHoles{{
    {.program = Program::postgresql,
     .published = "2026-11-12",
     .names = kPostgresqlNames,
     .harm = "a database user who may create objects can run programs as the server's user",
     .limit = "until then give logins to people and programs that you trust",
     .repaired = kPostgresqlRepaired},
    {.program = Program::pgpool,
     .published = "2026-09-29",
     .names = kPgpoolNames,
     .harm = "a logged-in user can run programs as Pgpool-II's user, and anybody at the watchdog's "
             "port can end the watchdog or make another node the leader",
     .limit = "until then it admits only the nodes, unless pgmahout_pgpool_networks names more",
     .repaired = kPgpoolRepaired,
     .crosses_roles = true},
    {.program = Program::pgbouncer,
     .published = "2026-12-15",
     .names = kOtherRoleNames,
     .harm = "a client with one login can run statements as another role that uses it",
     .limit = "until then it admits only the roles of pgmahout_pgbouncer_users",
     .repaired = kOtherRoleRepaired,
     .crosses_roles = true},
    {.program = Program::pgbouncer,
     .published = "2026-12-15",
     .names = kNoPasswordNames,
     .harm = "anybody can log in as a role without a password",
     .limit = "its lookup knows no such role",
     .repaired = kOtherRoleRepaired,
     .exposure = Exposure::nobody},
    {.program = Program::pgbackrest,
     .published = "2026-10-04",
     .names = kCancelNames,
     .harm = "where the kernel gives no random numbers, it makes weak keys and says nothing",
     .limit = "our units leave getrandom() open",
     .repaired = kPgbackrestRepaired,
     .exposure = Exposure::nobody},
    {.program = Program::pgbouncer,
     .published = "2026-10-14",
     .names = kPgbouncerNames,
     .harm = "a client without a password can end or hang it",
     .limit = "until then keep pgmahout_client_networks narrow",
     .repaired = kPgbouncerRepaired},
    {.program = Program::pgbouncer,
     .published = "2023-10-16",
     .names = kCancelNames,
     .harm = "a client that cancels a query and does not wait for the answer ends it",
     .limit = "drivers that are built on libpq wait",
     .repaired = kCancelRepaired,
     .since = {1, 18, 0}},
    {.program = Program::haproxy,
     .published = "2026-06-26",
     .names = kHaproxyNames,
     .harm = "a client of HTTP/2 can end it",
     .limit = "HTTP/2 is switched off",
     .repaired = kHaproxyRepaired,
     .exposure = Exposure::nobody},
    {.program = Program::etcd,
     .published = "2026-07-23",
     .names = kEtcdNames,
     .harm = "anybody at its ports can use up its memory",
     .limit = "the closed internal ports keep all but the nodes from them",
     .repaired = kEtcdRepaired,
     .exposure = Exposure::nodes},
}};

std::string_view program_name(Program program) {
  constexpr std::array kProgramNames{"PostgreSQL", "Pgpool-II", "PgBouncer", "HAProxy",
                                     "Patroni",    "etcd",      "pgBackRest"};
  return kProgramNames.at(std::to_underlying(program));
}

// A release series is one number for PostgreSQL, PgBouncer and pgBackRest, and two for the others.
bool same_series(Program program, const Version& one, const Version& other) {
  return one.major_number == other.major_number &&
         (program == Program::postgresql || program == Program::pgbouncer ||
          program == Program::pgbackrest || one.minor_number == other.minor_number);
}

std::string where_repaired(const KnownHole& hole, const Version& version) {
  const auto series = std::ranges::find_if(
      hole.repaired, [&](const Version& each) { return same_series(hole.program, each, version); });
  if (series != hole.repaired.end()) return "repaired in " + to_string(*series);
  return "no release of this series repairs it, " + to_string(hole.repaired.front()) + " does";
}

bool is_open(const KnownHole& hole, const Version& version) {
  const auto series = std::ranges::find_if(
      hole.repaired, [&](const Version& each) { return same_series(hole.program, each, version); });
  return version >= hole.since &&
         version < (series == hole.repaired.end() ? hole.repaired.front() : *series);
}

}  // namespace

Version leading_version(std::string_view text) {
  if (const auto colon = text.find(':'); colon < text.find('.')) text.remove_prefix(colon + 1);
  std::array<int, 3> numbers{};
  std::size_t part = 0;
  for (const char letter : text) {
    if (letter == '.' && part + 1 < numbers.size())
      ++part;
    else if (letter >= '0' && letter <= '9' && numbers.at(part) < 100000)
      numbers.at(part) = numbers.at(part) * 10 + (letter - '0');
    else
      break;
  }
  return {numbers[0], numbers[1], numbers[2]};
}

std::span<const KnownHole> known_holes() { return kKnownHoles; }

std::vector<OpenHole> open_holes(Program program, std::string_view text,
                                 const std::vector<std::string>& in_changelog) {
  std::vector<OpenHole> open;
  const Version version = leading_version(text);
  if (version == Version{}) return open;
  for (const KnownHole& hole : kKnownHoles) {
    if (hole.program != program || !is_open(hole, version)) continue;
    std::vector<std::string_view> names(hole.names.begin(), hole.names.end());
    std::erase_if(names,
                  [&](std::string_view name) { return std::ranges::contains(in_changelog, name); });
    if (names.empty()) continue;
    open.push_back({fmt::format("{} {}: {} ({}, published {}); {}; {}", program_name(program),
                                text.substr(0, text.find(' ')), hole.harm, fmt::join(names, ", "),
                                hole.published, where_repaired(hole, version), hole.limit),
                    hole.exposure, hole.crosses_roles});
  }
  return open;
}

Exposure exposure_in(const Cluster& cluster, Program program, const OpenHole& hole) {
  const auto& pooler = cluster.pooler;
  if (program == Program::pgbouncer && hole.crosses_roles && !pooler.admits_all &&
      pooler.users.size() < 2)
    return Exposure::nobody;
  return program == Program::pgpool && cluster.pgpool.is_for_nodes_only ? Exposure::nodes
                                                                        : hole.exposure;
}

std::string age_of_holes(std::int64_t today) {
  const std::int64_t days = today - kComparedDay;
  if (days < kOldAfterDays) return {};
  return fmt::format(
      "the list of known holes is of {}, {} days old: a newer pgmahout may know more", kCompared,
      days);
}

}  // namespace pgmahout::model
