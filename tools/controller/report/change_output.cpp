#include "controller/report/change_output.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "controller/report/entry.hpp"
#include "controller/report/or_null.hpp"
#include "controller/report/text_table.hpp"

namespace pgmahout::report {

namespace {

using nlohmann::ordered_json;

constexpr std::size_t kProposalMargin = 6;

// Counts the preconditions that hold, and lists the others.
std::string conditions_text(const std::vector<model::Precondition>& conditions,
                            const TextStyle& style) {
  const auto holding = std::ranges::count_if(conditions, &model::Precondition::holds);
  std::string text;
  if (holding > 0)
    text = entry_text({.mark = {"ok", Tone::good},
                       .what = fmt::format("{} check{}", holding, holding == 1 ? "" : "s")},
                      kProposalMargin, style);
  for (const auto& condition : conditions)
    if (!condition.holds)
      text += entry_text({.mark = {"FAIL", Tone::bad},
                          .what = "expected: " + condition.what,
                          .evidence = {condition.evidence},
                          .next = condition.next},
                         kProposalMargin, style);
  return text;
}

std::string headline(const model::Proposal& proposal) {
  if (proposal.from.empty() && !proposal.to.empty())
    return fmt::format("{} of {} in cluster {}\n", proposal.command, proposal.to, proposal.cluster);
  std::string line = fmt::format("{} of cluster {}", proposal.command, proposal.cluster);
  if (!proposal.from.empty()) line += " from " + proposal.from;
  if (!proposal.to.empty()) line += " to " + proposal.to;
  return line + "\n";
}

bool is_security_fix(const model::PackageChange& change) {
  return change.origin.contains("security") || change.origin.contains("Security");
}

// Nodes with the same change share a row.
std::string packages_text(const model::Update& update, int width) {
  struct Row {
    model::PackageChange change;
    std::vector<std::string> nodes;
  };
  std::vector<Row> rows;
  for (const auto& node : update.nodes)
    for (const auto& change : node.packages) {
      auto row = std::ranges::find(rows, change, &Row::change);
      if (row == rows.end()) row = rows.insert(row, {change, {}});
      row->nodes.push_back(node.node);
    }
  if (rows.empty()) return "";
  Table table{.columns = {{"package"}, {"installed", 2}, {"comes"}, {"fixes", 1}, {"on"}}};
  for (const auto& row : rows)
    table.rows.push_back({row.change.name, row.change.installed, row.change.candidate,
                          is_security_fix(row.change) ? "security" : "",
                          fmt::format("{}", fmt::join(row.nodes, ", "))});
  return "\n" + table_text(table, width) + "\n";
}

std::vector<std::string> restarts_of(const model::Update& update, const model::NodeUpdate& node) {
  std::vector<std::string> services;
  if (node.postgresql) services.emplace_back("postgresql");
  if (node.arbiter) services.push_back(update.arbiter);
  if (node.pgmahout) services.emplace_back("pgmahout");
  if (node.proxy) services.emplace_back("haproxy");
  if (node.pooler) services.emplace_back("pgbouncer");
  if (node.host) services.emplace_back("host");
  return services;
}

ordered_json update_json(const model::Update& update) {
  ordered_json nodes = ordered_json::array();
  for (const auto& node : update.nodes) {
    ordered_json packages = ordered_json::array();
    for (const auto& change : node.packages)
      packages.push_back({{"name", change.name},
                          {"installed", or_null(change.installed)},
                          {"candidate", or_null(change.candidate)},
                          {"origin", or_null(change.origin)},
                          {"security", is_security_fix(change)}});
    nodes.push_back({{"node", node.node},
                     {"interrupted", node.completes},
                     {"packages", packages},
                     {"restarts", restarts_of(update, node)}});
  }
  return {{"nodes", nodes},
          {"gives_place", or_null(update.gives_place)},
          {"keeps_primary", update.keeps_primary}};
}

ordered_json result_of(const std::optional<model::ChangeResult>& result) {
  if (!result) return {};
  return {{"what", result->what},
          {"primary", or_null(result->primary)},
          {"took_ms", or_null(result->took_ms)}};
}

ordered_json error_of(const std::optional<model::Error>& error) {
  if (!error) return {};
  return {{"what", error->what}, {"node", or_null(error->node)}, {"next", error->hint}};
}

}  // namespace

std::string proposal_text(const model::Proposal& proposal, const TextStyle& style) {
  std::string text = headline(proposal);
  if (!proposal.nothing_to_do.empty()) return text + proposal.nothing_to_do + "\n";
  text += conditions_text(proposal.preconditions, style);
  if (proposal.update) text += packages_text(*proposal.update, style.width);
  if (!proposal.left_behind.empty())
    text += entry_text(
        {.mark = {"lost", Tone::bad},
         .what = "this will not arrive on the new primary:",
         .evidence = proposal.left_behind,
         .next = proposal.command == "restart" ? "pgmahout restart --in-place keeps it" : ""},
        kProposalMargin, style);
  for (const auto& note : proposal.notes)
    text += entry_text({.mark = {"note", Tone::quiet}, .what = note}, kProposalMargin, style);
  if (!proposal.allowed()) return text;
  for (std::size_t index = 0; index < proposal.steps.size(); ++index)
    text += fmt::format("{:>4}. {}\n", index + 1, proposal.steps[index]);
  return text;
}

std::string failed_checks(const model::Proposal& proposal) {
  const auto& checks = proposal.preconditions;
  return fmt::format("{} of {} checks failed",
                     std::ranges::count(checks, false, &model::Precondition::holds), checks.size());
}

std::string result_text(const model::ChangeResult& result) {
  if (!result.took_ms) return result.what + "\n";
  return fmt::format("{}, after {:.1f} s\n", result.what,
                     static_cast<double>(*result.took_ms) / 1000);
}

std::string change_json(const ChangeReport& report) {
  const auto& proposal = report.proposal;
  ordered_json conditions = ordered_json::array();
  for (const auto& condition : proposal.preconditions)
    conditions.push_back({{"id", condition.id},
                          {"what", condition.what},
                          {"holds", condition.holds},
                          {"evidence", condition.evidence},
                          {"next", condition.next}});
  ordered_json document{{"version", 1},
                        {"command", proposal.command},
                        {"cluster", proposal.cluster},
                        {"exit_code", report.exit_code},
                        {"dry_run", report.dry_run},
                        {"from", or_null(proposal.from)},
                        {"to", or_null(proposal.to)},
                        {"allowed", proposal.allowed()},
                        {"nothing_to_do", or_null(proposal.nothing_to_do)},
                        {"preconditions", conditions},
                        {"steps", proposal.steps},
                        {"result", result_of(report.result)},
                        {"error", error_of(report.error)}};
  if (!proposal.left_behind.empty()) document["left_behind"] = proposal.left_behind;
  if (!proposal.notes.empty()) document["notes"] = proposal.notes;
  if (proposal.update) document["update"] = update_json(*proposal.update);
  return document.dump(2, ' ', false, ordered_json::error_handler_t::replace) + "\n";
}

}  // namespace pgmahout::report
