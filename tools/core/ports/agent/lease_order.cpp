#include "ports/agent/lease_order.hpp"

#include <atomic>
#include <memory>

#include "model/json.hpp"

namespace pgmahout::agent {

namespace {

constexpr ports::Duration kLeaseAnswerTimeout{2000};
constexpr ports::Duration kLeaseRenewalInterval{4000};
constexpr ports::Duration kLeaseRetryDelay{500};
constexpr ports::Duration kChangeEndPoll{20};

class HeldLease {
 public:
  HeldLease(const LeaseWish& wish, ports::TaskRunner& runner, ports::Clock& clock)
      : wish_(wish), runner_(runner), clock_(clock) {}

  // In the order of the nodes, so that the first node decides between two that ask at once. A node
  // that does not answer is left out.
  [[nodiscard]] model::Result<void> take(const ports::Deadline& deadline) {
    for (const auto* node : wish_.nodes) {
      model::Result<nlohmann::json> answer;
      const auto is_decided = [&] {
        answer = ask(*node, kLeaseTime);
        return !answer || model::field(*answer, "taken", true);
      };
      if (!ports::wait_until(is_decided, deadline.within(kLeaseTime + kLeaseAnswerTimeout),
                             kLeaseRetryDelay))
        return std::unexpected(model::Error{
            .kind = deadline.stopped() ? model::ErrorKind::interrupted : model::ErrorKind::refused,
            .what =
                "another change is at work: " + model::field<std::string>(*answer, "purpose", ""),
            .hint = "nothing was done; run it again when that has ended"});
      if (!answer && answer.error().kind == model::ErrorKind::refused)
        return std::unexpected(answer.error());
      if (answer) keepers_.push_back(node);
    }
    return {};
  }

  // A node that misses it lets the lease run out.
  void set_time(ports::Duration lasts) const {
    std::ignore = ports::at_once(runner_, keepers_,
                                 [&](const model::Node* node) { return ask(*node, lasts); });
  }

 private:
  // With a deadline of its own: the lease is given back also after Ctrl-C.
  [[nodiscard]] model::Result<nlohmann::json> ask(const model::Node& node,
                                                  ports::Duration lasts) const {
    return wish_.ask(node,
                     {.owner = wish_.owner,
                      .purpose = wish_.purpose,
                      .looked_ms_ago = clock_.since(wish_.looked).count(),
                      .lasts_ms = lasts.count()},
                     ports::Deadline(clock_, kLeaseAnswerTimeout));
  }

  const LeaseWish& wish_;
  ports::TaskRunner& runner_;
  ports::Clock& clock_;
  std::vector<const model::Node*> keepers_;
};

}  // namespace

model::Result<void> with_lease(const LeaseWish& wish, ports::TaskRunner& runner,
                               const ports::Deadline& deadline,
                               const std::function<void()>& change) {
  HeldLease lease(wish, runner, deadline.clock());
  auto taken = lease.take(deadline);
  std::atomic<bool> has_ended = false;
  const auto work = [&] {
    // Also after an exception, or the runner would wait for the renewals for ever.
    const std::shared_ptr<void> at_exit(nullptr, [&](void* /*nothing*/) { has_ended = true; });
    change();
  };
  const auto renew = [&] {
    while (!ports::wait_until([&] { return has_ended.load(); },
                              ports::Deadline(deadline.clock(), kLeaseRenewalInterval),
                              kChangeEndPoll))
      lease.set_time(kLeaseTime);
  };
  if (taken) runner.run({work, renew});
  lease.set_time(ports::Duration::zero());
  return taken;
}

}  // namespace pgmahout::agent
