#pragma once

#include <vector>

#include "node/act/upgrade/mirror.hpp"

namespace pgmahout::act::upgrade {

/// Before automatic failover is paused: compares the catalogs, and uses up most transaction ids.
[[nodiscard]] Done foresee_switch(const Context& context, const Record& record);

/// Brings the last writes of the serving primary to the one beside it.
class LastWrites {
 public:
  LastWrites(Context serving, Context other)
      : serving_(std::move(serving)), other_(std::move(other)) {}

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
    std::string mark;  ///< of the source's catalog, when it equalled the target's
  };

  [[nodiscard]] Done end_writes(const Context& bounded);
  [[nodiscard]] Done hand_over_database(const Context& bounded, const SessionPair& pair) const;

  Context serving_;
  Context other_;
  SessionPair home_;
  std::vector<SessionPair> databases_;
  Marker last_;
};

}  // namespace pgmahout::act::upgrade
