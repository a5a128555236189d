#include "node/agent/request.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "model/json.hpp"
#include "ports/agent/wire.hpp"

namespace pgmahout::agent {

namespace {

std::unexpected<model::Error> invalid(std::string what) {
  return std::unexpected(model::Error{.kind = model::ErrorKind::invalid, .what = std::move(what)});
}

model::Result<int> read_deadline(const nlohmann::json& json) {
  constexpr int kLongest = 86400;
  const auto found = json.find("deadline");
  if (found == json.end()) return 0;
  const auto seconds = model::exactly<int>(*found);
  if (!seconds || *seconds < 1 || *seconds > kLongest)
    return invalid("\"deadline\" must be a whole number of seconds from 1 to 86400");
  return *seconds;
}

model::Result<std::string> read_operation(const nlohmann::json& json) {
  auto operation = model::field<std::string>(json, "operation", "");
  if (operation.empty()) return invalid("the request names no \"operation\"");
  if (const auto version = json.value("version", nlohmann::json());
      version != PGMAHOUT_VERSION && version != version_for(operation))
    return std::unexpected(other_version(""));
  return operation;
}

}  // namespace

model::Result<Request> Request::parse(std::string_view text) {
  Request request;
  request.json_ = model::parse_json(text);
  if (!request.json_.is_object()) return invalid("the request is not one JSON object");
  auto operation = read_operation(request.json_);
  if (!operation) return std::unexpected(operation.error());
  const auto deadline = read_deadline(request.json_);
  if (!deadline) return std::unexpected(deadline.error());
  request.operation_ = std::move(*operation);
  request.deadline_seconds_ = *deadline;
  return request;
}

ports::Duration Request::deadline(ports::Duration otherwise) const {
  if (deadline_seconds_ == 0) return otherwise;
  return std::chrono::seconds(deadline_seconds_);
}

model::Result<void> Request::allow_only(std::span<const std::string_view> fields) const {
  for (const auto& [name, value] : json_.items()) {
    if (name == "version" || name == "operation" || name == "deadline" || name == "job" ||
        name == kSecondRepositoryField)
      continue;
    if (!std::ranges::contains(fields, std::string_view(name)))
      return invalid(fmt::format("operation {} has no field \"{}\"", operation_, name));
  }
  return {};
}

model::Result<bool> Request::boolean(const char* field, bool otherwise) const {
  const auto found = json_.find(field);
  if (found == json_.end()) return otherwise;
  if (!found->is_boolean()) return invalid(fmt::format("\"{}\" must be true or false", field));
  return found->get<bool>();
}

model::Result<std::string> Request::text(const char* field) const {
  const auto found = json_.find(field);
  if (found == json_.end()) return std::string();
  if (!found->is_string()) return invalid(fmt::format("\"{}\" must be a string", field));
  return found->get<std::string>();
}

model::Result<nlohmann::json> Request::object(const char* field) const {
  const auto found = json_.find(field);
  if (found == json_.end() || !found->is_object())
    return invalid(fmt::format("\"{}\" must be an object", field));
  return *found;
}

}  // namespace pgmahout::agent
