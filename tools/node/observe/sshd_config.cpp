#include "node/observe/sshd_config.hpp"

#include <fmt/format.h>
#include <fnmatch.h>
#include <glob.h>
#include <grp.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <span>
#include <sstream>

#include "model/lower_case.hpp"
#include "ports/files.hpp"

namespace pgmahout::observe {

namespace {

namespace fs = std::filesystem;
using Words = std::vector<std::string>;

constexpr const char* kKeys = ".ssh/authorized_keys";

struct SshdLine {
  std::string place;  // FILE:LINE
  std::string text;
  std::string keyword;  // in lower case
  Words words;
  bool in_match = false;
};

SshdLine parse_line(std::string text) {
  SshdLine line{.place = "", .text = text, .keyword = "", .words = {}};
  // "Keyword=value" is allowed, too.
  if (const auto sign = text.find('=');
      sign != std::string::npos && text.find_first_of(" \t\"") > sign)
    text[sign] = ' ';
  std::erase(text, '"');
  std::istringstream words(text);
  words >> line.keyword;
  line.keyword = model::lower_case(line.keyword);
  for (std::string word; words >> word && !word.starts_with('#');) line.words.push_back(word);
  if (line.keyword.starts_with('#')) line.keyword.clear();
  return line;
}

bool fits(const std::string& pattern, const std::string& name) {
  return fnmatch(pattern.c_str(), name.c_str(), 0) == 0;
}

// The host part of a pattern such as "postgres@10.0.0.*" is ignored: the client is unknown here.
bool names_user(const std::string& pattern, const std::string& name) {
  return fits(pattern.substr(0, pattern.find('@')), name);
}

bool fits_any(const std::string& patterns, const Words& names) {
  std::istringstream list(patterns);
  for (std::string pattern; std::getline(list, pattern, ',');)
    if (std::ranges::any_of(names, [&](const auto& name) { return fits(pattern, name); }))
      return true;
  return false;
}

// Reads the lines that concern a user.
class SshdReader {
 public:
  explicit SshdReader(const SshdUser& user) : user_(user) {}

  void read(const fs::path& file, bool in_match, int depth) {
    constexpr int kDeepest = 16;
    const auto text = ports::read_file(file);
    if (!text) unread_.push_back(file.string());
    if (!text || depth > kDeepest) return;
    std::istringstream lines(*text);
    int number = 0;
    bool applies = true;
    for (std::string each; std::getline(lines, each);) {
      auto line = parse_line(each);
      line.place = fmt::format("{}:{}", file.string(), ++number);
      if (line.keyword == "match") {
        in_match = line.words != Words{"all"};
        applies = is_met(line.words);
      } else if (applies && line.keyword == "include") {
        for (const auto& pattern : line.words) include(file, pattern, in_match, depth);
      } else if (applies && !line.keyword.empty()) {
        line.in_match = in_match;
        lines_.push_back(std::move(line));
      }
    }
  }

  /// The lines with this keyword from applicable Match blocks, or else the global ones.
  [[nodiscard]] std::vector<SshdLine> lines_with(std::string_view keyword) const {
    for (const bool in_match : {true, false}) {
      std::vector<SshdLine> found;
      for (const auto& line : lines_)
        if (line.keyword == keyword && line.in_match == in_match) found.push_back(line);
      if (!found.empty()) return found;
    }
    return {};
  }
  [[nodiscard]] const Words& unread() const { return unread_; }

 private:
  [[nodiscard]] bool is_met(const Words& conditions) const {
    for (std::size_t index = 0; index + 1 < conditions.size(); index += 2) {
      const auto about = model::lower_case(conditions[index]);
      if (about == "user" && !fits_any(conditions[index + 1], {user_.name})) return false;
      if (about == "group" && !fits_any(conditions[index + 1], user_.groups)) return false;
    }
    return true;
  }

  void include(const fs::path& from, const std::string& pattern, bool in_match, int depth) {
    const auto whole = pattern.starts_with('/') ? fs::path(pattern) : from.parent_path() / pattern;
    glob_t found{};
    if (glob(whole.c_str(), 0, nullptr, &found) == 0)
      for (const char* path : std::span(found.gl_pathv, found.gl_pathc))
        read(path, in_match, depth + 1);
    globfree(&found);
  }

  const SshdUser& user_;
  std::vector<SshdLine> lines_;
  Words unread_;
};

// A keyword, a test whether one of its values allows the user (with is_denial: denies the user),
// and the remedy.
struct SshdRule {
  std::string_view keyword;
  bool is_denial;
  bool (*names)(const std::string& word, const SshdUser& user);
  std::string_view next;
};

bool names_it(const std::string& word, const SshdUser& user) { return names_user(word, user.name); }
bool names_group(const std::string& word, const SshdUser& user) {
  return std::ranges::any_of(user.groups, [&](const auto& group) { return fits(word, group); });
}
bool names_its_keys(const std::string& word, const SshdUser& user) {
  return word == kKeys || word == std::string("%h/") + kKeys || word == user.home + "/" + kKeys;
}
bool is_yes(const std::string& word, const SshdUser& /*user*/) {
  return model::lower_case(word) != "no";
}
bool is_key_alone(const std::string& word, const SshdUser& /*user*/) {
  return word == "publickey" || word == "any";
}
// A value that begins with +, ^ or - only modifies the default list.
bool takes_ed25519(const std::string& word, const SshdUser& /*user*/) {
  return std::string_view("+^-").contains(word.front()) || fits_any(word, {"ssh-ed25519"});
}

constexpr std::array kSshdRules{
    SshdRule{"denyusers", true, names_it, "remove {}"},
    SshdRule{"allowusers", false, names_it, "add {}"},
    SshdRule{"denygroups", true, names_group, "remove the groups of {}"},
    SshdRule{"allowgroups", false, names_group, "add the group {}"},
    SshdRule{"pubkeyauthentication", false, is_yes, "set it to yes, at least for {}"},
    SshdRule{"authenticationmethods", false, is_key_alone, "allow publickey alone for {}"},
    SshdRule{"authorizedkeysfile", false, names_its_keys, "add .ssh/authorized_keys"},
    SshdRule{"pubkeyacceptedalgorithms", false, takes_ed25519, "add ssh-ed25519"},
    SshdRule{"pubkeyacceptedkeytypes", false, takes_ed25519, "add ssh-ed25519"}};

// The line that has to be changed, or null.
const SshdLine* culprit(const SshdRule& rule, const std::vector<SshdLine>& lines,
                        const SshdUser& user) {
  const auto names = [&](const SshdLine& line) {
    return std::ranges::any_of(line.words,
                               [&](const auto& word) { return rule.names(word, user); });
  };
  const auto found = std::ranges::find_if(lines, names);
  if (rule.is_denial) return found == lines.end() ? nullptr : &*found;
  return found == lines.end() && !lines.empty() ? &lines.front() : nullptr;
}

// sshd ignores keys that other users could have written (StrictModes).
void check_keys(const SshdUser& user, std::vector<std::string>& found) {
  const fs::path keys = fs::path(user.home) / kKeys;
  if (std::error_code failure; !fs::exists(keys, failure))
    found.push_back(keys.string() + " is missing: site.yml writes it");
  for (const auto& path : {fs::path(user.home), keys.parent_path(), keys}) {
    struct stat seen{};
    if (stat(path.c_str(), &seen) == 0 && (seen.st_mode & (S_IWGRP | S_IWOTH)) != 0)
      found.push_back(path.string() + ": others may write to it: chmod go-w");
  }
}

}  // namespace

SshdUser this_user() {
  const passwd* entry = getpwuid(geteuid());
  if (entry == nullptr) return {};
  SshdUser user{.name = entry->pw_name, .groups = {}, .home = entry->pw_dir};
  std::array<gid_t, 256> groups{};
  int count = groups.size();
  if (getgrouplist(entry->pw_name, entry->pw_gid, groups.data(), &count) < 0) return user;
  for (const gid_t number : std::span(groups).first(static_cast<std::size_t>(count)))
    if (const group* each = getgrgid(number)) user.groups.emplace_back(each->gr_name);
  return user;
}

std::vector<std::string> sshd_login_obstacles(const SshdUser& user, const fs::path& config) {
  SshdReader reader(user);
  reader.read(config, false, 0);
  std::vector<std::string> found;
  for (const auto& rule : kSshdRules) {
    auto lines = reader.lines_with(rule.keyword);
    // Allow and Deny lists accumulate; for every other keyword the first line wins.
    const bool grows = rule.keyword.starts_with("allow") || rule.keyword.starts_with("deny");
    if (!grows && lines.size() > 1) lines.erase(lines.begin() + 1, lines.end());
    if (const auto* line = culprit(rule, lines, user))
      found.push_back(fmt::format("{}: {}: {}", line->place, line->text,
                                  fmt::format(fmt::runtime(rule.next), user.name)));
  }
  check_keys(user, found);
  for (const auto& file : reader.unread())
    found.push_back(file + " cannot be read by " + user.name +
                    ": check it as root for AllowUsers, DenyUsers, AllowGroups and DenyGroups");
  return found;
}

}  // namespace pgmahout::observe
