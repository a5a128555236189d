#include "node/act/patroni/api.hpp"

#include "model/byte_text.hpp"
#include "model/json.hpp"
#include "model/node_report.hpp"
#include "model/parse.hpp"
#include "model/stack.hpp"
#include "render/patroni_files.hpp"
#include "render/subject.hpp"

namespace pgmahout::act::patroni {

namespace {

using nlohmann::json;

constexpr ports::Duration kEtcdMemberTimeout{700};

std::string path_of(const Context& context, const std::string& name) {
  return model::to_base64(render::kEtcdNamespace + context.cluster.name + "/" + name);
}

std::string url_of(const model::Node& node, std::uint16_t port, const std::string& path) {
  return "https://" + render::place(node.address, port) + path;
}

// Patroni describes a server that is down with the status 503, so that counts as an answer.
model::Result<json> exchange_json(const Context& context, const ports::HttpRequest& request) {
  constexpr long kFirstFailure = 300;
  const auto answer = context.http->send(request, context.deadline);
  if (!answer) return std::unexpected(answer.error());
  auto document = model::parse_json(answer->body);
  if (answer->status < kFirstFailure || document.contains("patroni"))
    return document.is_discarded() ? json(answer->body) : document;
  return std::unexpected(model::Error{
      .what = fmt::format(
          "{} answers {}: {}", request.url, answer->status,
          answer->body.substr(0, std::min<std::size_t>(answer->body.find('\n'), 200)))});
}

model::Result<json> ask_member(const Context& context, const model::Node& node,
                               const std::string& path, const json& request) {
  return exchange_json(
      context,
      {"POST", url_of(node, context.cluster.patroni.etcd_port, "/v3/" + path), request.dump()});
}

json part_of_answer(const json& object, const char* name) {
  return object.contains(name) ? object[name] : json();
}

json put_of(const Context& context, const std::string& name, const std::string& value) {
  return {{"key", path_of(context, name)}, {"value", model::to_base64(value)}};
}

// One transaction: etcd checks the condition and writes at the same moment.
model::Result<void> put_if(const Context& context, const json& condition, const json& put,
                           std::string otherwise) {
  const json request{{"request_put", put}};
  const auto answer =
      ask_etcd(context, "kv/txn",
               {{"compare", json::array({condition})}, {"success", json::array({request})}});
  if (!answer) return std::unexpected(answer.error());
  if (model::field(*answer, "succeeded", false)) return {};
  return std::unexpected(model::Error{.what = std::move(otherwise)});
}

std::int64_t metric(const std::string& page, const std::string& name) {
  const auto found = page.find("\n" + name + " ");
  if (found == std::string::npos) return 0;
  const auto value =
      model::leading_number<double>(std::string_view(page).substr(found + name.size() + 2));
  return static_cast<std::int64_t>(value.value_or(0));
}

}  // namespace

model::Result<json> ask_etcd(const Context& context, const std::string& path, const json& request) {
  const auto members = model::traits_of(context.cluster).arbiters;
  std::optional<model::Error> first;
  for (std::size_t step = 0; step < members.size(); ++step) {
    const auto& member =
        members[(static_cast<std::size_t>(context.self.id) + step) % members.size()];
    auto answer = ask_member(within(context, kEtcdMemberTimeout), member, path, request);
    if (answer) return answer;
    if (!first) first = answer.error();
    if (context.deadline.over()) break;
  }
  return std::unexpected(first.value_or(model::Error{}));
}

model::Result<Key> read_key(const Context& context, const std::string& name) {
  const auto answer = ask_etcd(context, "kv/range", {{"key", path_of(context, name)}});
  if (!answer) return std::unexpected(answer.error());
  Key key{.term = model::field<std::string>(part_of_answer(*answer, "header"), "raft_term", "")};
  for (const auto& entry : part_of_answer(*answer, "kvs")) {
    key.value = model::from_base64(model::field<std::string>(entry, "value", "")).value_or("");
    key.revision = model::field<std::string>(entry, "mod_revision", "");
    key.lease = model::field<std::string>(entry, "lease", "");
  }
  return key;
}

model::Result<void> replace_key(const Context& context, const std::string& name, const Key& read,
                                const std::string& value) {
  const json unchanged{
      {"key", path_of(context, name)}, {"target", "MOD"}, {"mod_revision", read.revision}};
  return put_if(context, unchanged, put_of(context, name, value),
                "another client has just changed the key " + name + " in etcd");
}

model::Result<void> write_key_as_leader(const Context& context, const std::string& name,
                                        const std::string& value) {
  const json leads{{"key", path_of(context, "leader")},
                   {"target", "VALUE"},
                   {"value", model::to_base64(context.self.name)}};
  return put_if(context, leads, put_of(context, name, value),
                context.self.name + " does not hold the leader key");
}

model::Result<void> write_key(const Context& context, const std::string& name,
                              const std::string& value) {
  return model::without_value(ask_etcd(context, "kv/put", put_of(context, name, value)));
}

model::Result<void> delete_key(const Context& context, const std::string& name) {
  return model::without_value(
      ask_etcd(context, "kv/deleterange", {{"key", path_of(context, name)}}));
}

std::int64_t etcd_number(const json& object, const char* name) {
  return model::leading_number<std::int64_t>(model::field<std::string>(object, name, ""))
      .value_or(0);
}

model::Result<json> ask_patroni(const Context& context, const std::string& method,
                                const std::string& path, const json& request) {
  auto answer =
      exchange_json(context, {method, url_of(context.self, context.cluster.patroni.port, path),
                              request.is_null() ? "" : request.dump()});
  if (!answer)
    answer.error().hint =
        "see journalctl -u " + context.layout.postgresql_service + " on " + context.self.name;
  return answer;
}

model::Result<model::WatchdogView> ask_leadership(const Context& context) {
  const auto key = read_key(context, "leader");
  // A member without a quorum keeps a read waiting or declines it, but still reports its own state.
  if (!key && key.error().kind != model::ErrorKind::no_answer &&
      !ask_etcd(context, "maintenance/status", json::object()))
    return std::unexpected(key.error());
  const auto* leader = key ? context.cluster.find(key->value) : nullptr;
  return model::WatchdogView{.quorum = key.has_value(),
                             .leader = leader != nullptr && leader->id == context.self.id,
                             .leader_host = leader == nullptr ? "" : leader->address};
}

model::Result<model::BackendViews> ask_members(const Context& context) {
  if (!context.self.has_server()) return std::unexpected(model::not_asked());
  const auto cluster = ask_patroni(context, "GET", "/cluster");
  if (!cluster) return std::unexpected(cluster.error());
  model::BackendViews views;
  for (const auto& node : context.cluster.nodes) views.push_back({.id = node.id});
  for (const auto& member : part_of_answer(*cluster, "members")) {
    const auto* node = context.cluster.find(model::field<std::string>(member, "name", ""));
    if (node == nullptr) continue;
    const bool leads = part_of_answer(member, "role") == "leader";
    views.at(static_cast<std::size_t>(node->id)) = {
        .id = node->id,
        .up = part_of_answer(member, "state") == (leads ? "running" : "streaming"),
        .primary = leads};
  }
  return views;
}

model::Result<model::EtcdState> inspect_etcd(const Context& context) {
  const auto status = ask_member(context, context.self, "maintenance/status", json::object());
  if (!status) return std::unexpected(status.error());
  const auto list = ask_member(context, context.self, "cluster/member/list", json::object());
  if (!list) return std::unexpected(list.error());
  const auto page = context.http->send(
      {.url = url_of(context.self, context.cluster.patroni.etcd_port, "/metrics")},
      context.deadline);
  if (!page) return std::unexpected(page.error());
  model::EtcdState state{.leader = model::field<std::string>(*status, "leader", ""),
                         .bytes = etcd_number(*status, "dbSize"),
                         .syncs = metric(page->body, "etcd_disk_wal_fsync_duration_seconds_count")};
  state.slow_syncs =
      state.syncs - metric(page->body, "etcd_disk_wal_fsync_duration_seconds_bucket{le=\"0.016\"}");
  for (const auto& alarm : part_of_answer(*status, "errors"))
    state.alarms.push_back(model::exactly<std::string>(alarm).value_or(""));
  for (const auto& member : part_of_answer(*list, "members"))
    if (member.contains("clientURLs") && !model::field(member, "isLearner", false))
      state.voters.push_back(model::field<std::string>(member, "name", ""));
  return state;
}

}  // namespace pgmahout::act::patroni
