#include "node/act/guard/standby_limits.hpp"

#include <limits>
#include <map>
#include <sstream>

#include "model/parse.hpp"
#include "node/observe/config_text.hpp"
#include "ports/files.hpp"

namespace pgmahout::act {

namespace {

constexpr const char* kLimitsRecord = "standby_limits.conf";
constexpr const char* kAutoConf = "postgresql.auto.conf";

// PostgreSQL's built-in defaults.
const std::map<std::string, std::int64_t>& defaults() {
  static const std::map<std::string, std::int64_t> kDefaults{{"max_connections", 100},
                                                             {"max_worker_processes", 8},
                                                             {"max_wal_senders", 10},
                                                             {"max_prepared_transactions", 0},
                                                             {"max_locks_per_transaction", 64}};
  return kDefaults;
}

// A value that is not a plain number counts as high enough; the server judges it.
std::int64_t configured(const std::string& name, const model::Parameters& files) {
  const auto found = files.find(name);
  if (found == files.end()) return defaults().at(name);
  return model::leading_number<std::int64_t>(found->second)
      .value_or(std::numeric_limits<std::int64_t>::max());
}

// PostgreSQL rewrites the file at each ALTER SYSTEM, but lines in this format come out unchanged.
std::string without_lines(std::string text, const std::string& lines) {
  std::istringstream each(lines);
  for (std::string line; std::getline(each, line);) {
    const auto at = text.find(line + "\n");
    if (at != std::string::npos && (at == 0 || text[at - 1] == '\n'))
      text.erase(at, line.size() + 1);
  }
  return text;
}

std::string lines_for(const Context& context, const model::ControlData& control,
                      const std::string& auto_conf) {
  const auto conf = ports::read_file(context.layout.postgresql_conf + "/postgresql.conf");
  if (!conf) return "";
  auto files = observe::parse_config(auto_conf);
  const auto own = observe::parse_config(*conf);
  if (!files || !own) return "";
  files->insert(own->begin(), own->end());  // postgresql.auto.conf wins
  std::string lines;
  for (const auto& [name, needed] : control.limits)
    if (configured(name, *files) < needed) lines += name + " = '" + std::to_string(needed) + "'\n";
  return lines;
}

// In this order the record lists every line added to the file, wherever the process is interrupted.
model::Result<void> write(const Context& context, const std::string& before,
                          const std::string& after, const std::string& text) {
  if (auto done = context.store.write(kLimitsRecord, before + after); !done) return done;
  const std::string path = context.cluster.postgresql.data_directory + "/" + kAutoConf;
  if (auto done = ports::write_file(path, text); !done) return done;
  return after.empty() ? context.store.remove(kLimitsRecord)
                       : context.store.write(kLimitsRecord, after);
}

// The parameters whose lines are unchanged; the user has changed the others.
std::vector<std::string> kept_names(const std::string& record, const std::string& auto_conf) {
  std::vector<std::string> names;
  std::istringstream lines(record);
  for (std::string line; std::getline(lines, line);)
    if (without_lines(auto_conf, line) != auto_conf)
      names.push_back(line.substr(0, line.find(' ')));
  return names;
}

}  // namespace

void keep_standby_limits(const Context& context, const model::ControlData& control,
                         bool as_standby) {
  const auto record = context.store.read(kLimitsRecord);
  const std::string before = record && *record ? **record : "";
  if (before.empty() && !as_standby) return;
  const std::string auto_conf = context.server.data_file(kAutoConf);
  const std::string others = without_lines(auto_conf, before);
  const std::string lines = as_standby ? lines_for(context, control, others) : "";
  if (lines == before && others + lines == auto_conf) return;
  if (const auto done = write(context, before, lines, others + lines); !done)
    context.log.error("cannot keep the primary's limits: {}", to_string(done.error()));
  else if (!lines.empty())
    context.log.warn(
        "starting with the primary's limits, which are higher than the inventory's: {}",
        lines.substr(0, lines.size() - 1));
}

model::Result<void> release_standby_limits(const Context& context) {
  const auto record = context.store.read(kLimitsRecord);
  if (!record) return std::unexpected(record.error());
  if (!*record) return {};
  const auto server = context.sql.connect(local_superuser(context), context.deadline);
  if (!server) return std::unexpected(server.error());
  for (const auto& name : kept_names(**record, context.server.data_file(kAutoConf)))
    if (const auto done = (*server)->run({"ALTER SYSTEM RESET " + name, {}}, context.deadline);
        !done)
      return std::unexpected(done.error());
  const auto read_again = (*server)->run({"SELECT pg_reload_conf()", {}}, context.deadline);
  if (!read_again) return std::unexpected(read_again.error());
  return context.store.remove(kLimitsRecord);
}

}  // namespace pgmahout::act
