#pragma once

#include <string>

#include "act/context.hpp"

namespace pgmahout::act {

/// Why a server beside the node's own does not replay up to its target.
inline constexpr const char* kNewTablespace =
    "a tablespace was made since that backup, and its files would replace those of the node";

/// A server for data that were brought back. Nobody reaches it over the network, and it archives
/// nothing.
class PrivateServer {
 public:
  /// `home`: a directory for its own files; its socket is there.
  PrivateServer(const Context& context, std::string home, std::string data)
      : context_(context), home_(std::move(home)), data_(std::move(data)) {}

  /// One beside the node's own, which has all its files in that directory.
  PrivateServer(const Context& context, const std::string& home)
      : PrivateServer(context, home, home + "/data") {}

  [[nodiscard]] const std::string& data() const { return data_; }

  /// Starts it, and returns when it has replayed up to its target and accepts writes: the time of
  /// the last commit, as its log says it; empty when there was none to replay. `has_all`: no WAL is
  /// missing, so where it ends before the target no commit came after that.
  [[nodiscard]] model::Result<std::string> replay(bool has_all);
  /// Does nothing when it does not run.
  [[nodiscard]] model::Result<void> stop(ports::StopMode mode, const ports::Deadline& deadline);

 private:
  [[nodiscard]] model::Result<void> write_configuration() const;
  [[nodiscard]] model::Result<void> write_judge() const;
  [[nodiscard]] model::Result<void> replay_to_the_end();
  [[nodiscard]] model::Result<void> order(std::vector<std::string> words,
                                          const ports::Deadline& deadline) const;
  [[nodiscard]] model::Result<void> start_and_replay();
  [[nodiscard]] model::Result<void> forget_target() const;
  [[nodiscard]] bool runs() const;
  [[nodiscard]] std::string log() const;
  [[nodiscard]] model::Error why_it_ended() const;

  const Context& context_;
  std::string home_;
  std::string data_;
};

}  // namespace pgmahout::act
