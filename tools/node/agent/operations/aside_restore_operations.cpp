#include <sstream>

#include "node/act/backup/aside.hpp"
#include "node/act/backup/other_version.hpp"
#include "node/act/backup/repository.hpp"
#include "node/act/backup/table_beside.hpp"
#include "node/act/backup/test_restore.hpp"
#include "node/agent/operations/named_nodes.hpp"
#include "node/agent/operations/operations.hpp"
#include "node/agent/operations/restore_target.hpp"
#include "ports/agent/wire.hpp"
#include "settings/session_settings.hpp"

namespace pgmahout::agent {

namespace {

// Our sessions see only pg_catalog, but a user names tables as that database's clients do.
std::string search_path_option(const act::Context& context, const act::Aside& aside,
                               const std::string& database) {
  const auto rows = ports::query(
      context.sql, act::superuser_of(context, aside),
      {.text =
           "SELECT setting FROM pg_db_role_setting, unnest(setconfig) AS setting WHERE setrole = 0"
           " AND setdatabase = (SELECT oid FROM pg_database WHERE datname = $1) AND setting LIKE "
           "'search\\_path=%'",
       .parameters = {database}},
      context.deadline);
  return " " + settings::as_option(rows && !rows->rows.empty() ? rows->rows[0][0].value_or("")
                                                               : "search_path=public");
}

std::vector<std::string> dump_argv(const act::Context& context, const std::string& database,
                                   const std::string& tables) {
  std::vector<std::string> argv{context.layout.postgresql_bin + "/pg_dump", "--strict-names",
                                "--dbname=" + database};
  std::istringstream lines(tables);
  for (std::string table; std::getline(lines, table);) argv.push_back("--table=" + table);
  return argv;
}

using UseOfEarlierData = std::function<model::Result<void>(const act::Context&, const act::Aside&)>;

// Returns the time of the last restored commit.
model::Result<std::string> with_earlier_data(const act::AsideOrder& order, const Session& session,
                                             const UseOfEarlierData& use) {
  constexpr ports::Duration kScratchPoll{500};
  model::Result<ports::FileDescriptor> alone;
  const auto has_its_turn = [&] {
    // The other restore may take hours, and has its own limit on standing still.
    session.context.deadline.note_progress();
    alone = act::take_scratch(session.context);
    return alone || alone.error().kind != model::ErrorKind::refused;
  };
  // A test restore begins by itself, as after the first backup.
  if (!has_its_turn()) {
    order.on_step("waiting for another restore here, such as the test of the backups");
    std::ignore = ports::wait_until(has_its_turn, session.context.deadline, kScratchPoll);
  }
  if (!alone) return std::unexpected(alone.error());
  auto place = act::backups_of(session.context);
  const auto version = act::VersionOfBackups::find(session.context, place, order.lost);
  if (!version) return std::unexpected(version.error());
  const auto context = version->context(session.context);
  std::string last_commit;
  const auto done = act::with_restored_data(context, place, order, [&](const act::Aside& aside) {
    last_commit = aside.last_commit;
    return use(context, aside);
  });
  if (!done) return std::unexpected(done.error());
  return last_commit;
}

}  // namespace

model::Result<nlohmann::json> restore_aside(const Request& request, const Session& session) {
  const auto asked = request.as<AsideRequest>();
  if (!asked) return std::unexpected(asked.error());
  auto order = aside_order_in(*asked, session);
  if (!order) return std::unexpected(order.error());
  order->directory = asked->directory;
  auto place = act::backups_of(session.context);
  const auto version = act::VersionOfBackups::find(session.context, place, order->lost);
  if (!version) return std::unexpected(version.error());
  const auto context = version->context(session.context);
  const auto aside = act::restore_aside(context, place, *order);
  if (!aside) return std::unexpected(aside.error());
  return to_wire(AsideAnswer{.directory = aside->directory,
                             .last_commit = aside->last_commit,
                             .pg_ctl = context.layout.postgresql_bin + "/pg_ctl"});
}

model::Result<nlohmann::json> restore_try(const Request& request, const Session& session) {
  const auto asked = request.as<TestRestoreRequest>();
  if (!asked) return std::unexpected(asked.error());
  const auto primary = node_named(asked->primary, session.context);
  if (!primary) return std::unexpected(primary.error());
  auto place = act::backups_of(session.context);
  const auto test_restore =
      act::try_restore(session.context, place,
                       *primary == nullptr ? session.context.self : **primary, session.on_step());
  if (!test_restore) return std::unexpected(test_restore.error());
  return to_wire(TestRestoreAnswer{.moment = test_restore->moment,
                                   .seconds = test_restore->seconds,
                                   .wrong = test_restore->wrong});
}

model::Result<nlohmann::json> restore_dump(const Request& request, const Session& session) {
  const auto asked = request.as<DumpRequest>();
  if (!asked) return std::unexpected(asked.error());
  auto order = aside_order_in(*asked, session);
  if (!order) return std::unexpected(order.error());
  const auto last_commit =
      with_earlier_data(*order, session, [&](const act::Context& context, const act::Aside& aside) {
        order->on_step("dumping " + asked->database);
        auto dump =
            act::client_of(context, aside, dump_argv(context, asked->database, asked->tables));
        dump.environment["PGOPTIONS"] += search_path_option(context, aside, asked->database);
        dump.is_long = true;
        dump.on_output_line = [&](std::string_view line) {
          session.progress({{"line", bytes_to_text(line)}});
        };
        return model::without_value(act::run_program(context, dump));
      });
  if (!last_commit) return std::unexpected(last_commit.error());
  return to_wire(RestoredAnswer{*last_commit});
}

model::Result<nlohmann::json> restore_table(const Request& request, const Session& session) {
  const auto asked = request.as<TableRequest>();
  if (!asked) return std::unexpected(asked.error());
  const auto order = aside_order_in(*asked, session);
  if (!order) return std::unexpected(order.error());
  const act::TableBeside table{session.context, order->primary, asked->database, asked->table,
                               asked->name};
  if (const auto free = table.check_name_is_free(); !free) return std::unexpected(free.error());
  model::Result<std::string> made;
  const auto last_commit =
      with_earlier_data(*order, session, [&](const act::Context& context, const act::Aside& aside) {
        order->on_step("copying " + asked->table + " to the primary");
        made = table.copy_from(context, aside, search_path_option(context, aside, asked->database));
        return model::without_value(made);
      });
  if (!last_commit) return std::unexpected(last_commit.error());
  return to_wire(TableAnswer{.made = *made, .last_commit = *last_commit});
}

}  // namespace pgmahout::agent
