#pragma once

#include <optional>
#include <string>

#include "node/act/upgrade/both_versions.hpp"
#include "node/act/upgrade/each_database.hpp"

// The logical replication of an online upgrade. The serving primary publishes every database, and
// the primary beside it subscribes. All names of these objects begin with pgmahout_upgrade.
namespace pgmahout::act::upgrade {

/// An expression for the name of the slot of the database `datname` on that version.
[[nodiscard]] std::string slot_name_sql(int major);

/// Makes the database refuse DDL.
[[nodiscard]] Done refuse_ddl(const Context& context, ports::SqlSession& session,
                              const Record& record);

/// Publishes its tables. One without an identity then refuses UPDATE and DELETE.
[[nodiscard]] Done publish(const Context& context, ports::SqlSession& session);

/// Makes the database's slot anew. It waits for the transactions that are open.
[[nodiscard]] Done make_slot(const Context& context, ports::SqlSession& session);

/// Drops our slots of the local server, which may be a standby.
[[nodiscard]] Done drop_slots(const Context& context);

/// Drops this one of them.
[[nodiscard]] Done drop_slot_of_upgrade(const Context& context, const std::string& name);

/// Makes `beside` follow the slots of `serving`. New subscriptions skip the commits before `from`.
[[nodiscard]] Done subscribe(const Context& beside, const Context& serving,
                             const std::optional<std::string>& from = std::nullopt);

[[nodiscard]] Done unsubscribe(const Context& context);

/// Removes all of the above.
[[nodiscard]] Done remove_mirror(const Context& context);

/// A place in the WAL of the serving primary.
struct Marker {
  std::string lsn;
  std::int64_t transaction = 0;  ///< its own
  bool is_last = false;          ///< all earlier transactions had ended
};

[[nodiscard]] model::Result<Marker> write_marker(const Context& serving,
                                                 ports::SqlSession& session);

/// Waits until every subscription has flushed the commits before the marker.
[[nodiscard]] Done await_marker(const Context& serving, ports::SqlSession& session,
                                const Marker& marker);

/// Both of these.
[[nodiscard]] Done catch_up(const Context& serving, ports::SqlSession& session);

/// Waits until the standbys of all other nodes have flushed what this primary has written.
[[nodiscard]] Done await_standbys(const Context& context, ports::SqlSession& session);

}  // namespace pgmahout::act::upgrade
