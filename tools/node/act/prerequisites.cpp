#include "node/act/prerequisites.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <filesystem>
#include <optional>
#include <utility>

#include "model/logical_slots.hpp"
#include "node/act/clone/clone.hpp"
#include "node/act/configuration/last_good.hpp"
#include "node/act/failover/brake.hpp"
#include "node/act/logical/slot_keeper.hpp"
#include "node/act/login_keeper.hpp"
#include "node/act/poll_until_stopped.hpp"
#include "node/act/pooler/lookup_keeper.hpp"
#include "node/act/replication/conninfo_keeper.hpp"
#include "node/act/replication/physical_slots.hpp"
#include "node/act/rights_keeper.hpp"
#include "node/act/sorting/sorting_watch.hpp"
#include "node/act/troubles.hpp"
#include "node/act/upkeep/index_watch.hpp"
#include "node/act/upkeep/statistics_keeper.hpp"
#include "node/observe/stray_files.hpp"
#include "render/subject.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kLoginsInterval{2000};
constexpr ports::Duration kStrayFilesInterval{15000};
constexpr ports::Duration kSocketInterval{3000};
constexpr ports::Duration kSlotsInterval{1000};
constexpr const char* kSocketOwnerNote = ".pgmahout-socket-owner";
constexpr ports::Duration kRoomInterval{600000};
constexpr ports::Duration kRoomRetryDelay{60000};

// Below this size the page tables of all sessions together are small.
constexpr const char* kAskSmallPages =
    "SELECT size FROM current_setting('shared_buffers') AS size"
    " WHERE pg_size_bytes(size) >= pg_size_bytes('3500MB') AND current_setting('huge_pages') <> "
    "'off'"
    "   AND pg_read_file('/proc/self/status', 0, 4096) ~ 'HugetlbPages:[[:space:]]+0 '";

struct StrayFileWatch {
  const Context& context;

  void poll() const {
    const auto files = observe::stray_files(context.cluster.postgresql.data_directory);
    if (files.empty()) return end_trouble(context, model::kFilesTrouble);
    note_trouble(context, model::kFilesTrouble,
                 {.what = fmt::format("{}", fmt::join(files, ", "))});
  }
};

// Asking for the size looks at every file of the server.
struct RoomWatch {
  const Context& context;
  ports::TimePoint next_look;

  void poll() {
    if (context.deadline.clock().now() < next_look) return;
    auto tablespaces =
        clone::ask_tablespaces(within(context, kRoomRetryDelay), local_superuser(context));
    if (!tablespaces) return;
    next_look = context.deadline.clock().now() + kRoomInterval;
    // A guess at the WAL that arrives during a copy.
    tablespaces->push_back({.bytes = clone::total_bytes(*tablespaces) / 8});
    const auto room = clone::find_room(*tablespaces, clone::workplace_of(context).data());
    if (room) return end_trouble(context, model::kRoomTrouble);
    note_trouble(context, model::kRoomTrouble, room.error());
  }
};

// A server gets its huge pages when it starts, or never.
struct HugePagesWatch {
  const Context& context;
  std::optional<int> asked = std::nullopt;  ///< the postmaster

  void poll() {
    const auto postmaster = context.server.postmaster();
    if (postmaster == asked) return;
    end_trouble(context, model::kSmallPagesTrouble);
    const auto rows = ask_own_server(within(context, kSocketInterval), {.text = kAskSmallPages});
    if (!rows) return;
    asked = postmaster;
    if (!rows->rows.empty())
      note_trouble(context, model::kSmallPagesTrouble,
                   {.what = rows->rows.front().at(0).value_or("")});
  }
};

// A socket that somebody has removed comes back from a second name of it, without a restart. A
// server has no socket for a moment when it starts and stops.
struct SocketWatch {
  const Context& context;
  std::optional<int> lacked_it = std::nullopt;  ///< the postmaster at the last look

  void poll() {
    namespace fs = std::filesystem;
    const fs::path folder = context.layout.postgresql_socket;
    const auto socket = folder / fmt::format(".s.PGSQL.{}", context.cluster.postgresql.port);
    const auto postmaster = context.server.postmaster();
    const auto spare = folder / ".pgmahout-socket";
    const std::string owner = std::to_string(postmaster.value_or(0));
    std::error_code failure;
    const bool is_there = fs::exists(socket, failure) || failure;
    if (is_there && postmaster && !fs::equivalent(socket, spare, failure)) {
      fs::remove(spare, failure);
      fs::create_hard_link(socket, spare, failure);
      if (!failure) std::ignore = context.server.leave_note(kSocketOwnerNote, owner);
    }
    const auto lacks_it = is_there ? std::nullopt : postmaster;
    const bool is_gone = std::exchange(lacked_it, lacks_it) == lacks_it && lacks_it;
    if (is_gone && context.server.note(kSocketOwnerNote) == owner)
      fs::create_hard_link(spare, socket, failure);
    if (!is_gone || fs::exists(socket, failure)) return end_trouble(context, model::kSocketTrouble);
    note_trouble(context, model::kSocketTrouble, {.what = socket});
  }
};

// The rule of the library inside PostgreSQL begins at ten free connections beside the reserved
// ones.
constexpr const char* kAskConnections = R"(
  SELECT format('%s of its %s connections are in use, and the role %I holds %s of them, %s idle',
                used, most, usename, held, idle),
         format('SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = %L AND state = %L',
                usename, 'idle')
    FROM (SELECT usename, count(*) AS held, count(*) FILTER (WHERE state LIKE 'idle%') AS idle,
                 sum(count(*)) OVER () AS used
            FROM pg_stat_activity WHERE backend_type = 'client backend' AND usename IS NOT NULL GROUP BY 1) AS roles,
         CAST(current_setting('max_connections') AS int) AS most
   WHERE used >= most - current_setting('superuser_reserved_connections')::int - 2 * least(10, most / 10)
   ORDER BY held DESC LIMIT 1)";

// Its session stays open, so it also sees a server that admits nobody.
struct ConnectionWatch {
  const Context& context;

  void poll() const {
    const auto rows = ask_own_server(within(context, kSocketInterval), {.text = kAskConnections});
    if (!rows && rows.error().sqlstate == "53300") return;
    if (!rows || rows->rows.empty()) return end_trouble(context, model::kConnectionsTrouble);
    note_trouble(context, model::kConnectionsTrouble,
                 {.what = rows->rows.front().at(0).value_or(""),
                  .hint = rows->rows.front().at(1).value_or("")});
  }
};

// archive_wal prunes whenever it archives, which a standby or a quiet primary does not.
struct ArchivePruner {
  static constexpr ports::Duration kInterval{60000};
  const Context& context;

  void poll() const {
    const auto done =
        run_program(within(context, kInterval), {.argv = {render::archive_script(context.layout)}});
    if (!done) context.log.debug("{}", done.error().what);
  }
};

}  // namespace

void keep_prerequisites(const Context& context) {
  if (!context.self.has_server()) return;
  LoginKeeper logins(context);
  StrayFileWatch files{context};
  SocketWatch socket{context};
  RoomWatch room{context};
  HugePagesWatch pages{context};
  LookupKeeper lookup(context);
  ChangeCounter changes{context};
  SlotKeeper slots(context);
  RightsKeeper rights(context);
  ArchivePruner archive{context};
  ConninfoKeeper conninfo{context};
  ports::SessionPool sessions(context.sql);
  const Context asking = with_sql_port(context, sessions);
  ConnectionWatch connections{asking};
  ConfigurationWatch configuration(context);
  SortingWatch sorting(context);
  PhysicalSlots physical_slots(context);
  StatisticsKeeper statistics(context, asking);
  IndexWatch indexes(context, asking);
  std::vector<std::function<void()>> tasks{
      [&] { poll_until_stopped(connections, context.deadline, kSocketInterval); },
      [&] { poll_until_stopped(configuration, context.deadline, kLoginsInterval); },
      [&] { poll_until_stopped(sorting, context.deadline, kSlotsInterval); },
      [&] { poll_until_stopped(physical_slots, context.deadline, kLoginsInterval); },
      [&] { poll_until_stopped(statistics, context.deadline, kSocketInterval); },
      [&] { poll_until_stopped(indexes, context.deadline, kSocketInterval); },
      [&] { poll_until_stopped(logins, context.deadline, kLoginsInterval); },
      [&] { poll_until_stopped(files, context.deadline, kStrayFilesInterval); },
      [&] { poll_until_stopped(room, context.deadline, kRoomRetryDelay); },
      [&] { poll_until_stopped(pages, context.deadline, kStrayFilesInterval); },
      [&] { poll_until_stopped(archive, context.deadline, ArchivePruner::kInterval); },
      [&] { poll_until_stopped(conninfo, context.deadline, kStrayFilesInterval); },
      [&] { poll_until_stopped(rights, context.deadline, kLoginsInterval); },
      [&] { poll_until_stopped(socket, context.deadline, kSocketInterval); }};
  if (context.cluster.pooler.wanted)
    tasks.emplace_back([&] { poll_until_stopped(lookup, context.deadline, kLoginsInterval); });
  if (context.cluster.guard_timers.brake_ms > 0)
    tasks.emplace_back([&] { poll_until_stopped(changes, context.deadline, kLoginsInterval); });
  if (model::decodes_wal(context.cluster) && !context.self.is_delayed())
    tasks.emplace_back([&] { poll_until_stopped(slots, context.deadline, kSlotsInterval); });
  context.runner.run(tasks);
}

}  // namespace pgmahout::act
