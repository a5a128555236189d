#include "site_command.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <iostream>

#include "commands.hpp"
#include "controller/agent/site_change.hpp"
#include "controller/decide/changes/preconditions.hpp"
#include "controller/decide/changes/site_proposal.hpp"
#include "controller/render/foreign_admission.hpp"
#include "decide/status/site_status.hpp"
#include "inventory_options.hpp"
#include "model/json.hpp"
#include "observe/sites_json.hpp"
#include "ports/salt.hpp"
#include "ports/signal_stop.hpp"

namespace pgmahout::cli {

namespace {

using SiteResult = model::Result<model::ChangeResult>;

// A step may be a copy.
constexpr std::chrono::hours kSiteStepTime{24};
constexpr ports::Duration kSiteLookTime{15000};
constexpr ports::Duration kSiteSettleTime{120000};
constexpr ports::Duration kSiteSettlePoll{500};

struct SiteOptions {
  ChangeOptions change;
  std::string action;
  OtherSiteOptions other;
  bool allow_data_loss = false;
  bool allow_slot_loss = false;
  bool allow_unlogged_loss = false;
  bool allow_other_sorting = false;
  bool allow_missing_libraries = false;
  bool if_new = false;
};

model::Result<nlohmann::json> ask_site_node(Access& access, const model::Node& node,
                                            const agent::SiteRequest& request,
                                            const std::stop_token& stop) {
  const bool only_looks = request.step == "look" || request.step == "other";
  return agent::call(access.reach(), node, to_wire(request),
                     {access.clock(), only_looks ? kSiteLookTime : kSiteStepTime, stop});
}

model::Result<void> ask_each(Access& access, const std::vector<const model::Node*>& nodes,
                             const char* step, const std::stop_token& stop) {
  for (const auto* node : nodes)
    if (const auto done = ask_site_node(access, *node, {.step = step}, stop); !done)
      return std::unexpected(done.error());
  return {};
}

// Without reports all nodes take part.
agent::SiteCrew crew_of(Access& access, const std::stop_token& stop,
                        const model::Reports* reports = nullptr) {
  agent::SiteCrew crew{.ask = [&access, stop](const model::Node& node, const auto& request) {
    const auto answer = ask_site_node(access, node, request, stop);
    return answer ? observe::site_from_json<model::SiteAnswer>(*answer)
                  : std::unexpected(answer.error());
  }};
  for (const auto& node : access.cluster().nodes)
    if (reports == nullptr || reports->at(node.id)) crew.nodes.push_back(&node);
  return crew;
}

agent::SiteChange new_site_change(Access& access, const ChangeOptions& options,
                                  const std::stop_token& stop) {
  return {.id = fmt::format("{} {}", ports::timestamp(access.clock()), getpid()),
          .runner = access.runner(),
          .deadline = {access.clock(), kSiteStepTime, stop},
          .on_step = [&options](const std::string& step) { print_step(options, step); }};
}

// Any node that sees a primary there counts.
decide::OtherServers ask_about_other_site(Access& access, const model::Reports& reports,
                                          const std::stop_token& stop) {
  const auto answers = ports::at_once(
      access.runner(), crew_of(access, stop, &reports).nodes, [&](const model::Node* node) {
        return ask_site_node(access, *node, {.step = "other"}, stop);
      });
  decide::OtherServers all = std::unexpected(model::Error{.what = "no node answers"});
  for (const auto& answer : answers) {
    const auto seen = answer ? observe::site_from_json<std::vector<model::SiteServer>>(
                                   answer->value("servers", nlohmann::json()))
                             : std::unexpected(answer.error());
    if (!all)
      all = seen;
    else if (seen)
      all->insert(all->end(), seen->begin(), seen->end());
  }
  return all;
}

// Each node that answers must be in its place. Otherwise the error names those that are not.
model::Result<void> await_site(Access& access, const std::stop_token& stop, bool leads) {
  std::vector<std::string> astray;
  const auto is_astray = [&](const decide::Evidence& evidence, const model::Node& node) {
    const auto* report = evidence.report(node);
    if (report == nullptr || !report->site || node.witness) return false;
    if (!leads) return !report->site->is_streaming && !node.is_delayed();
    return report->is_of_follower() || (&node != evidence.primary && !evidence.is_in_place(node));
  };
  const auto is_settled = [&] {
    const auto reports = access.poll(stop);
    astray = decide::gather(access.cluster(), reports).nodes_where(is_astray);
    return astray.empty();
  };
  if (ports::wait_until(is_settled, {access.clock(), kSiteSettleTime, stop}, kSiteSettlePoll))
    return {};
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::incomplete,
      .what = fmt::format("the primary has changed, but in {} these do not stream yet: {}",
                          access.cluster().name, decide::listed(astray)),
      .hint = "they keep trying: pgmahout status --watch"});
}

model::ChangeResult leads_now(const model::Cluster& cluster, const model::Node& primary,
                              const std::string& how) {
  return {
      .what = fmt::format("{} leads, with the primary {}; {}{}", cluster.name, primary.name, how,
                          cluster.backup.wanted() ? ". It can be restored after its next backup, "
                                                    "which pgmahout backup makes now"
                                                  : ""),
      .primary = primary.name};
}

// Any server that runs may be the one that is promoted.
void ask_what_site_lacks(Access& access, const decide::Evidence& site, bool is_allowed,
                         const std::stop_token& stop, model::Proposal& proposal) {
  if (!proposal.allowed() || !proposal.nothing_to_do.empty()) return;
  const auto servers = site.nodes_where([](const decide::Evidence& all, const model::Node& node) {
    return node.may_lead() && all.server(node) != nullptr;
  });
  auto lacks = ports::at_once(access.runner(), servers, [&](const std::string& name) {
    const auto found =
        agent::call(access.reach(), *access.cluster().find(name), {{"operation", "lacks"}},
                    {access.clock(), kSiteSettleTime, stop})
            .transform(
                [](const nlohmann::json& answer) { return model::texts_in(answer, "lacks"); });
    if (!found) return name + " cannot tell: " + found.error().what;
    return found->empty() ? "" : name + " lacks " + decide::listed(*found);
  });
  std::erase(lacks, "");
  if (servers.empty()) lacks.emplace_back("none of its servers runs, so none can tell");
  if (is_allowed) proposal.notes.append_range(lacks);
  proposal.preconditions.push_back(decide::holds_unless(
      "site.has_needs", is_allowed ? "" : fmt::format("{}", fmt::join(lacks, "; "))));
}

model::ExitCode site_switchover(const SiteOptions& options, Access& from) {
  const auto to = open_other_site(options.change.access, options.other);
  if (!to) return refuse(to.error());
  const ports::SignalStop stop;
  const SitePair sites{from, **to, stop.token(), options.allow_other_sorting};
  return confirm_and_apply(
      options.change,
      {.proposal = propose_switchover_of(
           sites, {.allow_slot_loss = options.allow_slot_loss,
                   .allow_unlogged_loss = options.allow_unlogged_loss,
                   .allow_missing_libraries = options.allow_missing_libraries}),
       .question = "Let " + sites.to.cluster().name + " lead? Clients must reconnect to it.",
       .make = [&] { return switch_sites(sites, options.change); },
       .stop = stop.token()});
}

model::ExitCode site_promote(const SiteOptions& options, Access& access) {
  const ports::SignalStop stop;
  const auto reports = access.poll(stop.token());
  const auto others = ask_about_other_site(access, reports, stop.token());
  const auto site = decide::gather(access.cluster(), reports);
  auto proposal = decide::propose_site_promotion(site, others, options.allow_data_loss);
  if (site.primary == nullptr) {
    ask_what_stays(access, site, {}, stop.token(), proposal);
    ask_what_site_lacks(access, site, options.allow_missing_libraries, stop.token(), proposal);
  }
  const auto promote = [&]() -> SiteResult {
    const auto primary =
        agent::promote_site(crew_of(access, stop.token(), &reports), options.allow_data_loss,
                            new_site_change(access, options.change, stop.token()));
    const auto done =
        primary ? await_site(access, stop.token(), true) : model::without_value(primary);
    if (!done) return std::unexpected(done.error());
    return leads_now(access.cluster(), **primary,
                     options.allow_data_loss ? "what was lost is unknown"
                                             : "nothing was lost but what the plan has named");
  };
  return confirm_and_apply(
      options.change, {.proposal = proposal,
                       .question = "Let " + access.cluster().name + " accept writes?",
                       .make = [&] { return access.alone("site promote", stop.token(), promote); },
                       .stop = stop.token(),
                       .word = options.allow_data_loss ? access.cluster().name : ""});
}

std::string loss_of_follower(const model::Node& node, const nlohmann::json& answer) {
  const auto bytes = model::field<std::uint64_t>(answer, "lost_bytes", 0);
  const auto kept = model::field<std::string>(answer, "kept", "");
  const auto commits = model::field<std::int64_t>(answer, "lost_transactions", -1);
  if (kept.empty()) return "";
  return fmt::format(
      "; {} had {} commits in {} bytes of WAL that the other site lacks, saved in {}", node.name,
      commits < 0 ? "an unknown number of" : std::to_string(commits), bytes, kept);
}

// One copy at a time, to spare the other site's link.
SiteResult make_nodes_follow(const SiteOptions& options, Access& access,
                             const std::vector<const model::Node*>& nodes, bool replaces,
                             const std::stop_token& stop) {
  auto ready = options.allow_other_sorting ? model::Result<void>{}
                                           : ask_each(access, nodes, "compare", stop);
  if (ready) ready = ask_each(access, nodes, "pause", stop);
  if (ready) ready = ask_each(access, nodes, "hold-down", stop);
  // All at the beginning: a command that is repeated has no primary here to say that it is empty.
  if (ready && replaces) ready = ask_each(access, nodes, "give-way", stop);
  if (!ready) return std::unexpected(ready.error());
  std::string losses;
  for (const auto* node : nodes) {
    print_step(options.change, "making " + node->name + " follow");
    auto answer = ask_site_node(access, *node, {.step = "follow"}, stop);
    if (!answer) {
      answer.error().kind = model::ErrorKind::incomplete;
      answer.error().what += losses;
      if (answer.error().hint.empty()) answer.error().hint = "run pgmahout site follow again";
      return std::unexpected(answer.error());
    }
    losses += loss_of_follower(*node, *answer);
  }
  return model::ChangeResult{.what =
                                 access.cluster().name + " follows the other site" +
                                 (losses.empty() ? ", and had no commit that it lacks" : losses)};
}

std::optional<bool> has_no_tables(Access& access, const decide::Evidence& site,
                                  const std::stop_token& stop) {
  if (site.primary == nullptr) return std::nullopt;
  const auto contents = agent::call(access.reach(), *site.primary, {{"operation", "contents"}},
                                    {access.clock(), kSiteSettleTime, stop});
  return contents ? std::optional(model::field(*contents, "empty", false)) : std::nullopt;
}

model::ExitCode site_follow(const SiteOptions& options, Access& access) {
  const ports::SignalStop stop;
  const auto reports = access.poll(stop.token());
  const auto site = decide::gather(access.cluster(), reports);
  decide::FollowWish wish{.may_lose = options.allow_data_loss, .only_if_new = options.if_new};
  if (wish.only_if_new && site.primary != nullptr && site.cluster.other_site.may_follow_us())
    wish.is_rebuilt = decide::is_rebuilt(site, ask_about_other_site(access, reports, stop.token()));
  if (!decide::nodes_to_follow(site, wish).empty())
    wish.is_empty = has_no_tables(access, site, stop.token());
  const auto nodes = decide::nodes_to_follow(site, wish);
  const auto others =
      nodes.empty() ? decide::OtherServers{} : ask_about_other_site(access, reports, stop.token());
  const auto follow = [&] {
    return make_nodes_follow(options, access, nodes, wish.replaces(), stop.token());
  };
  return confirm_and_apply(
      options.change, {.proposal = decide::propose_following(site, others, wish),
                       .question = "Let " + access.cluster().name + " follow the other site?",
                       .make = [&] { return access.alone("site follow", stop.token(), follow); },
                       .stop = stop.token(),
                       .word = options.allow_data_loss ? access.cluster().name : ""});
}

model::ExitCode site_admit(const Access& access) {
  const auto script = render::foreign_admission(access.cluster(), ports::new_salt);
  if (!script) return refuse({script.error()});
  std::cout << *script << std::flush;
  return std::cout.good() ? model::ExitCode::ok : model::ExitCode::failed;
}

model::ExitCode run_site_action(const SiteOptions& options) {
  const auto usage = [](const char* what, const char* hint) {
    return refuse({{.kind = model::ErrorKind::usage, .what = what, .hint = hint}});
  };
  if (options.change.access.load.inventory.empty())
    return usage("sites are changed from the controller", "name the inventory with -i");
  if (options.other.inventory.empty() == (options.action == "switchover"))
    return usage("a switchover, and nothing else, names the site that shall lead",
                 "--to INVENTORY");
  const auto access = Access::open(options.change.access);
  if (!access) return refuse(access.error());
  if (!(*access)->cluster().other_site.exists())
    return usage("the inventory names no other site",
                 "pgmahout init --follows makes one, and --migrates-from names another tool's");
  if (options.action == "admit") return site_admit(**access);
  if (options.action == "follow") return site_follow(options, **access);
  return (options.action == "promote" ? site_promote : site_switchover)(options, **access);
}

}  // namespace

CLI::Option* add_other_site_options(CLI::App& command, const std::string& option,
                                    OtherSiteOptions& options) {
  auto* inventory = command.add_option(option, options.inventory, "Inventory of the other site");
  command
      .add_option(option + "-vault-password-file", options.vault_password_file,
                  "File with the password of its vault (default: that of -i)")
      ->needs(inventory);
  return inventory;
}

std::expected<std::unique_ptr<Access>, model::Errors> open_other_site(
    const AccessOptions& own, const OtherSiteOptions& other) {
  auto options = own;
  options.load.inventory = other.inventory;
  options.load.more_inventories.clear();
  options.load.facts.reset();
  if (!other.vault_password_file.empty())
    options.load.vault_password_file = other.vault_password_file;
  return Access::open(options);
}

model::Proposal propose_switchover_of(const SitePair& sites, const PrimaryChange& change) {
  model::Reports here;
  model::Reports there;
  sites.from.runner().run(
      {[&] { here = sites.from.poll(sites.stop); }, [&] { there = sites.to.poll(sites.stop); }});
  const auto from = decide::gather(sites.from.cluster(), here);
  const auto to = decide::gather(sites.to.cluster(), there);
  auto proposal = decide::propose_site_switchover(from, to, change.allow_slot_loss);
  if (from.primary == nullptr) return proposal;
  ask_what_stays(sites.from, from,
                 {.allow_slot_loss = true, .allow_unlogged_loss = change.allow_unlogged_loss},
                 sites.stop, proposal);
  ask_what_site_lacks(sites.to, to, change.allow_missing_libraries, sites.stop, proposal);
  foresee_restarts(sites.from, from, {}, sites.stop, proposal);
  foresee_restarts(sites.to, to, {}, sites.stop, proposal);
  return proposal;
}

SiteResult switch_sites(const SitePair& sites, const ChangeOptions& options) {
  const auto& [from, to, stop, may_sort_otherwise] = sites;
  if (!may_sort_otherwise)
    if (const auto same = ask_each(to, crew_of(to, stop).nodes, "compare", stop); !same)
      return std::unexpected(same.error());
  const auto change = [&sites, &options]() -> SiteResult {
    auto primary =
        agent::change_site(crew_of(sites.from, sites.stop), crew_of(sites.to, sites.stop),
                           new_site_change(sites.from, options, sites.stop));
    if (!primary) {
      auto& hint = primary.error().hint;
      hint += hint.empty() ? "" : "; ";
      hint += "run it again, or with the two inventories exchanged to go back";
      return std::unexpected(primary.error());
    }
    return leads_now(sites.to.cluster(), **primary, "nothing was lost");
  };
  const char* purpose = "site switchover";
  auto result =
      from.alone(purpose, stop, [&] { return sites.to.alone(purpose, sites.stop, change); });
  if (!result) return result;
  print_step(options, "waiting for all other nodes to follow");
  auto settled = await_site(to, stop, true);
  if (settled) settled = await_site(from, stop, false);
  return settled ? result : std::unexpected(settled.error());
}

void add_site(CLI::App& app, Action& action) {
  CLI::App* command = app.add_subcommand("site", "Change which of two sites leads");
  command->footer(
      "example: pgmahout site switchover -i inventories/north --to inventories/south\n"
      "when the leading site is lost: pgmahout site promote -i inventories/south "
      "--allow-data-loss\n"
      "when it is back: pgmahout site follow -i inventories/north");
  const auto options = std::make_shared<SiteOptions>();
  command
      ->add_option("what", options->action,
                   "switchover: let the other site lead, and lose nothing. promote: let this site "
                   "lead, without the other. follow: let this site follow. admit: print the SQL "
                   "with which another tool's primary admits this site")
      ->required()
      ->check(CLI::IsMember({"switchover", "promote", "follow", "admit"}));
  add_change_options(*command, options->change);
  add_other_site_options(*command, "--to", options->other);
  add_slot_loss_option(*command, options->allow_slot_loss);
  add_unlogged_loss_option(*command, options->allow_unlogged_loss);
  add_other_sorting_option(*command, options->allow_other_sorting);
  command->add_flag("--allow-missing-libraries", options->allow_missing_libraries,
                    "Let a site lead that lacks locales or libraries which the data need");
  command->add_flag("--allow-data-loss", options->allow_data_loss,
                    "promote: without proof that all WAL has arrived. follow: although this site "
                    "has data of its own");
  command->add_flag("--if-new", options->if_new,
                    "follow: only with a new site or a new node, as site.yml does");
  command->callback(
      [options, &action] { action = [options] { return run_site_action(*options); }; });
}

}  // namespace pgmahout::cli
