#include "controller/act/bootstrap/key_pair.hpp"

#include <tuple>

#include "controller/inventory/configuration.hpp"
#include "model/parse.hpp"
#include "ports/files.hpp"

namespace pgmahout::act {

namespace {

namespace fs = std::filesystem;

model::Result<std::string> ssh_keygen(ports::Shell& shell, std::vector<std::string> arguments,
                                      const ports::Deadline& deadline) {
  constexpr ports::Duration kKeygenTimeout{20000};
  const ports::Target here{};
  ports::Command command{.argv = {"ssh-keygen"}};
  command.argv.append_range(arguments);
  const auto done = ports::run_checked(shell, here, command, deadline.within(kKeygenTimeout));
  if (!done) return std::unexpected(done.error());
  return done->output.substr(0, done->output.find('\n'));
}

// Generates the pair under a temporary name, and renames it when both files are complete.
model::Result<void> make_key(ports::Shell& shell, const fs::path& file,
                             const ports::Deadline& deadline) {
  if (const auto made = ports::make_directories(file.parent_path()); !made) return made;
  const fs::path draft = file.parent_path() / ("." + file.filename().string() + ".new");
  for (const char* half : {"", ".pub"})
    if (auto gone = ports::remove_tree(draft.string() + half); !gone) return gone;
  const auto done = ssh_keygen(
      shell, {"-q", "-t", "ed25519", "-N", "", "-C", "pgmahout", "-f", draft.string()}, deadline);
  if (!done) return std::unexpected(done.error());
  std::error_code failure;
  fs::rename(draft.string() + ".pub", file.string() + ".pub", failure);
  if (!failure) fs::rename(draft, file, failure);
  if (!failure) return ports::sync_directory(file.parent_path());
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::failed,
      .what = "cannot rename the new key to " + file.string() + ": " + failure.message()});
}

}  // namespace

// Derives the public key from the private one, because the .pub file may belong to another key.
model::Result<std::string> ensure_key_pair(ports::Shell& shell, const fs::path& file,
                                           const ports::Deadline& deadline) {
  std::error_code failure;
  if (!fs::exists(file, failure))
    if (const auto made = make_key(shell, file, deadline); !made)
      return std::unexpected(made.error());
  auto line = ssh_keygen(shell, {"-y", "-P", "", "-f", file.string()}, deadline);
  if (!line && line.error().kind == model::ErrorKind::failed)
    line.error().hint =
        "the key must have mode 0600 and no passphrase; if you use an SSH agent, add the public "
        "key to ~/.ssh/authorized_keys on the machines yourself";
  return line;
}

std::filesystem::path key_file_of(const ports::Target& target) {
  const auto& [named, configured] = std::tie(target.ssh->private_key_file, target.ssh->key_files);
  if (!named.empty()) return named;
  if (!configured.empty()) return configured.front();
  return inventory::expand_home("~/.ssh/id_ed25519");
}

model::Result<std::string> public_key_for(ports::Shell& shell, const fs::path& file,
                                          const ports::Deadline& deadline) {
  auto line = ensure_key_pair(shell, file, deadline);
  if (line) return line;
  const auto beside = ports::read_file(file.string() + ".pub");
  if (beside && model::trimmed(*beside).contains(' ')) return std::string(model::trimmed(*beside));
  line.error().hint = "the key must have mode 0600; one with a passphrase needs its .pub file";
  return line;
}

}  // namespace pgmahout::act
