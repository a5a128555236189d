#pragma once

#include <stop_token>
#include <thread>

namespace pgmahout::ports {

/// Turns SIGINT, SIGTERM and SIGHUP into a stop request for every Deadline with its token. Create
/// it before any other thread, because threads inherit the signal mask that it sets.
class SignalStop {
 public:
  SignalStop();
  ~SignalStop();
  SignalStop(const SignalStop&) = delete;
  SignalStop& operator=(const SignalStop&) = delete;

  [[nodiscard]] std::stop_token token() const { return source_.get_token(); }
  void request() { source_.request_stop(); }

 private:
  std::stop_source source_;
  std::jthread watcher_;
};

}  // namespace pgmahout::ports
