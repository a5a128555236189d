#include "ports/ssh/proxy_process.hpp"

#include <poll.h>
#include <sys/eventfd.h>

#include <array>
#include <deque>

#include "ports/local/child.hpp"

namespace pgmahout::ports::ssh {

namespace {

// What the command writes to its standard error: the last lines say why it gave up.
class Words {
 public:
  void take(const FileDescriptor& errors) {
    std::array<char, 4096> buffer{};
    for (ssize_t got = 0; (got = read(errors.get(), buffer.data(), buffer.size())) > 0;) {
      text_.append(buffer.data(), static_cast<std::size_t>(got));
      if (text_.size() > kLongestProxyOutput) text_.erase(0, text_.size() - kLongestProxyOutput);
    }
  }
  [[nodiscard]] std::string last_lines() const {
    constexpr std::size_t kLines = 3;
    std::deque<std::string> lines(1);
    for (const char character : text_) {
      if (character != '\n' && character != '\r') {
        if (character != ' ' || !lines.back().empty()) lines.back() += character;
      } else if (!lines.back().empty()) {
        lines.emplace_back();
        if (lines.size() > kLines + 1) lines.pop_front();
      }
    }
    std::string words;
    for (const auto& line : lines)
      if (!line.empty()) words += (words.empty() ? "" : "; ") + line;
    return words;
  }

 private:
  static constexpr std::size_t kLongestProxyOutput = 4096;
  std::string text_;
};

}  // namespace

ProxyProcess::ProxyProcess(const model::SshProxyCommand& how)
    : thread_([this, how](const std::stop_token& stop) { carry(how, stop); }) {}

// Runs in its own thread for as long as the command does. The kernel kills the child when the
// thread that started it exits, and a connection may outlive the thread that opened it.
void ProxyProcess::carry(const model::SshProxyCommand& how, const std::stop_token& stop) {
  constexpr int kBetweenLooks = 50;
  auto child =
      local::start_carrier({.argv = how.argv, .environment = {{"SSH_ASKPASS_REQUIRE", "never"}}});
  if (!child) return started_.set_value(std::unexpected(child.error()));
  started_.set_value(std::move(child->input));
  const FileDescriptor bell(eventfd(0, EFD_CLOEXEC));
  const std::stop_callback ring(stop, [&bell] { eventfd_write(bell.get(), 1); });
  Words words;
  while (!local::exit_status(*child)) {
    if (stop.stop_requested()) return local::kill_child(*child);
    std::array<pollfd, 2> entries{{{.fd = child->errors.get(), .events = POLLIN, .revents = 0},
                                   {.fd = bell.get(), .events = POLLIN, .revents = 0}}};
    poll(entries.data(), entries.size(), kBetweenLooks);
    if (child->errors.is_open()) words.take(child->errors);
    if (entries[0].revents == POLLHUP) child->errors.reset();
  }
  if (child->errors.is_open()) words.take(child->errors);
  ended_.set_value(words.last_lines());
}

std::optional<std::string> ProxyProcess::last_words() {
  constexpr std::chrono::seconds kProxyExitGrace{1};
  if (words_.wait_for(kProxyExitGrace) != std::future_status::ready) return std::nullopt;
  return words_.get();
}

}  // namespace pgmahout::ports::ssh
