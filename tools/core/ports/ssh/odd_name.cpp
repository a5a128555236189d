#include "ports/ssh/odd_name.hpp"

#include <libssh/libssh.h>
#include <sys/mman.h>

#include <sstream>

#include "ports/files.hpp"

namespace pgmahout::ports::ssh {

namespace {

// Matches hashed names too.
bool is_line_of(const std::string& name, const std::string& line) {
  ssh_knownhosts_entry* entry = nullptr;
  if (ssh_known_hosts_parse_line(name.c_str(), line.c_str(), &entry) != SSH_OK) return false;
  ssh_knownhosts_entry_free(entry);
  return true;
}

}  // namespace

std::string name_in_known_hosts(const std::string& host, unsigned int port) {
  constexpr unsigned int kUsualPort = 22;
  return port == kUsualPort ? host : "[" + host + "]:" + std::to_string(port);
}

FileDescriptor lines_for_stand_in(const std::string& name, const std::string& known_hosts_file) {
  FileDescriptor file(memfd_create(kStandIn, MFD_CLOEXEC));
  std::istringstream lines(read_file(known_hosts_file).value_or(""));
  std::string text;
  for (std::string line; std::getline(lines, line);)
    if (!line.starts_with('@') && is_line_of(name, line))
      text += kStandIn + line.substr(line.find(' ')) + "\n";
  // A short write is safe: a key is missing then, and the host is refused.
  (void)!write(file.get(), text.data(), text.size());
  return file;
}

std::string path_of(const FileDescriptor& file) {
  return "/proc/self/fd/" + std::to_string(file.get());
}

}  // namespace pgmahout::ports::ssh
