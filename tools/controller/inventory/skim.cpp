#include "controller/inventory/skim.hpp"

#include <algorithm>
#include <optional>
#include <string_view>
#include <vector>

namespace pgmahout::inventory {
namespace {

// A line of block YAML, including the continuation lines of a text or of brackets opened on it.
struct Statement {
  std::size_t begin = 0;
  std::size_t indent = 0;
  std::string_view key;  // empty: none, or a quoted one
  bool item = false;     // of a list
  bool anchor = false;
};

class Statements {
 public:
  explicit Statements(std::string_view text) : text_(text) {}

  [[nodiscard]] bool gave_up() const { return gave_up_; }

  std::optional<Statement> next() {
    while (at_ < text_.size() && !gave_up_) {
      Statement found{.begin = at_};
      skip(" ");
      found.indent = at_ - found.begin;
      if (!begun_ && text_.substr(at_).starts_with("---") && blank_at(at_ + 3)) {
        at_ += 3;
        skip(" ");
        gave_up_ = !line_ends();
      }
      if (line_ends()) {
        next_line();
        continue;
      }
      begun_ = true;
      const auto start = text_.substr(found.begin, 3);
      gave_up_ = gave_up_ || start == "---" || start == "..." || !read(found);
      if (!gave_up_) return found;
    }
    return std::nullopt;
  }

 private:
  [[nodiscard]] char peek() const { return at_ < text_.size() ? text_[at_] : '\n'; }
  [[nodiscard]] bool sees(std::string_view any) const { return any.contains(peek()); }
  [[nodiscard]] bool line_ends() const { return sees("#\r\n"); }
  [[nodiscard]] bool blank_at(std::size_t at) const {
    return at >= text_.size() || std::string_view(" \t\r\n").contains(text_[at]);
  }
  [[nodiscard]] bool sees_sign(char sign) const { return peek() == sign && blank_at(at_ + 1); }
  void skip(std::string_view any) {
    at_ = std::min(text_.find_first_not_of(any, at_), text_.size());
  }
  void next_line() { at_ = std::min(text_.find('\n', at_), text_.size() - 1) + 1; }

  bool read(Statement& found) {
    std::optional<std::size_t> parent;  // the column of the last dash or key
    while (!line_ends()) {
      const std::size_t from = at_;
      if (sees("|>")) return parent && block_text(*parent);
      if (sees_sign('-')) {
        found.item = true;
        parent = at_++ - found.begin;
      } else if (sees("&!")) {
        if (!parent) return false;
        found.anchor = found.anchor || peek() == '&';
        while (!blank_at(at_)) ++at_;
      } else if (!value(found)) {
        return false;
      } else if (sees_sign(':')) {
        if (!parent && text_[from] != '"' && text_[from] != '\'')
          found.key = text_.substr(from, at_ - from);
        parent = from - found.begin;
        ++at_;
      }
      skip(" \t");
    }
    next_line();
    return true;
  }

  bool value(Statement& found) {
    if (sees("\t%`@") || sees_sign('?') || sees_sign(':')) return false;
    if (sees("\"'")) return quoted(found);
    if (sees("[{")) return brackets(found);
    while (!sees("\r\n") && !sees_sign(':') && (peek() != '#' || !blank_at(at_ - 1))) ++at_;
    return true;
  }

  // A quote or bracket may also begin the second line of a plain scalar, where it opens nothing. So
  // a value must not extend into a line that could be the next key.
  [[nodiscard]] bool stays_below(const Statement& found) const {
    if (peek() != '\n') return true;
    const std::size_t first = text_.find_first_not_of(' ', at_ + 1);
    if (blank_at(first)) return true;
    return first - at_ - 1 > found.indent || text_[first] == ']' || text_[first] == '}';
  }

  bool quoted(const Statement& found) {
    const char quote = text_[at_++];
    for (bool escaped = false; at_ < text_.size() && stays_below(found); ++at_) {
      if (peek() == quote && !escaped) return ++at_, true;
      escaped = quote == '"' && peek() == '\\' && !escaped;
    }
    return false;
  }

  bool brackets(Statement& found) {
    char before = '[';
    for (int depth = 0; at_ < text_.size() && stays_below(found) && peek() != '#';) {
      if (sees("\"'")) {
        if (!std::string_view("[{,:").contains(before) || !quoted(found)) return false;
        continue;
      }
      found.anchor = found.anchor || peek() == '&';
      if (sees("[{")) ++depth;
      if (sees("]}") && --depth == 0) return ++at_, true;
      if (!blank_at(at_)) before = peek() == ':' && !sees_sign(':') ? 'x' : peek();
      ++at_;
    }
    return false;
  }

  bool block_text(std::size_t parent) {
    for (next_line(); at_ < text_.size(); next_line()) {
      const std::size_t first = text_.find_first_not_of(' ', at_);
      if (!blank_at(first) && first - at_ <= parent) break;
    }
    return true;
  }

  std::string_view text_;
  std::size_t at_ = 0;
  bool begun_ = false;
  bool gave_up_ = false;
};

// What the keys of a mapping are.
enum class KeysAre : std::uint8_t { groups, sections, hosts, variables, other };

KeysAre keys_below(KeysAre keys, const Statement& statement) {
  if (statement.anchor || statement.item || statement.key == "<<") return KeysAre::other;
  if (keys == KeysAre::groups) return KeysAre::sections;
  if (keys == KeysAre::hosts) return KeysAre::variables;
  if (keys != KeysAre::sections) return KeysAre::other;
  if (statement.key == "vars") return KeysAre::variables;
  if (statement.key == "hosts") return KeysAre::hosts;
  return statement.key == "children" ? KeysAre::groups : KeysAre::other;
}

bool belongs_to_others(std::string_view name) {
  const auto is_plain = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_'; };
  // Keep every name that begins with "pg": it may be a misspelt setting.
  const bool ours = name.size() > 1 && (name[0] | 0x20) == 'p' && (name[1] | 0x20) == 'g';
  return !name.empty() && !ours && !name.starts_with("ansible_") &&
         std::ranges::all_of(name, is_plain);
}

// List items may have the same indentation as their key.
bool stands_below(const Statement& inner, const Statement& key) {
  return inner.indent > key.indent || (inner.item && inner.indent == key.indent);
}

}  // namespace

std::string skimmed(const Document& document, std::set<std::string>& passed_over) {
  const std::string_view text = document.text;
  const KeysAre top = document.part == Part::hosts_settings ? KeysAre::groups : KeysAre::variables;
  std::vector<std::pair<std::size_t, KeysAre>> open;  // the indent of a key, and what is below it
  std::string kept;
  std::size_t copied = 0;
  Statements statements(text);
  for (auto next = statements.next(); next;) {
    Statement first = *next;
    while (!open.empty() && open.back().first >= first.indent) open.pop_back();
    const KeysAre keys = open.empty() ? top : open.back().second;
    next = statements.next();
    if (keys != KeysAre::variables || !belongs_to_others(first.key)) {
      open.emplace_back(first.indent, keys_below(keys, first));
      continue;
    }
    for (; next && stands_below(*next, first); next = statements.next())
      first.anchor = first.anchor || next->anchor;
    if (first.anchor || statements.gave_up()) continue;
    const auto block = text.substr(first.begin, (next ? next->begin : text.size()) - first.begin);
    kept += text.substr(copied, first.begin - copied);
    // The comment ends a preceding block scalar, which might otherwise absorb the empty lines.
    kept += '#';
    kept.append(static_cast<std::size_t>(std::ranges::count(block, '\n')), '\n');
    copied = first.begin + block.size();
    passed_over.emplace(first.key);
  }
  return kept += text.substr(copied);
}

}  // namespace pgmahout::inventory
