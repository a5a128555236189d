#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>

#include "controller/report/copy_progress.hpp"
#include "controller/report/entry.hpp"
#include "controller/report/status_output.hpp"
#include "controller/report/text_table.hpp"

namespace pgmahout::report {

namespace {

using model::ClusterStatus;
using model::NodeStatus;

const std::string& or_none(const std::string& name) {
  static const std::string kNobody = "nobody";
  return name.empty() ? kNobody : name;
}

// A pause is shown at the top: the cluster may look healthy, but a lost primary is not replaced.
std::string pause_line(const ClusterStatus& status, const TextStyle& style) {
  const auto found = std::ranges::find(status.findings, "failover.paused", &model::Finding::id);
  if (found == status.findings.end()) return "";
  const std::string text = indented(found->what, 0, "", style.width);
  return in_tone(text.substr(0, text.size() - 1), Tone::bad, style) + "\n";
}

// Without a primary the findings say all.
std::string readiness_lines(const ClusterStatus& status, const TextStyle& style) {
  if (status.primary.empty()) return "";
  const auto& [no_failover, no_rejoin, seconds, waits_for] = status.readiness;
  std::string text = no_failover.empty() ? "a failover would work now"
                                         : "a failover would NOT work now: " + no_failover;
  if (seconds) text += fmt::format(" in about {} s", *seconds);
  if (!waits_for.empty()) text += ", because " + waits_for + " must replay its backlog first";
  if (!no_rejoin.empty())
    text += "; the old primary would NOT come back by itself: " + no_rejoin;
  else if (no_failover.empty())
    text += ", and the old primary would come back";
  return indented(text, 0, "", style.width);
}

std::string entrance_in_words(const ClusterStatus& status) {
  if (status.vip_moves)
    return fmt::format("virtual IP {} on {}", status.vip, or_none(status.vip_holder));
  return status.vip.empty() ? "clients list the nodes" : "load balancer " + status.vip;
}

std::string head(const ClusterStatus& status) {
  std::string text =
      fmt::format("cluster {}: primary {}, {}, {}\n", status.cluster, or_none(status.primary),
                  entrance_in_words(status),
                  status.quorum ? or_none(status.leader) + " leads a quorum" : "no quorum");
  if (status.last_change && !status.last_change->restored_to.empty())
    text += fmt::format("last change: {} a restore to {}, on {}\n", status.last_change->at,
                        status.last_change->restored_to, status.last_change->to);
  else if (status.last_change)
    text += fmt::format("last change: {} from {} to {}, lost: {}\n", status.last_change->at,
                        status.last_change->from, status.last_change->to, status.last_change->loss);
  if (status.site) text += to_string(*status.site) + "\n";
  if (!status.last_backup.empty()) text += "last backup: " + status.last_backup + "\n";
  if (!status.last_test_restore.empty())
    text += "last test restore: " + status.last_test_restore + "\n";
  if (!status.second_repository.empty())
    text += "second repository: " + status.second_repository + "\n";
  return text;
}

std::string lag_cell(const NodeStatus& node) {
  if (!node.lag_bytes) return node.role == model::Role::standby ? "unknown" : "";
  std::string cell = human_bytes(static_cast<std::uint64_t>(*node.lag_bytes));
  if (node.lag_ms) cell += fmt::format(", {:.1f} s", static_cast<double>(*node.lag_ms) / 1000);
  return cell;
}

// An asterisk marks a role other than the expected one.
std::string role_cell(const NodeStatus& node) {
  if (node.role == model::Role::unknown || node.role == model::Role::none) return "";
  const bool odd = node.expected != model::Role::unknown && node.role != node.expected;
  return std::string(to_string(node.role)) + (odd ? "*" : "");
}

// The JSON keeps the names on the left.
std::string state_cell(const NodeStatus& node) {
  if (node.state == "silent") return "unreachable";
  if (node.state == "frozen") return "receipt stopped";
  return node.state == "not vouching" ? "WAL incomplete" : node.state;
}

Table table_of(const ClusterStatus& status) {
  Table table{.columns = {{"node"},
                          {"role"},
                          {"state"},
                          {"timeline", 1},
                          {"position", 4},
                          {"behind"},
                          {"sync", 2},
                          {"slot", 5},
                          {status.manager, 3},
                          {status.arbiter, 6},
                          {"guard", 7}}};
  for (const NodeStatus& node : status.nodes) {
    const bool has_position = node.timeline.number != 0;
    table.rows.push_back({node.name, role_cell(node), state_cell(node),
                          has_position ? std::to_string(node.timeline.number) : "",
                          has_position ? to_string(node.lsn) : "", lag_cell(node), node.sync,
                          node.slot, node.pgpool, node.watchdog, node.guarded ? "on" : "off"});
  }
  return table;
}

std::string tags_text(const ClusterStatus& status) {
  std::string text;
  for (const NodeStatus& node : status.nodes)
    if (!node.tags.empty()) text += fmt::format("{}: {}\n", node.name, fmt::join(node.tags, ", "));
  return text.empty() ? "" : text + "\n";
}

std::string slots_text(const ClusterStatus& status, const TextStyle& style) {
  std::string text;
  for (const auto& [slot, obstacle] : status.slots)
    text += indented(
        fmt::format("{} slot {}: {}, keeps {} of WAL, {}", slot.logical ? "logical" : "physical",
                    slot.name, slot.active ? "in use" : "not in use",
                    human_bytes(static_cast<std::uint64_t>(slot.retained_bytes.value_or(0))),
                    obstacle.empty() ? "would survive a change of primary"
                                     : "would NOT survive a change of primary: " + obstacle),
        0, "", style.width);
  return text.empty() ? "" : text + "\n";
}

// The remedy with NODE in place of the node's name, where that stands as a word of its own.
std::string remedy_for_any_node(const model::Finding& finding) {
  const auto is_of_name = [](char letter) {
    return std::isalnum(static_cast<unsigned char>(letter)) != 0 || letter == '-' || letter == '_';
  };
  const std::string& name = finding.node;
  std::string text = " " + finding.next + " ";
  for (auto at = text.find(name); at != std::string::npos; at = text.find(name, at + 1))
    if (text[at - 1] == ' ' && !is_of_name(text[at + name.size()]))
      text.replace(at, name.size(), "NODE");
  return text.substr(1, text.size() - 2);
}

bool are_alike(const model::Finding& one, const model::Finding& other) {
  return !one.node.empty() && !other.node.empty() && one.severity == other.severity &&
         one.what == other.what && remedy_for_any_node(one) == remedy_for_any_node(other);
}

// A finding that holds on several nodes stands once, with all their names.
std::string findings_text(std::vector<model::Finding> findings, const TextStyle& style) {
  std::string text;
  while (!findings.empty()) {
    auto shown = findings.front();
    findings.erase(findings.begin());
    const auto first = shown;
    std::erase_if(findings, [&](const model::Finding& later) {
      if (!are_alike(first, later)) return false;
      shown.node += ", " + later.node;
      shown.next = remedy_for_any_node(first);
      return true;
    });
    const std::string where = shown.node.empty() ? "" : shown.node + ": ";
    text += entry_text(
        {.mark = mark_of(shown.severity), .what = where + shown.what, .next = shown.next},
        kSeverityMargin, style);
  }
  return text;
}

}  // namespace

std::string status_text(const ClusterStatus& status, const TextStyle& style) {
  const std::string text = head(status) + readiness_lines(status, style) +
                           pause_line(status, style) + "\n" +
                           table_text(table_of(status), style.width) + "\n" + tags_text(status) +
                           slots_text(status, style);
  return text + findings_text(status.findings, style) + verdict(status) + "\n";
}

}  // namespace pgmahout::report
