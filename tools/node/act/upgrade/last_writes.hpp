#pragma once

#include <vector>

#include "node/act/upgrade/mirror.hpp"

namespace pgmahout::act::upgrade {

/// Brings the last writes of the serving primary to the one beside it. The contexts must outlive
/// it.
class LastWrites {
 public:
  LastWrites(const Context& serving, const Context& other) : serving_(serving), other_(other) {}

  /// While clients write: opens all sessions, and checks that the copy is at most `limit` behind.
  [[nodiscard]] Done approach(ports::Duration limit);

  /// Begins the server's shutdown, ends the clients' sessions, and waits until the copy and its
  /// standbys have everything. The copy then has the slots for the way back.
  [[nodiscard]] Done hand_over(ports::Duration limit);

  /// After the server has stopped: fails if anything was written later.
  [[nodiscard]] Done check_nothing_followed() const;

 private:
  struct SessionPair {
    Session source;
    Session target;
  };

  [[nodiscard]] Done end_writes(const Context& bounded);

  const Context& serving_;
  const Context& other_;
  SessionPair home_;
  std::vector<SessionPair> databases_;
  Marker last_;
};

}  // namespace pgmahout::act::upgrade
