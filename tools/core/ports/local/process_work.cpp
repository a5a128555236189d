#include "ports/local/process_work.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <iterator>
#include <utility>

#include "model/parse.hpp"
#include "ports/files.hpp"

namespace pgmahout::ports::local {

namespace {

// Less than this may be the log of a program that only tries again.
constexpr std::uint64_t kFairAmount = 1U << 18U;

std::string proc_file(int pid, const char* name) {
  return read_file(fmt::format("/proc/{}/{}", pid, name)).value_or("");
}

std::uint64_t counter_in(const std::string& text, const std::string& label) {
  const auto at = ("\n" + text).find("\n" + label + ":");
  const auto digits = at == std::string::npos ? at : text.find_first_of("0123456789", at);
  if (digits == std::string::npos) return 0;
  return model::leading_number<std::uint64_t>(std::string_view(text).substr(digits)).value_or(0);
}

}  // namespace

// The state is the first letter behind the name, which stands in brackets.
char process_state(int pid) {
  const auto status = proc_file(pid, "stat");
  const auto name_end = status.rfind(") ");
  return name_end == std::string::npos ? ' ' : status.at(name_end + 2);
}

std::vector<int> children_of(int pid) {
  std::ifstream list(fmt::format("/proc/{0}/task/{0}/children", pid));
  return {std::istream_iterator<int>(list), {}};
}

std::uint64_t bytes_moved_by(int pid) {
  const auto counters = proc_file(pid, "io");
  return counter_in(counters, "rchar") + counter_in(counters, "wchar");
}

std::uint64_t waits_of(int pid) {
  return counter_in(proc_file(pid, "status"), "voluntary_ctxt_switches");
}

std::function<bool()> family_works(int pid) {
  return [pid, counted = std::uint64_t{0}, waited = std::uint64_t{0}]() mutable {
    std::uint64_t bytes = 0;
    std::uint64_t waits = 0;
    for (std::vector<int> left{pid}; !left.empty();) {
      const int each = left.back();
      left.pop_back();
      bytes += bytes_moved_by(each);
      if (process_state(each) == 'D') waits += waits_of(each);
      std::ranges::copy(children_of(each), std::back_inserter(left));
    }
    const auto before = std::exchange(waited, waits);
    if (bytes < counted + kFairAmount) return before != 0 && waits != 0 && waits != before;
    counted = bytes;
    return true;
  };
}

}  // namespace pgmahout::ports::local
