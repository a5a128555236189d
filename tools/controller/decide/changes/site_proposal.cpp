#include "controller/decide/changes/site_proposal.hpp"

#include <algorithm>

#include "controller/decide/changes/move_proposal.hpp"
#include "controller/decide/changes/preconditions.hpp"
#include "decide/site_lead.hpp"
#include "decide/status/site_status.hpp"
#include "model/repositories.hpp"

namespace pgmahout::decide {

namespace {

constexpr std::int64_t kNearSiteBytes = std::int64_t{64} << 20U;

bool names_servers_of(const model::Cluster& one, const model::Cluster& other) {
  return one.other_site.may_follow_us() &&
         std::ranges::all_of(other.servers(), [&](const model::Node& node) {
           return std::ranges::contains(one.other_site.addresses, node.address);
         });
}

bool share_logins(const model::Cluster& one, const model::Cluster& other) {
  const auto logins = [](const model::Cluster& each) {
    return std::tie(each.postgresql.superuser, each.postgresql.superuser_password.reveal(),
                    each.postgresql.replication_user, each.postgresql.replication_password.reveal(),
                    each.pgpool.user, each.pgpool.password.reveal(),
                    each.pgpool.password_key.reveal(), each.tls.authorities);
  };
  return logins(one) == logins(other);
}

bool has_site_record(const Evidence& evidence, const model::Node& node) {
  const auto* report = evidence.report(node);
  return report != nullptr && report->is_of_follower();
}

bool is_paused_for_site(const Evidence& evidence, const model::Node& node) {
  return evidence.is_paused(node) && evidence.report(node)->pause->owner == model::kByOtherSite;
}

bool is_near_follower(const Evidence& evidence, const model::Node& node) {
  if (node.is_delayed() || !has_site_record(evidence, node)) return false;
  const auto& note = *evidence.report(node)->site;
  return note.is_streaming && note.behind_bytes.value_or(kNearSiteBytes) < kNearSiteBytes;
}

// The change waits for most of them while clients cannot write.
std::string why_not_near(const Evidence& to) {
  const auto near = std::ssize(to.nodes_where(is_near_follower));
  const auto servers = std::ranges::count_if(to.cluster.nodes, [](const model::Node& node) {
    return node.has_server() && !node.is_delayed();
  });
  return 2 * near > servers ? "" : std::to_string(near) + " of " + std::to_string(servers) + " do";
}

bool has_begun_site_change(const Evidence& evidence) {
  return !evidence.nodes_where(has_site_record).empty() ||
         !evidence.nodes_where(is_paused_for_site).empty();
}

// After a forced promotion the old site may have commits that only `site follow` saves.
model::Precondition none_is_down(const Evidence& evidence) {
  const auto down = evidence.nodes_where([](const Evidence& each, const model::Node& node) {
    return has_site_record(each, node) && each.report(node)->site->record->is_down;
  });
  return holds_unless("site.not_down",
                      down.empty() ? "" : listed(down, "is", "are") + " held down");
}

const model::SiteServer* other_primary(const OtherServers& others) {
  return others ? site_primary(*others) : nullptr;
}

std::string why_no_other_primary(const OtherServers& others) {
  if (!others) return others.error().what;
  if (site_primary(*others) != nullptr) return "";
  for (const auto& server : *others)
    if (!server.reach) return server.address + ": " + server.reach.error().what;
  return "all its servers are standbys";
}

model::NodeWal reach_of_primary(const Evidence& site) {
  const auto& state = site.server(*site.primary)->state;
  return {state.system_identifier, state.history, state.write};
}

bool is_new_follower(const Evidence& site) {
  return site.cluster.other_site.begins_as_follower && site.primary != nullptr &&
         site.server(*site.primary) != nullptr &&
         last_takeover(reach_of_primary(site).history) == model::Timeline{};
}

std::string why_not_give_way(const Evidence& site, const model::SiteServer& other,
                             const FollowWish& wish) {
  if (wish.replaces() || site_follows(site)) return "";
  if (site.primary == nullptr) return "it has no primary that could say what it holds";
  if (is_superseded(reach_of_primary(site), other)) return "";
  return site.primary->name + " has tables, and accepts writes";
}

}  // namespace

std::string why_no_pair(const model::Cluster& one, const model::Cluster& other) {
  if (!names_servers_of(one, other) || !names_servers_of(other, one))
    return "pgmahout_follows and pgmahout_followed_by must name all servers of the other site";
  if (!share_logins(one, other)) return "their passwords, their own roles or their CAs differ";
  if (one.postgresql.version.major_number != other.postgresql.version.major_number ||
      one.postgresql.port != other.postgresql.port)
    return "their versions of PostgreSQL, or its ports, differ";
  if (model::share_a_repository(one, other))
    return "both have the same name and a backup target in common";
  return "";
}

model::Proposal propose_site_switchover(const Evidence& from, const Evidence& to,
                                        bool allow_slot_loss) {
  model::Proposal proposal{.command = "site", .cluster = from.cluster.name};
  auto& checks = proposal.preconditions;
  checks = {holds_unless("site.pair", why_no_pair(from.cluster, to.cluster)),
            every_node_answers(from), every_node_answers(to)};
  checks[1].what += " in " + from.cluster.name;
  checks[2].what += " in " + to.cluster.name;
  proposal.steps = {
      "stop all nodes of " + from.cluster.name + ": clients cannot write from here on",
      "see that most servers of " + to.cluster.name + " have all their WAL", "promote one of them",
      "let " + from.cluster.name + " follow, without a copy"};
  proposal.notes = {"clients must turn to the address of " + to.cluster.name + " by themselves"};
  if (proposal.allowed() && to.primary != nullptr && site_follows(from) &&
      !has_begun_site_change(to))
    proposal.nothing_to_do =
        to.cluster.name + " leads already, with the primary " + to.primary->name;
  if (from.primary == nullptr && has_begun_site_change(from)) return proposal;
  checks.insert(checks.end(), {one_primary(from), no_failover_at_work(from)});
  if (from.primary == nullptr) return proposal;
  proposal.from = from.primary->name;
  if (!has_begun_site_change(from)) checks.push_back(others_stream(from));
  checks.push_back(none_is_down(to));
  if (checks.back().holds) checks.push_back(holds_unless("site.follows", why_not_near(to)));
  checks.push_back(no_slot_stays(from, allow_slot_loss));
  return proposal;
}

model::Proposal propose_site_promotion(const Evidence& site, const OtherServers& others,
                                       bool may_lose) {
  model::Proposal proposal{.command = "site", .cluster = site.cluster.name};
  if (site.primary != nullptr && !has_begun_site_change(site) && !is_new_follower(site))
    proposal.nothing_to_do = "this site leads already, with the primary " + site.primary->name;
  const auto silent = site.nodes_where(&Evidence::is_silent);
  const auto* writer = site.primary == nullptr ? other_primary(others) : nullptr;
  proposal.preconditions = {
      holds_unless("site.is_follower", has_begun_site_change(site) ? "" : "it has never followed"),
      holds_unless("site.majority", 2 * silent.size() < site.cluster.nodes.size()
                                        ? ""
                                        : listed(silent, "does", "do") + " not answer"),
      holds_unless("site.other_is_silent", writer == nullptr ? "" : writer->address + " does")};
  proposal.steps = {"promote the node with the most WAL; the other nodes become its standbys"};
  if (!may_lose) {
    proposal.preconditions.push_back(none_is_down(site));
    proposal.steps.insert(
        proposal.steps.begin(),
        "see that the other site's primary was shut down, and all its WAL is here");
    proposal.notes = {
        "nothing may start a primary at the other site again; pgmahout relies on you"};
    return proposal;
  }
  proposal.notes = {"commits that have not arrived here are lost, and nobody can count them now",
                    "the other site may still accept writes from clients that reach it: then there "
                    "are two writers. Stop it, or keep clients away from it"};
  if (const auto status = site_status(site))
    proposal.notes.insert(proposal.notes.begin(), to_string(*status));
  if (site.cluster.other_site.may_follow_us())
    proposal.notes.emplace_back(
        "it holds itself down as soon as it sees this site; pgmahout site follow then saves its "
        "last commits");
  return proposal;
}

bool is_rebuilt(const Evidence& site, const OtherServers& others) {
  const auto* other = other_primary(others);
  return other != nullptr && site.primary != nullptr && site.server(*site.primary) != nullptr &&
         other->reach->cluster != reach_of_primary(site).cluster;
}

// The primary comes first, so that no commit is left waiting for standbys that have stopped.
std::vector<const model::Node*> nodes_to_follow(const Evidence& site, const FollowWish& wish) {
  std::vector<const model::Node*> nodes;
  // A major upgrade begins a new history, in which a second site that leads has never taken over.
  const bool is_new = (is_new_follower(site) || wish.is_rebuilt) && wish.is_empty != false;
  if (wish.only_if_new && !site_follows(site) && !is_new) return nodes;
  for (const auto& node : site.cluster.nodes) {
    const auto* report = site.report(node);
    const bool follows = has_site_record(site, node) && !report->site->record->is_down;
    const bool is_done = wish.only_if_new ? has_site_record(site, node)
                                          : follows && (node.witness || report->site->is_streaming);
    if (!is_done) nodes.insert(&node == site.primary ? nodes.begin() : nodes.end(), &node);
  }
  return nodes;
}

model::Proposal propose_following(const Evidence& site, const OtherServers& others,
                                  const FollowWish& wish) {
  model::Proposal proposal{.command = "site", .cluster = site.cluster.name};
  std::vector<std::string> names;
  for (const auto* node : nodes_to_follow(site, wish)) names.push_back(node->name);
  if (names.empty()) {
    proposal.nothing_to_do = site_follows(site) && !wish.only_if_new
                                 ? "all nodes follow the other site"
                                 : "no node is new";
    return proposal;
  }
  proposal.preconditions = {every_node_answers(site),
                            holds_unless("site.other_leads", why_no_other_primary(others))};
  const auto* primary = other_primary(others);
  if (primary == nullptr) return proposal;
  proposal.preconditions.push_back(
      holds_unless("site.may_give_way", why_not_give_way(site, *primary, wish)));
  proposal.steps = {
      "stop " + listed(names), "save the WAL that the other site does not have",
      "make each a standby of " + primary->address + ", by a rewind or a copy if need be"};
  return proposal;
}

}  // namespace pgmahout::decide
