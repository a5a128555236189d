#include "node/act/sites/site_watch.hpp"

#include <algorithm>

#include "decide/refuse.hpp"
#include "decide/site_lead.hpp"
#include "model/description.hpp"
#include "model/json.hpp"
#include "node/act/manager.hpp"
#include "node/act/sites/site_record.hpp"
#include "node/act/sites/site_servers.hpp"
#include "node/act/sites/site_steps.hpp"
#include "node/act/troubles.hpp"
#include "node/observe/sql_values.hpp"
#include "observe/sites_json.hpp"
#include "settings/site_access.hpp"

namespace pgmahout::act::sites {

namespace {

constexpr const char* kSiteNote = ".pgmahout-other-site";
constexpr ports::Duration kSiteGateTimeout{1500};
// Longer than a look at a site that does not answer.
constexpr std::int64_t kSiteNoteLifetimeMs = 10000;

// Empty if it has not.
std::string has_taken_over(const Context& context, const std::vector<model::SiteServer>& others) {
  if (context.self.witness || decide::site_primary(others) == nullptr) return "";
  const auto own = reach_on_disk(context);
  for (const auto& other : others)
    if (own && decide::is_superseded(*own, other))
      return "the other site has taken over: " + other.address + " accepts writes";
  return "";
}

std::string why_none_answers(const std::vector<model::SiteServer>& others) {
  const bool any =
      std::ranges::any_of(others, [](const auto& each) { return each.reach.has_value(); });
  return any ? "" : others.front().address + ": " + others.front().reach.error().what;
}

// Empty if the other site says whether it writes, or is down.
std::string why_in_doubt(const std::vector<model::SiteServer>& others) {
  const auto* refusing = decide::may_lead_unseen(others);
  if (refusing == nullptr) return "";
  return refusing->address +
         " of the other site runs, and may accept writes: " + refusing->reach.error().what;
}

// One node's restart changes nothing about who leads. A whole site that comes back may have been
// replaced.
bool site_is_up(const Context& context) {
  return std::ranges::contains(
      ports::at_once(
          context.runner, peers_with_server(context),
          [&](const model::Node* node) {
            return ask_site_server(context, node->address, kSiteGateTimeout).reach.has_value();
          }),
      true);
}

}  // namespace

SiteWatch::SiteWatch(const Context& context)
    : context_(context), sessions_(context.sql), asking_(with_sql_port(context, sessions_)) {}

// The primary is asked before the follower, and the record is read before both.
void SiteWatch::poll() {
  const auto record = read_record(context_);
  if (std::exchange(followed_, record.has_value()) != record.has_value()) lag_ = {};
  const auto asked = context_.deadline.clock().uptime().count();
  const auto own =
      record || context_.self.witness ? model::SiteServer{} : ask_own_site_server(asking_);
  const auto others = ask_other_site(asking_);
  if (context_.deadline.stopped()) return;
  const auto* primary = decide::site_primary(others);
  model::SiteNote note{
      .writer = primary == nullptr ? "" : primary->address,
      .other_follows = std::ranges::any_of(others, &model::SiteServer::is_follower),
      .obstacle = why_none_answers(others)};
  {
    const std::scoped_lock lock(mutex_);
    others_ = others;
    if (record && note.obstacle.empty()) note.obstacle = obstacle_;
  }
  if (const auto doubt = why_in_doubt(others); own.writes && !doubt.empty())
    note_trouble(context_, model::kRefusedBySiteTrouble, {.what = doubt});
  else
    end_trouble(context_, model::kRefusedBySiteTrouble);
  if (record)
    as_follower(*record, others, asked, note);
  else
    as_leader(own, others, asked, note);
  const auto now = context_.deadline.clock().uptime().count();
  if (record || own.writes) {
    note.behind_bytes = lag_.bytes();
    note.behind_ms = lag_.age(now);
  }
  const auto done = context_.server.leave_note(
      kSiteNote, model::to_line({{"at", now}, {"note", observe::site_to_json(note)}}));
  if (!done) context_.log.debug("{}", to_string(done.error()));
}

void SiteWatch::as_follower(const model::SiteRecord& record,
                            const std::vector<model::SiteServer>& others, std::int64_t asked,
                            model::SiteNote& note) {
  const auto* primary = decide::site_primary(others);
  if (primary != nullptr) {
    lag_.primary_was_at(primary->reach->end, asked);
    if (const auto done = replace_record(context_, record, decide::having_seen(record, *primary));
        !done)
      context_.log.warn("{}", to_string(done.error()));
  }
  if (context_.self.witness) return;
  if (primary != nullptr && !context_.cluster.other_site.is_foreign) compare_access(*primary);
  note.has_other_access = has_other_access_;
  const auto own = ask_own_site_server(asking_);
  note.is_streaming = primary != nullptr && own.sender == primary->address;
  if (own.reach && primary != nullptr && own.reach->cluster == primary->reach->cluster)
    lag_.standby_is_at(own.replayed);
}

// It serves reads of the same data, so other rules would be a way around the leading site's.
void SiteWatch::compare_access(const model::SiteServer& primary) {
  constexpr ports::Duration kCompareInterval{10000};
  const auto now = context_.deadline.clock().now();
  if (now < next_comparison_) return;
  next_comparison_ = now + kCompareInterval;
  const auto rows = ports::query(
      sessions_, superuser_at(context_, {.name = primary.address, .address = primary.address}),
      {"SELECT pg_read_file($1)", {context_.layout.etc + "/cluster.json"}},
      context_.deadline.within(kSiteGateTimeout));
  if (!rows) return;
  if (const auto theirs = model::from_json(model::parse_json(observe::first_column(*rows).at(0))))
    has_other_access_ = !settings::have_same_access(context_.cluster, *theirs);
}

void SiteWatch::as_leader(const model::SiteServer& own,
                          const std::vector<model::SiteServer>& others, std::int64_t asked,
                          model::SiteNote& note) {
  if (const auto why = has_taken_over(context_, others); !why.empty() && !read_record(context_)) {
    context_.log.error("{}: stopping the server immediately", why);
    auto done = hold_down(context_, why);
    if (done) done = context_.manager.set_paused(context_, true);
    if (!done) context_.log.critical("{}", to_string(done.error()));
    return;
  }
  if (!own.writes) {
    lag_ = {};
    return;
  }
  lag_.primary_was_at(own.reach->end, asked);
  std::optional<model::Lsn> best;
  for (const auto& other : others) {
    note.is_streaming = note.is_streaming || other.sender == context_.self.address;
    if (other.is_follower && other.reach->cluster == own.reach->cluster &&
        lineage_of({other.reach->history.timeline, other.replayed}, own.reach->history) ==
            model::Lineage::ancestor)
      best = std::max(best.value_or(other.replayed), other.replayed);
  }
  if (best) lag_.standby_is_at(*best);
}

std::vector<model::SiteServer> SiteWatch::other_site() const {
  const std::scoped_lock lock(mutex_);
  return others_;
}

void SiteWatch::note_obstacle(std::string obstacle) {
  const std::scoped_lock lock(mutex_);
  obstacle_ = std::move(obstacle);
}

std::optional<model::SiteNote> site_note(const Context& context) {
  const auto record = read_record(context);
  if (!record && !context.cluster.other_site.exists()) return std::nullopt;
  const auto written = model::parse_json(context.server.note(kSiteNote));
  const auto age = context.deadline.clock().uptime().count() -
                   model::field<std::int64_t>(written, "at", -kSiteNoteLifetimeMs);
  model::SiteNote note{.obstacle = "pgmahout-heal has not looked"};
  if (age < kSiteNoteLifetimeMs && written.contains("note"))
    note = observe::site_from_json<model::SiteNote>(written["note"]).value_or(note);
  note.record = record;
  return note;
}

model::Result<void> pass_site_gate(const Context& context) {
  if (auto leads = check_site_leads(context); !leads) return leads;
  // See templates/follower.mustache.
  if (!context.server.postmaster())
    if (auto done = unskip_timelines(context); !done) return done;
  if (!context.cluster.other_site.may_follow_us()) return {};
  const auto control = context.server.control_data(context.deadline);
  if (!control) return {};
  const auto others = ask_other_site(context, kSiteGateTimeout);
  if (const auto why = control->was_standby ? "" : has_taken_over(context, others); !why.empty())
    return decide::refuse("PostgreSQL may not start: " + why, "pgmahout site follow");
  const auto doubt = why_in_doubt(others);
  if (doubt.empty() || site_is_up(context)) {
    end_trouble(context, model::kStartTrouble);
    return {};
  }
  const model::Error waits{
      .kind = model::ErrorKind::no_answer,
      .what = "PostgreSQL may not start: " + doubt,
      .hint =
          "if that site has taken over, give this one its passwords, and run pgmahout site follow; "
          "if not, stop PostgreSQL there until this site runs"};
  note_trouble(context, model::kStartTrouble, waits);
  return std::unexpected(waits);
}

}  // namespace pgmahout::act::sites
