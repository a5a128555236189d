#include "node/ports/local/pgpool_process.hpp"

#include <algorithm>
#include <csignal>
#include <fstream>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "node/ports/local/proc_files.hpp"
#include "ports/files.hpp"

namespace pgmahout::ports::local {

namespace {

// A stale pid file may name an unrelated process.
bool is_pgpool(int pid) {
  std::ifstream file("/proc/" + std::to_string(pid) + "/comm");
  std::string name;
  return std::getline(file, name) && name == "pgpool";
}

std::optional<int> pgpool_process(const model::Layout& layout) {
  std::ifstream file(layout.pgpool_pid_file);
  int pid = 0;
  return file >> pid && pid > 1 && is_pgpool(pid) ? std::optional(pid) : std::nullopt;
}

// Pgpool-II's processes show their role in their titles.
bool is_called(int pid, std::string_view beginning) {
  return process_title(pid).starts_with(beginning);
}

// See pcp_do_accept in pcp_child.c.
bool takes_pcp_connections(int pid) { return is_called(pid, "pgpool: PCP:"); }

// See wait_for_new_connections in child.c.
bool waits_for_session(int pid) { return is_called(pid, "pgpool: wait for connection request"); }

// After a login the title has the client's address: "host(port)" or "[local]".
bool serves_session(int pid) {
  const auto title = process_title(pid);
  return (title.contains('(') || title.contains("[local]")) &&
         !title.starts_with("pgpool: health check");
}

// See do_worker_child in pool_worker_child.c.
bool compares_servers(int pid) { return is_called(pid, "pgpool: worker process"); }

// One process per PCP client, forked by the PCP listener.
std::vector<int> pcp_sessions(int pgpool) {
  const auto children = children_of(pgpool);
  const auto pcp = std::ranges::find_if(children, takes_pcp_connections);
  return pcp == children.end() ? std::vector<int>() : children_of(*pcp);
}

}  // namespace

bool PgpoolProcess::runs() { return pgpool_process(layout_).has_value(); }

std::optional<PgpoolStatusFile> PgpoolProcess::noted_nodes() {
  const std::filesystem::path status = layout_.pgpool_log + "/pgpool_status";
  const auto text = read_file(status);
  std::error_code failure;
  const auto written = std::filesystem::last_write_time(status, failure);
  if (!text || failure) return std::nullopt;
  const auto age = std::filesystem::file_time_type::clock::now() - written;
  return PgpoolStatusFile{.all_up = !text->contains("down"),
                          .when = written,
                          .age = std::chrono::duration_cast<Duration>(age)};
}

model::Result<void> PgpoolProcess::end() {
  const auto pid = pgpool_process(layout_);
  if (pid && kill(*pid, SIGKILL) == 0) return {};
  return std::unexpected(
      model::Error{.what = "Pgpool-II is not running according to " + layout_.pgpool_pid_file,
                   .hint = "see: journalctl -u " + layout_.pgpool_service});
}

// PCP workers obey SIGINT at once and leave no lock behind (die in pcp_worker.c). After SIGTERM
// they wait for their client.
int PgpoolProcess::end_pcp_sessions() {
  const auto pgpool = pgpool_process(layout_);
  const auto conversations = pgpool ? pcp_sessions(*pgpool) : std::vector<int>();
  return static_cast<int>(
      std::ranges::count_if(conversations, [](int pid) { return kill(pid, SIGINT) == 0; }));
}

// The kernel lists the oldest child first. Pgpool-II itself wakes them with SIGUSR2 after a
// recovery (wakeup_children in pgpool_main.c). A child with no reason to exit keeps waiting.
int PgpoolProcess::wake_idle_half() {
  const auto pgpool = pgpool_process(layout_);
  auto idle = pgpool ? children_of(*pgpool) : std::vector<int>();
  std::erase_if(idle, [](int pid) { return !waits_for_session(pid); });
  idle.resize((idle.size() + 1) / 2);
  return static_cast<int>(
      std::ranges::count_if(idle, [](int pid) { return kill(pid, SIGUSR2) == 0; }));
}

// SIGHUP interrupts the process's sleep, besides causing a reload (do_health_check_child in
// health_check.c). A running check continues.
void PgpoolProcess::check_health(int node) {
  const auto title = "pgpool: health check process(" + std::to_string(node) + ")";
  signal_child(SIGHUP, [&](int pid) { return is_called(pid, title); });
}

std::optional<int> PgpoolProcess::free_sessions() {
  const auto pgpool = pgpool_process(layout_);
  if (!pgpool) return std::nullopt;
  const auto children = children_of(*pgpool);
  const auto free = std::ranges::count_if(children, waits_for_session);
  if (free == 0 && std::ranges::none_of(children, serves_session)) return std::nullopt;
  return static_cast<int>(free);
}

// Pgpool-II itself stops the worker with SIGUSR1 after each failover.
void PgpoolProcess::end_comparison() { signal_child(SIGUSR1, compares_servers); }

void PgpoolProcess::signal_child(int signal, const std::function<bool(int)>& is_meant) const {
  const auto pgpool = pgpool_process(layout_);
  const auto children = pgpool ? children_of(*pgpool) : std::vector<int>();
  const auto child = std::ranges::find_if(children, is_meant);
  if (child != children.end()) (void)kill(*child, signal);
}

}  // namespace pgmahout::ports::local
