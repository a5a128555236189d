#include "node/observe/server_work.hpp"

#include <algorithm>
#include <utility>

#include "model/json.hpp"

namespace pgmahout::observe {

namespace {

using ports::WorkMarks;

// A process that only tries again writes a line to its log.
constexpr std::uint64_t kOnePage = 8192;

bool disk_answers(std::uint64_t waits_before, std::uint64_t waits) {
  return waits_before != 0 && waits > waits_before;
}

bool has_moved(ServerWork work, const WorkMarks& before, const WorkMarks& now) {
  if (now.checkpoint_bytes >= before.checkpoint_bytes + kOnePage ||
      disk_answers(before.checkpoint_waits, now.checkpoint_waits))
    return true;
  if (work == ServerWork::recovery)
    return now.replayed_file > before.replayed_file ||
           disk_answers(before.replay_waits, now.replay_waits) ||
           (before.prepares_replay && now.prepares_replay);
  return work == ServerWork::shutdown &&
         (now.processes < before.processes || now.archived_file > before.archived_file ||
          now.sent_bytes >= before.sent_bytes + kOnePage);
}

// A process that tries again goes back and forth, and each refused login is a process for a moment.
WorkMarks furthest(const WorkMarks& before, WorkMarks now) {
  now.processes = std::min(now.processes, before.processes);
  now.replayed_file = std::max(now.replayed_file, before.replayed_file);
  now.archived_file = std::max(now.archived_file, before.archived_file);
  return now;
}

}  // namespace

std::function<bool()> server_works(ServerWork work, LookAtServer look) {
  return [work, look = std::move(look), before = std::optional<WorkMarks>()]() mutable {
    const auto now = look();
    if (!now) return false;
    const bool moved = before && has_moved(work, *before, *now);
    before = before && now->processes > 0 && before->processes > 0 ? furthest(*before, *now) : *now;
    return moved;
  };
}

nlohmann::json marks_to_json(const WorkMarks& marks) {
  return {{"processes", marks.processes},
          {"checkpoint_bytes", marks.checkpoint_bytes},
          {"checkpoint_waits", marks.checkpoint_waits},
          {"replay_waits", marks.replay_waits},
          {"prepares_replay", marks.prepares_replay},
          {"replayed_file", marks.replayed_file},
          {"archived_file", marks.archived_file},
          {"sent_bytes", marks.sent_bytes}};
}

WorkMarks marks_from_json(const nlohmann::json& answer) {
  const auto number = [&](const char* name) {
    return model::field<std::uint64_t>(answer, name, 0);
  };
  return {.processes = number("processes"),
          .checkpoint_bytes = number("checkpoint_bytes"),
          .checkpoint_waits = number("checkpoint_waits"),
          .replay_waits = number("replay_waits"),
          .prepares_replay = model::field(answer, "prepares_replay", false),
          .replayed_file = model::field<std::string>(answer, "replayed_file", ""),
          .archived_file = model::field<std::string>(answer, "archived_file", ""),
          .sent_bytes = number("sent_bytes")};
}

}  // namespace pgmahout::observe
