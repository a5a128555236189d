#include "node/act/ladder/port_watch.hpp"

#include "model/stack.hpp"
#include "node/act/login_keeper.hpp"
#include "node/act/pause.hpp"
#include "node/act/pooler/console.hpp"
#include "node/act/records/port_notes.hpp"
#include "node/act/troubles.hpp"
#include "node/ports/local/tcp_connections.hpp"
#include "settings/derived.hpp"

namespace pgmahout::act {

namespace {

using model::Probe;
using observe::Expects;

constexpr ports::Duration kProbeTimeout{3000};
constexpr ports::Duration kCalmProbeInterval{10000};
constexpr ports::Duration kFailingProbeInterval{1000};
// A fault that outlasts the ladder may last for days.
constexpr ports::Duration kLongFault{90000};
constexpr ports::Duration kLongFaultProbeInterval{4000};
constexpr int kRoundsForEachRead = 3;
// More than the probes of all nodes and their lookups make between two rounds.
constexpr std::int64_t kOthersTransactions = 20;

// Less than a few pages of tables and indexes.
constexpr std::uint64_t kNoRoomBytes = 256U << 10U;

// This query names an obstacle to the clients that our own commit does not meet.
// - Our roles override default_transaction_read_only, so the files are read.
// - A statement that waits for a catalog holds up nearly all others of its database.
constexpr const char* kClientsObstacle = R"(
  SELECT coalesce(
    (SELECT 'transaction ids are used up, to avoid a wraparound in the database ' || min(datname)
       FROM pg_database WHERE current_setting('server_version_num')::int >= 140000
        AND age(datfrozenxid) >= 2147483647 - 3000000),
    (SELECT CASE WHEN lower(setting) IN ('on', 'true', 'yes', '1')
                 THEN 'default_transaction_read_only is on' END
       FROM pg_file_settings WHERE lower(name) = 'default_transaction_read_only'
      ORDER BY seqno DESC LIMIT 1),
    (SELECT 'the sessions of the database ' || min(datname) || ' wait for a lock on a catalog'
       FROM pg_stat_activity AS session
      WHERE wait_event = 'relation' AND query_start < now() - interval '6 s'
        AND usename NOT IN (session_user, $1, $2, $3, $4)
        AND session.pid IN (SELECT pid FROM pg_locks
                             WHERE NOT granted AND mode = 'AccessShareLock' AND relation < 16384)))
   WHERE NOT pg_is_in_recovery())";

}  // namespace

PortWatch::PortWatch(const Context& context) : context_(context), sessions_(context.sql) {
  const auto& cluster = context.cluster;
  if (context.self.has_server()) server_ = {cluster.postgresql.port, Expects::either};
  if (cluster.proxy.wanted) {
    if (context.self.is_backend()) handover_ = {cluster.proxy.handover_port, Expects::either};
    writes_ = {cluster.proxy.write_port};
    reads_ = {cluster.proxy.read_port, Expects::reads};
  }
  if (cluster.pooler.wanted) pooler_ = {.number = cluster.pooler.port, .is_pooler = true};
  if (model::traits_of(cluster).has_pools) pgpool_ = {cluster.pgpool.port};
}

// At the end it clears its notes, because no other process would.
void PortWatch::run() {
  while (!context_.deadline.over()) {
    poll();
    context_.deadline.sleep(pause());
  }
  note_ports(context_, {});
  end_trouble(context_, model::kFullTrouble);
}

PortWatch::Round PortWatch::latest() const {
  const std::scoped_lock lock(mutex_);
  return latest_;
}

// A login costs the server a process. So the server's own port is not probed while the hand-over
// port leads there, and the readers' port less often.
void PortWatch::poll() {
  Round round{.number = latest().number + 1, .begun = now()};
  password_ = password_of(context_, context_.cluster.pgpool.user);
  if (pooler_.number != 0) pooler_password_ = password_of(context_, model::kPoolerRole);
  // An operation that has paused failovers may be counting the last commits.
  may_commit_ = !is_paused(context_) || is_paused_by(context_, model::kByPerson);
  const bool is_server_left_out =
      handover_.number != 0 && handover_.state.passes() && server_.state.passes();
  std::vector<std::function<void()>> probes;
  for (Port* port : {&server_, &handover_, &writes_, &reads_, &pooler_, &pgpool_}) {
    const bool rests = (port == &server_ && is_server_left_out) ||
                       (port == &reads_ && round.number % kRoundsForEachRead != 1);
    if (port->number != 0 && !(rests && port->state.passes()))
      probes.emplace_back([this, port] { probe(*port); });
  }
  context_.runner.run(probes);
  if (context_.deadline.over()) return;
  if (is_server_left_out) {
    server_.state = handover_.state;
    server_.failing_since = handover_.failing_since;
  }
  excuse_what_serves();
  if (context_.self.has_server()) add_what_probes_miss();
  round.ports = states();
  note_ports(context_, round.ports);
  const std::scoped_lock lock(mutex_);
  latest_ = std::move(round);
}

void PortWatch::probe(Port& port) {
  const bool was_failing = port.state.is_failing();
  if (port.state.passes()) port.failing_since = now();
  observe::ProbeAnswer answer;
  bool elsewhere = false;
  context_.runner.run({[&] { answer = ask(port, context_.self, port.used_spare); },
                       [&] { elsewhere = was_failing && passes_elsewhere(port); }});
  port.has_moved = !answer.confirmed.empty() && answer.confirmed != port.confirmed;
  if (!answer.confirmed.empty()) port.confirmed = answer.confirmed;
  port.state = {.probe = answer.probe, .reason = answer.reason, .passes_elsewhere = elsewhere};
}

// A lock on a catalog of postgres need not concern any client. PgBouncer would keep a session of
// template1 open, which blocks CREATE DATABASE. Its probe has no rights, because a hole may give
// them to clients.
observe::ProbeAnswer PortWatch::ask(const Port& port, const model::Node& node,
                                    bool& used_spare) const {
  ports::SqlTarget target{
      .node = node.name,
      .host = node.address,
      .port = port.number,
      .user = port.is_pooler ? model::kPoolerRole : context_.cluster.pgpool.user,
      .password = port.is_pooler ? pooler_password_ : password_,
      .is_pooler = port.is_pooler};
  const observe::ProbeWish wish{.expects = port.expects,
                                .may_commit = may_commit_,
                                .confirmations = context_.cluster.replication.confirmations};
  const auto attempt = [&] {
    return observe::probe_commit(context_.sql, target, wish,
                                 context_.deadline.within(kProbeTimeout));
  };
  auto answer = attempt();
  used_spare = false;
  if (answer.probe != Probe::silent || port.is_pooler) return answer;
  target.database = "template1";
  auto other = attempt();
  used_spare = other.probe == Probe::passes;
  return used_spare || other.probe == Probe::waits ? other : answer;
}

bool PortWatch::passes_elsewhere(const Port& port) const {
  if (&port == &handover_ || &port == &reads_) return false;
  const auto nodes = &port == &server_ ? peers_with_server(context_) : peers(context_);
  const auto answers = ports::at_once(context_.runner, nodes, [&](const model::Node* node) {
    bool used_spare = false;
    return ask(port, *node, used_spare).probe;
  });
  return std::ranges::contains(answers, Probe::passes);
}

// A probe that fails is not always a port that does.
void PortWatch::excuse_what_serves() {
  // Commits are slow, but the standbys confirm.
  for (const Port* port : {&server_, &handover_, &writes_, &pooler_, &pgpool_})
    if (port->state.probe == Probe::waits && port->has_moved)
      for (Port* each : {&server_, &handover_, &writes_, &pooler_, &pgpool_})
        if (each->state.probe == Probe::waits || each->state.probe == Probe::silent)
          each->failing_since = now();
  // A pooler hides why the server has turned our role away.
  for (Port* port : {&pooler_, &pgpool_})
    if ((writes_.state.probe == Probe::untested || writes_.state.probe == Probe::declined) &&
        port->state.probe == Probe::fails)
      port->state.probe = writes_.state.probe;
  if (pooler_.state.probe != Probe::silent)
    pooler_transactions_.reset();
  else if (pooler_serves_others() || writes_.used_spare)
    pooler_.state.probe = Probe::untested;
  if (!pgpool_.state.is_failing() || pgpool_.state.probe == Probe::waits ||
      context_.pgpool.free_sessions().value_or(1 << 20) >
          settings::reserved_sessions(context_.cluster))
    return;
  // A Pgpool-II that is full of clients has a finding of its own. One whose processes wait for a
  // host that is gone needs a restart.
  const auto clients = std::ranges::count(ports::local::tcp_connections(), pgpool_.number,
                                          &ports::local::TcpConnection::own_port);
  if (2 * clients >= settings::pool_size(context_.cluster, context_.self))
    pgpool_.state = {};
  else
    pgpool_.state = {.probe = Probe::fails,
                     .reason = "all its sessions are in use, and most have no client",
                     .passes_elsewhere = pgpool_.state.passes_elsewhere};
}

// The probe needs no table and no database of the clients. So it passes where they may fail.
void PortWatch::add_what_probes_miss() {
  const bool is_full = context_.server.free_bytes().value_or(kNoRoomBytes) < kNoRoomBytes;
  if (is_full)
    note_trouble(context_, model::kFullTrouble, {.what = "its disk is full"});
  else
    end_trouble(context_, model::kFullTrouble);
  if (!server_.state.passes()) return;
  if (auto obstacle = is_full ? "its disk is full" : clients_obstacle(); !obstacle.empty())
    server_.state = {Probe::declined, std::move(obstacle)};
}

bool PortWatch::pooler_serves_others() {
  const auto before =
      std::exchange(pooler_transactions_, pooler_transactions(within(context_, kProbeTimeout / 3)));
  return before && pooler_transactions_ && *pooler_transactions_ - *before > kOthersTransactions;
}

std::string PortWatch::clients_obstacle() {
  const auto& cluster = context_.cluster;
  const auto rows = ports::query(sessions_, local_superuser(context_),
                                 {kClientsObstacle,
                                  {cluster.postgresql.superuser, cluster.pgpool.user,
                                   cluster.monitoring.user, model::kPoolerRole}},
                                 context_.deadline.within(kProbeTimeout));
  return rows && !rows->rows.empty() ? rows->rows.front().front().value_or("") : "";
}

model::PortOutcomes PortWatch::states() const {
  const auto state_of = [&](const Port& port) {
    auto state = port.state;
    if (!state.passes())
      state.failing_ms = context_.deadline.clock().since(port.failing_since).count();
    return state;
  };
  return {state_of(server_), state_of(handover_), state_of(writes_),
          state_of(reads_),  state_of(pooler_),   state_of(pgpool_)};
}

ports::Duration PortWatch::pause() const {
  auto pause = kCalmProbeInterval;
  for (const Port* port : {&server_, &handover_, &writes_, &reads_, &pooler_, &pgpool_})
    if (port->state.is_failing())
      pause = std::min(pause, now() - port->failing_since < kLongFault ? kFailingProbeInterval
                                                                       : kLongFaultProbeInterval);
  return pause;
}

}  // namespace pgmahout::act
