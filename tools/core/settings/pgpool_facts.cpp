#include "settings/parameter_facts.hpp"

namespace pgmahout::settings {

namespace {

constexpr double kMostLong = 0x1p63;

// Values that some version from 4.1 on accepts. 4.1 has no units and reads only the digits.
// clang-format off
constexpr FactRow kPgpoolFacts[] = {
    {flag(),
     "allow_clear_text_frontend_auth allow_multiple_failover_requests_from_node "
     "allow_sql_comments auto_failback check_unlogged_table clear_memqcache_on_escalation "
     "connection_cache detach_false_primary enable_consensus_with_half_votes enable_pool_hba "
     "enable_shared_relcache fail_over_on_backend_error failover_if_affected_tuples_mismatch "
     "failover_on_backend_error failover_on_backend_shutdown failover_require_consensus "
     "failover_when_quorum_exists health_check_test ignore_leading_white_space insert_lock "
     "load_balance_mode log_client_messages log_connections log_disconnections log_hostname "
     "log_pcp_processes log_per_node_statement log_statement log_truncate_on_rotation "
     "logging_collector master_slave_mode memory_cache_enabled memqcache_auto_cache_invalidation "
     "notice_per_node_statement prefer_lower_delay_standby replicate_select replication_mode "
     "replication_stop_on_mismatch serialize_accept ssl ssl_prefer_server_ciphers "
     "statement_level_load_balance use_watchdog wd_remove_shutdown_nodes"},
    {whole("", 0, 511), "unix_socket_permissions"},
    {whole("", 0, kMostInteger),
     "child_max_connections health_check_max_retries log_file_mode max_pool "
     "memqcache_max_num_cache memqcache_memcached_port relcache_size reserved_connections "
     "wd_heartbeat_listen_port wd_life_point wd_priority"},
    {whole("", 1, kMostInteger),
     "listen_backlog_multiplier max_spare_children min_spare_children num_init_children"},
    {whole("", 1024, 65535),
     "backend_port heartbeat_destination_port heartbeat_port other_pgpool_port other_wd_port "
     "pcp_port pgpool_port port wd_heartbeat_port wd_listen_port"},
    {whole("", 1024, kMostInteger), "wd_port"},
    {whole("B", 0, kMostInteger), "memqcache_maxcache"},
    {whole("B", 0, kMostLong), "delay_threshold memqcache_total_size"},
    {whole("B", 512, kMostInteger), "memqcache_cache_block_size"},
    {whole("kB", 0, kMostInteger), "log_rotation_size"},
    {whole("ms", 0, kMostInteger), "connect_timeout delay_threshold_by_time"},
    {whole("s", -1, kMostInteger), "client_idle_limit_in_recovery"},
    {whole("s", 0, kMostInteger),
     "authentication_timeout auto_failback_interval child_life_time client_idle_limit "
     "connection_life_time health_check_period health_check_retry_delay health_check_timeout "
     "memqcache_expire recovery_timeout search_primary_node_timeout sr_check_period "
     "wd_initial_node_showup_time wd_interval wd_lost_node_removal_timeout "
     "wd_no_show_node_removal_timeout"},
    {whole("s", 0, kMostLong), "relcache_expire"},
    {whole("s", 1, kMostInteger), "wd_heartbeat_deadtime wd_heartbeat_keepalive"},
    {whole("min", 0, kMostInteger), "log_rotation_age"},
    {real("", 0, 100000000), "backend_weight"},
    {word("streaming_replication|native_replication|logical_replication|slony|raw|"
          "snapshot_isolation"),
     "backend_clustering_mode"},
    {word("catalog|trace|none|on|off"), "check_temp_table"},
    {word("debug|debug5|debug4|debug3|debug2|debug1|info|notice|warning|error|log|fatal|panic"),
     "client_min_messages log_min_messages"},
    {word("off|transaction|trans_transaction|always|dml_adaptive"),
     "disable_load_balance_on_write"},
    {word("none|terse|verbose"), "log_backend_messages"},
    {word("terse|default|verbose"), "log_error_verbosity"},
    {word("always|if_over_threshold|none"), "log_standby_delay"},
    {word("slony|stream|logical"), "master_slave_sub_mode"},
    {word("shmem|memcached"), "memqcache_method"},
    {word("static|dynamic"), "process_management_mode"},
    {word("aggressive|gentle|lazy"), "process_management_strategy"},
    {word("master|load_balance_node|primary"), "relcache_query_target"},
    {word("LOCAL0|LOCAL1|LOCAL2|LOCAL3|LOCAL4|LOCAL5|LOCAL6|LOCAL7"), "syslog_facility"},
    {word("query|heartbeat|external"), "wd_lifecheck_method"},
};
// clang-format on

}  // namespace

const ParameterFacts* pgpool_facts(std::string_view name) {
  const auto last = name.find_last_not_of("0123456789");
  return find_facts(kPgpoolFacts, name.substr(0, last + 1), 0);
}

}  // namespace pgmahout::settings
