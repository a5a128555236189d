#pragma once

#include <optional>
#include <set>

#include "fibers.hpp"

namespace pgmahout::simulate {

class World;

/// The virtual IP: which hosts have it, and where clients send. They send to the host that
/// announced it last or, after its long silence, to a host that answers ARP.
class Address {
 public:
  explicit Address(World& world) : world_(world) {}

  bool announcements_lost = false;  ///< a switch drops them

  [[nodiscard]] bool is_at(int host) const { return holders_.contains(host); }
  [[nodiscard]] const std::set<int>& holders() const { return holders_; }
  void take(int host);
  void drop(int host);
  void announce(int host);
  /// Another host that answers this host's ARP request for the address.
  [[nodiscard]] std::optional<int> answers_beside(int host) const;
  /// The host that a client reaches at the address, if any.
  [[nodiscard]] std::optional<int> reach();
  /// Exactly one host has it, which leads.
  [[nodiscard]] bool is_in_role() const;

 private:
  World& world_;
  std::set<int> holders_;
  int sent_to_ = -1;
  Time answered_{0};  ///< when it did last
};

}  // namespace pgmahout::simulate
