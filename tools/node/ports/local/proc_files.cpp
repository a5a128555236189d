#include "node/ports/local/proc_files.hpp"

#include <fmt/format.h>

#include <fstream>
#include <iterator>
#include <ranges>

#include "model/control_data.hpp"
#include "model/parse.hpp"
#include "model/wal_file.hpp"
#include "ports/files.hpp"

namespace pgmahout::ports::local {

std::string process_title(int pid) {
  std::string title = read_file(fmt::format("/proc/{}/cmdline", pid)).value_or("");
  title.resize(std::min(title.size(), title.find('\0')));
  title.resize(title.find_last_not_of(' ') + 1);
  return title;
}

ServerProcess describe_process(int pid) {
  const auto counters = read_file(fmt::format("/proc/{}/io", pid)).value_or("");
  const auto bytes = [&](const std::string& label) {
    return model::leading_number<std::uint64_t>(model::control_value(counters, label)).value_or(0);
  };
  return {.pid = pid,
          .title = process_title(pid),
          .is_busy = std::string_view("RD").contains(process_state(pid)),
          .disk_bytes = bytes("read_bytes") + bytes("write_bytes")};
}

// The server's own processes are its oldest children. A title is "postgres: CLUSTER: ROLE ...".
WorkMarks work_marks_of(int postmaster) {
  constexpr std::size_t kOldest = 32;
  const auto children = children_of(postmaster);
  WorkMarks marks{.processes = children.size()};
  for (const int child : children | std::views::take(kOldest)) {
    const auto title = process_title(child) + " ";
    const char state = process_state(child);
    if (title.contains(": checkpointer ")) {
      marks.checkpoint_bytes = bytes_moved_by(child);
      if (state == 'D') marks.checkpoint_waits = waits_of(child);
    } else if (title.contains(": startup ")) {
      marks.replayed_file = wal_file_in(title);
      if (state == 'D') marks.replay_waits = waits_of(child);
      marks.prepares_replay = state == 'R' && marks.replayed_file.empty();
    } else if (title.contains(": archiver ")) {
      marks.archived_file = wal_file_in(title);
    } else if (title.contains(": walsender ")) {
      marks.sent_bytes += bytes_moved_by(child);
    }
  }
  return marks;
}

std::string wal_file_in(const std::string& title) {
  const auto at = title.find(" 0000");
  return at == std::string::npos ? "" : title.substr(at + 1, model::kWalNameLength);
}

}  // namespace pgmahout::ports::local
