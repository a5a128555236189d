#include "node/act/sorting/joining.hpp"

#include <fmt/format.h>
#include <gnu/libc-version.h>

#include <algorithm>
#include <map>
#include <set>

#include "decide/status/evidence.hpp"
#include "node/observe/collations.hpp"
#include "ports/files.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kPrimarysCollationsTimeout{120000};

// Any user can name a locale. A server in single-user mode reads backslashes and line ends before
// it reads quotes, so quoting would not keep those from ending the statement.
bool is_plain_locale(std::string_view locale) {
  return std::ranges::all_of(locale, [](char each) { return each >= ' ' && each != '\\'; });
}

// Only a server can say which version its ICU has, so a new and empty one is asked.
class EmptyServer {
 public:
  explicit EmptyServer(const Context& context)
      : context_(context), data_(context.cluster.postgresql.data_directory + ".pgmahout-sorting") {}
  EmptyServer(const EmptyServer&) = delete;
  EmptyServer& operator=(const EmptyServer&) = delete;
  ~EmptyServer() { std::ignore = ports::remove_tree(data_); }

  [[nodiscard]] model::Result<std::string> icu_version(const std::string& locale) {
    if (const auto known = versions_.find(locale); known != versions_.end()) return known->second;
    if (auto done = versions_.empty() ? make() : model::Result<void>{}; !done)
      return std::unexpected(done.error());
    const std::string answer = data_ + "/answer";
    const auto done = run_program(
        context_, {.argv = {context_.layout.postgresql_bin + "/postgres", "--single", "-D", data_,
                            "-c", "exit_on_error=on", "postgres"},
                   .input = fmt::format("BEGIN; CREATE COLLATION asked (provider = icu, locale = "
                                        "{}); COPY (SELECT collversion FROM "
                                        "pg_collation WHERE collname = 'asked') TO {}; ROLLBACK\n",
                                        ports::sql_literal(locale), ports::sql_literal(answer))});
    auto text = done ? ports::read_file(answer) : std::unexpected(done.error());
    if (!text) return text;
    return versions_[locale] = text->substr(0, text->find('\n'));
  }

 private:
  [[nodiscard]] model::Result<void> make() const {
    if (auto done = ports::remove_tree(data_); !done) return done;
    return model::without_value(run_program(
        context_, {.argv = {context_.layout.postgresql_bin + "/initdb", "--pgdata=" + data_,
                            "--no-sync", "--locale=C", "--encoding=UTF8", "--auth=reject"}}));
  }

  const Context& context_;
  std::string data_;
  std::map<std::string, std::string> versions_;
};

}  // namespace

model::Result<void> check_sorts_like(const Context& context, const model::Node& primary) {
  const auto theirs = observe::ask_collations(context.sql, superuser_at(context, primary),
                                              context.deadline.within(kPrimarysCollationsTimeout));
  if (!theirs)
    return std::unexpected(model::Error{
        .kind = model::ErrorKind::refused,
        .what =
            "it cannot compare its collations with " + primary.name + ": " + theirs.error().what,
        .node = context.self.name,
        .hint = "remove that cause; or add --allow-other-sorting, or -e allow_other_sorting=true "
                "for a playbook"});
  EmptyServer server(context);
  std::set<std::string> differences;
  for (const auto& collation : *theirs) {
    if (collation.provider == "icu" && !is_plain_locale(collation.locale)) {
      differences.insert(collation.object + " has a locale that cannot be compared");
      continue;
    }
    const auto own =
        collation.provider == "icu" ? server.icu_version(collation.locale) : gnu_get_libc_version();
    if (!own) return std::unexpected(own.error());
    if (*own != collation.actual && *own != collation.recorded)
      differences.insert(fmt::format("{} is {} here and {} on {}", collation.title(), *own,
                                     observe::version_in_words(collation.actual), primary.name));
  }
  if (differences.empty()) return {};
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::refused,
                   .what = "it may sort text differently, which corrupts indexes: " +
                           decide::listed({differences.begin(), differences.end()}),
                   .node = context.self.name,
                   .hint = "install the primary's release of the operating system there; to move "
                           "all nodes to the new one, add "
                           "--allow-other-sorting, or -e allow_other_sorting=true for a playbook"});
}

}  // namespace pgmahout::act
