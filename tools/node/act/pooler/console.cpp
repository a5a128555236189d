#include "node/act/pooler/console.hpp"

#include "model/parse.hpp"
#include "node/observe/sql_values.hpp"

namespace pgmahout::act {

// PgBouncer asks its own OS user for no password. Its console cannot prepare statements.
model::Result<ports::Rows> ask_pooler(const Context& context, const std::string& command) {
  const ports::SqlTarget console{.node = context.self.name,
                                 .host = context.layout.pooler_socket,
                                 .port = context.cluster.pooler.port,
                                 .user = "pgbouncer",
                                 .database = "pgbouncer",
                                 .is_pooler = true};
  return ports::query(context.sql, console, {.text = command, .is_once = true}, context.deadline);
}

std::optional<std::int64_t> pooler_transactions(const Context& context) {
  const auto databases = ask_pooler(context, "SHOW STATS");
  if (!databases) return std::nullopt;
  std::int64_t sum = 0;
  for (const auto& row : databases->rows)
    if (observe::cell(*databases, row, "database") != "pgbouncer")
      sum += model::parse_number<std::int64_t>(observe::cell(*databases, row, "total_xact_count"))
                 .value_or(0);
  return sum;
}

model::PoolerLoad pooler_load(const Context& context) {
  const auto pools = ask_pooler(context, "SHOW POOLS");
  if (!pools) return {};
  model::PoolerLoad load{.answers = true};
  for (const auto& pool : pools->rows) {
    if (observe::cell(*pools, pool, "database") == "pgbouncer") continue;
    const auto number = [&](const char* column) {
      return model::parse_number<std::int64_t>(observe::cell(*pools, pool, column)).value_or(0);
    };
    load.clients += number("cl_active") + number("cl_waiting");
    load.waiting += number("cl_waiting");
    load.wait_seconds = std::max(load.wait_seconds, number("maxwait"));
    load.sessions += number("sv_active") + number("sv_idle") + number("sv_used");
  }
  return load;
}

}  // namespace pgmahout::act
