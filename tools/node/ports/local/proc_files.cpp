#include "node/ports/local/proc_files.hpp"

#include <fmt/format.h>

#include <fstream>
#include <iterator>

#include "model/control_data.hpp"
#include "model/parse.hpp"
#include "ports/files.hpp"

namespace pgmahout::ports::local {

// The state is the first letter behind the name, which stands in brackets.
char process_state(int pid) {
  const auto status = read_file(fmt::format("/proc/{}/stat", pid)).value_or("");
  const auto name_end = status.rfind(") ");
  return name_end == std::string::npos ? ' ' : status.at(name_end + 2);
}

std::string process_title(int pid) {
  std::string title = read_file(fmt::format("/proc/{}/cmdline", pid)).value_or("");
  title.resize(std::min(title.size(), title.find('\0')));
  title.resize(title.find_last_not_of(' ') + 1);
  return title;
}

std::vector<int> children_of(int pid) {
  std::ifstream list(fmt::format("/proc/{0}/task/{0}/children", pid));
  return {std::istream_iterator<int>(list), {}};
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

}  // namespace pgmahout::ports::local
