#pragma once

#include <string>

#include "decide/backup/choice.hpp"
#include "node/act/context.hpp"

namespace pgmahout::act {

/// The error of a private server that stops before its target to protect the node's tablespaces.
inline constexpr const char* kNewTablespace =
    "a tablespace was made since that backup, and its files would replace those of the node";

/// Where in restored data a private server finds WAL that the repository has only the beginning of.
inline constexpr const char* kUnfinishedWal = "/pgmahout_unfinished_wal";

/// That postgresql.auto.conf without the lines that seal a private server.
[[nodiscard]] std::string unsealed(const std::string& auto_conf);

/// A server for restored data, sealed whatever they say: it does not listen on the network,
/// archives nothing, and runs no subscription or other worker. Once it accepts sessions it can
/// connect nowhere.
class PrivateServer {
 public:
  /// `home`: the directory for its configuration, log and socket.
  PrivateServer(const Context& context, std::string home, std::string data)
      : context_(context), home_(std::move(home)), data_(std::move(data)) {}

  /// A server next to the node's own, with its data under `home` too.
  PrivateServer(const Context& context, const std::string& home)
      : PrivateServer(context, home, home + "/data") {}

  [[nodiscard]] const std::string& data() const { return data_; }

  /// Starts the server and waits until it has reached its target and accepts writes. Returns the
  /// time of the last commit from its log, or "" if it replayed none. `has_all`: no WAL is missing,
  /// so WAL that ends before the target only means that nothing was committed later.
  [[nodiscard]] model::Result<std::string> replay(const decide::RestoreSource& source,
                                                  bool has_all);
  /// A copy of the context whose limits begin anew while this server reads or writes.
  [[nodiscard]] Context while_at_work() const;
  /// Starts the server again after replay().
  [[nodiscard]] model::Result<void> start();

  /// The superuser's login to it.
  [[nodiscard]] ports::SqlTarget login() const;

  /// Stops a server that an interrupted run has left, and removes its locks and its home.
  [[nodiscard]] model::Result<void> clear();

  /// Does nothing if the server is not running.
  [[nodiscard]] model::Result<void> stop(ports::StopMode mode, const ports::Deadline& deadline);

 private:
  [[nodiscard]] model::Result<void> write_configuration() const;
  [[nodiscard]] model::Result<void> write_judge() const;
  [[nodiscard]] model::Result<void> replay_to_the_end(const decide::RestoreSource& source);
  [[nodiscard]] model::Result<void> order(std::vector<std::string> words,
                                          const ports::Deadline& deadline) const;
  [[nodiscard]] model::Result<void> start_and_replay(const decide::RestoreSource& source);
  [[nodiscard]] model::Result<void> forget_target() const;
  [[nodiscard]] int postmaster() const;  ///< as its file says
  [[nodiscard]] bool runs() const;
  [[nodiscard]] bool is_in_place() const;
  [[nodiscard]] std::string log() const;
  [[nodiscard]] model::Error exit_reason() const;

  const Context& context_;
  std::string home_;
  std::string data_;
};

}  // namespace pgmahout::act
