#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "random.hpp"
#include "wal.hpp"

namespace pgmahout::simulate {

class World;

/// Every row that a client tried to write, which of them were acknowledged, and every promise that
/// was broken.
class Ledger {
 public:
  explicit Ledger(const World& world) : world_(world) {}

  int attempt() { return rows_++; }
  /// The same by a client that went through the virtual IP and the Pgpool-II that is there.
  int attempt_through_address();
  /// A server acknowledges the row to the client.
  void acknowledge(int node, int row);
  /// A server left recovery on that new branch.
  void promoted(int node);
  /// A server was promoted by hand. Its branch counts only once a row is acknowledged on it.
  void promoted_by_hand(int node);
  /// A server came up as primary without a promotion.
  void came_up_as_primary(int node);
  /// A failover to that node reports its possible loss: none, unknown or certain.
  void recorded(int node, const std::string& loss);
  /// The node is attached to a Pgpool-II whose view has the given primary.
  void attached(int node, int primary);
  /// A record that was reported as durable is missing after a power loss.
  void lost(int node, const std::string& record);
  /// A failover changed whom that standby follows, over a session without the failover lock.
  void changed_without_lock(int node);
  /// The product called a PCP program or the watchdog.
  void asked_pgpool(int node);
  /// Called periodically with the current holders of the virtual IP.
  void look_at_address();
  /// A promise that holds for one day's faults only.
  void expect(bool is_kept, const std::string& otherwise) {
    if (!is_kept) break_promise(otherwise);
  }
  /// At the end, when all faults are over.
  void audit();

  [[nodiscard]] const std::vector<std::string>& broken() const { return broken_; }
  [[nodiscard]] std::size_t acknowledged() const { return acknowledged_.size(); }
  [[nodiscard]] Time last_acknowledged() const { return last_; }
  [[nodiscard]] Time last_through_address() const { return last_through_address_; }
  [[nodiscard]] int promotions() const { return promotions_; }

 private:
  void break_promise(const std::string& what);
  void check_fence(int node);
  void begin(const BranchPtr& branch);
  [[nodiscard]] bool is_led(const BranchPtr& branch) const;
  void count_losses(int node);
  void audit_standbys();
  void look_at_two_holders(int one, int other);
  [[nodiscard]] bool is_asynchronous() const;

  const World& world_;
  int rows_ = 0;
  int promotions_ = 0;
  std::vector<int> acknowledged_;
  Time last_{0};
  std::set<int> through_address_;  ///< rows that were not acknowledged yet
  Time last_through_address_{0};
  std::map<std::pair<int, int>, Time>
      both_have_address_;    ///< since when, while they hear each other
  std::map<int, int> lost_;  ///< rows that each node's last promotion left behind
  BranchPtr newest_;         ///< what the last promotion began
  Time newest_since_{0};
  std::set<BranchPtr> unconfirmed_by_hand_;  ///< begun by hand, and no row acknowledged on them
  std::map<BranchPtr, int> writers_;         ///< who acknowledged first on each branch
  bool stale_ = false;                       ///< the last row was acknowledged on another one
  std::vector<std::string> broken_;
};

}  // namespace pgmahout::simulate
