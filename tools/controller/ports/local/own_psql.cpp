#include "controller/ports/local/own_psql.hpp"

#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <cstring>

#include "ports/file_descriptor.hpp"

namespace pgmahout::ports::local {

model::Result<std::string> file_in_memory(const std::string& content) {
  FileDescriptor file(memfd_create("pgmahout", 0));
  if (!file.is_open() || fchmod(file.get(), S_IRUSR) != 0 ||
      write(file.get(), content.data(), content.size()) != std::ssize(content))
    return std::unexpected(
        model::Error{.what = std::string("cannot make a file in memory: ") + std::strerror(errno)});
  return "/proc/self/fd/" + std::to_string(file.release());
}

model::Error become_psql(std::vector<std::string> arguments) {
  // The first two would win over the password file, and the last over the host.
  for (const char* name : {"PGPASSWORD", "PGSERVICE", "PGHOSTADDR"}) unsetenv(name);
  arguments.insert(arguments.begin(), "psql");
  std::vector<char*> argv;
  argv.reserve(arguments.size() + 1);
  for (auto& argument : arguments) argv.push_back(argument.data());
  argv.push_back(nullptr);
  execvp(argv.front(), argv.data());
  return {.what = std::string("cannot run psql: ") + std::strerror(errno),
          .hint = "install it on this machine: sudo apt install postgresql-client"};
}

}  // namespace pgmahout::ports::local
