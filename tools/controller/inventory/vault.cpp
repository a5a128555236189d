#include "controller/inventory/vault.hpp"

#include <algorithm>
#include <cctype>
#include <fstream>
#include <sstream>
#include <vector>

#include "controller/inventory/configuration.hpp"
#include "controller/inventory/file.hpp"
#include "controller/inventory/vault.hpp"
#include "model/byte_text.hpp"
#include "model/parse.hpp"

namespace pgmahout::inventory {

namespace {

constexpr std::string_view kHeader = "$ANSIBLE_VAULT;";

model::Error invalid(std::string what, std::string hint = {}) {
  return {.kind = model::ErrorKind::invalid, .what = std::move(what), .hint = std::move(hint)};
}

std::vector<std::string> split(const std::string& text, char separator) {
  std::vector<std::string> parts;
  std::istringstream stream(text);
  for (std::string part; std::getline(stream, part, separator);) parts.push_back(part);
  return parts;
}

model::Result<void> check_header(const std::string& line) {
  std::string trimmed = line;
  while (!trimmed.empty() && std::isspace(static_cast<unsigned char>(trimmed.back())) != 0)
    trimmed.pop_back();
  const auto parts = split(trimmed, ';');
  const bool version = parts.size() >= 3 && (parts[1] == "1.1" || parts[1] == "1.2");
  if (!version || parts[2] != "AES256")
    return std::unexpected(invalid("the vault's format is not supported",
                                   "supported are $ANSIBLE_VAULT;1.1;AES256 and ;1.2;AES256"));
  return {};
}

// The body is the hex encoding of "salt\nmac\nciphertext", whose parts are hex-encoded too.
std::optional<VaultBody> decode_body(std::string_view digits) {
  std::string joined(digits);
  std::erase_if(joined, [](unsigned char character) { return std::isspace(character) != 0; });
  const auto outer = from_hex(joined);
  if (!outer) return std::nullopt;
  const auto parts = split(*outer, '\n');
  if (parts.size() != 3) return std::nullopt;
  const auto salt = from_hex(parts[0]);
  const auto mac = from_hex(parts[1]);
  const auto ciphertext = from_hex(parts[2]);
  if (!salt || !mac || !ciphertext) return std::nullopt;
  return VaultBody{*salt, *mac, *ciphertext};
}

namespace fs = std::filesystem;

model::Error refused(const fs::path& path, const std::string& what, const std::string& hint) {
  return {.kind = model::ErrorKind::invalid,
          .what = what,
          .hint = hint,
          .where = model::SourcePosition{path.string()}};
}

// A pipe is read too, so that a password manager's output can be given as <(command).
model::Result<std::string> read_secret_file(const fs::path& path) {
  std::error_code ignored;
  if (!fs::is_fifo(path, ignored)) return read_file(path);
  std::ifstream stream(path);
  std::string text(std::size_t{4096}, '\0');
  stream.read(text.data(), static_cast<std::streamsize>(text.size()));
  text.resize(static_cast<std::size_t>(stream.gcount()));
  return text;
}

}  // namespace

std::string Vault::envelope(const VaultBody& body) {
  constexpr std::size_t kLineLength = 80;
  const std::string digits =
      model::to_hex(model::to_hex(body.salt) + "\n" + model::to_hex(body.mac) + "\n" +
                    model::to_hex(body.ciphertext));
  std::string text = std::string(kHeader) + "1.1;AES256\n";
  for (std::size_t at = 0; at < digits.size(); at += kLineLength)
    text += digits.substr(at, kLineLength) + "\n";
  return text;
}

bool Vault::is_vault(std::string_view text) { return text.starts_with("$ANSIBLE_VAULT"); }

model::Result<std::string> Vault::open(std::string_view envelope) const {
  const std::size_t newline = std::min(envelope.find('\n'), envelope.size());
  const std::string header(envelope.substr(0, newline));
  if (!header.starts_with(kHeader)) return std::unexpected(invalid("this is not a vault"));
  if (const auto known = check_header(header); !known) return std::unexpected(known.error());
  const auto body = decode_body(envelope.substr(newline));
  if (!body) return std::unexpected(invalid("the vault is damaged: its body is not hexadecimal"));
  const auto secret = password();
  if (!secret) return std::unexpected(secret.error());
  auto plain = decrypt(*body, *secret);
  if (plain) return *std::move(plain);
  return std::unexpected(invalid("cannot decrypt the vault: wrong password, or it is damaged",
                                 "give the right --vault-password-file"));
}

model::Result<model::Secret> Vault::password() const {
  if (!password_) password_ = find_vault_password(password_file_);
  return *password_;
}

model::Result<model::Secret> find_vault_password(const std::optional<fs::path>& file) {
  const fs::path path =
      file ? *file : configured_path("ANSIBLE_VAULT_PASSWORD_FILE", "vault_password_file");
  if (path.empty())
    return std::unexpected(
        model::Error{.kind = model::ErrorKind::invalid,
                     .what = "there is a vault and no password for it",
                     .hint = "give --vault-password-file, or set ANSIBLE_VAULT_PASSWORD_FILE, or "
                             "vault_password_file in ansible.cfg"});
  const auto text = read_secret_file(path);
  if (!text) return std::unexpected(text.error());
  if (text->starts_with("#!"))
    return std::unexpected(
        refused(path, "the vault password file is a script; only Ansible runs it",
                "give its output: --vault-password-file <(" + path.string() + ")"));
  if (model::trimmed(*text).empty())
    return std::unexpected(
        refused(path, "the vault password file is empty", "write the vault's password into it"));
  return model::Secret(std::string(model::trimmed(*text)));
}

}  // namespace pgmahout::inventory
