#include "node/act/backup/archiver.hpp"

#include <doctest/doctest.h>
#include <utime.h>

#include <fstream>
#include <initializer_list>
#include <set>

#include "fake_node.hpp"
#include "node/act/backup/note.hpp"
#include "node/act/backup/old_wal.hpp"
#include "ports/files.hpp"
#include "temporary_directory.hpp"

using namespace pgmahout;
namespace fs = std::filesystem;

namespace {

/// A repository that records the files it receives, or refuses all of them.
struct FakeBackups : ports::Backups {
  std::vector<std::string> came;
  std::string refuses;  ///< why
  int prepared = 0;
  std::size_t takes_together = 0;
  std::size_t came_together = 0;
  std::function<void(const std::string& file)> on_push = [](const std::string&) {};
  std::function<std::map<std::string, ports::Arrivals>()> arrived;

  [[nodiscard]] model::Result<void> answer() const {
    if (refuses.empty()) return {};
    return std::unexpected(model::Error{.what = refuses});
  }
  model::Result<void> prepare(const model::SystemIdentifier& /*cluster*/,
                              const ports::Deadline& /*deadline*/) override {
    ++prepared;
    return answer();
  }
  model::Result<void> push(const model::SystemIdentifier& /*cluster*/, const std::string& file,
                           const ports::Deadline& /*deadline*/) override {
    on_push(file);
    if (refuses.empty()) came.push_back(fs::path(file).filename());
    return answer();
  }
  std::size_t push_together(const model::SystemIdentifier& /*cluster*/,
                            const std::string& /*directory*/, std::span<const std::string> names,
                            const ports::OnPushed& on_pushed,
                            const ports::Deadline& /*deadline*/) override {
    names = names.first(refuses.empty() ? std::min(names.size(), takes_together) : 0);
    came.insert(came.end(), names.begin(), names.end());
    came_together += names.size();
    std::ranges::for_each(names, on_pushed);
    return names.size();
  }
  model::Result<model::StoredBackups> list(const model::SystemIdentifier& /*cluster*/,
                                           const ports::Deadline& /*deadline*/) override {
    return model::StoredBackups{};
  }
  model::Result<void> make(const model::SystemIdentifier& /*cluster*/,
                           const ports::BackupOrder& /*order*/,
                           const ports::Deadline& /*deadline*/) override {
    return {};
  }
  model::Result<void> catch_up(const model::SystemIdentifier& /*cluster*/,
                               const ports::Deadline& /*deadline*/) override {
    return {};
  }
  model::Result<ports::WalListing> wal(const model::SystemIdentifier& /*cluster*/,
                                       model::Lsn /*since*/,
                                       const ports::Deadline& /*deadline*/) override {
    return ports::WalListing{};
  }
  model::Result<std::vector<model::StoredCluster>> clusters(
      const ports::Deadline& /*deadline*/) override {
    return {};
  }
  model::Result<std::map<std::string, ports::Arrivals>> arrivals(
      const ports::Deadline& /*deadline*/) override {
    return arrived();
  }
  model::Result<bool> fetch(const model::SystemIdentifier& /*cluster*/, const std::string& /*data*/,
                            const std::string& name, const std::string& path,
                            const ports::Deadline& /*deadline*/) override {
    if (!refuses.empty()) return std::unexpected(answer().error());
    if (std::ranges::find(came, name) == came.end()) return false;
    std::ofstream(path) << "kept";
    return true;
  }
  model::Result<std::optional<std::string>> read(const model::SystemIdentifier& /*cluster*/,
                                                 const std::string& name,
                                                 const ports::Deadline& /*deadline*/) override {
    if (name.ends_with(".history")) return std::nullopt;
    return std::unexpected(model::Error{.what = "it keeps no notes"});
  }
  model::Result<void> restore(const model::SystemIdentifier& /*cluster*/,
                              const ports::RestoreOrder& /*order*/,
                              const ports::Deadline& /*deadline*/) override {
    return {};
  }
};

struct Archiving {
  pgmahout::test::TemporaryDirectory archive;
  FakeNode node;
  FakeBackups backups;

  Archiving() {
    node.cluster.postgresql.archive_directory = archive.path();
    node.cluster.postgresql.data_directory = archive.path() / "data";
    node.server.control.wal_segment_bytes = 16U << 20U;
    node.sql.elected = true;
  }
  [[nodiscard]] fs::path waiting() const { return archive.path() / "waiting"; }
  void archive_files(std::initializer_list<const char*> names) const {
    fs::create_directories(waiting());
    for (const auto* name : names) std::ofstream(waiting() / name) << name;
  }
  [[nodiscard]] std::set<std::string> left() const {
    std::set<std::string> names;
    for (const auto& entry : fs::directory_iterator(waiting()))
      names.insert(entry.path().filename());
    return names;
  }
};

using Names = std::set<std::string>;

}  // namespace

TEST_CASE("archived WAL is pushed to the repository in order and leaves the queue") {
  Archiving at;
  at.archive_files({"000000010000000000000005", "000000010000000000000004"});
  const auto context = at.node.context();
  act::Archiver archiver(context, at.backups);
  archiver.poll();
  CHECK(at.backups.came ==
        std::vector<std::string>{"000000010000000000000004", "000000010000000000000005"});
  CHECK(at.left() == Names{});
  CHECK(at.backups.prepared == 1);
}

TEST_CASE("queued segments are pushed together, and those that are left over come after them") {
  Archiving at;
  at.archive_files(
      {"000000010000000000000004", "000000010000000000000005", "000000010000000000000006"});
  at.backups.takes_together = 2;
  const auto context = at.node.context();
  act::Archiver(context, at.backups).poll();
  CHECK(at.backups.came_together == 2);
  CHECK(at.backups.came.size() == 3);
  CHECK(std::ranges::is_sorted(at.backups.came));
  CHECK(at.left() == Names{});
}

TEST_CASE("a cluster counts as running only if its files keep arriving") {
  Archiving at;
  const auto now = [&] { return std::chrono::system_clock::to_time_t(at.node.clock.wall_time()); };
  const auto lost_at = now() - 100;
  bool runs = false;
  at.backups.arrived = [&] {
    return std::map<std::string, ports::Arrivals>{{"7", {.of_any = runs ? now() : lost_at}},
                                                  {"8", {.of_any = now()}}};
  };
  const auto is_free = [&] {
    auto context = at.node.context();
    context.deadline = ports::Deadline(at.node.clock, std::chrono::hours(1));
    const auto counts = [](const std::string& cluster) { return cluster == "7"; };
    return act::check_nobody_writes(context, at.backups, counts, [](const std::string&) {})
        .has_value();
  };
  CHECK(is_free());
  CHECK(now() == lost_at + 150);
  runs = true;
  CHECK(!is_free());
}

TEST_CASE("WAL that cannot be pushed stays queued, is recorded, and is pushed later") {
  Archiving at;
  at.archive_files({"000000010000000000000004"});
  at.backups.refuses = "the place is dark";
  const auto context = at.node.context();
  act::Archiver archiver(context, at.backups);
  archiver.poll();
  CHECK(at.left() == Names{"000000010000000000000004"});
  CHECK(act::noted_backups(context).why_it_waits == "the place is dark");
  at.backups.refuses.clear();
  archiver.poll();  // too soon after the failure
  CHECK(at.backups.came.empty());
  at.node.clock.sleep_for(std::chrono::minutes(1));
  archiver.poll();
  CHECK(at.left() == Names{});
  CHECK(act::noted_backups(context).wal_waits_since.empty());
}

TEST_CASE("a file that is dropped during a push does not count as pushed") {
  Archiving at;
  at.archive_files({"000000010000000000000004"});
  at.backups.on_push = [&](const std::string& file) {
    at.backups.refuses = "the place is dark";
    fs::rename(file, at.waiting() / act::kDroppedWal);
  };
  const auto context = at.node.context();
  act::Archiver(context, at.backups).poll();
  CHECK(act::noted_backups(context).why_it_waits == "the place is dark");
  CHECK(act::noted_backups(context).dropped);
}

TEST_CASE("WAL of a server that does not answer stays queued, because its origin is unknown") {
  Archiving at;
  at.archive_files({"000000010000000000000004"});
  at.node.sql.silent = true;
  const auto context = at.node.context();
  act::Archiver(context, at.backups).poll();
  CHECK(at.left() == Names{"000000010000000000000004"});
  CHECK(at.backups.came.empty());
}

TEST_CASE("WAL of a server that was promoted outside the cluster stays queued") {
  Archiving at;
  at.archive_files({"000000010000000000000004"});
  at.node.sql.elected = false;
  const auto context = at.node.context();
  act::Archiver(context, at.backups).poll();
  CHECK(at.left() == Names{"000000010000000000000004"});
  CHECK(at.backups.prepared == 0);
}

TEST_CASE("WAL of an undone promotion is discarded") {
  Archiving at;
  at.archive_files({"000000070000000000000004", "00000007.history"});
  const auto context = at.node.context();
  act::Archiver(context, at.backups).poll();
  CHECK(at.left() == Names{});
  CHECK(at.backups.came.empty());
}

TEST_CASE("a node reports until when it has room for queued WAL") {
  Archiving at;
  at.node.cluster.postgresql.archive_size = "3MB";  // which does not limit the queue
  at.archive_files({"000000010000000000000004"});
  const auto file = at.waiting() / "000000010000000000000004";
  // Sparse, so that the free space stays the same.
  fs::resize_file(file, fs::space(file).available / 10);
  const auto now = std::chrono::system_clock::to_time_t(at.node.clock.wall_time());
  const utimbuf an_hour_ago{.actime = now - 3600, .modtime = now - 3600};
  REQUIRE(utime(file.c_str(), &an_hour_ago) == 0);
  const auto queue = act::measure_queue(at.node.context());
  CHECK(queue.room_ends > now + 3600);
  CHECK(queue.room_ends < now + 11L * 3600);
  CHECK(!queue.dropped);
  at.archive_files({act::kDroppedWal});
  CHECK(act::measure_queue(at.node.context()).dropped);
}

TEST_CASE("old WAL is fetched along one timeline history, completely or not at all") {
  Archiving at;
  const auto wal = at.archive.path() / "data/pg_wal";
  fs::create_directories(wal);
  at.backups.came = {"000000010000000000000004", "000000010000000000000005",
                     "000000020000000000000005"};
  std::ofstream(wal / "000000010000000000000004") << "half";
  const auto context = at.node.context();
  constexpr auto kFile = model::kUsualSegmentBytes;
  act::OldWal old(context, at.backups, wal.parent_path(), {7}, kFile, 3 * kFile);
  const model::TimelineHistory way{.timeline = {2}, .ancestors = {{{1}, {(5 * kFile) + 9}}}};
  const auto first = [&] { return ports::read_file(wal / "000000010000000000000004").value(); };
  SUBCASE("it replaces existing files") {
    REQUIRE(old.fetch(way, 4, 6).has_value());
    CHECK(act::archived_in(wal) ==
          std::vector<std::string>{"000000010000000000000004", "000000020000000000000005"});
    CHECK(first() == "kept");
  }
  SUBCASE("it keeps the node's own files") {
    REQUIRE(old.fetch_absent(way, 4, 6).has_value());
    CHECK(first() == "half");
  }
  SUBCASE("it fails if the repository is unreachable, a file is missing, or a copy is smaller") {
    CHECK(old.fetch(way, 1, 6).error().what.contains("more than a copy"));
    CHECK(old.fetch(way, 3, 4).error().what == "the backups lack 000000010000000000000003");
    at.backups.refuses = "dark";
    CHECK(old.fetch(way, 4, 5).error().what == "dark");
    CHECK(first() == "half");
    CHECK(act::archived_in(wal).size() == 1);
  }
}
