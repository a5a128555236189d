#include "node/act/entrance/held_clients.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <span>

#include "model/json.hpp"
#include "node/act/ask_nodes.hpp"
#include "node/act/entrance/pooler_hold.hpp"
#include "node/act/journal.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::act {

namespace {

constexpr ports::Duration kPoolerOrderTimeout{8000};
constexpr ports::Duration kPrimaryQuestionTimeout{3000};
constexpr std::size_t kTransactionsShown = 5;

// Without the statement, which may hold secrets.
constexpr const char* kNameTransactions = R"(
  SELECT format('process %s of %s in %s%s, %s for %s s', pid, usename, datname,
                ' (' || nullif(application_name, '') || ')', state,
                round(extract(epoch FROM now() - xact_start)))
    FROM pg_stat_activity WHERE pid = ANY ($1::int[]) AND xact_start IS NOT NULL
   ORDER BY xact_start)";
constexpr const char* kEndTransactions =
    "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE pid = ANY ($1::int[])";

model::Error not_held(const std::string& what, const std::string& next) {
  return {.kind = model::ErrorKind::refused, .what = what, .hint = "nothing was changed; " + next};
}

std::string first_few(const std::vector<std::string>& transactions) {
  const auto shown =
      std::span(transactions).first(std::min(transactions.size(), kTransactionsShown));
  const auto more = transactions.size() - shown.size();
  return fmt::format("{}{}", fmt::join(shown, "; "),
                     more > 0 ? fmt::format("; and {} more", more) : "");
}

model::Result<std::vector<std::string>> ask_primary(const Context& context,
                                                    const model::Node& primary,
                                                    const ports::Query& query) {
  const auto rows = ports::query(context.sql, superuser_at(context, primary), query,
                                 context.deadline.within(kPrimaryQuestionTimeout));
  if (!rows) return std::unexpected(not_held(rows.error().what, "see pgmahout status"));
  return observe::first_column(*rows);
}

// Returns the server's processes whose transactions are still open.
model::Result<std::vector<int>> hold_all(const Context& context, const std::string& server_start) {
  const auto& nodes = context.cluster.nodes;
  const auto answers = ports::at_once(context.runner, nodes, [&](const model::Node& node) {
    return ask_agent(within(context, kPoolerOrderTimeout), node,
                     {{"operation", "pooler-hold"}, {"replaces", server_start}});
  });
  std::vector<int> open;
  for (std::size_t index = 0; index < nodes.size(); ++index) {
    if (!answers[index])
      return std::unexpected(
          not_held(fmt::format("PgBouncer on {} cannot hold its clients back: {}",
                               nodes[index].name, answers[index].error().what),
                   "see journalctl -u pgmahout-pooler there"));
    for (const auto& process : answers[index]->value("open", nlohmann::json::array()))
      open.push_back(model::exactly<int>(process).value_or(0));
  }
  return open;
}

// Also when the caller has gone.
void release_all(const Context& asked) {
  const Context context = uninterrupted(asked, kPoolerOrderTimeout);
  const auto answers =
      ports::at_once(context.runner, context.cluster.nodes, [&](const model::Node& node) {
        return ask_agent(context, node, {{"operation", "pooler-release"}});
      });
  for (const auto& answer : answers)
    if (!answer) context.log.warn("a guard ends this pause: {}", to_string(answer.error()));
}

model::Result<void> hold_clients(const Context& context, const model::Node& primary,
                                 bool end_transactions) {
  const auto start = ask_primary(context, primary, {.text = std::string("SELECT ") + kServerStart});
  if (!start) return std::unexpected(start.error());
  const auto open = hold_all(context, start->at(0));
  if (!open || open->empty()) return model::without_value(open);
  const std::string processes = fmt::format("{{{}}}", fmt::join(*open, ","));
  const auto named = ask_primary(context, primary, {kNameTransactions, {processes}});
  if (!named) return std::unexpected(named.error());
  const std::string all = first_few(*named);
  if (!named->empty() && !end_transactions)
    return std::unexpected(not_held("a transaction through PgBouncer did not end in time: " + all,
                                    "try again later, or end it with --end-transactions"));
  if (!named->empty()) {
    Journal(context, "switchover").note({{"ended_transactions", *named}});
    if (const auto ended = ask_primary(context, primary, {kEndTransactions, {processes}}); !ended)
      return std::unexpected(ended.error());
  }
  const auto left = hold_all(context, start->at(0));
  if (!left || left->empty()) return model::without_value(left);
  return std::unexpected(not_held("PgBouncer's sessions stay in use: " + all, "try again"));
}

}  // namespace

model::Result<void> with_clients_held(const Context& context, const model::Node& primary,
                                      bool end_transactions,
                                      const std::function<model::Result<void>()>& change) {
  if (!context.cluster.pooler.wanted) return change();
  auto done = hold_clients(context, primary, end_transactions);
  if (done) done = change();
  release_all(context);
  return done;
}

}  // namespace pgmahout::act
