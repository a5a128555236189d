#include "node/agent/serve.hpp"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <condition_variable>
#include <mutex>
#include <thread>

#include "model/exit_code.hpp"
#include "node/act/sites/site_record.hpp"
#include "node/agent/job.hpp"
#include "ports/agent/wire.hpp"
#include "ports/process.hpp"
#include "ports/signal_stop.hpp"

namespace pgmahout::agent {

namespace {

// These would let a node write, or replace its data, beside the other site.
constexpr auto kOnlyWhereSiteLeads =
    std::to_array<std::string_view>({"failover", "let-go", "move", "restore-lead",
                                     "restore-prepare", "resume", "switchover", "upgrade"});

constexpr std::size_t kRequestLimit = std::size_t{1} << 20U;
constexpr ports::Duration kRequestTimeout{30000};

bool wait_for(int descriptor, short events, const ports::Deadline& deadline) {
  while (!deadline.over()) {
    pollfd entry{.fd = descriptor, .events = events, .revents = 0};
    if (poll(&entry, 1, deadline.poll_timeout()) > 0) return true;
  }
  return false;
}

std::unexpected<model::Error> bad_request(std::string what) {
  return std::unexpected(model::Error{.kind = model::ErrorKind::invalid, .what = std::move(what)});
}

model::Result<std::string> read_request(const ports::Deadline& deadline) {
  std::string text;
  std::array<char, 65536> buffer{};
  while (wait_for(STDIN_FILENO, POLLIN, deadline)) {
    const ssize_t got = read(STDIN_FILENO, buffer.data(), buffer.size());
    if (got < 0 && errno == EINTR) continue;
    if (got < 0) return bad_request("cannot read the request from standard input");
    if (got == 0) return text;
    text.append(buffer.data(), static_cast<std::size_t>(got));
    if (text.size() > kRequestLimit) return bad_request("the request is longer than 1 MiB");
  }
  return bad_request("no complete request on standard input (close the input to end the request)");
}

// Writes at most PIPE_BUF bytes at a time, which a ready pipe accepts without blocking. So a
// stalled reader cannot block us past the deadline.
bool write_line(const nlohmann::json& json, const ports::Deadline& deadline) {
  constexpr std::size_t kChunk = 4096;
  static std::mutex mutex;
  const std::string line = to_protocol_line(json) + "\n";
  const std::lock_guard lock(mutex);
  std::string_view rest = line;
  while (!rest.empty() && wait_for(STDOUT_FILENO, POLLOUT, deadline)) {
    const ssize_t written = write(STDOUT_FILENO, rest.data(), std::min(rest.size(), kChunk));
    if (written < 0 && errno != EINTR) return false;
    if (written > 0) rest.remove_prefix(static_cast<std::size_t>(written));
  }
  return rest.empty();
}

std::jthread stop_when(std::function<bool()> is_unwanted, ports::SignalStop& stop) {
  return std::jthread([&stop, is_unwanted = std::move(is_unwanted)](const std::stop_token& end) {
    constexpr ports::Duration kPause{200};
    std::mutex mutex;
    std::condition_variable_any ending;
    std::unique_lock lock(mutex);
    while (!end.stop_requested() && !is_unwanted())
      ending.wait_for(lock, end, kPause, [] { return false; });
    if (!end.stop_requested()) stop.request();
  });
}

// A call that waits for a hanging disk cannot be ended, and its caller soon sends the next. Without
// a limit they would fill the host's memory. A place is a lock in memory, beside the server's
// socket.
model::Result<ports::FileDescriptor> take_place(const act::Context& context) {
  constexpr int kPlaces = 24;
  for (int number = 0; number < kPlaces; ++number) {
    auto place = ports::lock_file(
        context.layout.postgresql_socket + "/.pgmahout-call-" + std::to_string(number), "call");
    if (place) return place;
    if (place.error().kind != model::ErrorKind::refused) return ports::FileDescriptor();
  }
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::no_answer,
                   .what = std::to_string(kPlaces) + " earlier calls of its agent have not ended",
                   .node = context.self.name,
                   .hint = "its disk may hang: see ps -eo stat,cmd there"});
}

// The caller's limits begin anew with each line "moving". One a second is enough.
ports::Deadline telling_caller(const ports::Deadline& deadline, const SendLine& send) {
  static constexpr ports::Duration kMovingInterval{1000};
  const auto next = std::make_shared<std::atomic<ports::TimePoint>>();
  return deadline.telling([&clock = deadline.clock(), &send, next](const std::string& words) {
    if (words.empty() && clock.now() < next->load()) return;
    *next = clock.now() + kMovingInterval;
    send({{"moving", words}});
  });
}

model::Result<nlohmann::json> run_for_caller(const Operation& operation, const Request& request,
                                             act::Context context, const SendLine& send) {
  context.deadline = telling_caller(context.deadline, send);
  return operation.run(request,
                       {.context = context, .progress = [&](const nlohmann::json& progress) {
                          send({{"progress", progress}});
                        }});
}

model::Result<nlohmann::json> run_while_connected(const Operation& operation,
                                                  const Request& request,
                                                  const act::Context& context,
                                                  ports::SignalStop& stop) {
  const auto watcher = stop_when([] { return ports::reader_is_gone(STDOUT_FILENO); }, stop);
  return run_for_caller(operation, request, context, [&](const nlohmann::json& line) {
    if (!write_line(line, context.deadline)) stop.request();
  });
}

// A caller that does not read misses lines. They are short, so each is written whole or not at all.
model::Result<nlohmann::json> run_as_job(const Operation& operation, const Request& request,
                                         const act::Context& context, ports::SignalStop& stop) {
  constexpr ports::Duration kLineTimeout{20};
  const Job job{request.operation(), request.text("job").value_or("")};
  const auto watcher = stop_when([&] { return is_cancelled(context, job); }, stop);
  const SendLine send = [&](const nlohmann::json& line) {
    std::ignore = write_line(line, ports::Deadline(context.deadline.clock(), kLineTimeout));
  };
  send({{"moving", ""}});
  act::Context waiting = context;
  waiting.deadline = telling_caller(context.deadline, send);
  return run_job(waiting, job, send, [&](const SendLine& keep_and_send) {
    return run_for_caller(operation, request, context, keep_and_send);
  });
}

model::Result<nlohmann::json> answer(act::LocalNodeOptions options, Caller caller,
                                     spdlog::logger& log, ports::SignalStop& stop) {
  ports::SystemClock clock;
  const auto text = read_request(ports::Deadline(clock, kRequestTimeout, stop.token()));
  if (!text) return std::unexpected(text.error());
  const auto request = Request::parse(*text);
  if (!request) return std::unexpected(request.error());
  const auto operation = find_operation(*request, caller);
  if (!operation) return std::unexpected(operation.error());
  const auto is_second = request->boolean(kSecondRepositoryField, false);
  if (!is_second) return std::unexpected(is_second.error());
  options.with_second_repository = *is_second;
  const auto here = act::LocalNode::open(options, log);
  if (!here) return std::unexpected(here.error());
  const auto place = take_place((*here)->context(ports::Deadline(clock, kRequestTimeout)));
  if (!place) return std::unexpected(place.error());
  const ports::Deadline deadline(clock, request->deadline((*operation)->deadline), stop.token());
  const auto context = (*here)->context(deadline);
  if (std::ranges::contains(kOnlyWhereSiteLeads, request->operation()))
    if (auto leads = act::sites::check_site_leads(context); !leads)
      return std::unexpected(leads.error());
  const bool is_job =
      !request->text("job").value_or("").empty() && request->operation() != "cancel";
  auto result = (is_job ? run_as_job : run_while_connected)(**operation, *request, context, stop);
  if (!result && result.error().node.empty()) result.error().node = context.self.name;
  return result;
}

}  // namespace

int serve(const act::LocalNodeOptions& options, Caller caller, spdlog::logger& log) {
  ports::SignalStop stop;
  const auto result = answer(options, caller, log, stop);
  ports::SystemClock clock;
  const ports::Deadline to_write(clock, ports::Duration{10000});
  if (result) {
    const bool sent = write_line({{"result", *result}}, to_write);
    return to_int(sent ? model::ExitCode::ok : model::ExitCode::incomplete);
  }
  if (!write_line({{"error", to_json(result.error())}, {"version", PGMAHOUT_VERSION}}, to_write))
    log.error("{}", to_string(result.error()));
  return to_int(model::exit_code(result.error().kind));
}

}  // namespace pgmahout::agent
