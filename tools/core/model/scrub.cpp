#include "model/scrub.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <nlohmann/json.hpp>

namespace pgmahout::model {

namespace {

// Lower-case suffixes of the names of secrets. A server number may follow, as in
// "health_check_password0". "passfile" and the like only name a file.
constexpr std::array<std::string_view, 7> kNames{"password", "passwords", "passwd", "authkey",
                                                 "secret",   "secrets",   "_key"};
// Suffixes that also occur in prose or options ("--repo1-cipher-pass"). They count only with a
// separator such as "=" before the value.
constexpr std::array<std::string_view, 21> kNamesWithSign{
    "token",         "tokens",    "credential", "credentials", "apikey",    "pwd",
    "_pass",         "-pass",     "-key",       "accountkey",  "accesskey", "secretkey",
    "sharedkey",     "masterkey", "privatekey", "signature",   "_sig",      "cookie",
    "authorization", "storepass", "keypass"};
// These count only as whole names, so that "compass" and "design" do not match.
constexpr std::array<std::string_view, 3> kWholeNames{"pass", "passin", "sig"};
// What precedes "user:password" in commands.
constexpr std::array<std::string_view, 5> kUserOptions{"-u", "-U", "--user", "--proxy-user",
                                                       "--http-user"};
// Prefixes of hashed or encrypted passwords.
constexpr std::array<std::string_view, 3> kHashes{"SCRAM-SHA-256$", "$ANSIBLE_VAULT;", "AES"};
constexpr std::size_t kMd5Digits = 32;

std::string replaced(std::string text, std::string_view part) {
  for (auto at = text.find(part); at != std::string::npos;
       at = text.find(part, at + kScrubbed.size()))
    text.replace(at, part.size(), kScrubbed);
  return text;
}

// Puts `mark` before every character that is in `which`.
std::string escaped(const std::string& text, std::string_view which, char mark) {
  std::string result;
  for (const char letter : text) {
    if (which.find(letter) != std::string_view::npos) result += mark;
    result += letter;
  }
  return result;
}

std::vector<std::string> spellings(const std::string& secret) {
  using nlohmann::json;
  const auto quoted = json(secret).dump(-1, ' ', false, json::error_handler_t::replace);
  std::vector<std::string> all{secret, quoted.substr(1, quoted.size() - 2),
                               escaped(secret, "'", '\''), escaped(secret, "'\\", '\\'),
                               escaped(secret, ":\\", '\\')};
  // The longest first: a shorter one may be a part of it.
  std::ranges::sort(all, std::ranges::greater{}, &std::string::size);
  return all;
}

bool is_word(char letter) {
  return std::isalnum(static_cast<unsigned char>(letter)) != 0 || letter == '_';
}

// Whether an escaped line break or tab, as in JSON and logs, starts here. It separates words.
bool is_escape(std::string_view text, std::size_t at) {
  return at + 1 < text.size() && text[at] == '\\' &&
         std::string_view("nrt").find(text[at + 1]) != std::string_view::npos;
}

// Whether a word may begin there.
bool begins_word(std::string_view text, std::size_t at) {
  return at == 0 || !is_word(text[at - 1]) || (at > 1 && is_escape(text, at - 2));
}

bool equal_ignoring_case(std::string_view one, std::string_view other) {
  return std::ranges::equal(one, other, [](char a, char b) {
    return std::tolower(static_cast<unsigned char>(a)) ==
           std::tolower(static_cast<unsigned char>(b));
  });
}

template <std::size_t Size>
bool ends_as_any(std::string_view word, const std::array<std::string_view, Size>& names) {
  return std::ranges::any_of(names, [&](std::string_view name) {
    return word.size() >= name.size() &&
           equal_ignoring_case(word.substr(word.size() - name.size()), name);
  });
}

// "passphrase" counts anywhere in a name: ssl_passphrase_command often contains the secret itself.
bool names_a_secret(std::string_view word, bool has_sign) {
  word = word.substr(0, word.find_last_not_of("0123456789") + 1);
  const auto is_whole = [&](std::string_view name) { return equal_ignoring_case(word, name); };
  return ends_as_any(word, kNames) || word.find("passphrase") != std::string_view::npos ||
         (has_sign &&
          (ends_as_any(word, kNamesWithSign) || std::ranges::any_of(kWholeNames, is_whole)));
}

std::size_t skip(std::string_view text, std::size_t at, std::string_view letters) {
  return std::min(text.find_first_not_of(letters, at), text.size());
}

// The end of ''value'', a quoted value nested in another. Returns `from` for an empty value or any
// other form.
std::size_t end_of_doubled(std::string_view text, std::size_t from) {
  const std::string_view quotes = text.substr(from, 2);
  if (quotes.size() < 2 || quotes[0] != quotes[1]) return from;
  const std::size_t inside = from + quotes.size();
  if (inside >= text.size() || !std::isgraph(static_cast<unsigned char>(text[inside]))) return from;
  if (std::string_view("'\",;&)}").find(text[inside]) != std::string_view::npos) return from;
  auto end = text.find(quotes, inside);
  while (end != std::string_view::npos && text.substr(end + 2).starts_with(quotes))
    end = text.find(quotes, end + 4);  // a quote within
  return end == std::string_view::npos ? text.size() : end + 2;
}

// The end of a quoted string, in which the quote is escaped by doubling or by a backslash.
std::size_t end_of_quoted(std::string_view text, std::size_t from) {
  const char quote = text[from];
  for (std::size_t at = from + 1; at < text.size(); ++at) {
    if (text[at] == '\n') return at;
    const bool is_double = text[at] == quote && at + 1 < text.size() && text[at + 1] == quote;
    if (text[at] == '\\' || is_double)
      ++at;
    else if (text[at] == quote)
      return at + 1;
  }
  return text.size();
}

// The end of a JSON array or object.
std::size_t end_of_structure(std::string_view text, std::size_t from) {
  int depth = 0;
  for (std::size_t at = from; at < text.size(); ++at) {
    if (text[at] == '"') at = end_of_quoted(text, at) - 1;
    if (text[at] == '[' || text[at] == '{') ++depth;
    if ((text[at] == ']' || text[at] == '}') && --depth == 0) return at + 1;
  }
  return text.size();
}

// The end of SQL's $$value$$ or $x$value$x$, or of \"value\" within a quoted text. Returns `from`
// if none of them starts there.
std::size_t end_of_rarely_quoted(std::string_view text, std::size_t from) {
  auto last = from + 1;
  while (text[from] == '$' && last < text.size() && is_word(text[last])) ++last;
  const auto mark = text.substr(from, last + 1 - from);
  const bool opens =
      mark == "\\\"" || (mark.size() > 1 && mark.front() == '$' && mark.back() == '$');
  if (!opens) return from;
  const auto end = text.find(mark, last + 1);
  return end == std::string_view::npos ? text.size() : end + mark.size();
}

// The end of an unquoted value. In a quoted connection string a doubled quote belongs to the value,
// while \" ends the enclosing string.
std::size_t end_of_unquoted(std::string_view text, std::size_t from, bool in_json) {
  const std::string_view stops = in_json ? " \t\n\r,]}" : " \t\n\r'\"";
  for (std::size_t at = from;; at += 2) {
    at = std::min(text.find_first_of(stops, at), text.size());
    if (at > from && at < text.size() && text[at] == '"' && text[at - 1] == '\\') return at - 1;
    const auto rest = text.substr(at);
    if (in_json || !(rest.starts_with("''") || rest.starts_with("\"\""))) return at;
  }
}

// The end of the value that starts there; `from` if there is none. Without a separator the value
// must be quoted, as in SQL. Otherwise the text is only prose about passwords.
std::size_t end_of_value(std::string_view text, std::size_t from, bool has_sign, bool in_json) {
  const auto start = text.substr(from, 3);  // E'...' and U&'...' of SQL
  std::size_t at = from;
  if (start.starts_with("E'") || start.starts_with("e'")) at += 1;
  if (start == "U&'" || start == "u&'") at += 2;
  if (at >= text.size()) return from;
  if (in_json && (text[at] == '[' || text[at] == '{')) return end_of_structure(text, at);
  if (const auto rarely = end_of_rarely_quoted(text, at); rarely != at) return rarely;
  if (text[at] != '\'' && text[at] != '"')
    return has_sign ? end_of_unquoted(text, at, in_json) : from;
  const auto doubled = end_of_doubled(text, at);
  return doubled != at ? doubled : end_of_quoted(text, at);
}

// Whether the word that begins there is the end of an option, as "key" is of "--secret-key".
bool is_option(std::string_view text, std::size_t begin) {
  while (!begins_word(text, begin) || (begin > 0 && text[begin - 1] == '-')) --begin;
  return text[begin] == '-';
}

// Where the value after a name starts, and how it is introduced.
struct ValuePlace {
  std::size_t at = 0;
  bool has_sign = false;
  bool in_json = false;  // the name is in double quotes
};

// A quote after the name opens the value, unless "=" or ":" follows it. Options may use a blank as
// the separator, as in "--password x" and "sshpass -p x".
ValuePlace place_of_value(std::string_view text, std::size_t begin, std::size_t end) {
  const auto sign = skip(text, end, " \t\"\\");
  if (sign < text.size() && (text[sign] == '=' || text[sign] == ':'))
    return {skip(text, sign, "=:> \t"), true, text[end] == '"'};
  const auto next = skip(text, end, " \t");
  if (text.substr(begin, end - begin) == "sshpass" && text.substr(next).starts_with("-p"))
    return {skip(text, next + 2, " \t"), true};
  const bool has_value = next > end && next < text.size() && text[next] != '-';
  return {next, has_value && is_option(text, begin)};
}

// The end of the credentials after "Bearer" or "Authorization:"; `end` for any other word.
std::size_t end_of_authorization(std::string_view text, std::string_view word, std::size_t end) {
  const bool is_header = equal_ignoring_case(word, "authorization") && text.substr(end, 1) == ":";
  const auto value = skip(text, is_header ? end + 1 : end, " \t");
  if (is_header && text.substr(value, 1) != "\"")
    return std::min(text.find_first_of("\n'\"\\", value), text.size());
  if (!equal_ignoring_case(word, "bearer") || value == end) return end;
  const auto last = std::min(text.find_first_of(" \t\n'\"\\,", value), text.size());
  return last == value ? end : last;
}

// Copies the word at `at`, and scrubs its value if it names a secret: name = value, "name": value
// or name 'value'. Returns the next position.
std::size_t take_assignment(std::string_view text, std::size_t at, std::string& result) {
  std::size_t end = at;
  while (end < text.size() && is_word(text[end])) ++end;
  result += text.substr(at, end - at);
  if (const auto last = end_of_authorization(text, text.substr(at, end - at), end); last != end) {
    result += text.substr(end, 1) == ":" ? ": " : " ";
    result += kScrubbed;
    return last;
  }
  const auto [value, has_sign, in_json] = place_of_value(text, at, end);
  const auto before = at > 0 && text[at - 1] == '-' ? at - 1 : at;  // "-key" of "--s3-key"
  const auto name = text.substr(before, end - before);
  if (name != "sshpass" && !names_a_secret(name, has_sign)) return end;
  const std::size_t stop = end_of_value(text, value, has_sign, in_json);
  const auto found = text.substr(value, stop - value);
  if (found.empty() || found == "''" || found == "\"\"" || (in_json && found == "null")) return end;
  result += text.substr(end, value - end);
  result += in_json ? '"' + std::string(kScrubbed) + '"' : std::string(kScrubbed);
  return stop;
}

bool is_md5(std::string_view word) {
  return word.size() == kMd5Digits + 3 && word.starts_with("md5") &&
         std::ranges::all_of(word.substr(3), [](char letter) {
           return std::isxdigit(static_cast<unsigned char>(letter)) != 0;
         });
}

// A vault document is a header line and lines of hex digits, at any indentation.
std::size_t end_of_vault(std::string_view text, std::size_t at) {
  const auto line = std::min(text.find('\n', at), text.size());
  return skip(text, line, "0123456789abcdefABCDEF \t\n\\");
}

// The end of a hash that begins there; `at` itself when none does.
std::size_t end_of_hash(std::string_view text, std::size_t at) {
  const auto rest = text.substr(at);
  const auto end = std::min(text.find_first_of(" \t\n\r'\",;)", at), text.size());
  if (is_md5(text.substr(at, end - at))) return end;
  for (const std::string_view begin : kHashes) {
    if (!rest.starts_with(begin)) continue;
    if (begin.starts_with("$")) return end_of_vault(text, at);
    if (begin != "AES") return end;
    const bool encrypted = end - at > begin.size() && text[end - 1] == '=';
    if (encrypted) return end;
  }
  return at;
}

// The end of a private key that begins there; `at` itself when none does.
std::size_t end_of_private_key(std::string_view text, std::size_t at) {
  constexpr std::string_view kEnd = "-----END";
  const auto line = text.substr(at, std::min(text.find('\n', at), text.size()) - at);
  if (!line.starts_with("-----BEGIN") || line.find("PRIVATE KEY") == std::string_view::npos)
    return at;
  const auto last = text.find(kEnd, at);
  if (last == std::string_view::npos) return text.size();
  return std::min(text.find('\n', last), text.size());
}

// The end of user:password in scheme://user:password@host; `at` if there is none. The password may
// contain "@".
std::size_t end_of_credentials(std::string_view text, std::size_t at) {
  constexpr std::string_view kScheme = "://";
  if (!text.substr(at).starts_with(kScheme)) return at;
  const auto from = at + kScheme.size();
  const auto place = text.substr(from, text.find_first_of("/ \t\n'\"", from) - from);
  const auto colon = place.find(':');
  auto last = place.rfind('@');
  if (colon == std::string_view::npos || (last != std::string_view::npos && last < colon))
    return at;
  if (last != std::string_view::npos) return from + last;
  // A password may contain a slash too. A digit after the colon indicates a port.
  const auto rest = text.substr(from, text.find_first_of(" \t\n'\"", from) - from);
  last = rest.rfind('@');
  const bool is_port =
      colon + 1 < place.size() && place[colon + 1] >= '0' && place[colon + 1] <= '9';
  return last == std::string_view::npos || is_port ? at : from + last;
}

// Scrubs the password of "-u user:password". Returns `at` if no such option starts there.
std::size_t take_user_option(std::string_view text, std::size_t at, std::string& result) {
  if (!begins_word(text, at) || (at > 0 && text[at - 1] == '-')) return at;
  for (const std::string_view option : kUserOptions) {
    const auto end = at + option.size();
    if (!text.substr(at).starts_with(option) || end >= text.size()) continue;
    const auto value = skip(text, end, text[end] == '=' ? "=" : " \t");
    if (value == end || value >= text.size()) continue;
    const auto last = end_of_value(text, value, true, false);
    const auto colon = text.substr(0, last).find(':', value);
    if (colon == std::string_view::npos || colon + 1 == last) continue;
    result += text.substr(at, colon + 1 - at);
    result += kScrubbed;
    return last;
  }
  return at;
}

// Scrubs the value of "$1 = 'value'", the form in which PostgreSQL logs bind parameters.
std::size_t take_parameter(std::string_view text, std::size_t at, std::string& result) {
  const auto end = skip(text, at + 1, "0123456789");
  constexpr std::string_view kSign = " = '";
  if (text[at] != '$' || end == at + 1 || !text.substr(end).starts_with(kSign)) return at;
  const auto value = end + kSign.size() - 1;
  result += text.substr(at, value - at);
  result += kScrubbed;
  // Quotes are doubled in the value. Any other character may occur, including line breaks.
  auto last = text.find('\'', value + 1);
  while (last != std::string_view::npos && text.substr(last + 1, 1) == "'")
    last = text.find('\'', last + 2);
  return last == std::string_view::npos ? text.size() : last + 1;
}

// The end of a secret that is recognisable without a name: a private key or a hash.
std::size_t end_of_bare_secret(std::string_view text, std::size_t at) {
  const auto key = end_of_private_key(text, at);
  return key != at ? key : end_of_hash(text, at);
}

// Whether the value of this name would be scrubbed in plain text.
bool has_secret_name(const std::string& name) {
  const std::string line = name + ": x";
  return without_secret_shapes(line) != line;
}

template <typename Json>
Json scrubbed(const Json& value) {
  if (value.is_string()) return without_secret_shapes(value.template get<std::string>());
  Json result = value;
  if (value.is_array())
    for (Json& each : result) each = scrubbed(each);
  if (!value.is_object()) return result;
  for (const auto& [name, each] : value.items())
    result[name] = !each.is_null() && has_secret_name(name) ? Json(kScrubbed) : scrubbed(each);
  return result;
}

}  // namespace

std::vector<Secret> secrets_of(const Cluster& cluster) {
  std::vector<Secret> all{cluster.postgresql.superuser_password,
                          cluster.postgresql.replication_password,
                          cluster.pgpool.password,
                          cluster.pgpool.pcp_password,
                          cluster.pgpool.watchdog_key,
                          cluster.pgpool.password_key,
                          cluster.tls.authority_key,
                          cluster.monitoring.receivers,
                          cluster.monitoring.heartbeat,
                          cluster.monitoring.mail.password,
                          cluster.backup.key,
                          cluster.backup.secret,
                          cluster.backup.copy_key,
                          cluster.backup.copy_secret,
                          cluster.backup.passphrase,
                          cluster.second_repository.key,
                          cluster.second_repository.secret,
                          cluster.proxmox.token};
  // Proxmox shows a new token's secret without its name.
  if (const std::string token = cluster.proxmox.token.reveal(); token.contains('='))
    all.emplace_back(token.substr(token.find('=') + 1));
  for (const auto& user : cluster.postgresql.users) {
    all.push_back(user.password);
    all.push_back(user.password_hash);
  }
  for (const auto& node : cluster.nodes) {
    all.push_back(node.ssh_password);
    all.push_back(node.given_key);
  }
  std::erase_if(all, [](const Secret& each) { return each.empty(); });
  return all;
}

std::string without_secrets(std::string text, std::span<const Secret> secrets) {
  std::vector<std::string> all;
  for (const Secret& secret : secrets)
    if (!secret.empty()) std::ranges::move(spellings(secret.reveal()), std::back_inserter(all));
  std::ranges::sort(all, std::ranges::greater{}, &std::string::size);
  for (const std::string& spelling : all) text = replaced(std::move(text), spelling);
  return text;
}

std::string without_secret_shapes(std::string_view text) {
  std::string result;
  for (std::size_t at = 0; at < text.size();) {
    const bool begins = begins_word(text, at);
    const auto bare = begins ? end_of_bare_secret(text, at) : at;
    if (bare != at) {
      result += kScrubbed;
      at = bare;
    } else if (const auto credentials = end_of_credentials(text, at); credentials != at) {
      result += "://" + std::string(kScrubbed);
      at = credentials;
    } else if (is_escape(text, at)) {
      result += text.substr(at, 2);
      at += 2;
    } else if (const auto option = take_user_option(text, at, result); option != at) {
      at = option;
    } else if (const auto parameter = take_parameter(text, at, result); parameter != at) {
      at = parameter;
    } else if (begins && is_word(text[at])) {
      at = take_assignment(text, at, result);
    } else {
      result += text[at++];
    }
  }
  return result;
}

nlohmann::json document_without_secret_shapes(const nlohmann::json& document) {
  return scrubbed(document);
}

nlohmann::ordered_json document_without_secret_shapes(const nlohmann::ordered_json& document) {
  return scrubbed(document);
}

}  // namespace pgmahout::model
