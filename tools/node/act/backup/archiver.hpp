#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "model/node_state.hpp"
#include "node/act/backup/neighbours.hpp"
#include "node/act/context.hpp"
#include "node/ports/backups.hpp"

namespace pgmahout::act {

/// Pushes finished WAL files to the backup repository, several at a time when they queue up.
/// PostgreSQL itself only archives locally: a hanging repository would block its shutdown, and so
/// delay a failover.
class Archiver {
 public:
  Archiver(const Context& context, ports::Backups& backups)
      : context_(context), backups_(backups), note_(context, backups) {}

  /// Pushes the files that are queued now.
  void poll();

 private:
  struct Server;
  [[nodiscard]] std::optional<Server> ask_server() const;
  [[nodiscard]] bool is_accepted(const model::ServerState& state) const;
  [[nodiscard]] bool prepared(const Server& server);
  [[nodiscard]] bool bring_history(const Server& server);
  void fetch_wal_of_last_primary(const Server& server);
  [[nodiscard]] std::size_t bring_together(std::span<const std::string> files,
                                           const Server& server);
  [[nodiscard]] bool bring(const std::string& file, const Server& server);
  void failed(const model::Error& error);
  void works();
  void watch_queue();
  void log_dropped();

  const Context& context_;
  ports::Backups& backups_;
  NoteWriter note_;
  std::optional<model::SystemIdentifier> prepared_for_;
  std::string failure_;            // the last error, so that it is logged once
  std::string failing_since_;      // a timestamp; empty while pushing works
  ports::TimePoint next_measure_;  // of the queue
  ports::TimePoint again_;         // earliest time of the next attempt
};

}  // namespace pgmahout::act
