#pragma once

namespace pgmahout::decide {

/// A primary of a cluster in which every commit waits for standbys.
struct AloneQuestion {
  bool waits = false;         ///< synchronous_standby_names is as the cluster wants it
  bool is_empty = false;      ///< it names no standby at all
  bool is_guarded = false;    ///< the server has loaded the commit guard
  bool is_promised = false;   ///< the guard has been told that no commit succeeds without a standby
  bool is_recorded = false;   ///< this node has the record that it may have committed alone
  bool is_ordered = false;    ///< by pgmahout go-alone
  bool has_standbys = false;  ///< enough of them acknowledge commits now
  bool they_have_all = false;  ///< all that was written before the promise
};

struct AloneDecision {
  bool records = false;   ///< on all nodes, that the primary may have committed alone
  bool restores = false;  ///< synchronous_standby_names
  bool promises = false;
  bool ends = false;       ///< the record
  bool withdraws = false;  ///< the promise

  bool operator==(const AloneDecision&) const = default;
};

/// The record stands from the first commit that may lack a standby until standbys have them all.
[[nodiscard]] AloneDecision decide_alone(const AloneQuestion& question);

}  // namespace pgmahout::decide
