#include "controller/observe/server_probe.hpp"

#include <algorithm>
#include <bit>
#include <cctype>
#include <sstream>

#include "model/json.hpp"
#include "settings/address.hpp"

namespace pgmahout::observe {

namespace {

using nlohmann::json;

constexpr std::string_view kBecomeRoot = R"sh(
[ "$(id -u)" = 0 ] && exec sh -s -- "$@"
error=$(sudo -n true 2>&1 </dev/null) && exec sudo -n sh -s -- "$@"
printf 'sudo_error=%s\n' "$(printf %s "$error" | tr '\n' ' ')"
)sh";

// A value set for a role or a database is not part of the server's configuration, so the value from
// the files is reported instead. psql never waits for a password (-w).
constexpr std::string_view kDescribeServer = R"sh(
LC_ALL=C PATH=$PATH:/usr/sbin:/sbin PGCONNECT_TIMEOUT=10
export LC_ALL PATH PGCONNECT_TIMEOUT
cd /
list() { command -v pg_lsclusters >/dev/null && pg_lsclusters -h; }
list | sed 's/^/instance=/'
chosen=$(list | awk -v wanted="$1" '
  $4 ~ /^online/ && (wanted == "" || $2 == wanted || $1 "/" $2 == wanted)')
[ "$(printf '%s\n' "$chosen" | grep -c .)" = 1 ] || exit 0
set -- $chosen
printf 'chosen=%s\n' "$chosen"
printf 'package=%s\n' "$(dpkg-query -W -f '${Version}' "postgresql-$1")"
printf 'pgpool=%s\n' "$(apt-cache policy pgpool2 | sed -n 's/^ *Candidate: *//p')"
pgrep -x pgpool >/dev/null && echo pgpool_runs=yes
answer=$(runuser -u "$5" -- psql --cluster "$1/$2" -XAtqw -v ON_ERROR_STOP=1 -d postgres 2>&1 <<'SQL'
set search_path = pg_catalog;
select 'server=' || jsonb_build_object(
  'in_recovery', pg_is_in_recovery(),
  'follows', (select sender_host from pg_stat_wal_receiver limit 1),
  'checksums', current_setting('data_checksums') = 'on',
  'port', current_setting('port')::int,
  'data_directory', current_setting('data_directory'),
  'sessions', (select count(*) from pg_stat_activity where backend_type = 'client backend'),
  'parameters', (
    select jsonb_object_agg(lower(s.name), jsonb_build_object(
      'value', case when s.source in ('database', 'user', 'database user', 'client', 'session')
                    then f.setting else current_setting(s.name) end,
      'is_set', s.source in ('configuration file', 'command line', 'environment variable')
                or f.setting is not null))
    from pg_settings s left join (
      select distinct on (lower(name)) lower(name) as name, setting
      from pg_file_settings where applied order by lower(name), seqno desc) f on f.name = lower(s.name)
    where s.context <> 'internal'),
  'custom', (
    select jsonb_object_agg(lower(name), setting order by seqno) from pg_file_settings
    where applied and name like '%.%'),
  'rules', (
    select jsonb_agg(to_jsonb(r) order by r.place)
    from (select row_number() over () as place, type, database, user_name, address, netmask,
                 auth_method, options from pg_hba_file_rules where error is null) r),
  'roles', (
    select jsonb_agg(jsonb_build_object('name', rolname, 'superuser', rolsuper, 'replication',
      rolreplication, 'login', rolcanlogin, 'stored', rolpassword) order by rolname) from pg_authid),
  'logical_slots', (
    select jsonb_agg(slot_name) from pg_replication_slots where slot_type = 'logical'),
  'standbys', (
    select jsonb_agg(concat(application_name, ' at ', client_addr)) from pg_stat_replication
    where state = 'streaming' and application_name <> 'pg_basebackup')
)::text;
SQL
) && printf '%s\n' "$answer" || printf 'error=%s\n' "$(printf %s "$answer" | tr '\n' ' ')"
)sh";

// Runs after kDescribeServer. Prints each file that an extension, a C function or a preloaded
// library of any database needs, preceded by the package that owns it.
constexpr std::string_view kListExtensions = R"sh(
needed=$(cat <<'SQL'
select :'share' || extname || '.control' from pg_extension
union select regexp_replace(name, '^([$]libdir/|(?!/))', :'lib') from (
  select probin from pg_proc where probin <> ''
  union select btrim(unnest(string_to_array(setting, ',')), ' "') from pg_settings
  where name like '%preload_libraries') libraries (name)
SQL
)
runuser -u "$5" -- psql --cluster "$1/$2" -XAtqw0 -d postgres </dev/null \
  -c 'select datname from pg_catalog.pg_database where datallowconn' |
  xargs -0 -r -n 1 runuser -u "$5" -- sh -c 'printf "%s\n" "$3" |
    PGDATABASE=$4 PGOPTIONS=--search_path=pg_catalog psql --cluster "$1/$2" -XAtqw \
      -v ON_ERROR_STOP=1 -v "share=/usr/share/postgresql/$1/extension/" \
      -v "lib=/usr/lib/postgresql/$1/lib/" || printf "unread=%s\n" "$4"' ask "$1" "$2" "$needed" |
  sort -u | while IFS= read -r file; do
    case $file in unread=*) printf '%s\n' "$file" && continue ;; esac
    file=$(realpath -qe -- "$file.so" || realpath -qe -- "$file") || continue
    grep -qxF -- "$file" "/var/lib/dpkg/info/postgresql-$1.list" && continue
    printf 'addition=%s %s\n' "$(dpkg-query -S "$file" 2>/dev/null | sed -n '$s/[:,].*//p')" "$file"
  done
)sh";

std::vector<std::string> texts(const json& object, const char* name) {
  std::vector<std::string> all;
  const auto list = object.find(name);
  if (list == object.end() || !list->is_array()) return all;
  for (const json& each : *list)
    if (each.is_string()) all.push_back(each.get<std::string>());
  return all;
}

// Quotes a name for a list in pg_hba.conf where necessary. "+role" and "/regex" stay unquoted.
std::string listed(const std::string& name) {
  const auto plain = [](char character) {
    const auto byte = static_cast<unsigned char>(character);
    return std::isalnum(byte) != 0 || std::string_view("_.$+-/").contains(character);
  };
  if (!name.empty() && std::ranges::all_of(name, plain)) return name;
  std::string quoted = "\"";
  for (const char character : name) quoted += character == '"' ? "\"\"" : std::string(1, character);
  return quoted + "\"";
}

std::string list_of(const json& rule, const char* name) {
  std::string text;
  for (const auto& each : texts(rule, name)) text += (text.empty() ? "" : ",") + listed(each);
  return text;
}

std::string address_of(const json& rule) {
  auto address = model::field<std::string>(rule, "address", "");
  const auto mask = settings::parse_address(model::field<std::string>(rule, "netmask", ""));
  if (!mask) return address;
  int bits = 0;
  for (const std::uint8_t byte : mask->bytes) bits += std::popcount(byte);
  return address + "/" + std::to_string(bits);
}

// "ldapserver=a b" is one option, whose value needs quotes.
std::string options_of(const json& rule) {
  std::string text;
  for (const auto& option : texts(rule, "options")) {
    const auto value = std::min(option.find('='), option.size() - 1) + 1;
    const bool blank = option.find_first_of(" ,\t") != std::string::npos;
    text += text.empty() ? "" : " ";
    text += blank ? option.substr(0, value) + "\"" + option.substr(value) + "\"" : option;
  }
  return text;
}

void read_roles(const json& object, model::FoundServer& found) {
  const json roles = object.value("roles", json::array());
  for (const json& role : roles) {
    const auto name = model::field<std::string>(role, "name", "");
    found.taken_names.insert(name);
    if (model::field(role, "login", false))
      found.roles.push_back(
          {.name = name,
           .superuser = model::field(role, "superuser", false),
           .replication = model::field(role, "replication", false),
           .stored = model::Secret(model::field<std::string>(role, "stored", ""))});
  }
}

void read_parameters(const json& object, model::FoundServer& found) {
  const json parameters = object.value("parameters", json::object());
  for (const auto& [name, parameter] : parameters.items())
    if (parameter.is_object() && parameter.value("value", json()).is_string())
      found.parameters[name] = {.value = parameter["value"],
                                .is_set = model::field(parameter, "is_set", false)};
  // pg_settings hides the parameters of applications, and of libraries that are not loaded.
  const json custom = object.value("custom", json::object());
  for (const auto& [name, value] : custom.items())
    if (value.is_string())
      found.parameters.try_emplace(name, model::FoundParameter{.value = value, .is_set = true});
}

void read_server(std::string_view text, model::FoundServer& found) {
  const json object = model::parse_json(text);
  if (!object.is_object()) return;
  found.in_recovery = model::field(object, "in_recovery", false);
  found.follows = model::field<std::string>(object, "follows", "");
  found.checksums = model::field(object, "checksums", false);
  found.port = model::field(object, "port", 0);
  found.sessions = model::field(object, "sessions", 0);
  found.data_directory = model::field<std::string>(object, "data_directory", "");
  found.logical_slots = texts(object, "logical_slots");
  found.standbys = texts(object, "standbys");
  read_parameters(object, found);
  read_roles(object, found);
  const auto rules = object.find("rules");
  if (rules == object.end() || !rules->is_array()) return;
  for (const json& rule : *rules)
    found.rules.push_back({.type = model::field<std::string>(rule, "type", ""),
                           .database = list_of(rule, "database"),
                           .user = list_of(rule, "user_name"),
                           .address = address_of(rule),
                           .method = model::field<std::string>(rule, "auth_method", ""),
                           .options = options_of(rule)});
}

model::FoundInstance read_instance(const std::string& line) {
  std::istringstream words(line);
  model::FoundInstance instance;
  std::string port;
  words >> instance.version >> instance.name >> port >> instance.state;
  return instance;
}

// "PACKAGE FILE", where the package may be empty.
void read_addition(const std::string& line, model::FoundServer& found) {
  if (line.starts_with(' '))
    found.unpackaged_files.push_back(line.substr(1));
  else if (!line.empty())
    found.extension_packages.insert(line.substr(0, line.find(' ')));
}

}  // namespace

ports::Command server_question(const std::string& instance) {
  return {.argv = {"sh", "-c", std::string(kBecomeRoot), "look", instance},
          .input = std::string(kDescribeServer).append(kListExtensions)};
}

model::FoundServer read_found_server(std::string_view output) {
  model::FoundServer found;
  std::istringstream lines{std::string(output)};
  for (std::string line; std::getline(lines, line);) {
    const auto equals = std::min(line.find('='), line.size());
    const std::string key = line.substr(0, equals);
    const std::string value = line.substr(std::min(equals + 1, line.size()));
    if (key == "sudo_error") found.sudo_error = value.empty() ? "sudo refuses" : value;
    if (key == "instance") found.instances.push_back(read_instance(value));
    if (key == "chosen") found.instance = read_instance(value);
    if (key == "package") found.package = value;
    if (key == "pgpool") found.pgpool_package = value;
    if (key == "pgpool_runs") found.pgpool_runs = true;
    if (key == "addition") read_addition(value, found);
    if (key == "unread") found.unread_databases.push_back(value);
    if (key == "error") found.error = value;
    if (key == "server") read_server(value, found);
  }
  return found;
}

}  // namespace pgmahout::observe
