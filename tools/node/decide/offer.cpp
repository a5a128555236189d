#include "node/decide/offer.hpp"

#include <array>

namespace pgmahout::decide {

namespace {

// Without a primary a standby misses nothing, so readers go on. The limit is for a standby that
// alone has lost the primary and falls behind.
constexpr std::int64_t kServesAlone = 60000;

// A second primary that was promoted by hand gets no clients: no standby confirms its commits.
bool writes(const OwnServer& server, std::int64_t /*most_behind*/) {
  return server.is_primary && server.is_accepted;
}

bool reads_only(const OwnServer& server, std::int64_t most_behind) {
  return !server.is_primary && server.serves_reads && server.behind <= most_behind &&
         server.without_primary_ms <= kServesAlone;
}

bool reads(const OwnServer& server, std::int64_t most_behind) {
  return writes(server, most_behind) || reads_only(server, most_behind);
}

struct Path {
  std::string_view name;
  bool (*is)(const OwnServer& server, std::int64_t most_behind);
};

constexpr std::array<Path, 9> kPaths{
    {{"/", writes},
     {"/primary", writes},
     {"/master", writes},
     {"/read-write", writes},
     {"/replica", reads_only},
     {"/standby",
      [](const OwnServer& server, std::int64_t /*most*/) { return !server.is_primary; }},
     {"/read-only", reads},
     {"/health", [](const OwnServer& /*server*/, std::int64_t /*most*/) { return true; }},
     {"/readiness", reads}}};

}  // namespace

std::optional<Offer> offer(std::string_view path, const OwnServer& server,
                           std::int64_t most_behind) {
  for (const Path& each : kPaths) {
    if (each.name != path) continue;
    if (!server.runs) return Offer::no;
    if (!server.known) return Offer::unknown;
    return each.is(server, most_behind) ? Offer::yes : Offer::no;
  }
  return std::nullopt;
}

}  // namespace pgmahout::decide
