#include "controller/inventory/configuration.hpp"

#include <pwd.h>
#include <unistd.h>

#include <array>
#include <cstdlib>
#include <sstream>

#include "controller/inventory/configuration.hpp"
#include "controller/inventory/file.hpp"
#include "model/parse.hpp"

namespace pgmahout::inventory {

namespace {

namespace fs = std::filesystem;

std::string environment(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? std::string() : std::string(value);
}

// The ansible.cfg that Ansible would use; empty: none.
fs::path configuration_file() {
  std::error_code ignored;
  const std::string named = environment("ANSIBLE_CONFIG");
  if (!named.empty())
    return fs::is_directory(named, ignored) ? fs::path(named) / "ansible.cfg" : fs::path(named);
  for (const auto& candidate : {fs::path("ansible.cfg"), expand_home("~/.ansible.cfg"),
                                fs::path("/etc/ansible/ansible.cfg")}) {
    if (::access(candidate.c_str(), R_OK) == 0) return candidate;
  }
  return {};
}

std::string from_configuration(const fs::path& file, std::string_view key,
                               std::string_view wanted = "[defaults]") {
  const auto text = file.empty() ? std::string() : read_file(file).value_or("");
  std::istringstream lines(text);
  std::string section;
  for (std::string line; std::getline(lines, line);) {
    const std::string content(model::trimmed(line.substr(0, line.find(" ;"))));
    if (content.starts_with('[')) section = content;
    const std::size_t equals = content.find('=');
    if (section == wanted && equals != std::string::npos &&
        model::trimmed(content.substr(0, equals)) == key)
      return std::string(model::trimmed(content.substr(equals + 1)));
  }
  return {};
}

std::string home() {
  const char* variable = std::getenv("HOME");
  if (variable != nullptr && *variable != '\0') return variable;
  std::array<char, 4096> buffer{};
  struct passwd entry{};
  struct passwd* found = nullptr;
  if (::getpwuid_r(::getuid(), &entry, buffer.data(), buffer.size(), &found) != 0 || !found)
    return "/";
  return entry.pw_dir;
}

}  // namespace

std::string configured(const char* variable, std::string_view key, std::string_view section) {
  const std::string named = environment(variable);
  return named.empty() ? from_configuration(configuration_file(), key, section) : named;
}

fs::path configured_path(const char* variable, std::string_view key) {
  const std::string named = environment(variable);
  if (!named.empty()) return expand_home(named);
  const fs::path file = configuration_file();
  const std::string in_file = from_configuration(file, key);
  const fs::path path = expand_home(in_file);
  return in_file.empty() || path.is_absolute() ? path : file.parent_path() / path;
}

std::filesystem::path expand_home(const std::string& path) {
  if (path == "~") return home();
  if (path.starts_with("~/")) return std::filesystem::path(home()) / path.substr(2);
  return path;
}

}  // namespace pgmahout::inventory
