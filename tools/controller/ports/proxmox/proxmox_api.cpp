#include "controller/ports/proxmox/proxmox_api.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "controller/model/proxmox_state.hpp"
#include "controller/model/safe_text.hpp"
#include "model/json.hpp"
#include "model/parse.hpp"

namespace pgmahout::ports {

namespace {

// Proxmox itself gives up on a request to another node after 30 s.
constexpr Duration kApiRequestTimeout{45000};
constexpr Duration kLongestTaskPollInterval{2000};
constexpr long kHttpOk = 200;
constexpr long kHttpUnauthorized = 401;
constexpr long kHttpForbidden = 403;
// From here on the codes mean that a node or a proxy was not reached.
constexpr long kHttpBadGateway = 502;

std::string form_of(const ApiParameters& parameters) {
  std::string form;
  for (const auto& [name, value] : parameters)
    form += (form.empty() ? "" : "&") + name + "=" + model::percent_encoded(value);
  return form;
}

std::string reason_in(const HttpsAnswer& answer) {
  const auto json = model::parse_json(answer.body);
  if (!json.is_object()) return answer.reason;
  std::string reason(model::trimmed(model::field(json, "message", answer.reason)));
  if (const auto fields = json.find("errors"); fields != json.end() && fields->is_object())
    for (const auto& [name, why] : fields->items())
      reason += fmt::format(" {}: {}", name,
                            model::trimmed(model::exactly<std::string>(why).value_or("")));
  return reason;
}

model::Error api_error(const ApiRequest& request, const HttpsAnswer& answer,
                       const std::string& token_id) {
  if (answer.status == kHttpUnauthorized)
    return {
        .kind = model::ErrorKind::refused,
        .what = "Proxmox does not accept the token " + token_id,
        .hint = "check pgmahout_proxmox_token, and that the token and its user have not expired"};
  auto kind =
      answer.status >= kHttpBadGateway ? model::ErrorKind::no_answer : model::ErrorKind::failed;
  if (answer.status == kHttpForbidden) kind = model::ErrorKind::refused;
  return {.kind = kind,
          .what = fmt::format("Proxmox answers {} {}", answer.status, reason_in(answer)),
          .command = request.method + " " + request.path};
}

// A task runs on the node that its ID names, which need not be the one that was asked.
std::string task_path(const std::string& task) {
  const auto parts = model::split_at(task, ':');
  return fmt::format("/nodes/{}/tasks/{}", model::percent_encoded(parts.size() > 1 ? parts[1] : ""),
                     model::percent_encoded(task));
}

}  // namespace

model::Result<nlohmann::json> ProxmoxApi::call(const ApiRequest& request) {
  const std::string form = form_of(request.parameters);
  const bool in_query = !form.empty() && (request.method == "GET" || request.method == "DELETE");
  const auto answer =
      https_.send(request.method, "/api2/json" + request.path + (in_query ? "?" + form : ""), form,
                  deadline_.within(kApiRequestTimeout));
  if (!answer) return std::unexpected(answer.error());
  if (answer->status != kHttpOk) return std::unexpected(api_error(request, *answer, token_id_));
  const auto json = model::parse_json(answer->body);
  if (json.is_object() && json.contains("data"))
    return model::Result<nlohmann::json>(std::in_place, json["data"]);
  return std::unexpected(model::Error{.what = "the answer is not that of Proxmox",
                                      .command = request.method + " " + request.path,
                                      .hint = "check pgmahout_proxmox_url"});
}

model::Result<nlohmann::json> ProxmoxApi::get(const std::string& path,
                                              const ApiParameters& parameters) {
  return call({"GET", path, parameters});
}

model::Result<std::string> ProxmoxApi::await_task(const std::string& task) {
  for (Duration pause{50};; pause = std::min(pause * 2, kLongestTaskPollInterval)) {
    const auto status = get(task_path(task) + "/status");
    if (!status) return std::unexpected(status.error());
    if (model::field<std::string>(*status, "status", "") != "running")
      return model::field<std::string>(*status, "exitstatus", "it has no exit status");
    deadline_.sleep(pause);
  }
}

std::string ProxmoxApi::end_of_log(const std::string& task) {
  constexpr std::size_t kLines = 5;
  const auto log = get(task_path(task) + "/log", {{"limit", "5000"}});
  if (!log || !log->is_array()) return {};
  std::string text = "the task's log ends with:";
  for (std::size_t at = log->size() - std::min(kLines, log->size()); at < log->size(); ++at)
    text += "\n    " + model::field<std::string>((*log)[at], "t", "");
  return text;
}

model::Result<void> ProxmoxApi::change(const ApiRequest& request) {
  const auto answer = call(request);
  if (!answer) return std::unexpected(answer.error());
  const auto task = model::exactly<std::string>(*answer).value_or("");
  if (!task.starts_with("UPID:")) return {};
  const auto status = await_task(task);
  if (!status) return std::unexpected(status.error());
  if (*status == "OK" || status->starts_with("WARNINGS:")) return {};
  return std::unexpected(model::Error{.what = "Proxmox's task failed: " + *status,
                                      .command = request.method + " " + request.path,
                                      .hint = end_of_log(task)});
}

model::Result<void> ProxmoxApi::await_own_tasks(const std::string& host) {
  const auto tasks =
      get("/nodes/" + model::percent_encoded(host) + "/tasks", {{"source", "active"}});
  if (!tasks) return std::unexpected(tasks.error());
  for (const auto& each : *tasks) {
    const auto task = model::field<std::string>(each, "upid", "");
    if (!task.ends_with(":" + token_id_ + ":") || each.contains("endtime")) continue;
    if (const auto ended = await_task(task); !ended) return std::unexpected(ended.error());
  }
  return {};
}

}  // namespace pgmahout::ports
