#include "controller/report/machines_output.hpp"

#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "controller/report/or_null.hpp"
#include "model/exit_code.hpp"

namespace pgmahout::report {

namespace {

constexpr const char* kNoMachineStep = "nothing to do on Proxmox";

std::string machine_notes(const std::vector<std::string>& notes) {
  std::string text;
  for (const auto& note : notes) text += "note: " + note + "\n";
  return text;
}

std::string machine_steps(const std::vector<std::string>& steps) {
  std::string text = "The plan for Proxmox:\n";
  for (const auto& step : steps) text += "  " + step + "\n";
  return text;
}

}  // namespace

std::string machine_plan_text(const model::MachinePlan& plan) {
  std::vector<std::string> steps;
  steps.reserve(plan.steps.size());
  for (const auto& step : plan.steps) steps.push_back(step.words);
  return machine_steps(steps) + machine_notes(plan.notes);
}

std::string machines_text(const model::MachinesOutcome& outcome, bool dry_run) {
  if (outcome.error) return {};
  if (outcome.steps.empty()) return kNoMachineStep + ("\n" + machine_notes(outcome.notes));
  if (dry_run) return machine_steps(outcome.steps) + machine_notes(outcome.notes);
  return "all steps on Proxmox are done\n" + machine_notes(outcome.notes);
}

std::string machines_json(const std::string& cluster, const model::MachinesOutcome& outcome,
                          bool dry_run) {
  const auto& error = outcome.error;
  nlohmann::ordered_json document{
      {"version", 1},
      {"cluster", cluster},
      {"exit_code", to_int(error ? exit_code(error->kind) : model::ExitCode::ok)},
      {"dry_run", dry_run},
      {"nothing_to_do", or_null(!error && outcome.steps.empty() ? kNoMachineStep : "")},
      {"steps", outcome.steps},
      {"notes", outcome.notes},
      {"error", nullptr}};
  if (error)
    document["error"] = {
        {"what", error->what}, {"node", or_null(error->node)}, {"next", error->hint}};
  return document.dump(2, ' ', false, nlohmann::ordered_json::error_handler_t::replace) + "\n";
}

}  // namespace pgmahout::report
