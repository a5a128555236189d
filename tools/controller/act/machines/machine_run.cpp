#include "controller/act/machines/machine_run.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "controller/act/bootstrap/key_pair.hpp"
#include "controller/act/machines/vm_host_key.hpp"
#include "controller/act/machines/vm_requests.hpp"
#include "controller/decide/machines/token_rights.hpp"
#include "controller/decide/machines/vm_steps.hpp"
#include "controller/inventory/init/new_secrets.hpp"
#include "controller/observe/proxmox_probe.hpp"
#include "controller/ports/ssh/ssh_host_probe.hpp"
#include "model/json.hpp"
#include "model/parse.hpp"
#include "ports/files.hpp"
#include "ports/machine_shell.hpp"
#include "ports/process.hpp"
#include "ports/task_runner.hpp"

namespace pgmahout::act {

namespace {

constexpr int kMostMachineTries = 5;
constexpr ports::Duration kMachineRetryDelay{1000};

// After these, a new look at Proxmox shows how to go on.
bool is_passing(const model::Error& error) {
  constexpr std::array<std::string_view, 5> kWords{"got timeout", "already exists",
                                                   "already running", "is locked", "other user"};
  return error.kind == model::ErrorKind::no_answer ||
         std::ranges::any_of(kWords, [&](auto words) { return error.what.contains(words); });
}

class MachineRun {
 public:
  MachineRun(const MachineOrder& order, const ports::Deadline& deadline)
      : order_(order),
        deadline_(deadline),
        api_(order.cluster.proxmox, deadline),
        tools_{probe_, shell_, deadline, order.state / "unproven_host_key"} {}

  model::MachinesOutcome run() {
    auto done = carry_out();
    if (done) return std::move(outcome_);
    model::Error& error = done.error();
    if (deadline_.stopped())
      error = {.kind = model::ErrorKind::interrupted,
               .what = "interrupted by a signal",
               .hint = "run it again to continue"};
    else if (!outcome_.steps.empty() && error.kind != model::ErrorKind::no_answer)
      error.kind = model::ErrorKind::incomplete;
    outcome_.error = error;
    return std::move(outcome_);
  }

 private:
  model::Result<void> carry_out() {
    const auto plan = look();
    if (!plan) return std::unexpected(plan.error());
    if (order_.dry_run)
      for (const auto& step : plan->steps) outcome_.steps.push_back(step.words);
    if (order_.dry_run || plan->steps.empty()) return {};
    if (auto agreed = order_.confirm(*plan); !agreed) return agreed;
    if (auto made = ports::make_directories(order_.state); !made) return made;
    const auto alone = ports::lock_file(order_.state / "machines.lock", "change of these VMs");
    if (!alone) return std::unexpected(alone.error());
    agreed_ = plan->steps;
    std::map<std::string, int> failures;  // by step
    for (;;) {
      const auto more = next_step();
      if (more && !*more) return {};
      if (more) continue;
      if (!is_passing(more.error()) || ++failures[latest_] == kMostMachineTries)
        return std::unexpected(more.error());
      deadline_.sleep(kMachineRetryDelay * failures[latest_]);
    }
  }

  model::Result<model::MachinePlan> look() {
    auto state = observe::probe_proxmox(api_, order_.cluster);
    if (!state) return std::unexpected(state.error());
    state_ = *std::move(state);
    if (!order_.wish.destroys && decide::sees_pool(order_.cluster, state_)) probe_addresses();
    auto plan = decide::plan_machines({order_.cluster, order_.wish, state_, addresses_, grown_});
    if (plan) outcome_.notes = plan->notes;
    return plan;
  }

  void probe_addresses() {
    auto unknown = order_.targets;
    std::erase_if(unknown, [&](const ports::Target& target) {
      return addresses_.contains(target.node) || !decide::is_wished(order_.wish, target.node) ||
             own_vm(order_.cluster.proxmox, state_, target.node) != nullptr;
    });
    ports::ThreadRunner runner;
    const auto uses = ports::at_once(runner, unknown, [&](const ports::Target& target) {
      return address_use(tools_, target, order_.cluster.find(target.node)->address);
    });
    for (std::size_t at = 0; at < uses.size(); ++at) addresses_[unknown[at].node] = uses[at];
  }

  // Returns whether there was one.
  model::Result<bool> next_step() {
    const auto plan = look();
    if (!plan) return std::unexpected(plan.error());
    if (plan->steps.empty()) return false;
    const model::MachineStep& step = plan->steps.front();
    latest_ = step.words;
    auto done = may_do(step);
    if (done) order_.on_step(step.words);
    if (done) done = perform(step);
    if (!done) {
      done.error().node = step.node;
      return std::unexpected(done.error());
    }
    outcome_.steps.push_back(step.words);
    if (step.action == model::MachineAction::grow) grown_.insert(step.id);
    return true;
  }

  [[nodiscard]] model::Result<void> may_do(const model::MachineStep& step) const {
    if (order_.wish.destroys && !std::ranges::contains(agreed_, step.id, &model::MachineStep::id))
      return std::unexpected(model::Error{.kind = model::ErrorKind::refused,
                                          .what = "its VM was not in the plan that you confirmed"});
    if (std::ranges::count(outcome_.steps, step.words) < 2) return {};
    return std::unexpected(model::Error{.what = "this step does not last: " + step.words,
                                        .hint = "see the VM's task history in Proxmox"});
  }

  model::Result<void> perform(model::MachineStep step) {
    using enum model::MachineAction;
    const auto target = std::ranges::find(order_.targets, step.node, &ports::Target::node);
    // The key goes before the VM, because nothing would remind of it afterwards.
    if ((step.action == unpin || step.action == destroy) && target != order_.targets.end()) {
      if (auto done = unpin_host_key(tools_, *target); !done) return done;
      addresses_[step.node].pinned = false;
    }
    if (step.action == unpin) return {};
    if (step.action == prove)
      if (auto done = prove_host_key(tools_, *target, secret_serial(*state_.find(step.id))); !done)
        return done;
    model::Result<VmIdentity> identity;
    if (step.action == create || step.action == clone || step.action == configure)
      identity = identity_of(*target);
    if (!identity) return std::unexpected(identity.error());
    if (step.id == 0 && step.action != download) {
      const auto id = next_id();
      if (!id) return std::unexpected(id.error());
      step.id = *id;
    }
    return api_.change(request_for(order_.cluster, state_, step, *identity));
  }

  model::Result<VmIdentity> identity_of(const ports::Target& target) {
    const auto key = public_key_for(shell_, key_file_of(target), deadline_);
    if (!key) return std::unexpected(key.error());
    const auto random = inventory::random_bytes(kVmRandomBytes);
    if (!random) return std::unexpected(random.error());
    return VmIdentity{target.ssh->user, *key, *random};
  }

  // This reserves nothing. If somebody else is faster, the creation says "already exists".
  model::Result<int> next_id() {
    const auto answer = api_.get("/cluster/nextid");
    if (!answer) return std::unexpected(answer.error());
    const auto text = model::exactly<std::string>(*answer).value_or(model::to_line(*answer));
    if (const auto id = model::parse_number<int>(text)) return *id;
    return std::unexpected(model::Error{.what = "Proxmox names no free ID"});
  }

  const MachineOrder& order_;
  const ports::Deadline& deadline_;
  ports::ProxmoxApi api_;
  ports::ssh::SshHostProbe probe_;
  ports::MachineShell shell_;
  HostKeyTools tools_;
  model::ProxmoxState state_;
  model::AddressUses addresses_;
  std::set<int> grown_;
  std::vector<model::MachineStep> agreed_;
  std::string latest_;  // the step that was begun last
  model::MachinesOutcome outcome_;
};

}  // namespace

model::MachinesOutcome run_machines(const MachineOrder& order, const ports::Deadline& deadline) {
  return MachineRun(order, deadline).run();
}

}  // namespace pgmahout::act
