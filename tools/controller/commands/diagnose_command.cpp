#include "diagnose_command.hpp"

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <memory>

#include "commands.hpp"
#include "controller/act/bundle.hpp"
#include "controller/agent/ask_agents.hpp"
#include "controller/decide/diagnose/diagnose.hpp"
#include "controller/decide/history/history.hpp"
#include "controller/report/diagnosis_output.hpp"
#include "controller/report/history_output.hpp"
#include "controller/report/status_output.hpp"
#include "controller/report/verification_output.hpp"
#include "decide/status/status.hpp"
#include "model/description.hpp"
#include "model/scrub.hpp"
#include "observe/evidence_json.hpp"
#include "ports/signal_stop.hpp"
#include "verify_command.hpp"

namespace pgmahout::cli {

namespace {

constexpr ports::Duration kEvidenceTimeout{10000};

struct DiagnoseOptions {
  AccessOptions access;
  std::string node;
  std::string bundle;  // the archive to write; empty: none
  bool all = false;
  bool json = false;
  int deadline_seconds = 45;
};

// Checks the options before any node is contacted.
std::optional<model::Error> objection(const DiagnoseOptions& options, const Access& access) {
  if (!options.node.empty() && access.cluster().find(options.node) == nullptr)
    return model::Error{.kind = model::ErrorKind::refused,
                        .what = "the cluster has no node " + options.node,
                        .hint = "pgmahout status lists the nodes"};
  std::error_code failure;
  if (!options.bundle.empty() &&
      std::filesystem::exists(std::filesystem::symlink_status(options.bundle, failure)))
    return model::Error{.kind = model::ErrorKind::refused,
                        .what = options.bundle + " already exists",
                        .hint = "name another file; nothing is overwritten"};
  return std::nullopt;
}

// Runs the checks of `pgmahout verify`. Returns nothing if they cannot run; the diagnosis then
// reports them as not seen.
std::optional<model::Verification> verification_of(const model::Cluster& cluster,
                                                   const ports::Deadline& deadline) {
  auto verification = verify_once(cluster, deadline);
  if (verification) return *std::move(verification);
  std::cerr << "pgmahout: " << to_string(verification.error()) << "\n";
  return std::nullopt;
}

bool any_node_reports(const model::Reports& reports) {
  return std::ranges::any_of(reports.nodes, [](const auto& each) { return each.has_value(); });
}

Seen collect_symptoms(const DiagnoseOptions& options, Access& access, const std::stop_token& stop) {
  const ports::Deadline deadline(access.clock(), std::chrono::seconds(options.deadline_seconds),
                                 stop);
  Seen seen{.reports = access.poll(stop)};
  seen.evidences = agent::ask_evidence(access.reach(), access.runner(), access.cluster(),
                                       !options.bundle.empty(), deadline.within(kEvidenceTimeout));
  if (!options.access.load.inventory.empty() && any_node_reports(seen.reports))
    seen.verification = verification_of(access.cluster(), deadline);
  return seen;
}

model::ExitCode diagnose(const DiagnoseOptions& options) {
  const auto access = Access::open(options.access);
  if (!access) return refuse(access.error());
  if (const auto wrong = objection(options, **access)) return refuse({*wrong});
  const ports::SignalStop stop;
  const auto seen = collect_symptoms(options, **access, stop.token());
  if (stop.token().stop_requested()) return model::ExitCode::interrupted;
  const auto diagnoses =
      decide::diagnose({.cluster = (*access)->cluster(),
                        .reports = seen.reports,
                        .evidences = seen.evidences,
                        .verification = seen.verification ? &*seen.verification : nullptr},
                       options.node);
  const auto json = report::diagnosis_json(diagnoses);
  std::cout << (options.json ? json : report::diagnosis_text(diagnoses, report::stdout_style()));
  if (options.bundle.empty()) return exit_code(diagnoses);
  const auto written = write_diagnosis(options.bundle, **access, seen, json, stop.token());
  if (!written) return refuse({written.error()});
  std::cerr << "pgmahout: wrote " << options.bundle << "\n";
  return exit_code(diagnoses);
}

constexpr ports::Duration kHistoryTimeout{15000};
constexpr ports::Duration kBundleTimeout{30000};

std::string joined(const std::vector<std::string>& lines) {
  std::string text;
  for (const auto& line : lines) text += line + "\n";
  return text;
}

std::string tail_text(const model::Result<model::LogTail>& tail) {
  return tail ? "# " + tail->source + "\n" + joined(tail->lines)
              : "# " + to_string(tail.error()) + "\n";
}

// A node's logs and files are stored as separate files, and the rest as one JSON document.
void add_node(const model::Node& node, const model::Result<model::NodeEvidence>& evidence,
              std::vector<act::BundleFile>& files) {
  const std::string folder = "nodes/" + node.name + "/";
  if (!evidence) {
    files.push_back({folder + "no-answer.txt", to_string(evidence.error()) + "\n"});
    return;
  }
  for (const auto& [path, text] : evidence->files)
    files.push_back({folder + "files" + (path.starts_with('/') ? "" : "/") + path, text});
  files.push_back({folder + "postgresql.log", tail_text(evidence->log)});
  files.push_back({folder + "journal.log", tail_text(evidence->journal)});
  auto rest = *evidence;
  rest.files.clear();
  if (rest.log) rest.log->lines.clear();
  if (rest.journal) rest.journal->lines.clear();
  const auto replace = nlohmann::json::error_handler_t::replace;
  files.push_back({folder + "evidence.json",
                   observe::evidence_to_json(rest).dump(2, ' ', false, replace) + "\n"});
}

std::string history_of(Access& access, const std::stop_token& stop) {
  const ports::Deadline deadline(access.clock(), kHistoryTimeout, stop);
  const auto histories =
      agent::ask_history(access.reach(), access.runner(), access.cluster(), deadline);
  return report::history_json(decide::merge_history(access.cluster().name, histories));
}

std::string versions_of(const model::Cluster& cluster, const model::Reports& reports) {
  std::string text = std::string("pgmahout here: ") + PGMAHOUT_VERSION + "\n";
  for (const auto& node : cluster.nodes) {
    const auto& report = reports.at(node.id);
    text += node.name + ": pgmahout " + (report ? report->agent_version : "unknown") +
            ", PostgreSQL " + (report && report->server ? report->server->version : "unknown") +
            "\n";
  }
  return text;
}

}  // namespace

void add_diagnose(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand(
      "diagnose",
      "Show each problem with its evidence and the command to run next; changes nothing");
  const auto options = std::make_shared<DiagnoseOptions>();
  command->footer(
      "example: pgmahout diagnose --all -i inventories/proxmox --bundle diagnosis.tar.gz\non a "
      "node: pgmahout diagnose postgres2");
  auto* about = command->add_option_group("about", "What to diagnose");
  about->add_option("node", options->node, "A single node");
  about->add_flag("--all", options->all, "The whole cluster");
  about->require_option(1);
  add_access(*command, options->access);
  command->add_flag("--json", options->json, "Print the diagnosis as JSON");
  command->add_option(
      "--bundle", options->bundle,
      "Write everything collected to a new support archive (.tar.gz), without secrets");
  command
      ->add_option("--deadline", options->deadline_seconds,
                   "Seconds to wait for the nodes to answer")
      ->check(CLI::Range(10, 600))
      ->capture_default_str();
  command->callback([options, &action] { action = [options] { return diagnose(*options); }; });
}

model::Result<void> write_diagnosis(const std::string& file, Access& access, const Seen& seen,
                                    const std::string& diagnosis, const std::stop_token& stop) {
  const auto& cluster = access.cluster();
  const auto status = decide::judge_status(cluster, seen.reports);
  std::vector<act::BundleFile> files{
      {"diagnosis.json", diagnosis},
      {"status.json", report::status_json(status, to_int(exit_code(status)))},
      {"history.json", history_of(access, stop)},
      {"cluster.json", model::to_json(cluster).dump(2) + "\n"},
      {"versions.txt", versions_of(cluster, seen.reports)}};
  if (seen.verification)
    files.push_back({"verify.json", report::verification_json(*seen.verification)});
  for (const auto& node : cluster.nodes)
    add_node(node, seen.evidences.nodes.at(static_cast<std::size_t>(node.id)), files);
  ports::MachineShell shell;
  const ports::Deadline deadline(access.clock(), kBundleTimeout, stop);
  return act::write_bundle(shell, file, files, model::secrets_of(cluster), deadline);
}

}  // namespace pgmahout::cli
