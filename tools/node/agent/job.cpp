#include "node/agent/job.hpp"

#include <mutex>
#include <utility>

#include "model/json.hpp"
#include "ports/agent/wire.hpp"
#include "ports/process.hpp"

namespace pgmahout::agent {

namespace {

constexpr const char* kCancelledNote = ".pgmahout-job-cancelled";
constexpr ports::Duration kJobPoll{500};

// The job's id, a count, and the last line of each kind. The last of all is the answer.
std::string note_of(const Job& job) { return ".pgmahout-job-" + job.operation; }

model::Result<ports::FileDescriptor> await_turn(const act::Context& context, const Job& job,
                                                const SendLine& send) {
  model::Result<ports::FileDescriptor> lock;
  std::string last;
  const auto is_free = [&] {
    lock = ports::lock_file(context.layout.postgresql_socket + "/" + note_of(job) + ".lock",
                            job.operation);
    if (lock || lock.error().kind != model::ErrorKind::refused) return true;
    const std::string text = context.server.note(note_of(job));
    if (std::exchange(last, text) == text) return false;
    const auto note = model::parse_json(text);
    if (note.contains("progress")) send({{"progress", note["progress"]}});
    context.deadline.note_progress(model::field<std::string>(note, "moving", ""));
    return false;
  };
  (void)ports::wait_until(is_free, context.deadline, kJobPoll);
  return lock;
}

}  // namespace

model::Result<nlohmann::json> run_job(
    const act::Context& context, const Job& job, const SendLine& send,
    const std::function<model::Result<nlohmann::json>(const SendLine&)>& work) {
  const auto lock = await_turn(context, job, send);
  if (!lock) return std::unexpected(lock.error());
  auto note = model::parse_json(context.server.note(note_of(job)));
  if (model::field<std::string>(note, "job", "") == job.id) {
    if (note.contains("result"))
      return model::Result<nlohmann::json>(std::in_place, note["result"]);
    if (note.contains("error"))
      return std::unexpected(error_from_json(note["error"], context.self.name));
  }
  note = {{"job", job.id}};
  std::mutex mutex;
  int count = 0;
  const auto keep = [&](const nlohmann::json& line) {
    const std::lock_guard guard(mutex);
    note.update(line);
    note["count"] = ++count;
    std::ignore = context.server.leave_note(note_of(job), model::to_line(note));
  };
  keep(nlohmann::json::object());
  auto answer = work([&](const nlohmann::json& line) {
    keep(line);
    send(line);
  });
  keep(answer ? nlohmann::json{{"result", *answer}}
              : nlohmann::json{{"error", to_json(answer.error())}});
  return answer;
}

model::Result<void> cancel_job(const act::Context& context, const std::string& id) {
  return context.server.leave_note(kCancelledNote, id);
}

bool is_cancelled(const act::Context& context, const Job& job) {
  return context.server.note(kCancelledNote) == job.id;
}

}  // namespace pgmahout::agent
