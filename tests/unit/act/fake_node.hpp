#pragma once

#include <fmt/ranges.h>

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "../ports/fake_clock.hpp"
#include "model/node_state.hpp"
#include "node/act/context.hpp"
#include "node/act/manager.hpp"
#include "node/act/records/last_observation.hpp"
#include "node/ports/local/pgpool_process.hpp"
#include "observe/report_json.hpp"
#include "ports/local/network_devices.hpp"

/// One node of three with fake ports, for faults that real servers do not show on demand. Time
/// passes only during a sleep; all actions are recorded.
class FakeNode {
 public:
  FakeNode() {
    for (int id = 0; id < 3; ++id) {
      pgmahout::model::Node node;
      node.id = id;
      node.name = "n" + std::to_string(id);
      node.address = "192.0.2." + std::to_string(id + 1);
      cluster.nodes.push_back(node);
    }
    cluster.replication.confirmations = 1;
    layout.postgresql_socket = "/nonexistent";
    layout.ss_command = "/bin/ss";
  }

  /// The context for an operation on this node.
  [[nodiscard]] pgmahout::act::Context context() {
    return context(pgmahout::act::manager_of(cluster));
  }
  [[nodiscard]] pgmahout::act::Context context(const pgmahout::act::Manager& manager) {
    return {.cluster = cluster,
            .self = cluster.nodes.at(self),
            .layout = layout,
            .shell = shell,
            .sql = sql,
            .server = server,
            .pgpool = pgpool,
            .watchdog = watchdog,
            .addresses = addresses,
            .store = store,
            .runner = runner,
            .manager = manager,
            .deadline = {clock, std::chrono::hours(24)},
            .log = log};
  }

  std::unique_ptr<pgmahout::act::LastObservation> last_observation =
      std::make_unique<pgmahout::act::LastObservation>();

  struct Server : pgmahout::ports::LocalServer {
    bool runs = true;
    bool starts = true;          ///< whether start() brings it up
    bool start_is_late = false;  ///< start() gives up waiting for it
    bool standby_signal = false;
    pgmahout::model::ServiceState service = pgmahout::model::ServiceState::running;
    pgmahout::model::ControlData control;
    std::optional<std::uint64_t> free;
    std::string wal_file;  ///< the last one written
    std::optional<pgmahout::ports::Duration> took_to_start;
    std::vector<std::string> done;
    std::map<std::string, std::string> notes;

    bool held = false;

    std::optional<int> postmaster() override { return runs ? std::optional(42) : std::nullopt; }
    bool ends_within(const pgmahout::ports::Deadline& /*deadline*/) override { return !runs; }
    bool is_held() override { return held; }
    pgmahout::model::Result<pgmahout::model::ControlData> control_data(
        const pgmahout::ports::Deadline& /*deadline*/) override {
      return control;
    }
    pgmahout::model::Result<pgmahout::model::ServiceState> service_state(
        const pgmahout::ports::Deadline& /*deadline*/) override {
      return service;
    }
    std::optional<pgmahout::ports::Duration> last_start(
        const pgmahout::ports::Deadline& /*deadline*/) override {
      return took_to_start;
    }
    pgmahout::model::Result<void> start(const pgmahout::ports::Deadline& /*deadline*/) override {
      done.emplace_back("start");
      runs = starts;
      if (!start_is_late) return {};
      return std::unexpected(pgmahout::model::Error{.kind = pgmahout::model::ErrorKind::no_answer});
    }
    void ask_to_stop() override { done.emplace_back("ask to stop"); }
    pgmahout::model::Result<void> stop(pgmahout::ports::StopMode mode,
                                       const pgmahout::ports::Deadline& /*deadline*/) override {
      if (mode == pgmahout::ports::StopMode::kill)
        done.emplace_back("kill");
      else
        done.emplace_back(mode == pgmahout::ports::StopMode::immediate ? "stop at once" : "stop");
      runs = false;
      return {};
    }
    bool has_standby_signal() override { return standby_signal; }
    std::function<void(const pgmahout::ports::Deadline&)> on_rest;
    void rest_until_promoted(const pgmahout::ports::Deadline& deadline) override {
      on_rest(deadline);
    }
    bool is_fresh_copy() override { return false; }
    std::optional<std::uint64_t> free_bytes() override { return free; }
    std::vector<std::string> lacking_files() override { return {}; }
    std::string newest_wal_file() override { return wal_file; }
    pgmahout::model::Lsn end{0x3000000};  ///< of its WAL
    pgmahout::model::Lsn wal_end(const pgmahout::model::WalPosition& /*from*/,
                                 std::uint64_t /*segment_bytes*/) override {
      return end;
    }
    std::function<void()> while_writing = [] {};
    void write_to_disks() override { while_writing(); }
    pgmahout::model::Result<void> set_standby_signal(bool present) override {
      standby_signal = present;
      return {};
    }
    std::string auto_conf;
    std::string pid_file;
    std::string data_file(const std::string& name) override {
      if (name == "postmaster.pid") return pid_file;
      return name == "postgresql.auto.conf" ? auto_conf : "";
    }
    pgmahout::model::Result<void> leave_note(const std::string& name,
                                             std::string_view content) override {
      notes[name] = content;
      return {};
    }
    std::string note(const std::string& name) override { return notes[name]; }
  };

  struct Store : pgmahout::ports::Store {
    std::map<std::string, std::string> records;
    bool full = false;
    std::map<std::string, std::string> of_a_rival;  ///< written just before the next change

    pgmahout::model::Result<std::optional<std::string>> read(const std::string& name) override {
      const auto found = records.find(name);
      if (found == records.end()) return std::nullopt;
      return found->second;
    }
    pgmahout::model::Result<void> write(const std::string& name,
                                        std::string_view content) override {
      if (full) return std::unexpected(pgmahout::model::Error{.what = "no space left"});
      records.merge(of_a_rival);
      records[name] = content;
      return {};
    }
    pgmahout::model::Result<std::optional<std::string>> exchange(
        const std::string& name, std::string_view content) override {
      records.merge(of_a_rival);
      const auto before = read(name);
      if (const auto done = write(name, content); !done) return std::unexpected(done.error());
      return before;
    }
    pgmahout::model::Result<void> append(const std::string& name, std::string_view line) override {
      if (full) return std::unexpected(pgmahout::model::Error{.what = "no space left"});
      records[name] += line;
      return {};
    }
    pgmahout::model::Result<void> remove(const std::string& name) override {
      records.erase(name);
      return {};
    }
    pgmahout::model::Result<bool> replace_if(const std::string& name, std::string_view before,
                                             std::string_view after) override {
      if (!records.contains(name) || records[name] != before) return false;
      if (const auto done = write(name, after); !done) return std::unexpected(done.error());
      return true;
    }
    pgmahout::model::Result<bool> remove_if(const std::string& name,
                                            std::string_view content) override {
      if (records.contains(name) && records[name] != content) return false;
      records.erase(name);
      return true;
    }
  };

  /// This node's watchdog; records the reports that it receives.
  struct Watchdog : pgmahout::ports::Watchdog {
    std::string quorum = "QUORUM EXIST";
    std::string status = "STANDBY";     ///< of this node's watchdog
    std::string address = "192.0.2.1";  ///< of this node
    std::string leader;                 ///< address of the watchdog's leader
    bool hangs = false;
    std::vector<std::string> told;
    std::optional<pgmahout::model::ErrorKind> fails;  ///< how a report fails

    pgmahout::model::Result<void> report(const pgmahout::ports::LifeReport& report,
                                         const pgmahout::ports::Deadline& /*deadline*/) override {
      told.push_back(std::to_string(report.node) + (report.alive ? " alive" : " lost"));
      if (fails) return std::unexpected(pgmahout::model::Error{.kind = *fails, .what = "no"});
      return {};
    }
    pgmahout::model::Result<pgmahout::model::WatchdogState> state(
        const pgmahout::ports::Deadline& /*deadline*/) override {
      if (hangs)
        return std::unexpected(pgmahout::model::Error{.kind = pgmahout::model::ErrorKind::no_answer,
                                                      .what = "it does not answer"});
      return pgmahout::model::WatchdogState{.quorum = quorum,
                                            .leader_host = leader,
                                            .members = {{.host = address, .status = status}}};
    }
  };

  /// Answers local PCP programs, and requests to other nodes' agents for their Pgpool-II's view.
  /// Every other program succeeds.
  struct Shell : pgmahout::ports::Shell {
    std::map<std::string, std::string>
        down_at;                     ///< by host: the node that its Pgpool-II sees as down
    bool hangs = false;              ///< Pgpool-II answers nothing
    std::vector<std::string> ran;    ///< programs and their last arguments
    std::vector<std::string> lines;  ///< whole command lines
    std::string output;              ///< of every other program

    pgmahout::model::Result<pgmahout::ports::ShellResult> run(
        const pgmahout::ports::Target& target, const pgmahout::ports::Command& command,
        const pgmahout::ports::Deadline& /*deadline*/) override {
      const auto& program = command.argv.front();
      ran.push_back(program.substr(program.rfind('/') + 1) + " " + command.argv.back());
      lines.push_back(fmt::format("{}", fmt::join(command.argv, " ")));
      if (hangs)
        return std::unexpected(pgmahout::model::Error{.kind = pgmahout::model::ErrorKind::no_answer,
                                                      .what = "it did not end in time"});
      if (program.ends_with("pcp_health_check_stats")) {
        const bool is_down = down_at["127.0.0.1"] == command.argv.back();
        return pgmahout::ports::ShellResult{.output = command.argv.back() + " h 5432 " +
                                                      (is_down ? "down" : "up") + " standby\n"};
      }
      if (command.input.contains(R"("operation":"beliefs")") && target.ssh) {
        pgmahout::model::BackendViews beliefs;
        for (int id = 0; id < 3; ++id)
          beliefs.push_back({.id = id, .up = down_at[target.ssh->host] != std::to_string(id)});
        const nlohmann::json answer{{"result", pgmahout::observe::views_to_json(beliefs)}};
        command.on_output_line(answer.dump());
        return pgmahout::ports::ShellResult{};
      }
      return pgmahout::ports::ShellResult{.output = output};
    }
  };

  static constexpr std::uint16_t kPgpoolPort = 9999;

  /// The local server: a primary, a standby, or a server that accepts connections and hangs.
  struct Sql : pgmahout::ports::Sql {
    bool silent = false;
    bool in_recovery = false;
    bool frozen = false;               ///< it follows no primary
    bool in_turn = false;              ///< a failover holds its lock
    bool elected = false;              ///< a failover began its timeline
    std::map<std::string, int> slow;   ///< by node: so many of the next logins time out
    std::set<std::string> starting;    ///< nodes that turn every login away
    std::set<std::string> hanging;     ///< nodes that report a hanging disk
    std::set<std::string> locked_out;  ///< roles whose logins fail
    std::string resume_refused;        ///< why resuming replay fails
    std::set<std::string> standbys;    ///< nodes that are in recovery anyway
    std::string sessions_end;          ///< the error with which Pgpool-II ends each session
    std::string names;                 ///< synchronous_standby_names
    std::map<std::string, std::string> replies;  ///< of the standbys: their reply_time
    std::map<std::string, std::string> senders;  ///< by standby: the address that it streams from
    bool locked_elsewhere = false;               ///< another node has the advisory lock
    std::string uptime_ms = "1000";              ///< since the postmaster started
    std::vector<std::string> ordered;            ///< each ALTER SYSTEM and CHECKPOINT
    int states_asked = 0;                        ///< how often the whole state was read
    std::optional<pgmahout::model::Error> pooler_fails;  ///< how a login at PgBouncer fails
    std::size_t copies = 0;  ///< sessions of pg_basebackup and pg_rewind
    std::string reserved;    ///< the end of the WAL that is being inserted
    int logins = 0;
    std::optional<int> most_logins;  ///< after these it is silent
    bool passwords_fail = false;     ///< only the local socket lets us in
    bool crowded = false;            ///< clients hold nearly all connections
    std::string disk_fails;          ///< why these fail

    struct Session : pgmahout::ports::SqlSession {
      Session(Sql& owner, std::string node) : owner_(owner), node_(std::move(node)) {}
      pgmahout::model::Result<pgmahout::ports::Rows> run(
          const pgmahout::ports::Query& query,
          const pgmahout::ports::Deadline& /*deadline*/) override {
        pgmahout::ports::Rows rows;
        if (query.text.contains("pg_control_recovery")) ++owner_.states_asked;
        if (query.text.starts_with("ALTER SYSTEM") || query.text == "CHECKPOINT") {
          if (!owner_.disk_fails.empty())
            return std::unexpected(pgmahout::model::Error{.what = owner_.disk_fails});
          owner_.ordered.push_back(query.text);
        }
        if (query.text.find("pg_wal_replay_resume") != std::string::npos &&
            !owner_.resume_refused.empty())
          return std::unexpected(pgmahout::model::Error{.kind = pgmahout::model::ErrorKind::failed,
                                                        .what = owner_.resume_refused});
        if (query.text.find("pg_stat_replication") != std::string::npos)
          for (const auto& [name, time] : owner_.replies)
            rows.rows.push_back({name, time, "0/3000000", "f"});
        else if (query.text.contains("application_name IN ($2, $3)"))
          rows.rows.resize(owner_.copies);
        else if (query.text.find("pg_postmaster_start_time()))") != std::string::npos)
          rows.rows.push_back({owner_.uptime_ms});
        else if (query.text.find("pg_try_advisory_lock") != std::string::npos)
          rows.rows.push_back({owner_.locked_elsewhere ? "f" : "t"});
        else if (query.text.contains("superuser_reserved_connections"))
          rows.rows.push_back({owner_.crowded ? "t" : "f"});
        else if (query.text.contains("(pg_stat_file($1, true)).size"))
          rows.rows.push_back({owner_.hanging.contains(node_) ? "f" : "t"});
        else if (query.text == "SELECT pg_current_wal_insert_lsn()")
          rows.rows.push_back({owner_.reserved});
        else if (query.text.starts_with("SHOW"))
          rows.rows.push_back({owner_.names});
        else
          rows.rows.push_back(owner_.state(node_));
        return rows;
      }

     private:
      Sql& owner_;
      std::string node_;
    };

    pgmahout::model::Result<std::unique_ptr<pgmahout::ports::SqlSession>> connect(
        const pgmahout::ports::SqlTarget& target,
        const pgmahout::ports::Deadline& /*deadline*/) override {
      if (target.port == kPgpoolPort && !sessions_end.empty())
        return std::unexpected(pgmahout::model::Error{.what = sessions_end});
      if (target.is_pooler && pooler_fails) return std::unexpected(*pooler_fails);
      if (silent || logins == most_logins || slow[target.node]-- > 0)
        return std::unexpected(pgmahout::model::Error{.kind = pgmahout::model::ErrorKind::no_answer,
                                                      .what = "PostgreSQL did not answer in time"});
      if (starting.contains(target.node))
        return std::unexpected(pgmahout::model::Error{.what = "the database system is starting up",
                                                      .sqlstate = "57P03"});
      if (locked_out.contains(target.user))
        return std::unexpected(
            pgmahout::model::Error{.what = "permission denied for database", .sqlstate = "42501"});
      if (passwords_fail && !target.host.starts_with('/'))
        return std::unexpected(
            pgmahout::model::Error{.what = "password authentication failed", .sqlstate = "28P01"});
      ++logins;
      return std::make_unique<Session>(*this, target.node);
    }

    [[nodiscard]] pgmahout::ports::Row state(const std::string& node) const {
      return {in_recovery || standbys.contains(node) ? "t" : "f",
              "7000000000000000001",
              "1",
              "",
              "0/3000000",
              "0/3000000",
              "0/3000000",
              frozen ? "t" : "f",
              "f",
              senders.contains(node) ? "t" : "f",
              std::nullopt,
              senders.contains(node) ? std::optional(senders.at(node)) : std::nullopt,
              std::nullopt,
              "",
              "10.00",
              std::nullopt,
              std::nullopt,
              elected ? "t" : "f",
              in_turn ? "t" : "f",
              std::nullopt};
    }
  };

  struct OneByOne : pgmahout::ports::TaskRunner {
    void run(const std::vector<std::function<void()>>& pieces) override {
      for (const auto& piece : pieces) piece();
    }
  };

  pgmahout::model::Cluster cluster;
  std::size_t self = 0;  ///< which of the nodes it is
  pgmahout::model::Layout layout;
  FakeClock clock;
  Server server;
  pgmahout::ports::local::PgpoolProcess pgpool{layout};
  pgmahout::ports::local::NetworkDevices addresses;
  Store store;
  Shell shell;
  Watchdog watchdog;
  Sql sql;
  OneByOne runner;
  spdlog::logger log{"test"};
};
