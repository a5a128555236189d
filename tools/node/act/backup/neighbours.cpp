#include "node/act/backup/neighbours.hpp"

#include <fmt/format.h>

#include "model/json.hpp"
#include "model/moment.hpp"
#include "node/observe/contents.hpp"
#include "ports/files.hpp"

namespace pgmahout::act {

namespace {

constexpr const char* kNoteName = "pgmahout.json";
constexpr ports::Duration kNoteInterval{60000};
constexpr ports::Duration kNoteTimeout{30000};
// Two notes, and a failover between them.
constexpr std::chrono::seconds kSilenceOfTheLost{150};
constexpr ports::Duration kNeighbourPoll{15000};

// An empty object if there is no note.
model::Result<nlohmann::json> read_note(const Context& context, ports::Backups& backups,
                                        const model::SystemIdentifier& cluster) {
  const auto text = backups.read(cluster, kNoteName, context.deadline.within(kNoteTimeout));
  if (!text) return std::unexpected(text.error());
  const auto note = model::parse_json(text->value_or("{}"));
  return note.is_object() ? note : nlohmann::json::object();
}

std::string nodes_in_words(const model::Cluster& cluster) {
  std::string words;
  for (const auto& node : cluster.nodes)
    words += fmt::format("{}{} ({})", words.empty() ? "" : ", ", node.name, node.address);
  return words;
}

model::Error still_writes(const Context& context, const std::string& cluster) {
  return {
      .kind = model::ErrorKind::refused,
      .what = "the cluster " + cluster + " is running elsewhere, and writes into this repository",
      .node = context.self.name,
      .hint =
          "give this cluster a pgmahout_backup_target of its own; pgmahout copy then fills it from "
          "the other's backups"};
}

}  // namespace

bool NoteWriter::is_due(bool has_wal) const {
  return (has_wal && is_empty_) || context_.deadline.clock().now() >= next_;
}

void NoteWriter::skip() {
  is_empty_ = true;  // unknown, if this node is promoted
  next_ = context_.deadline.clock().now() + kNoteInterval;
}

// A cluster whose tables were dropped is not empty: its backups have them. In doubt it is not.
void NoteWriter::write(const model::SystemIdentifier& cluster) {
  skip();
  const auto deadline = context_.deadline.within(kNoteTimeout);
  if (used_ != cluster) {
    const auto before = read_note(context_, backups_, cluster);
    if (!before)
      return context_.log.warn("cannot read the cluster's note: {}", to_string(before.error()));
    const auto empty = observe::ask_if_empty(context_.sql, local_superuser(context_), deadline);
    if (!empty.value_or(false) || !model::field(*before, "empty", true)) used_ = cluster;
  }
  const nlohmann::json note{{"nodes", nodes_in_words(context_.cluster)},
                            {"empty", used_ != cluster}};
  const std::string file =
      model::backup_locks(context_.layout, context_.cluster.backup) + "/" + kNoteName;
  auto done = ports::write_file(file, model::to_line(note));
  if (done) done = backups_.push(cluster, file, deadline);
  if (!done)
    return context_.log.warn("cannot write the cluster's note: {}", to_string(done.error()));
  is_empty_ = used_ != cluster;
}

model::Result<std::vector<model::StoredCluster>> stored_clusters(const Context& context,
                                                                 ports::Backups& backups) {
  auto clusters = backups.clusters(context.deadline);
  if (!clusters) return clusters;
  auto arrivals = backups.arrivals(context.deadline);
  if (!arrivals) return std::unexpected(arrivals.error());
  for (auto& cluster : *clusters) {
    const auto note = read_note(context, backups, cluster.identifier);
    if (!note) return std::unexpected(note.error());
    cluster.last_write = (*arrivals)[to_string(cluster.identifier)].of_wal;
    cluster.nodes = model::field<std::string>(*note, "nodes", "");
    cluster.is_empty = model::field(*note, "empty", false);
  }
  return clusters;
}

// Only a change proves that a cluster runs. A recent file may be the last of one that was just
// lost.
model::Result<void> check_nobody_writes(
    const Context& context, ports::Backups& backups,
    const std::function<bool(const std::string& cluster)>& counts,
    const std::function<void(const std::string&)>& on_wait) {
  auto first = backups.arrivals(context.deadline);
  if (!first) return std::unexpected(first.error());
  std::int64_t last = 0;
  for (const auto& [cluster, came] : *first)
    if (counts(cluster)) last = std::max(last, came.of_any);
  const auto now = std::chrono::system_clock::to_time_t(context.deadline.clock().wall_time());
  const auto left = kSilenceOfTheLost - std::chrono::seconds(std::max<std::int64_t>(0, now - last));
  if (left.count() <= 0) return {};
  on_wait(fmt::format("watching for {} s whether the cluster that wrote there at {} still runs",
                      left.count(), model::moment_in_words(last)));
  for (const auto watch = context.deadline.within(left); !watch.over();) {
    watch.sleep(kNeighbourPoll);
    const auto again = backups.arrivals(context.deadline);
    if (!again) return std::unexpected(again.error());
    for (const auto& [cluster, came] : *again)
      if (counts(cluster) && came.of_any > (*first)[cluster].of_any)
        return std::unexpected(still_writes(context, cluster));
  }
  return {};
}

}  // namespace pgmahout::act
