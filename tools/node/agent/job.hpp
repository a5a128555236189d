#pragma once

#include <functional>
#include <nlohmann/json.hpp>
#include <string>

#include "node/act/context.hpp"

namespace pgmahout::agent {

// A request with the field "job" outlives its connection: hours of copying must not end with a
// short break. The caller sends the same request again, and gets the progress and the answer of the
// first. A node runs one job of each operation at a time.

/// Passes a line of the protocol to the caller.
using SendLine = std::function<void(const nlohmann::json&)>;

struct Job {
  std::string operation;
  std::string id;
};

/// Waits for a running job of that operation, and passes its lines on. Then returns the kept answer
/// if that was the same job, or runs `work`. The lines that `work` sends are kept for later
/// callers.
[[nodiscard]] model::Result<nlohmann::json> run_job(
    const act::Context& context, const Job& job, const SendLine& send,
    const std::function<model::Result<nlohmann::json>(const SendLine&)>& work);

[[nodiscard]] model::Result<void> cancel_job(const act::Context& context, const std::string& id);

[[nodiscard]] bool is_cancelled(const act::Context& context, const Job& job);

}  // namespace pgmahout::agent
