#include "settings/session_settings.hpp"

#include "settings/timers.hpp"

namespace pgmahout::settings {

model::Parameters role_settings(const model::Cluster& cluster) {
  model::Parameters settings{// Who asks, and where names are looked up.
                             {"role", "none"},
                             {"search_path", "pg_catalog"},
                             // Transactions. A standby refuses serializable ones.
                             {"default_transaction_isolation", "read committed"},
                             {"default_transaction_read_only", "off"},
                             {"synchronous_commit", "on"},
                             {"exit_on_error", "off"},
                             // Limits.
                             {"statement_timeout", "0"},
                             {"lock_timeout", "0"},
                             {"idle_in_transaction_session_timeout", "0"},
                             {"temp_file_limit", "-1"},
                             {"work_mem", "4MB"},
                             // Small questions gain nothing from these, and wait for them.
                             {"jit", "off"},
                             {"max_parallel_workers_per_gather", "0"},
                             // How statements are read and answers are written.
                             {"array_nulls", "on"},
                             {"backslash_quote", "safe_encoding"},
                             {"standard_conforming_strings", "on"},
                             {"transform_null_equals", "off"},
                             {"quote_all_identifiers", "off"},
                             {"client_encoding", "UTF8"},
                             {"client_min_messages", "warning"},
                             {"lc_messages", "C"},
                             {"datestyle", "ISO, MDY"},
                             {"timezone", "UTC"},
                             {"extra_float_digits", "1"},
                             // The tables of drills and test restores.
                             {"default_table_access_method", "heap"}};
  const int major = cluster.postgresql.version.major_number;
  if (major >= 14) settings["idle_session_timeout"] = "0";
  if (major >= 17) settings.insert({{"transaction_timeout", "0"}, {"event_triggers", "off"}});
  return settings;
}

namespace {

std::string options_text(const model::Cluster& cluster) {
  const auto timers = timers_of(cluster.failover_profile);
  auto settings = role_settings(cluster);
  // The keepalives free the failover lock when its holder's host dies.
  settings.insert({{"session_preload_libraries", ""},
                   {"local_preload_libraries", ""},
                   {"default_tablespace", ""},
                   {"tcp_keepalives_idle", std::to_string(timers.keepalives_idle.count())},
                   {"tcp_keepalives_interval", std::to_string(timers.keepalives_interval.count())},
                   {"tcp_keepalives_count", std::to_string(timers.keepalives_count)},
                   {"tcp_user_timeout", "0"}});
  std::string options;
  for (const auto& [name, value] : settings)
    options += (options.empty() ? "" : " ") + as_option(name + "=" + value);
  return options;
}

}  // namespace

// The server splits the options at any white space (pg_split_opts).
std::string as_option(std::string_view setting) {
  constexpr std::string_view kEscaped = " \t\n\v\f\r\\";
  std::string option = "-c ";
  for (const char letter : setting) {
    if (kEscaped.contains(letter)) option += '\\';
    option += letter;
  }
  return option;
}

// The guards need it many times a second.
std::string session_options(const model::Cluster& cluster) {
  thread_local std::map<std::pair<int, model::FailoverProfile>, std::string> texts;
  auto& text = texts[{cluster.postgresql.version.major_number, cluster.failover_profile}];
  if (text.empty()) text = options_text(cluster);
  return text;
}

}  // namespace pgmahout::settings
