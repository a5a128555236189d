#include "status_command.hpp"

#include <unistd.h>

#include <ctime>
#include <fstream>
#include <iostream>
#include <memory>
#include <stdexcept>

#include "access.hpp"
#include "commands.hpp"
#include "controller/report/connection.hpp"
#include "controller/report/plain_stream.hpp"
#include "controller/report/status_output.hpp"
#include "decide/status/status.hpp"
#include "ports/signal_stop.hpp"
#include "render/template.hpp"
#include "settings/timers.hpp"

namespace pgmahout::cli {

namespace {

// Escapes "<", so that JSON inside a script element can neither close it nor open a comment.
std::string in_script(const std::string& json) {
  std::string text;
  for (const char letter : json)
    text += letter == '<' ? std::string("\\u003c") : std::string(1, letter);
  return text;
}

std::string as_text(const std::string& text) {
  std::string escaped;
  for (const char letter : text) {
    if (letter == '&')
      escaped += "&amp;";
    else if (letter == '<')
      escaped += "&lt;";
    else
      escaped += letter;
  }
  return escaped;
}

void replace(std::string& page, const std::string& marked, const std::string& content) {
  const auto at = page.find(marked);
  if (at == std::string::npos) throw std::logic_error("the page has no placeholder for the status");
  page.replace(at, marked.size(), content);
}

enum class Form : std::uint8_t { text, json, nagios, prometheus };

struct StatusOptions {
  AccessOptions access;
  bool json = false;
  bool nagios = false;
  bool prometheus = false;
  bool connect = false;
  std::string page;
  double watch_seconds = 0;
  int deadline_seconds = 5;
  decide::StatusLimits limits;

  [[nodiscard]] Form form() const {
    if (json) return Form::json;
    if (nagios) return Form::nagios;
    return prometheus ? Form::prometheus : Form::text;
  }
};

std::string render_status(const model::ClusterStatus& status, Form form) {
  switch (form) {
    case Form::json:
      return report::status_json(status, to_int(exit_code(status)));
    case Form::nagios:
      return report::status_nagios(status);
    case Form::prometheus:
      return report::status_prometheus(status);
    case Form::text:
      break;
  }
  return report::status_text(status, report::stdout_style());
}

// Nagios plugins have their own exit codes, and a scrape that produced metrics has succeeded.
model::ExitCode exit_code_of(const model::ClusterStatus& status, Form form) {
  if (form == Form::nagios) return static_cast<model::ExitCode>(report::nagios_exit_code(status));
  return form == Form::prometheus ? model::ExitCode::ok : exit_code(status);
}

// Nagios shows only a plugin's standard output, so the error is printed there too.
model::ExitCode give_up(const model::Errors& errors, Form form) {
  const auto code = refuse(errors);
  if (form != Form::nagios || errors.empty()) return code;
  std::cout << report::status_nagios(errors.front());
  return static_cast<model::ExitCode>(report::kNagiosUnknown);
}

model::ClusterStatus ask_status(const StatusOptions& options, Access& access,
                                std::stop_token stop) {
  const auto reports = access.poll(std::move(stop), std::chrono::seconds(options.deadline_seconds));
  return decide::judge_status(access.cluster(), reports, options.limits);
}

// Writes the --html page in addition to the printed status. Returns false if that fails.
bool write_page(const StatusOptions& options, const model::ClusterStatus& status) {
  if (options.page.empty()) return true;
  std::ofstream file(options.page, std::ios::trunc);
  file << status_page(status, std::time(nullptr)) << std::flush;
  return file.good();
}

model::ExitCode warn_of_missing_page(const StatusOptions& options) {
  return refuse({{.what = "cannot write the HTML page to " + options.page,
                  .hint = "check that the directory exists, is writable and has free space"}});
}

// On a terminal each report replaces the previous one; otherwise a blank line separates them.
void show_again(const std::string& text) {
  const bool terminal = isatty(STDOUT_FILENO) == 1;
  std::cout << (terminal ? report::kClearScreen : "") << text << (terminal ? "" : "\n")
            << std::flush;
}

model::ExitCode show_how_to_connect(const model::Cluster& cluster) {
  const auto timers = settings::client_timers(settings::timers_of(cluster.failover_profile));
  std::cout << report::connection_lines(report::connection_text(cluster, timers));
  return model::ExitCode::ok;
}

model::ExitCode status(const StatusOptions& options) {
  const auto access = Access::open(options.access);
  if (!access) return give_up(access.error(), options.form());
  if (options.connect) return show_how_to_connect((*access)->cluster());
  ports::SignalStop stop;
  const auto form = options.form();
  auto seen = ask_status(options, **access, stop.token());
  if (options.watch_seconds <= 0 && !stop.token().stop_requested()) {
    std::cout << render_status(seen, form);
    return write_page(options, seen) ? exit_code_of(seen, form) : warn_of_missing_page(options);
  }
  const ports::Duration pause(static_cast<std::int64_t>(options.watch_seconds * 1000));
  while (!stop.token().stop_requested()) {
    show_again(render_status(seen, form));
    if (!write_page(options, seen)) return warn_of_missing_page(options);
    const ports::Deadline wait((*access)->clock(), pause, stop.token());
    (void)ports::wait_until([] { return false; }, wait, ports::Duration{100});
    seen = ask_status(options, **access, stop.token());
  }
  return model::ExitCode::interrupted;
}

}  // namespace

std::string status_page(const model::ClusterStatus& status, std::int64_t at) {
  const std::string json = report::status_json(status, to_int(exit_code(status)));
  std::string page = render::embedded_text("index.html");
  replace(page, "type=\"application/json\">null<",
          "type=\"application/json\">{\"at\": " + std::to_string(at) +
              ", \"status\": " + in_script(json) + "}<");
  replace(page, "This page needs JavaScript.",
          "<pre>" + as_text(report::status_text(status, {})) + "</pre>");
  return page;
}

void add_status(CLI::App& app, Action& action) {
  CLI::App* command =
      app.add_subcommand("status", "Show the state of the cluster and any problems");
  command->footer(
      "example: pgmahout status -i inventories/proxmox --vault-password-file ~/.vault-password\n"
      "on a node: pgmahout status --watch 2");
  const auto options = std::make_shared<StatusOptions>();
  add_access(*command, options->access);
  auto* forms = command->add_option_group("form", "Output format (default: text)");
  forms->add_flag("--json", options->json, "As JSON");
  forms->add_flag("--nagios", options->nagios,
                  "As a Nagios plugin: exit codes 0 ok, 1 warning, 2 critical, 3 unknown");
  forms->add_flag("--prometheus", options->prometheus, "As Prometheus metrics");
  forms->add_flag("--connect", options->connect,
                  "Only the connection strings, for each driver; asks no node");
  forms->require_option(0, 1);
  command->add_option("--html", options->page, "Also write an HTML status page to this file");
  command
      ->add_option("-w,--watch", options->watch_seconds,
                   "Refresh at this interval in seconds, until interrupted")
      ->check(CLI::Range(0.2, 3600.0))
      ->expected(0, 1)
      ->default_str("2");
  command
      ->add_option("--deadline", options->deadline_seconds,
                   "Seconds to wait for the nodes to answer")
      ->check(CLI::Range(1, 60))
      ->capture_default_str();
  command
      ->add_option("--max-lag", options->limits.lag_bytes,
                   "Largest acceptable lag of a standby, in bytes of WAL")
      ->check(CLI::NonNegativeNumber)
      ->capture_default_str();
  command->callback([options, &action] { action = [options] { return status(*options); }; });
}

}  // namespace pgmahout::cli
