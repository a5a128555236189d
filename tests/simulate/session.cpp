#include "session.hpp"

#include <fmt/format.h>

#include "node/act/records/alone_record.hpp"
#include "node/model/heard.hpp"
#include "pgpool.hpp"

namespace pgmahout::simulate {

using model::ErrorKind;
using ports::Row;
using ports::Rows;

namespace {

constexpr Time kQuickAnswer{300};
constexpr Time kSlow{6000};

std::unexpected<model::Error> refused(const ports::SqlTarget& target) {
  return sql_error(ErrorKind::failed, "connection to server failed: Connection refused",
                   target.node);
}

bool lets_us_wait(const World& world, const Postgres& server) {
  return server.hung || (server.answers() && (server.our_logins_wait || world.catalog_is_locked));
}

// The quoted value at the end of ALTER SYSTEM SET x = '...'.
std::string literal_of(const std::string& text) {
  const auto open = text.find('\'');
  std::string value;
  for (std::size_t at = open + 1; at + 1 < text.size(); ++at) {
    value += text[at];
    if (text[at] == '\'') ++at;
  }
  return value;
}

}  // namespace

std::unexpected<model::Error> sql_error(ErrorKind kind, std::string what, const std::string& node) {
  return std::unexpected(model::Error{.kind = kind, .what = std::move(what), .node = node});
}

model::Result<Rows> Session::run(const ports::Query& query, const ports::Deadline& deadline) {
  owner_.spend(kQuickAnswer, kSlow);
  if (auto here = reach(deadline); !here) return std::unexpected(here.error());
  const bool writes = query.text.starts_with("ALTER SYSTEM") || query.text == "CHECKPOINT";
  if (writes && owner_.world.hosts.at(static_cast<std::size_t>(node_)).disk_hangs) {
    owner_.wait_out(deadline.within(ports::Duration{5000}));
    return sql_error(ErrorKind::no_answer, "PostgreSQL did not answer", name());
  }
  auto rows =
      query.text.contains("pg_logical_emit_message") ? probe(query, deadline) : answer(query);
  owner_.spend(kQuickAnswer, kQuickAnswer);
  if (auto back = reach(deadline); !back) return std::unexpected(back.error());
  return rows;
}

// observe::probe_commit: whether it is a standby, whether an earlier probe waits, and how far the
// standbys have confirmed.
model::Result<Rows> Session::probe(const ports::Query& query, const ports::Deadline& deadline) {
  constexpr Time kCountsAsWaiting{2'000'000};
  auto& self = server();
  const bool is_standby = self.phase == Phase::recovery;
  const auto since = self.probe_waits_since();
  const bool waits = since && owner_.world.now() - *since > kCountsAsWaiting;
  std::optional<model::Lsn> confirmed;
  for (const auto& [standby, replied] : self.streaming())
    confirmed = std::max(confirmed.value_or(model::Lsn{}), self.confirmed_by(standby));
  const Rows rows{
      .rows = {{flag(is_standby), flag(waits), confirmed ? to_string(*confirmed) : ""}}};
  if (self.phase != Phase::primary || waits || query.text.contains("NOT false")) return rows;
  const auto& disk_hangs = owner_.world.hosts.at(static_cast<std::size_t>(node_)).disk_hangs;
  if (!disk_hangs) self.commit_probe();
  while (disk_hangs || self.probe_waits_since()) {
    if (deadline.over())
      return sql_error(ErrorKind::no_answer, "PostgreSQL did not answer", name());
    owner_.spend(Time{20'000}, Time{20'000});
  }
  return rows;
}

// Whether request and answer get through; if not, the caller waits until its deadline.
model::Result<void> Session::reach(const ports::Deadline& deadline) {
  while (true) {
    const bool there = owner_.world.is_up(node_) && owner_.world.both_ways(owner_.host, node_);
    if (there && (server().incarnation != incarnation_ || server().resets != resets_))
      return sql_error(ErrorKind::no_answer, "the server closed the connection", name());
    if (there && !lets_us_wait(owner_.world, server())) return {};
    if (deadline.over())
      return sql_error(ErrorKind::no_answer, "PostgreSQL did not answer", name());
    owner_.spend(Time{50'000}, Time{50'000});
  }
}

// A machine without power closes nothing: the server finds out by keepalives.
void Session::close() const {
  constexpr Time kKeepalives{11'000'000};
  auto& server = this->server();
  if (server.lock != id_ && server.pgpool_lock != id_) return;
  const auto release = [&server, id = id_] {
    for (int* lock : {&server.lock, &server.pgpool_lock})
      if (*lock == id) *lock = 0;
  };
  if (owner_.world.is_up(owner_.host))
    release();
  else
    owner_.world.scheduler.after(kKeepalives, release);
}

Row Session::state() const {
  const auto& self = server();
  const bool standby = self.phase == Phase::recovery;
  const auto& source = self.source();
  const auto& clock = owner_.world.hosts.at(static_cast<std::size_t>(node_)).clock;
  const auto heard = self.heard();
  const auto now = owner_.world.now();
  const std::string end = to_string(self.end);
  const auto text = [](bool there, std::string value) {
    return there ? std::optional(std::move(value)) : std::nullopt;
  };
  return {
      flag(standby),
      to_string(self.control.system_identifier),
      std::to_string(self.branch->number().number),
      self.branch->history(),
      text(!standby, end),
      text(standby && self.received.has_value(), to_string(self.received.value_or(model::Lsn{}))),
      text(standby, to_string(self.replayed())),
      flag(standby && self.live().follows < 0),
      flag(self.promoting),
      flag(source >= 0),
      text(heard.has_value(),
           std::to_string((clock.at(now) - clock.at(heard.value_or(now))).count() / 1000)),
      text(source >= 0, source < 0 ? "" : owner_.world.address_of(source)),
      text(source >= 0, "5432"),
      note(model::kHeardRecord),
      fmt::format("{:.2f} 0",
                  static_cast<double>((now - owner_.world.booted(node_)).count()) / 1e6),
      text(standby && self.live().follows >= 0,
           self.live().follows < 0 ? "" : owner_.world.address_of(self.live().follows)),
      text(standby && self.live().follows < 0, self.live().followed),
      flag(self.branch->number().number == 1 ||
           self.live().promoted == std::to_string(self.branch->number().number)),
      flag(self.lock != 0),
      self.live().claimed,
      std::nullopt,
      std::nullopt,
      std::nullopt,
      flag(!note(".pgmahout-trouble-pages").empty()),
      std::nullopt,
      flag(standby && node_ == owner_.world.sorts_otherwise),
      flag(owner_.world.hosts.at(static_cast<std::size_t>(node_))
               .disk->read(act::kAloneRecord)
               .has_value()),
      flag(false)};
}

Rows Session::senders(const std::vector<std::string>& columns) const {
  Rows rows;
  for (const auto& [standby, replied] : server().streaming()) {
    const auto& clock = owner_.world.hosts.at(static_cast<std::size_t>(standby)).clock;
    const std::map<std::string, std::string> cells{
        {"name", owner_.world.cluster.at(standby).name},
        {"reply_time", std::to_string(clock.at(replied).count())},
        {"flush_lsn", to_string(server().confirmed_by(standby))},
        {"is_ahead", flag(server().confirmed_by(standby) > server().end)}};
    Row row;
    for (const auto& column : columns) row.emplace_back(cells.at(column));
    rows.rows.push_back(std::move(row));
  }
  return rows;
}

// Parameters that the model lacks are accepted and ignored.
// ALTER SYSTEM rewrites the whole file.
model::Result<Rows> Session::alter(const std::string& text) const {
  if (owner_.world.hosts.at(static_cast<std::size_t>(node_)).data_full)
    return sql_error(ErrorKind::failed, "could not write to file: No space left on device", name());
  auto& file = server().file;
  if (text.contains("SET synchronous_standby_names")) file.names = literal_of(text);
  if (text.contains("SET pgmahout.followed")) file.followed = literal_of(text);
  if (text.contains("SET pgmahout.promoted")) file.promoted = literal_of(text);
  if (text.contains("SET pgmahout.claimed")) file.claimed = literal_of(text);
  if (text.contains("SET primary_slot_name")) file.uses_slot = !literal_of(text).empty();
  if (text.contains("SET primary_conninfo")) {
    if (owner_.process->name == "failover" && server().phase == Phase::recovery &&
        server().lock != id_)
      owner_.world.ledger.changed_without_lock(node_);
    const auto conninfo = literal_of(text);
    const auto host = conninfo.find("host='");
    file.follows = host == std::string::npos
                       ? -1
                       : owner_.world.at_address(
                             conninfo.substr(host + 6, conninfo.find('\'', host + 6) - host - 6));
  }
  if (text.contains("RESET primary_conninfo")) file.follows = -1;
  return Rows{};
}

void Session::note_promotion(const std::string& text) const {
  const auto begin = text.find('{');
  const auto uptime = owner_.world.now() - owner_.world.booted(node_);
  owner_.world.hosts.at(static_cast<std::size_t>(node_)).notes[".pgmahout-promotion"] =
      fmt::format("{}\n{}\n{}\n", server().incarnation, uptime.count() / 1'000'000,
                  text.substr(begin, text.rfind('}') + 1 - begin));
}

void Session::run_agent(const std::string& text) const {
  const auto begin = text.find('{');
  (void)start_agent(owner_.world, node_, text.substr(begin, text.find('}') + 1 - begin));
}

std::string Session::note(const std::string& path) const {
  const auto& notes = owner_.world.hosts.at(static_cast<std::size_t>(node_)).notes;
  const auto found = notes.find(path.substr(path.rfind('/') + 1));
  return found == notes.end() ? "" : found->second;
}

Row Session::checksum_failures() const {
  const auto seconds = [](Time time) { return std::to_string(time.count() / 1'000'000); };
  return {server().has_bad_page ? "the database shop" : "", seconds(server().copied),
          seconds(owner_.world.now())};
}

std::string Session::conninfo() const {
  const int follows = server().live().follows;
  return follows < 0 ? "" : "host='" + owner_.world.address_of(follows) + "'";
}

model::Result<std::unique_ptr<ports::SqlSession>> Ports::Sql::connect(
    const ports::SqlTarget& target, const ports::Deadline& deadline) {
  auto& world = owner_.world;
  const bool by_pgpool = target.port == world.cluster.pgpool.port;
  const auto other = std::ranges::find(world.cluster.nodes, target.host, &model::Node::address);
  const int door = by_pgpool && other != world.cluster.nodes.end() ? other->id : owner_.host;
  if (!world.is_up(door) || !world.both_ways(owner_.host, door))
    return sql_error(ErrorKind::no_answer, "Pgpool-II did not answer", target.node);
  const auto& pgpool = *world.pgpools.at(static_cast<std::size_t>(door));
  const auto serves = by_pgpool ? pgpool.routes_to() : std::nullopt;
  if (by_pgpool && !pgpool.runs()) return refused(target);
  if (by_pgpool && !serves)
    return sql_error(ErrorKind::failed, "server closed the connection unexpectedly", target.node);
  const bool is_here = target.host.starts_with('/');
  const int node = by_pgpool ? *serves : is_here ? owner_.host : world.at_address(target.host);
  const auto& server = *world.servers.at(static_cast<std::size_t>(node));
  owner_.spend(kQuickAnswer, kSlow);
  const std::string silent = "PostgreSQL did not answer";
  if (const auto there = owner_.get_through(node, deadline, silent); !there)
    return sql_error(there.error().kind, there.error().what, target.node);
  while (lets_us_wait(world, server)) {
    if (deadline.over()) return sql_error(ErrorKind::no_answer, silent, target.node);
    owner_.spend(Time{50'000}, Time{50'000});
  }
  if (!server.runs()) return refused(target);
  if (server.admits_nobody)
    return std::unexpected(model::Error{
        .what = "could not read block 0 in file", .node = target.node, .sqlstate = "XX001"});
  if (!server.answers())
    return std::unexpected(model::Error{.what = server.phase == Phase::starting
                                                    ? "the database system is starting up"
                                                    : "the database system is shutting down",
                                        .node = target.node,
                                        .sqlstate = "57P03"});
  if (world.logins_broken && !is_here)
    return std::unexpected(model::Error{
        .what = "password authentication failed", .node = target.node, .sqlstate = "28P01"});
  return std::make_unique<Session>(owner_, node);
}

}  // namespace pgmahout::simulate
