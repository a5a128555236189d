#include "controller/inventory/secret_filter.hpp"

#include <algorithm>
#include <array>
#include <cctype>

#include "model/lower_case.hpp"
#include "model/scrub.hpp"
#include "settings/parameter_facts.hpp"
#include "settings/scalars.hpp"
#include "settings/settings.hpp"

namespace pgmahout::inventory {

namespace {

// More than any real inventory needs; bounds the time spent on a hostile one.
constexpr std::size_t kMostConcealed = 1000;

constexpr std::array<std::string_view, 10> kSecretWords{
    "password", "passwd",  "passphrase", "secret", "token",
    "_key",     "authkey", "apikey",     "pwd",    "_pass"};

bool is_name_letter(char letter) {
  return std::isalnum(static_cast<unsigned char>(letter)) != 0 || letter == '_';
}

// The end of the first of kSecretWords in the text; npos if there is none.
std::size_t end_of_secret_word(std::string_view text) {
  const std::string small = model::lower_case(text);
  std::size_t end = std::string::npos;
  for (const auto word : kSecretWords) {
    const auto at = small.find(word);
    if (at != std::string::npos) end = std::min(end, at + word.size());
  }
  return end;
}

// The default pgmahout_slot_name for this host name.
std::string as_slot_name(std::string_view text) {
  constexpr std::size_t kLongest = 63;
  std::string name = model::lower_case(text.substr(0, kLongest));
  std::ranges::replace_if(
      name, [](char letter) { return std::isalnum(static_cast<unsigned char>(letter)) == 0; }, '_');
  return name;
}

// A server parameter, such as password_encryption. All versions have those that match kSecretWords.
bool is_parameter(std::string_view name) {
  constexpr int kAnyVersion = 15;
  return settings::postgresql_facts(name, kAnyVersion) != nullptr ||
         settings::pgpool_facts(name) != nullptr;
}

// Known names cannot be fragments of a secret.
bool is_known_name(std::string_view name) {
  constexpr std::array<std::string_view, 8> kFields{
      "children", "database", "address", "method", "options", "attributes", "groups", "password"};
  return (name.starts_with("ansible_") && std::ranges::all_of(name, is_name_letter)) ||
         settings::find_setting(name) != nullptr || std::ranges::contains(kFields, name);
}

}  // namespace

void SecretFilter::see_key(const std::string& key, const settings::Place& place, bool bare) {
  const bool beside_secret = bare && secret_line_ != 0 && place.line == secret_line_;
  if (beside_secret && !is_known_name(key)) add(key);
  see_name(key);
  see_value(key, place);
}

void SecretFilter::see_value(std::string_view value, const settings::Place& place) {
  if (end_of_secret_word(value) != std::string::npos) secret_line_ = place.line;
}

void SecretFilter::see_name(std::string_view name) {
  if (name.find('=') != std::string_view::npos) {
    // An INI line such as "n1 ansible_password=x". The slot name derived from it would leak it too.
    const auto end = name.find_first_of(" \t=");
    add(name.substr(end));
    const auto slot = as_slot_name(name);
    if (end < slot.size()) add(std::string_view(slot).substr(end));
  }
  const auto word = end_of_secret_word(name);
  if (word == std::string::npos || settings::find_setting(name) != nullptr || is_parameter(name))
    return;
  auto end = word;
  while (end < name.size() && is_name_letter(name[end])) ++end;
  // "..._password_file" is just a longer name; "..._passwordhunter2" lacks its colon.
  const bool lacks_colon = name.substr(word, 1) != "_";
  if (lacks_colon) add(name.substr(word, end - word));
  add(name.substr(lacks_colon ? word : end));
}

void SecretFilter::add_secret(const std::string& secret) {
  const bool is_word = std::ranges::all_of(
      secret, [](char letter) { return (letter >= 'a' && letter <= 'z') || letter == '_'; });
  if (!is_word) add(secret);
}

void SecretFilter::add(std::string_view text) {
  if (settings::is_harmless(text) || texts_.size() >= kMostConcealed) return;
  // Longest first: a shorter text may be part of a longer one.
  const auto place =
      std::ranges::lower_bound(texts_, text.size(), std::ranges::greater{}, &std::string::size);
  texts_.emplace(place, text);
}

std::string SecretFilter::taken_out_of(std::string text) const {
  for (const auto& concealed : texts_)
    for (auto at = text.find(concealed); at != std::string::npos;
         at = text.find(concealed, at + model::kScrubbed.size()))
      text.replace(at, concealed.size(), model::kScrubbed);
  return text;
}

}  // namespace pgmahout::inventory
