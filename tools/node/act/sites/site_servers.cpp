#include "node/act/sites/site_servers.hpp"

#include <algorithm>

#include "node/act/local_wal.hpp"
#include "node/observe/data_directory.hpp"
#include "node/observe/server.hpp"
#include "ports/files.hpp"

namespace pgmahout::act::sites {

namespace {

constexpr ports::Duration kOwnSiteServerTimeout{2000};
constexpr const char* kSkippedTimeline = "# skipped when a site took over\n";

constexpr const char* kAskSiteRole =
    "SELECT current_setting('synchronous_standby_names') = $1,"
    "       EXISTS (SELECT FROM pg_stat_replication WHERE state = 'streaming' AND usename <> $2),"
    "       current_setting('synchronous_standby_names') LIKE '%*%'";

model::SiteServer ask_at(const Context& context, const ports::SqlTarget& target,
                         const ports::Deadline& deadline) {
  const auto session = context.sql.connect(target, deadline);
  const auto state =
      session ? observe::ask_server(**session, deadline) : std::unexpected(session.error());
  const auto rows =
      state
          ? (*session)->run({kAskSiteRole, {model::kFollowersMark, model::kReplicaRole}}, deadline)
          : std::unexpected(state.error());
  if (!rows)
    return {.address = target.host,
            .reach = std::unexpected(rows.error()),
            .refuses_us = observe::rejects(rows.error())};
  const bool is_follower = rows->rows.at(0).at(0) == "t";
  return {.address = target.host,
          .reach = model::NodeWal{state->system_identifier, state->history, state->position().lsn},
          .replayed = state->replay,
          .writes = !state->in_recovery && !is_follower,
          .has_standbys = rows->rows.at(0).at(1) == "t",
          .is_follower = is_follower,
          .sender = state->receiving ? state->sender_host : "",
          .counts_anybody = rows->rows.at(0).at(2) == "t"};
}

std::string history_path(const Context& context, model::Timeline timeline) {
  return context.cluster.postgresql.data_directory + "/pg_wal/" + history_file_name(timeline);
}

}  // namespace

model::SiteServer ask_site_server(const Context& context, const std::string& address,
                                  ports::Duration patience) {
  auto target = superuser_at(context, {.name = address, .address = address});
  if (std::ranges::contains(context.cluster.other_site.addresses, address))
    target.spare_user.clear();
  return ask_at(context, target, context.deadline.within(patience));
}

model::SiteServer ask_own_site_server(const Context& context) {
  return ask_at(context, local_superuser(context), context.deadline.within(kOwnSiteServerTimeout));
}

std::vector<model::SiteServer> ask_other_site(const Context& context, ports::Duration patience) {
  return ports::at_once(
      context.runner, context.cluster.other_site.addresses,
      [&](const std::string& address) { return ask_site_server(context, address, patience); });
}

model::Result<model::NodeWal> reach_on_disk(const Context& context) {
  const auto control = context.server.control_data(context.deadline);
  if (!control) return std::unexpected(control.error());
  const auto end = newest_wal_end(context, *control);
  return model::NodeWal{control->system_identifier, local_history(context, end.timeline), end.lsn};
}

// PostgreSQL takes the first number without a history file. The files stay, because every standby
// fetches those of all numbers in between. None follows a timeline that has no parent.
model::Result<void> skip_timelines(const Context& context, model::Timeline from,
                                   model::Timeline to) {
  for (++from.number; from < to; ++from.number)
    if (auto done = ports::write_file(history_path(context, from), kSkippedTimeline); !done)
      return done;
  return {};
}

model::Result<void> unskip_timelines(const Context& context) {
  for (;;) {
    const auto file = history_path(
        context, observe::newest_timeline_in(context.cluster.postgresql.data_directory));
    if (ports::read_file(file) != kSkippedTimeline) return {};
    if (auto done = ports::remove_tree(file); !done) return done;
  }
}

}  // namespace pgmahout::act::sites
