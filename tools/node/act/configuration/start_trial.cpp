#include "node/act/configuration/start_trial.hpp"

#include <algorithm>
#include <filesystem>

#include "model/scrub.hpp"
#include "model/stack.hpp"
#include "render/template.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kStartTrialTimeout{60000};
constexpr int kWouldNotStart = 3;

// Patroni's own file includes ours, and adds what patronictl has set.
std::string file_of_next_start(const Context& context) {
  const std::string of_patroni = context.layout.postgresql_conf + "/patroni.conf";
  std::error_code unknown;
  return model::traits_of(context.cluster).runs_server &&
                 std::filesystem::exists(of_patroni, unknown)
             ? of_patroni
             : context.layout.postgresql_conf + "/postgresql.conf";
}

model::Result<void> run_start_trial(const Context& context, const char* how) {
  const auto ended = context.shell.run(
      {.node = context.self.name},
      {.argv = {"sh", "-s", context.layout.postgresql_bin,
                context.cluster.postgresql.data_directory, file_of_next_start(context), how},
       .input = render::embedded_text("try_configuration")},
      context.deadline.within(kStartTrialTimeout));
  if (!ended || ended->exit_status == 0) return model::without_value(ended);
  std::string said = model::without_secret_shapes(ended->errors);
  std::ranges::replace(said, '\n', ' ');
  said.erase(said.find_last_not_of(" .") + 1);
  return std::unexpected(model::Error{.kind = ended->exit_status == kWouldNotStart
                                                  ? model::ErrorKind::refused
                                                  : model::ErrorKind::failed,
                                      .what = std::move(said),
                                      .node = context.self.name});
}

}  // namespace

// Only a running server can judge pg_hba.conf.
model::Result<void> try_start(const Context& context) {
  constexpr ports::Duration kRulesTimeout{2000};
  if (auto tried = run_start_trial(context, ""); !tried || !context.server.postmaster())
    return tried;
  const auto rules =
      ask_own_server(within(context, kRulesTimeout),
                     {.text = "SELECT format('pg_hba.conf:%s: %s', line_number, error)"
                              " FROM pg_hba_file_rules WHERE error IS NOT NULL UNION ALL"
                              " SELECT 'pg_hba.conf has no entries'"
                              " WHERE NOT EXISTS (SELECT FROM pg_hba_file_rules)"});
  const bool is_unreadable =
      !rules && rules.error().command != "connect" &&
      (rules.error().sqlstate.starts_with("58") || rules.error().sqlstate == "42501");
  if (!is_unreadable && (!rules || rules->rows.empty())) return {};
  return std::unexpected(
      model::Error{.kind = model::ErrorKind::refused,
                   .what = rules ? rules->rows.front().at(0).value_or("") : rules.error().what,
                   .node = context.self.name});
}

model::Result<void> try_start_on_empty_data(const Context& context) {
  return run_start_trial(context, "start");
}

}  // namespace pgmahout::act
