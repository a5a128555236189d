#include "controller/observe/ssh_config.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <sstream>

#include "controller/inventory/configuration.hpp"
#include "model/parse.hpp"
#include "model/scrub.hpp"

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

using Options = std::multimap<std::string, std::string>;
using Tokens = std::map<char, std::string>;

// ssh lists these when no key is configured, and libssh tries them by itself.
constexpr std::array<std::string_view, 7> kUsualKeys{
    "~/.ssh/id_rsa",        "~/.ssh/id_ecdsa", "~/.ssh/id_ecdsa_sk", "~/.ssh/id_ed25519",
    "~/.ssh/id_ed25519_sk", "~/.ssh/id_xmss",  "~/.ssh/id_dsa"};

Options options_in(const std::string& output) {
  Options options;
  std::istringstream lines(output);
  for (std::string line; std::getline(lines, line);)
    if (const auto blank = line.find(' '); blank != std::string::npos)
      options.emplace(line.substr(0, blank), line.substr(blank + 1));
  return options;
}

std::string value_of(const Options& options, const std::string& key) {
  const auto found = options.find(key);
  return found == options.end() ? std::string() : found->second;
}

// Expands tokens such as "%h", which ssh itself does only when it connects.
std::string expanded(const std::string& text, const Tokens& tokens) {
  std::string result;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const auto token =
        text[at] == '%' && at + 1 < text.size() ? tokens.find(text[at + 1]) : tokens.end();
    if (token == tokens.end()) {
      result += text[at];
      continue;
    }
    result += token->second;
    ++at;
  }
  return result;
}

std::vector<std::string> key_files(const Options& options, const Tokens& tokens) {
  std::vector<std::string> files;
  const auto [begin, end] = options.equal_range("identityfile");
  for (auto each = begin; each != end; ++each)
    if (!std::ranges::contains(kUsualKeys, each->second))
      files.push_back(inventory::expand_home(expanded(each->second, tokens)).string());
  return files;
}

// Follows jump hosts as ssh does: the last one opens the connection and is reached through the
// others. The command must not prompt or leave a control master behind, and must notice a dead
// link.
model::SshProxyCommand through_jump_host(const std::string& jump, const model::SshRoute& route,
                                         const std::string& configuration) {
  const auto comma = jump.rfind(',');
  const std::string last = comma == std::string::npos ? jump : jump.substr(comma + 1);
  const std::string place = last.starts_with("ssh://") ? last : "ssh://" + last;
  std::vector<std::string> reach{"ssh"};
  if (!configuration.empty()) reach.insert(reach.end(), {"-F", configuration});
  if (comma != std::string::npos) reach.insert(reach.end(), {"-J", jump.substr(0, comma)});
  auto by_hand = reach;
  by_hand.push_back(place);
  for (const char* option : {"BatchMode=yes", "ControlMaster=no", "ConnectTimeout=10",
                             "ServerAliveInterval=5", "ServerAliveCountMax=3"})
    reach.insert(reach.end(), {"-o", option});
  reach.insert(reach.end(), {"-W", "[" + route.host + "]:" + std::to_string(route.port), place});
  return {
      .argv = std::move(reach),
      .name = "the jump host " + jump,
      .hint = "it must accept your login without a prompt; test it with: " + ports::quote(by_hand)};
}

// The command may contain a password, so no message quotes it.
model::SshProxyCommand by_proxy_command(const std::string& command) {
  return {.argv = {"sh", "-c", "exec \"${SHELL:-sh}\" -c \"$0\"", "exec " + command},
          .name = "ssh's ProxyCommand",
          .hint =
              "it must connect without a prompt; it is set in ~/.ssh/config or in the inventory's "
              "ansible_ssh_common_args"};
}

model::SshProxyCommand carrier_of(const SshQuestion& question, const Options& options,
                                  const model::SshRoute& route) {
  const Tokens tokens{{'%', "%"},
                      {'h', route.host},
                      {'n', question.host},
                      {'p', std::to_string(route.port)},
                      {'r', route.user}};
  if (const std::string jump = value_of(options, "proxyjump"); !jump.empty()) {
    const auto command = ssh_route_command(question);
    return through_jump_host(expanded(jump, tokens), route,
                             command ? configuration_in(command->argv) : "");
  }
  const std::string command = value_of(options, "proxycommand");
  return command.empty() ? model::SshProxyCommand() : by_proxy_command(expanded(command, tokens));
}

model::Error wrong(const SshQuestion& question, const std::string& what) {
  return {.kind = model::ErrorKind::invalid,
          .what = what,
          .node = question.node,
          .hint =
              "check the inventory's ansible_ssh_common_args, ansible_ssh_extra_args and "
              "ansible_ssh_args, and ~/.ssh/config"};
}

std::string last_line(std::string text) {
  text.erase(text.find_last_not_of("\r\n ") + 1);
  return model::without_secret_shapes(text.substr(text.rfind('\n') + 1));
}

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

// The arguments are in Ansible's order, because ssh uses the first value given for an option.
model::Result<ports::Command> ssh_route_command(const SshQuestion& question) {
  ports::Command command{.argv = {"ssh", "-G", "-T"}};
  const auto add = [&](const std::string& name, const std::string& text) -> model::Result<void> {
    const auto words = split_words(text);
    if (!words) return std::unexpected(wrong(question, "a quote is not closed in " + name));
    command.argv.insert(command.argv.end(), words->begin(), words->end());
    return {};
  };
  if (const auto done = add("ansible_ssh_args", question.words.args); !done)
    return std::unexpected(done.error());
  if (question.port != 0)
    command.argv.insert(command.argv.end(), {"-o", "Port=" + std::to_string(question.port)});
  if (!question.user.empty())
    command.argv.insert(command.argv.end(), {"-o", "User=\"" + question.user + "\""});
  for (const auto& [name, text] :
       {std::pair("ansible_ssh_common_args", &question.words.common_args),
        std::pair("ansible_ssh_extra_args", &question.words.extra_args)})
    if (const auto done = add(name, *text); !done) return std::unexpected(done.error());
  command.argv.insert(command.argv.end(), {"--", question.host});
  return command;
}

model::SshRoute read_ssh_route(const SshQuestion& question, const std::string& output) {
  const Options options = options_in(output);
  model::SshRoute route{.host = value_of(options, "hostname"),
                        .user = value_of(options, "user"),
                        .key_alias = value_of(options, "hostkeyalias")};
  if (route.host.empty()) route.host = question.host;
  route.port = model::leading_number<std::uint16_t>(value_of(options, "port")).value_or(route.port);
  route.key_files = key_files(options, {{'%', "%"},
                                        {'d', inventory::expand_home("~").string()},
                                        {'h', route.host},
                                        {'n', question.host},
                                        {'p', std::to_string(route.port)},
                                        {'r', route.user}});
  const auto agent = inventory::expand_home(value_of(options, "identityagent"));
  if (agent.is_absolute()) route.agent = agent.string();
  route.carrier = carrier_of(question, options, route);
  return route;
}

model::Result<std::optional<model::SshRoute>> ask_ssh_route(ports::Shell& shell,
                                                            const SshQuestion& question,
                                                            const ports::Deadline& deadline) {
  const auto command = ssh_route_command(question);
  if (!command) return std::unexpected(command.error());
  const auto printed = shell.run({.node = question.node, .ssh = {}}, *command, deadline);
  const bool needs_ssh = !question.words.common_args.empty() || !question.words.extra_args.empty();
  if (!printed && printed.error().kind == model::ErrorKind::failed && !needs_ssh)
    return std::nullopt;
  if (!printed) {
    auto error = printed.error();
    error.command = "ssh -G";  // the rest may hold a password
    return std::unexpected(std::move(error));
  }
  if (printed->exit_status == 0) return read_ssh_route(question, printed->output);
  return std::unexpected(wrong(question, "ssh rejects the options for " + question.host + ": " +
                                             last_line(printed->errors)));
}

ports::SshEndpoint with_route(ports::SshEndpoint endpoint, const model::SshRoute& route) {
  endpoint.host = route.host;
  endpoint.port = route.port;
  endpoint.user = route.user;
  endpoint.key_alias = route.key_alias;
  endpoint.key_files = route.key_files;
  endpoint.agent = route.agent;
  endpoint.carrier = route.carrier;
  return endpoint;
}

}  // namespace pgmahout::observe
