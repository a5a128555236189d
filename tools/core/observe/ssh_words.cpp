#include "observe/ssh_words.hpp"

#include <algorithm>

namespace pgmahout::observe {

namespace {

constexpr std::string_view kSeparators = " \t\r\n";
// The ssh options that take a value, in the same word or the next.
constexpr std::string_view kWithValue = "BbcDEeFIiJLlmOoPpQRSWw";

class Splitter {
 public:
  explicit Splitter(std::string_view text) : rest_(text) {}

  std::optional<std::vector<std::string>> words() {
    while (!rest_.empty())
      if (!take(next())) return std::nullopt;
    end_word();
    return std::move(words_);
  }

 private:
  char next() {
    const char character = rest_.front();
    rest_.remove_prefix(1);
    return character;
  }

  void end_word() {
    if (inside_) words_.push_back(std::move(word_));
    word_.clear();
    inside_ = false;
  }

  bool take(char character) {
    if (kSeparators.contains(character)) return end_word(), true;
    inside_ = true;
    if (character == '\'' || character == '"') return take_quoted(character);
    if (character == '\\') {
      if (rest_.empty()) return false;
      character = next();
    }
    word_ += character;
    return true;
  }

  // Inside double quotes a backslash escapes only a double quote or another backslash.
  bool take_quoted(char quote) {
    while (!rest_.empty()) {
      const char character = next();
      if (character == quote) return true;
      const bool escapes = quote == '"' && character == '\\' && !rest_.empty() &&
                           (rest_.front() == '"' || rest_.front() == '\\');
      word_ += escapes ? next() : character;
    }
    return false;
  }

  std::string_view rest_;
  std::vector<std::string> words_;
  std::string word_;
  bool inside_ = false;  // inside a word, which may be empty: ''
};

}  // namespace

std::optional<std::vector<std::string>> split_words(std::string_view text) {
  return Splitter(text).words();
}

std::string configuration_in(const std::vector<std::string>& words) {
  std::string file;
  for (std::size_t index = 0; index < words.size(); ++index) {
    const std::string& word = words[index];
    const auto option = word.starts_with('-') ? word.find_first_of(kWithValue, 1) : word.npos;
    if (option == word.npos) continue;
    const bool in_next = option + 1 == word.size();
    if (in_next) ++index;
    if (word[option] != 'F') continue;
    file = !in_next ? word.substr(option + 1) : index < words.size() ? words[index] : "";
  }
  return file;
}

}  // namespace pgmahout::observe
