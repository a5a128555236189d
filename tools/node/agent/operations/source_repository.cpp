#include "node/agent/operations/source_repository.hpp"

#include <fmt/format.h>
#include <sys/mman.h>
#include <unistd.h>

#include "ports/agent/restore_messages.hpp"

namespace pgmahout::agent {

namespace {

ports::FileDescriptor file_in_memory(const std::string& text) {
  ports::FileDescriptor file(memfd_create("source", MFD_CLOEXEC));
  if (write(file.get(), text.data(), text.size()) != std::ssize(text)) file.reset();
  return file;
}

// For other processes of the same user.
std::string path_in_proc(const ports::FileDescriptor& file) {
  return fmt::format("/proc/{}/fd/{}", getpid(), file.get());
}

}  // namespace

model::Result<SourceRepository> SourceRepository::open(const Request& request) {
  const auto given = request.as<SourceOptions>();
  if (!given) return std::unexpected(given.error());
  auto options = given->source.value_or("");
  const auto authorities = given->source_ca.value_or("");
  SourceRepository source;
  if (options.empty()) return source;
  source.authorities_ = file_in_memory(authorities);
  if (!authorities.empty())
    options += "repo1-storage-ca-file=" + path_in_proc(source.authorities_) + "\n";
  source.options_ = file_in_memory(options);
  if (source.authorities_.is_open() && source.options_.is_open()) return source;
  return std::unexpected(model::Error{.what = "there is no memory for the repository's options"});
}

ports::local::PgBackRest SourceRepository::client(const act::Context& context) const {
  return act::backups_of(context, is_foreign() ? path_in_proc(options_) : "");
}

}  // namespace pgmahout::agent
