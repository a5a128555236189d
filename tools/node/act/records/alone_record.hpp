#pragma once

#include <optional>
#include <string>

#include "node/act/context.hpp"

namespace pgmahout::act {

/// While a node has this record, no failover that asks it has a proof. The query for a server's
/// state looks for the file too.
inline constexpr const char* kAloneRecord = "alone.json";

/// That primary may have commits that no standby has.
struct Alone {
  std::string node;
  std::string since;         ///< by its clock; it also tells one time from the next
  bool is_ordered = false;   ///< by pgmahout go-alone; only in that primary's own record
  bool is_survivor = false;  ///< with --survivor: it needs no quorum either

  bool operator==(const Alone&) const = default;
};

/// A record that cannot be read still counts.
[[nodiscard]] std::optional<Alone> read_alone(const Context& context);

[[nodiscard]] bool is_survivor(const Context& context);

[[nodiscard]] model::Result<void> write_alone(const Context& context, const Alone& alone);

/// Takes a primary's word. A former primary keeps its own name in the record, because its rejoin
/// must still report what it has committed alone.
[[nodiscard]] model::Result<void> note_alone_of_other(const Context& context, Alone alone);

/// Unless another has taken its place.
[[nodiscard]] model::Result<void> remove_alone(const Context& context, const Alone& alone);

/// Records a primary as alone whose last command line set the names. The next start overwrites that
/// sign.
[[nodiscard]] model::Result<void> note_start_without_names(const Context& context);

/// Up to where this node's commits were visible to clients while it was primary, whether a standby
/// had them or not.
[[nodiscard]] model::Lsn visible_commits(const Context& context);

[[nodiscard]] model::Result<void> record_visible(const Context& context, model::Lsn end);

}  // namespace pgmahout::act
