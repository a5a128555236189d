#pragma once

#include <future>
#include <optional>
#include <stop_token>
#include <string>
#include <thread>

#include "model/error.hpp"
#include "model/ssh_route.hpp"
#include "ports/file_descriptor.hpp"

namespace pgmahout::ports::ssh {

/// A running proxy command. It is killed when this object is destroyed or this process exits for
/// any reason.
class ProxyProcess {
 public:
  explicit ProxyProcess(const model::SshProxyCommand& how);

  /// Our end of the connection. Call it only once.
  [[nodiscard]] model::Result<FileDescriptor> socket() { return socket_.get(); }

  /// The command's last error output; nullopt if it still runs, so it is not at fault. Call it only
  /// once.
  [[nodiscard]] std::optional<std::string> last_words();

 private:
  void carry(const model::SshProxyCommand& how, const std::stop_token& stop);

  std::promise<model::Result<FileDescriptor>> started_;
  std::promise<std::string> ended_;
  std::future<model::Result<FileDescriptor>> socket_ = started_.get_future();
  std::future<std::string> words_ = ended_.get_future();
  std::jthread thread_;  // last, because it uses the other members
};

}  // namespace pgmahout::ports::ssh
