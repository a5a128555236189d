#include "controller/model/cnpg.hpp"

namespace pgmahout::model {

bool is_fixed_by_cnpg(std::string_view parameter) {
  constexpr std::string_view kFixed =
      " allow_system_table_mods archive_cleanup_command archive_command archive_mode bonjour"
      " bonjour_name cluster_name config_file data_directory data_sync_retry event_source"
      " external_pid_file hba_file hot_standby ident_file jit_provider listen_addresses"
      " log_destination log_directory log_file_mode log_filename log_rotation_age"
      " log_rotation_size log_truncate_on_rotation logging_collector pg_failover_slots.primary_dsn"
      " pg_failover_slots.standby_slot_names port primary_conninfo primary_slot_name"
      " promote_trigger_file recovery_end_command recovery_min_apply_delay recovery_target"
      " recovery_target_action recovery_target_inclusive recovery_target_lsn recovery_target_name"
      " recovery_target_time recovery_target_timeline recovery_target_xid restart_after_crash"
      " restore_command shared_preload_libraries ssl ssl_ca_file ssl_cert_file ssl_crl_file"
      " ssl_dh_params_file ssl_key_file ssl_passphrase_command"
      " ssl_passphrase_command_supports_reload ssl_prefer_server_ciphers stats_temp_directory"
      " synchronized_standby_slots synchronous_standby_names syslog_facility syslog_ident"
      " syslog_sequence_numbers syslog_split_messages temp_tablespaces unix_socket_directories"
      " unix_socket_group unix_socket_permissions ";
  return kFixed.contains(" " + std::string(parameter) + " ");
}

// A colon may also stand before a registry's port, and in a digest.
std::string tag_of_image(const std::string& image) {
  const std::string named = image.substr(0, image.find('@'));
  const auto last = named.find_last_of(":/");
  return last == std::string::npos || named[last] == '/' ? "" : named.substr(last + 1);
}

}  // namespace pgmahout::model
