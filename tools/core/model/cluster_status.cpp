#include "model/cluster_status.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace pgmahout::model {

std::string_view to_string(Severity severity) {
  constexpr std::array<std::string_view, 4> kWords{"note", "warning", "unknown", "critical"};
  return kWords.at(static_cast<std::size_t>(severity));
}

std::string_view to_string(Role role) {
  constexpr std::array<std::string_view, 5> kWords{"unknown", "primary", "standby", "none",
                                                   "witness"};
  return kWords.at(static_cast<std::size_t>(role));
}

Severity worst(const ClusterStatus& status) {
  Severity worst = Severity::note;
  for (const Finding& finding : status.findings) worst = std::max(worst, finding.severity);
  return worst;
}

std::string verdict(const ClusterStatus& status) {
  if (worst(status) == Severity::critical) return "the cluster is NOT well";
  if (worst(status) == Severity::unknown) return "the state of the cluster is not known";
  const bool follows = status.site && status.site->follows;
  const std::string state = follows ? "this site follows" : "the cluster runs";
  if (!follows && !status.readiness.no_failover.empty())
    return state + ", but a failover would NOT work";
  if (worst(status) == Severity::warning) return state + ", but needs attention";
  if (!status.readiness.no_rejoin.empty() ||
      std::ranges::any_of(status.slots,
                          [](const SlotFate& each) { return !each.obstacle.empty(); }))
    return state + ", but a failover would need your help afterwards";
  if (!status.findings.empty()) return state + ", with the notes above";
  return follows ? state : "all is well";
}

ExitCode exit_code(const ClusterStatus& status) {
  switch (worst(status)) {
    case Severity::note:
      return ExitCode::ok;
    case Severity::unknown:
      return ExitCode::no_answer;
    default:
      return ExitCode::not_as_it_should_be;
  }
}

std::string to_string(const SiteStatus& status) {
  if (status.is_down) return "the other site has taken over, and this one is held down";
  std::string text = "the other site follows this one";
  if (status.follows)
    text = status.writer.empty() ? "this site follows, but sees no primary at the other"
                                 : "this site follows " + status.writer;
  if (!status.behind_ms || !status.behind_bytes) return text + "; how far it is behind is unknown";
  return fmt::format("{}, and is {:.1f} s and {}{} bytes behind", text,
                     static_cast<double>(*status.behind_ms) / 1000,
                     status.follows && status.writer.empty() ? "at least " : "",
                     *status.behind_bytes);
}

}  // namespace pgmahout::model
