#include "node/decide/offer.hpp"

#include <array>

namespace pgmahout::decide {

namespace {

// A second primary that was promoted by hand gets no clients: no standby confirms its commits.
bool writes(const OwnServer& server, std::int64_t /*most_behind*/) {
  return server.is_primary && server.is_accepted;
}

bool reads_only(const OwnServer& server, std::int64_t most_behind) {
  return !server.is_primary && server.serves_reads && server.behind <= most_behind &&
         server.is_fresh;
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

std::optional<model::Lsn> end_without_primary(const model::Observation& seen, int self) {
  const auto& own = seen.at(self).server;
  if (!own || own->confirmed_to().empty()) return std::nullopt;
  model::Lsn end = own->position().lsn;
  for (const auto& node : seen.nodes) {
    if (node.accepts_writes() || (node.server && node.server->knows_of_alone)) return std::nullopt;
    if (node.name == own->confirmed_to() || !node.confirms) continue;
    if (!node.server || node.server->timeline != own->timeline || node.server->hides_its_end)
      return std::nullopt;
    end = std::max(end, node.server->position().lsn);
  }
  return end;
}

}  // namespace pgmahout::decide
