#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <string>

#include "controller/ports/proxmox/pinned_https.hpp"

namespace pgmahout::ports {

using ApiParameters = std::map<std::string, std::string>;

struct ApiRequest {
  std::string method;
  std::string path;  ///< below /api2/json
  ApiParameters parameters;
};

/// Proxmox's requests and tasks. The deadline must outlive it.
class ProxmoxApi {
 public:
  ProxmoxApi(const model::Proxmox& proxmox, const Deadline& deadline)
      : https_(proxmox), token_id_(proxmox.token_id()), deadline_(deadline) {}

  /// Errors: those of PinnedHttps; refused for the token or a right; no_answer if the request did
  /// not reach its node; failed, with Proxmox's reason.
  [[nodiscard]] model::Result<nlohmann::json> get(const std::string& path,
                                                  const ApiParameters& parameters = {});
  /// Also waits for the task, if the request starts one. A failed task's error has its log's end.
  [[nodiscard]] model::Result<void> change(const ApiRequest& request);
  /// Waits for the tasks that this token has begun on that node, such as in an interrupted run.
  [[nodiscard]] model::Result<void> await_own_tasks(const std::string& host);

 private:
  [[nodiscard]] model::Result<nlohmann::json> call(const ApiRequest& request);
  /// Returns the exit status.
  [[nodiscard]] model::Result<std::string> await_task(const std::string& task);
  [[nodiscard]] std::string end_of_log(const std::string& task);

  PinnedHttps https_;
  std::string token_id_;
  const Deadline& deadline_;
};

}  // namespace pgmahout::ports
