#include "ports/process.hpp"

#include <dirent.h>
#include <fcntl.h>
#include <poll.h>
#include <sys/file.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <string_view>
#include <vector>

#include "model/parse.hpp"

namespace pgmahout::ports {

namespace {

void reset_signals() {
  for (int number = 1; number < NSIG; ++number)
    if (number != SIGKILL && number != SIGSTOP) (void)std::signal(number, SIG_DFL);
  (void)std::signal(SIGPIPE, SIG_IGN);
  sigset_t none;
  sigemptyset(&none);
  pthread_sigmask(SIG_SETMASK, &none, nullptr);
}

std::vector<int> open_descriptors() {
  std::vector<int> numbers;
  DIR* directory = opendir("/proc/self/fd");
  if (directory == nullptr) return numbers;
  while (const dirent* entry = readdir(directory)) {
    const std::string_view name(static_cast<const char*>(entry->d_name));
    const int number = model::parse_number<int>(name).value_or(-1);
    if (number > STDERR_FILENO && number != dirfd(directory)) numbers.push_back(number);
  }
  closedir(directory);
  return numbers;
}

// A process started without one of the first three would give that number to the next file it
// opens, and write its log into it.
void open_standard_descriptors() {
  for (const int number : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO})
    if (fcntl(number, F_GETFD) < 0) (void)open("/dev/null", O_RDWR);
}

}  // namespace

void detach_from_parent() {
  reset_signals();
  for (const int number : open_descriptors()) close(number);
  open_standard_descriptors();
}

int run_detachable(const std::function<int(const std::function<void()>& let_go)>& work) {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) return work([] {});
  const pid_t parent = getpid();
  const pid_t child = fork();
  if (child < 0) return work([] {});
  if (child == 0) {
    close(ends[0]);
    (void)prctl(PR_SET_PDEATHSIG, SIGTERM);
    if (getppid() != parent) std::_Exit(1);
    const FileDescriptor caller(ends[1]);
    return work([&] {
      (void)prctl(PR_SET_PDEATHSIG, 0);
      (void)write(caller.get(), "", 1);
    });
  }
  close(ends[1]);
  const FileDescriptor news(ends[0]);
  char word = 0;
  while (true) {
    const auto heard = read(news.get(), &word, 1);
    if (heard == 1) return 0;
    if (heard == 0 || errno != EINTR) break;
  }
  int status = 0;
  while (waitpid(child, &status, 0) < 0 && errno == EINTR) continue;
  return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

model::Result<FileDescriptor> lock_file(const std::string& path, const std::string& purpose) {
  FileDescriptor file(open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600));
  if (!file.is_open())
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::failed,
                     .what = "cannot open the lock file " + path + ": " + std::strerror(errno),
                     .hint = "the directory must exist and belong to the user who runs this"});
  if (flock(file.get(), LOCK_EX | LOCK_NB) == 0) return file;
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::refused,
      .what = "another " + purpose + " is running (it holds the lock " + path + ")",
      .hint = "wait until it has finished, or find the process with: fuser -v " + path});
}

bool reader_is_gone(int descriptor) {
  pollfd entry{.fd = descriptor, .events = 0, .revents = 0};
  return poll(&entry, 1, 0) > 0 && (entry.revents & (POLLERR | POLLHUP | POLLNVAL)) != 0;
}

}  // namespace pgmahout::ports
