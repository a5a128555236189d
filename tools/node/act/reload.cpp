#include "node/act/reload.hpp"

#include <fmt/ranges.h>

#include "node/act/manager.hpp"
#include "node/observe/config_errors.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kReloadWait{3000};

using Texts = std::vector<std::string>;

model::Result<Texts> first_column(const Context& context, const char* query) {
  const auto rows =
      ports::query(context.sql, local_superuser(context), {.text = query}, context.deadline);
  if (!rows) return std::unexpected(rows.error());
  Texts texts;
  for (const auto& row : rows->rows) texts.push_back(row.at(0).value_or(""));
  return texts;
}

model::Result<void> check_files(const Context& context, const char* question, const char* hint) {
  const auto errors = first_column(context, question);
  if (!errors) return std::unexpected(errors.error());
  if (errors->empty()) return {};
  return std::unexpected(model::Error{
      .kind = model::ErrorKind::invalid,
      .what = fmt::format("PostgreSQL's configuration has errors: {}", fmt::join(*errors, "; ")),
      .node = context.self.name,
      .hint = hint});
}

// pg_reload_conf() returns before the files are read, so poll with new sessions.
model::Result<void> reload_postgresql(const Context& context) {
  const auto loaded = first_column(context, "SELECT pg_conf_load_time()");
  if (!loaded) return std::unexpected(loaded.error());
  if (const auto asked = first_column(context, "SELECT pg_reload_conf()"); !asked)
    return std::unexpected(asked.error());
  const auto has_read = [&] {
    const auto now = first_column(context, "SELECT pg_conf_load_time()");
    return now && *now != *loaded;
  };
  if (ports::wait_until(has_read, context.deadline.within(kReloadWait), ports::Duration{50}))
    return {};
  return std::unexpected(model::Error{.kind = model::ErrorKind::no_answer,
                                      .what = "PostgreSQL has not reloaded its configuration yet",
                                      .node = context.self.name,
                                      .hint = "run it again"});
}

}  // namespace

model::Result<Texts> reload(const Context& context) {
  constexpr const char* kUntouched = "nothing was reloaded there; fix the errors, or run site.yml";
  constexpr const char* kAtRestart =
      "the configuration was reloaded, but PostgreSQL would not restart with it";
  if (context.self.witness) {
    if (context.layout.manager_service.empty()) return Texts{};
    if (auto done = context.manager.reload(context); !done) return std::unexpected(done.error());
    return Texts{};
  }
  if (auto checked = check_files(context, observe::kErrorsBeforeReload, kUntouched); !checked)
    return std::unexpected(checked.error());
  if (auto done = reload_postgresql(context); !done) return std::unexpected(done.error());
  if (auto checked = check_files(context, observe::kConfigErrors, kAtRestart); !checked)
    return std::unexpected(checked.error());
  if (auto done = context.manager.reload(context); !done) return std::unexpected(done.error());
  return first_column(context, observe::kPendingRestart);
}

}  // namespace pgmahout::act
