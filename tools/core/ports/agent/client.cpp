#include "ports/agent/client.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <optional>

#include "model/json.hpp"
#include "ports/agent/wire.hpp"

namespace pgmahout::agent {

namespace {

constexpr ports::Duration kReconnectDelay{2000};
constexpr ports::Duration kCancelTimeout{5000};

// Parses the agent's output line by line.
class Conversation {
 public:
  Conversation(const std::string& node, bool is_lasting, const ports::Deadline& deadline,
               const OnProgress& on_progress)
      : node_(node), is_lasting_(is_lasting), deadline_(deadline), on_progress_(on_progress) {}

  void hear(std::string_view line) {
    const auto json = from_protocol_line(line);
    if (!json.is_object()) return;
    if (json.contains("moving")) {
      const auto words = model::field<std::string>(json, "moving", "");
      deadline_.note_progress(words);
      if (!words.empty() && on_progress_) on_progress_({{"work", words}});
    }
    if (const auto found = json.find("progress"); found != json.end() && on_progress_)
      on_progress_(*found);
    if (const auto found = json.find("result"); found != json.end()) answer_ = result(*found);
    if (json.contains("error")) answer_ = std::unexpected(error_in(json));
  }
  [[nodiscard]] const std::optional<model::Result<nlohmann::json>>& answer() const {
    return answer_;
  }

 private:
  [[nodiscard]] model::Error error_in(const nlohmann::json& line) const {
    auto error = error_from_json(line["error"], node_);
    const bool is_ours = model::field<std::string>(line, "version", "") == PGMAHOUT_VERSION;
    return is_lasting_ || is_ours || error.kind != model::ErrorKind::invalid ? error
                                                                             : other_version(node_);
  }

  // Every operation returns an object, and callers rely on that.
  [[nodiscard]] model::Result<nlohmann::json> result(const nlohmann::json& found) const {
    if (found.is_object()) return model::Result<nlohmann::json>(std::in_place, found);
    return std::unexpected(
        model::Error{.what = "the agent's answer is invalid: it is not a JSON object",
                     .node = node_,
                     .hint = "is the same version of pgmahout installed on every node?"});
  }

  const std::string& node_;
  bool is_lasting_;
  const ports::Deadline& deadline_;
  const OnProgress& on_progress_;
  std::optional<model::Result<nlohmann::json>> answer_;
};

model::Error no_agent(const ports::ShellResult& result, const ports::Target& target,
                      const ports::Command& command) {
  auto failed = ports::expect_success(result, target, command);
  model::Error error = failed ? model::Error{.kind = model::ErrorKind::no_answer,
                                             .what = "the agent exited without an answer",
                                             .node = target.node}
                              : failed.error();
  error.hint = "is pgmahout installed there, and may this user run it as postgres?";
  return error;
}

}  // namespace

model::Result<nlohmann::json> Client::call(const ports::Target& target, nlohmann::json request,
                                           const ports::Deadline& deadline,
                                           const OnProgress& on_progress) {
  const auto operation = model::field<std::string>(request, "operation", "");
  request["version"] = version_for(operation);
  request["deadline"] = std::clamp<std::int64_t>(deadline.remaining().count() / 1000, 1, 86400);
  Conversation conversation(target.node, is_lasting(operation), deadline, on_progress);
  const ports::Command command{
      .argv = argv_,
      .input = model::to_line(request) + "\n",
      .on_output_line = [&](std::string_view line) { conversation.hear(line); }};
  const auto result = shell_.run(target, command, deadline);
  is_cut_off_ = !result && !conversation.answer();
  if (const auto& answer = conversation.answer()) return *answer;
  if (!result) return std::unexpected(result.error());
  return std::unexpected(no_agent(*result, target, command));
}

model::Result<nlohmann::json> Client::call_as_job(const ports::Target& target,
                                                  const nlohmann::json& request,
                                                  const ports::Deadline& deadline,
                                                  const OnProgress& on_progress) {
  auto& clock = deadline.clock();
  auto job = request;
  job["job"] = fmt::format("{} {}", getpid(), ports::timestamp(clock));
  std::optional<ports::TimePoint> heard;
  const auto listening =
      deadline.telling([&](const std::string& /*words*/) { heard = clock.now(); });
  auto answer = call(target, job, listening, on_progress);
  if (!heard) return answer;
  for (auto cut = clock.now();
       is_cut_off_ && !deadline.over() && clock.since(cut) < kLongestBreak;) {
    deadline.sleep(kReconnectDelay);
    const auto before = heard;
    answer = call(target, job, listening, on_progress);
    if (heard != before) cut = clock.now();
  }
  if (!is_cut_off_) return answer;
  if (!deadline.over() ||
      !call(target, {{"operation", "cancel"}, {"job", job["job"]}}, deadline.apart(kCancelTimeout)))
    answer.error().hint =
        "the node may be going on with it: see pgmahout status, or run it again to wait for it";
  return answer;
}

ports::Target peer_target(const model::Layout& layout, const model::Node& node) {
  const std::string ssh = layout.postgres_home + "/.ssh";
  return {.node = node.name,
          .ssh = ports::SshEndpoint{.host = node.address,
                                    .port = node.ssh_port,
                                    .user = "postgres",
                                    .private_key_file = ssh + "/id_ed25519_pgmahout",
                                    .known_hosts_file = ssh + "/known_hosts"}};
}

}  // namespace pgmahout::agent
