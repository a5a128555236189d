#include "node/act/records/port_notes.hpp"

#include "decide/status/evidence.hpp"
#include "model/json.hpp"
#include "node/act/troubles.hpp"

namespace pgmahout::act {

namespace {

using model::PortOutcome;
using model::Probe;

constexpr const char* kDoorVerdictNote = ".pgmahout-door";
constexpr ports::Duration kDoorVerdictLifetime{30000};
// A change of passwords takes less.
constexpr std::int64_t kUntestedShownAfterMs = 15000;

struct NamedPort {
  const PortOutcome& state;
  std::uint16_t number;
  std::string unit;
};

// The usual advice speaks of restarts and failovers, which help against none of these.
std::string advice_against_limit(const PortOutcome& port) {
  if (port.probe != Probe::declined || port.reason.contains("disk is full")) return "";
  if (port.reason.contains("wraparound"))
    return "no restart or failover helps: end the oldest transaction, drop unused slots, and let "
           "VACUUM finish in that database";
  if (port.reason.contains("max_client_conn"))
    return "no restart helps: the connected clients are served. Make the applications close "
           "connections to PgBouncer";
  return "no restart or failover helps: remove that cause";
}

// The innermost port comes first, and its reason explains the others.
template <typename Test>
void note_ports_where(const Context& context, const char* topic, const std::string& lead,
                      const std::vector<NamedPort>& ports, const Test& test) {
  std::vector<std::string> numbers;
  for (const auto& port : ports)
    if (test(port.state)) numbers.push_back(std::to_string(port.number));
  if (numbers.empty()) return end_trouble(context, topic);
  const auto& first =
      *std::ranges::find_if(ports, [&](const NamedPort& port) { return test(port.state); });
  const bool is_its_own = !first.unit.empty() && first.state.probe != Probe::declined &&
                          (first.state.passes_elsewhere || first.state.probe == Probe::absent);
  note_trouble(
      context, topic,
      {.what = lead + (numbers.size() == 1 ? " at port " : " at the ports ") +
               decide::listed(numbers) + ": " + first.state.reason,
       .hint = is_its_own ? "systemctl restart " + first.unit : advice_against_limit(first.state)});
}

void note_verdict(const Context& context, const decide::DoorVerdict& verdict) {
  const auto until = context.deadline.clock().uptime() + kDoorVerdictLifetime;
  const std::string text = verdict == decide::DoorVerdict{}
                               ? ""
                               : model::to_line({{"until", until.count()},
                                                 {"is_worse", verdict.is_worse},
                                                 {"lacks_pgpool", verdict.lacks_pgpool},
                                                 {"turns_away", verdict.turns_away}});
  if (context.server.note(kDoorVerdictNote) == text) return;
  if (const auto done = context.server.leave_note(kDoorVerdictNote, text); !done)
    context.log.warn("{}", to_string(done.error()));
}

}  // namespace

void note_ports(const Context& context, const model::PortOutcomes& ports) {
  const auto& [cluster, layout] = std::tie(context.cluster, context.layout);
  const std::vector<NamedPort> doors{{ports.writes, cluster.proxy.write_port, layout.proxy_service},
                                     {ports.pooler, cluster.pooler.port, layout.pooler_service},
                                     {ports.pgpool, cluster.pgpool.port, layout.pgpool_service}};
  const auto is_closed = [](const PortOutcome& port) { return port.is_closed(); };
  note_ports_where(context, model::kDoorTrouble, "no client can commit", doors, is_closed);
  note_ports_where(context, model::kUntestedTrouble, "pgmahout cannot test commits", doors,
                   [](const PortOutcome& port) {
                     return port.probe == Probe::untested &&
                            port.failing_ms >= kUntestedShownAfterMs;
                   });
  if (ports.server.is_closed() && ports.server.probe != Probe::absent)
    note_trouble(context, model::kServerTrouble,
                 {.what = ports.server.reason, .hint = advice_against_limit(ports.server)});
  else
    end_trouble(context, model::kServerTrouble);
  note_ports_where(
      context, model::kReadersTrouble, "no client can read",
      {{ports.reads, cluster.proxy.read_port, layout.proxy_service}},
      [&](const PortOutcome& port) { return port.is_closed() && ports.writes.passes(); });
  note_ports_where(context, model::kHandoverTrouble, "clients of other nodes would not get in",
                   {{ports.handover, cluster.proxy.handover_port, layout.proxy_service}},
                   [&](const PortOutcome& port) {
                     return port.is_closed() &&
                            (ports.server.passes() || ports.server.probe == Probe::fails);
                   });
  note_verdict(context, decide::judge_door(ports));
}

decide::DoorVerdict noted_door(const Context& context) {
  const std::string text = context.server.note(kDoorVerdictNote);
  if (text.empty()) return {};
  const auto note = model::parse_json(text);
  if (model::field<std::int64_t>(note, "until", 0) < context.deadline.clock().uptime().count())
    return {};
  return {.is_worse = model::field(note, "is_worse", false),
          .lacks_pgpool = model::field(note, "lacks_pgpool", false),
          .turns_away = model::field(note, "turns_away", false)};
}

}  // namespace pgmahout::act
