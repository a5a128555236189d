#include "node/act/upgrade/last_writes.hpp"

#include <fmt/format.h>

#include "node/act/upgrade/carry_over.hpp"
#include "node/act/upgrade/catalogs.hpp"

namespace pgmahout::act::upgrade {

namespace {

constexpr ports::Duration kApproachTimeout{60000};
constexpr ports::Duration kEndSessionsPoll{5};

// The nodes' own sessions write nothing. A user's subscriber would hold the shutdown up.
constexpr const char* kEndClients =
    "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename IS DISTINCT FROM $1"
    " AND datid IS NOT NULL AND backend_type IN ('client backend', 'autovacuum worker', "
    "'walsender')";

// No trigger can refuse one, so it may have come since the check.
Done check_no_large_object(const Context& context, ports::SqlSession& session) {
  const auto found = ask_column(
      context, session, {.text = "SELECT current_database() FROM pg_largeobject_metadata LIMIT 1"});
  if (!found || found->empty()) return model::without_value(found);
  return std::unexpected(model::Error{.what = "a large object was made in " + found->front(),
                                      .hint = "see pgmahout upgrade check"});
}

Done carry_transaction_ids(const Context& serving, ports::SqlSession& target) {
  const auto next = ask_next_transaction(serving);
  return next ? use_up_transaction_ids(serving, target, *next) : model::without_value(next);
}

}  // namespace

Done foresee_switch(const Context& context, const Record& record) {
  const auto both = BothVersions::open(context, record);
  if (!both) return std::unexpected(both.error());
  const Context other = both->beside(record.other());
  if (auto done = compare_catalogs(context, other); !done) return done;
  const auto target = open_session(other);
  return target ? carry_transaction_ids(context, **target) : model::without_value(target);
}

Done LastWrites::approach(ports::Duration limit) {
  const auto open = [&](const std::string& database, SessionPair& pair) -> Done {
    auto source = open_session(serving_, database);
    auto target = open_session(other_, database);
    if (!source || !target) return model::without_value(source ? target : source);
    const auto mark = catalog_mark(serving_, **source);
    if (!mark) return std::unexpected(mark.error());
    pair = {std::move(*source), std::move(*target), *mark};
    return {};
  };
  const auto names = databases_of(serving_);
  if (!names) return std::unexpected(names.error());
  auto done = open("postgres", home_);
  for (const auto& name : *names)
    if (done) done = open(name, databases_.emplace_back());
  // The sessions' caches are then warm, too.
  for (const auto& pair : databases_) {
    if (done) done = carry_sequences(serving_, *pair.source, *pair.target);
    if (done) done = compare_catalogs(serving_, *pair.source, other_, *pair.target);
  }
  if (done) done = carry_roles(serving_, *home_.source, other_, *home_.target);
  if (done) done = carry_transaction_ids(serving_, *home_.target);
  if (done) done = catch_up(within(serving_, kApproachTimeout), *home_.source);
  if (done) done = await_standbys(within(other_, kApproachTimeout), *home_.target);
  return done ? catch_up(within(serving_, limit), *home_.source) : done;
}

// A smart shutdown refuses every login with an error that clients retry, also a superuser's. Open
// sessions and replication go on.
Done LastWrites::end_writes(const Context& bounded) {
  auto done = model::without_value(run_program(
      bounded, {.argv = {bounded.layout.postgresql_bin + "/pg_ctl", "stop", "--mode=smart",
                         "--no-wait", "--pgdata=" + bounded.cluster.postgresql.data_directory}}));
  while (done) {
    const auto ended = ask_column(bounded, *home_.source, {kEndClients, {model::kNodeRole}});
    if (!ended) return std::unexpected(ended.error());
    if (ended->empty()) {
      const auto marker = write_marker(bounded, *home_.source);
      if (!marker) return std::unexpected(marker.error());
      last_ = *marker;
      if (last_.is_last) return await_marker(bounded, *home_.source, last_);
    }
    bounded.deadline.sleep(kEndSessionsPoll);
    if (bounded.deadline.over())
      return std::unexpected(model::Error{.what = "a transaction did not end in time",
                                          .hint = "see pg_stat_activity and pg_prepared_xacts"});
  }
  return done;
}

// The subscription stops before the slot begins, so no row can go round.
Done LastWrites::hand_over_database(const Context& bounded, const SessionPair& pair) const {
  Context other = other_;
  other.deadline = bounded.deadline;
  auto done = catalog_mark(bounded, *pair.source) == pair.mark
                  ? Done{}
                  : compare_catalogs(bounded, *pair.source, other, *pair.target);
  if (done) done = check_no_large_object(bounded, *pair.source);
  if (done) done = carry_sequences(bounded, *pair.source, *pair.target);
  if (done)
    done = execute(other, *pair.target, {.text = "ALTER SUBSCRIPTION pgmahout_upgrade DISABLE"});
  return done ? make_slot(other, *pair.target) : done;
}

Done LastWrites::hand_over(ports::Duration limit) {
  const Context bounded = within(serving_, limit);
  Context other = other_;
  other.deadline = bounded.deadline;
  auto done = end_writes(bounded);
  if (done) done = carry_roles(bounded, *home_.source, other, *home_.target);
  if (done) done = use_up_transaction_ids(bounded, *home_.target, last_.transaction);
  for (const auto& pair : databases_)
    if (done) done = hand_over_database(bounded, pair);
  return done ? await_standbys(other, *home_.target) : done;
}

// Every write takes a transaction id. The control file has the next one as EPOCH:ID.
Done LastWrites::check_nothing_followed() const {
  const auto printed =
      run_program(serving_, {.argv = {serving_.layout.postgresql_bin + "/pg_controldata",
                                      serving_.cluster.postgresql.data_directory},
                             .environment = {{"LC_ALL", "C"}}});
  if (!printed) return std::unexpected(printed.error());
  const auto control = model::parse_control_data(printed->output);
  if (!control) return std::unexpected(control.error());
  const auto next = static_cast<std::uint64_t>(last_.transaction) + 1;
  constexpr unsigned kBitsOfId = 32;
  if (control->shut_down &&
      model::control_value(printed->output, "Latest checkpoint's NextXID") ==
          fmt::format("{}:{}", next >> kBitsOfId, static_cast<std::uint32_t>(next)))
    return {};
  return std::unexpected(
      model::Error{.what = "something may have been written after the copy had caught up",
                   .hint = "run it again; autovacuum is the usual cause"});
}

}  // namespace pgmahout::act::upgrade
