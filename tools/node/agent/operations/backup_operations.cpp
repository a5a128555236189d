#include <sys/resource.h>

#include <algorithm>
#include <sstream>

#include "model/json.hpp"
#include "node/act/backup/make_backup.hpp"
#include "node/act/backup/repository.hpp"
#include "node/agent/operations/named_nodes.hpp"
#include "node/agent/operations/operations.hpp"
#include "observe/backup_json.hpp"
#include "ports/clock.hpp"

namespace pgmahout::agent {

namespace {

constexpr const char* kMarks = "marks.jsonl";

model::Result<void> expect_backups(const act::Context& context) {
  if (context.cluster.backup.wanted()) return {};
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::refused,
                   .what = "the cluster has no backup repository",
                   .node = context.self.name,
                   .hint = "set pgmahout_backup_target in the inventory, then run site.yml"});
}

model::Result<model::BackupKind> kind_in(const Request& request) {
  const auto name = request.text("kind");
  if (!name) return std::unexpected(name.error());
  const auto kind = std::ranges::find(model::kBackupKinds, *name);
  if (kind != model::kBackupKinds.end())
    return static_cast<model::BackupKind>(kind - model::kBackupKinds.begin());
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::invalid, .what = "a backup is full, diff or incr"});
}

// With the mark's position, a restore can choose a backup before it even if later backups exist.
model::Result<nlohmann::json> keep_mark(const act::Context& context, const nlohmann::json& line) {
  if (const auto noted = context.store.append(kMarks, model::to_line(line)); !noted)
    return std::unexpected(noted.error());
  return line;
}

}  // namespace

model::Result<nlohmann::json> backup(const Request& request, const Session& session) {
  const auto& context = session.context;
  if (auto done = expect_backups(context); !done) return std::unexpected(done.error());
  const auto kind = kind_in(request);
  if (!kind) return std::unexpected(kind.error());
  const auto primary = node_named(request, "primary", context);
  if (!primary) return std::unexpected(primary.error());
  // Low priority, as for scheduled backups: commits may be waiting for this node's server.
  constexpr int kNiceness = 10;
  setpriority(PRIO_PROCESS, 0, kNiceness);
  auto place = act::backups_of(context);
  const auto made = act::make_backup(context, place, *primary == nullptr ? context.self : **primary,
                                     {.kind = *kind});
  if (!made) return std::unexpected(made.error());
  return observe::backup_to_json(*made);
}

model::Result<nlohmann::json> backups(const Request& /*request*/, const Session& session) {
  const auto& context = session.context;
  if (auto done = expect_backups(context); !done) return std::unexpected(done.error());
  auto place = act::backups_of(context);
  const auto found = act::survey_own(context, place);
  if (!found) return std::unexpected(found.error());
  return observe::backups_to_json(found->backups, found->holes);
}

model::Result<nlohmann::json> mark(const Request& request, const Session& session) {
  const auto& context = session.context;
  if (auto done = expect_backups(context); !done) return std::unexpected(done.error());
  const auto name = request.text("name");
  if (!name) return std::unexpected(name.error());
  const auto rows = ports::query(
      context.sql, act::local_superuser(context),
      {.text = "SELECT pg_create_restore_point($1)", .parameters = {*name}}, context.deadline);
  if (!rows) return std::unexpected(rows.error());
  const std::string lsn = rows->rows.front().front().value_or("");
  return keep_mark(
      context, {{"name", *name}, {"lsn", lsn}, {"at", ports::timestamp(context.deadline.clock())}});
}

model::Result<nlohmann::json> note_mark(const Request& request, const Session& session) {
  auto line = nlohmann::json::object();
  for (const char* field : {"name", "lsn", "at"}) {
    const auto text = request.text(field);
    if (!text) return std::unexpected(text.error());
    line[field] = *text;
  }
  return keep_mark(session.context, line);
}

model::Result<nlohmann::json> marks(const Request& /*request*/, const Session& session) {
  const auto text = session.context.store.read(kMarks);
  if (!text) return std::unexpected(text.error());
  auto marks = nlohmann::json::array();
  std::istringstream lines(text->value_or(""));
  for (std::string line; std::getline(lines, line);)
    if (auto mark = model::parse_json(line); mark.is_object()) marks.push_back(std::move(mark));
  return nlohmann::json{{"marks", std::move(marks)}};
}

}  // namespace pgmahout::agent
