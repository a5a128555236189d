#include "node/act/patroni/hung_patroni.hpp"

#include <optional>

#include "model/parse.hpp"
#include "node/act/patroni/api.hpp"
#include "node/act/pause.hpp"

namespace pgmahout::act::patroni {

namespace {

// Patroni may take 10 s to end a program of its own, and as long again to reach etcd. A rejoin
// waits a minute.
constexpr ports::Duration kStopPatience{30000};
constexpr ports::Duration kLoopPatience{20000};
constexpr int kMostKills = 4;
constexpr ports::Duration kProgramTimeout{3000};

// The pid of Patroni, if its unit is in that state.
std::optional<int> patroni_in(const Context& context, const std::string& state) {
  const auto shown =
      run_program(within(context, kProgramTimeout),
                  {.argv = {context.layout.systemctl_command, "show", "--property=MainPID,SubState",
                            context.layout.postgresql_service}});
  if (!shown || !shown->output.contains("SubState=" + state + "\n")) return std::nullopt;
  constexpr std::string_view kName = "MainPID=";
  const auto found = shown->output.find(kName);
  if (found == std::string::npos) return std::nullopt;
  const auto pid = model::leading_number<int>(shown->output.substr(found + kName.size()));
  return pid.value_or(0) > 0 ? pid : std::nullopt;
}

// The last line of the file is the postmaster's state.
bool server_is(const Context& context, const std::string& state) {
  return context.server.postmaster() &&
         context.server.data_file("postmaster.pid").contains("\n" + state);
}

void kill_patroni(const Context& context, int pid) {
  const auto done = run_program(within(context, kProgramTimeout),
                                {.argv = {"sh", "-c", "kill -9 \"$0\"", std::to_string(pid)}});
  if (!done) context.log.error("Patroni may still be running: {}", to_string(done.error()));
}

}  // namespace

void HungStopWatch::poll() {
  const auto patroni = patroni_in(context_, "stop-sigterm");
  const auto hanging =
      hanging_.poll(patroni && !server_is(context_, "stopping"), context_.deadline.clock().now());
  if (!patroni || hanging < kStopPatience) return;
  hanging_.restart();
  context_.log.warn("Patroni has not stopped within {} ms: killing it", hanging.count());
  kill_patroni(context_, *patroni);
}

void HungLoopWatch::poll() {
  if (!context_.server.has_standby_signal() || !server_is(context_, "ready") || is_paused(context_))
    return absent_.restart();
  const auto key = read_key(within(context_, kProgramTimeout), "members/" + context_.self.name);
  if (key && !key->value.empty()) kills_ = 0;
  const auto patroni = key && key->value.empty() ? patroni_in(context_, "running") : std::nullopt;
  const auto absent = absent_.poll(patroni.has_value(), context_.deadline.clock().now());
  if (!patroni || kills_ >= kMostKills || absent < kLoopPatience * (1 << kills_)) return;
  ++kills_;
  absent_.restart();
  context_.log.warn("Patroni has had no key in etcd for {} ms: killing it", absent.count());
  kill_patroni(context_, *patroni);
}

}  // namespace pgmahout::act::patroni
