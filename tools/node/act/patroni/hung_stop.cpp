#include "node/act/patroni/hung_stop.hpp"

#include "model/parse.hpp"

namespace pgmahout::act::patroni {

namespace {

// Patroni may take 10 s to end a program of its own, and as long again to reach etcd. A rejoin
// waits a minute.
constexpr ports::Duration kStopPatience{30000};
constexpr ports::Duration kProgramTimeout{3000};

}  // namespace

void HungStopWatch::poll() {
  const auto patroni = stopping_patroni();
  const auto hanging =
      hanging_.poll(patroni && !server_shuts_down(), context_.deadline.clock().now());
  if (!patroni || hanging < kStopPatience) return;
  hanging_.restart();
  context_.log.warn("Patroni has not stopped within {} ms: killing it", hanging.count());
  const auto done = run_program(within(context_, kProgramTimeout),
                                {.argv = {"sh", "-c", "kill -9 \"$0\"", std::to_string(*patroni)}});
  if (!done) context_.log.error("Patroni may still be running: {}", to_string(done.error()));
}

std::optional<int> HungStopWatch::stopping_patroni() const {
  const auto shown =
      run_program(within(context_, kProgramTimeout),
                  {.argv = {context_.layout.systemctl_command, "show",
                            "--property=MainPID,SubState", context_.layout.postgresql_service}});
  if (!shown || !shown->output.contains("SubState=stop-sigterm\n")) return std::nullopt;
  constexpr std::string_view kName = "MainPID=";
  const auto found = shown->output.find(kName);
  if (found == std::string::npos) return std::nullopt;
  const auto pid = model::leading_number<int>(shown->output.substr(found + kName.size()));
  return pid.value_or(0) > 0 ? pid : std::nullopt;
}

// The last line of the file is the postmaster's state.
bool HungStopWatch::server_shuts_down() const {
  return context_.server.postmaster() &&
         context_.server.data_file("postmaster.pid").contains("\nstopping");
}

}  // namespace pgmahout::act::patroni
