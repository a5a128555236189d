#include "node/act/long_work.hpp"

#include <array>
#include <utility>

#include "model/amounts.hpp"
#include "model/json.hpp"

namespace pgmahout::act {

namespace {

// Quick work leaves no note.
constexpr ports::Duration kWorkNoteInterval{2000};
constexpr ports::Duration kRateWindow{60000};
// The note of a process that was killed goes after this time.
constexpr ports::Duration kWorkNoteLifetime{60000};
constexpr std::array kWorkNotes{".pgmahout-work-copy", ".pgmahout-work-replay",
                                ".pgmahout-work-backup", ".pgmahout-work-restore"};

void leave_work_note(const Context& context, Work kind, const std::string& text) {
  const auto done = context.server.leave_note(kWorkNotes.at(std::to_underlying(kind)), text);
  if (!done) context.log.debug("{}", to_string(done.error()));
}

}  // namespace

Context watching(const Context& context, observe::ServerWork work) {
  Context watched = context;
  watched.deadline = context.deadline.watching(
      observe::server_works(work, [&server = context.server] { return server.work_marks(); }));
  return watched;
}

model::Result<void> start_server(const Context& context) {
  return context.server.start(watching(context, observe::ServerWork::recovery).deadline);
}

model::Result<void> stop_server(const Context& context) {
  return context.server.stop(ports::StopMode::orderly,
                             watching(context, observe::ServerWork::shutdown).deadline);
}

model::Result<ports::ShellResult> run_long_program(const Context& context, ports::Command command) {
  command.is_long = true;
  return run_program(within(context, kLongestStandstill), command);
}

WorkReport::~WorkReport() {
  if (samples_.size() > 1) leave_work_note(context_, kind_, "");
}

void WorkReport::tell(std::uint64_t bytes, std::uint64_t total) {
  const auto before = std::exchange(bytes_, bytes);
  if (before == bytes) return;
  const auto& clock = context_.deadline.clock();
  if (samples_.empty()) samples_.push_back({clock.now(), bytes});
  if (clock.since(samples_.back().at) < kWorkNoteInterval) {
    if (before) context_.deadline.note_progress();
    return;
  }
  while (samples_.size() > 1 && clock.since(samples_.front().at) > kRateWindow)
    samples_.pop_front();
  const auto [since, then] = samples_.front();
  samples_.push_back({clock.now(), bytes});
  const auto rate = (bytes - std::min(then, bytes)) * 1000 /
                    static_cast<std::uint64_t>(clock.since(since).count());
  const std::string words = what_ + ": " + model::in_words({bytes, total, rate});
  context_.deadline.note_progress(words);
  leave_work_note(
      context_, kind_,
      model::to_line({{"what", words}, {"until", (clock.uptime() + kWorkNoteLifetime).count()}}));
}

std::vector<model::Trouble> noted_work(const Context& context) {
  std::vector<model::Trouble> found;
  for (const char* name : kWorkNotes) {
    const auto note = model::parse_json(context.server.note(name));
    if (context.deadline.clock().uptime().count() < model::field<std::int64_t>(note, "until", 0))
      found.push_back(
          {.topic = model::kWorkTrouble, .what = model::field<std::string>(note, "what", "")});
  }
  return found;
}

}  // namespace pgmahout::act
