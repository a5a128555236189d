#include "settings/parameter_facts.hpp"

namespace pgmahout::settings {

namespace {

constexpr double kMostReal = std::numeric_limits<double>::max();
// An enum with on and off also accepts these synonyms, written in full.
constexpr std::string_view kSwitch = "true|false|yes|no|1|0";

// The values from pg_settings, plus the accepted words that it does not list. Includes compression
// and I/O methods that only some builds have.
// clang-format off
constexpr FactRow kPostgresqlFacts[] = {
    {flag(),
     "allow_alter_system allow_in_place_tablespaces allow_system_table_mods array_nulls "
     "autovacuum bonjour check_function_bodies data_sync_retry db_user_namespace "
     "debug_pretty_print debug_print_parse debug_print_plan debug_print_rewritten "
     "default_transaction_deferrable default_transaction_read_only enable_async_append "
     "enable_bitmapscan enable_distinct_reordering enable_gathermerge enable_group_by_reordering "
     "enable_hashagg enable_hashjoin enable_incremental_sort enable_indexonlyscan "
     "enable_indexscan enable_material enable_memoize enable_mergejoin enable_nestloop "
     "enable_parallel_append enable_parallel_hash enable_partition_pruning "
     "enable_partitionwise_aggregate enable_partitionwise_join enable_presorted_aggregate "
     "enable_self_join_elimination enable_seqscan enable_sort enable_tidscan "
     "escape_string_warning event_triggers exit_on_error fsync full_page_writes geqo "
     "gss_accept_delegation hot_standby hot_standby_feedback ignore_checksum_failure "
     "ignore_invalid_pages ignore_system_indexes jit jit_debugging_support jit_dump_bitcode "
     "jit_expressions jit_profiling_support jit_tuple_deforming krb_caseins_users "
     "lo_compat_privileges log_checkpoints log_disconnections log_duration log_executor_stats "
     "log_hostname log_lock_failures log_lock_waits log_parser_stats log_planner_stats "
     "log_recovery_conflict_waits log_replication_commands log_statement_stats "
     "log_truncate_on_rotation logging_collector md5_password_warnings "
     "operator_precedence_warning parallel_leader_participation quote_all_identifiers "
     "recovery_target_inclusive remove_temp_files_after_crash restart_after_crash row_security "
     "send_abort_for_crash send_abort_for_kill ssl ssl_passphrase_command_supports_reload "
     "ssl_prefer_server_ciphers standard_conforming_strings summarize_wal sync_replication_slots "
     "synchronize_seqscans syslog_sequence_numbers syslog_split_messages "
     "trace_connection_negotiation trace_notify trace_sort track_activities "
     "track_commit_timestamp track_cost_delay_timing track_counts track_io_timing "
     "track_wal_io_timing transaction_deferrable transaction_read_only transform_null_equals "
     "update_process_title vacuum_truncate wal_init_zero wal_log_hints "
     "wal_receiver_create_temp_slot wal_recycle zero_damaged_pages"},
    {flag(), "log_connections", 0, 18},
    {flag(), "wal_compression", 0, 15},
    {whole("", -2147483648, kMostInteger), "max_pred_locks_per_relation"},
    {whole("", -15, 3), "extra_float_digits"},
    {whole("", -1, 1024), "io_max_concurrency"},
    {whole("", -1, 10000), "autovacuum_vacuum_cost_limit"},
    {whole("", -1, kMostInteger),
     "autovacuum_vacuum_insert_threshold autovacuum_vacuum_max_threshold"},
    {whole("", 0, 0), "debug_discard_caches"},
    {whole("", 0, 511), "log_file_mode unix_socket_permissions"},
    {whole("", 0, 1000), "commit_siblings effective_io_concurrency maintenance_io_concurrency"},
    {whole("", 0, 1024),
     "max_parallel_apply_workers_per_subscription max_parallel_maintenance_workers "
     "max_parallel_workers max_parallel_workers_per_gather"},
    {whole("", 0, 10000), "vacuum_cost_page_dirty vacuum_cost_page_hit vacuum_cost_page_miss"},
    {whole("", 0, 100000), "commit_delay"},
    {whole("", 0, 262143),
     "max_active_replication_origins max_logical_replication_workers max_prepared_transactions "
     "max_replication_slots max_sync_workers_per_subscription max_wal_senders "
     "max_worker_processes reserved_connections superuser_reserved_connections"},
    {whole("", 0, 1000000), "vacuum_defer_cleanup_age"},
    {whole("", 0, 1000000000), "vacuum_freeze_min_age vacuum_multixact_freeze_min_age"},
    {whole("", 0, 1073741823), "bgwriter_lru_maxpages"},
    {whole("", 0, 2000000000), "vacuum_freeze_table_age vacuum_multixact_freeze_table_age"},
    {whole("", 0, 2100000000), "vacuum_failsafe_age vacuum_multixact_failsafe_age"},
    {whole("", 0, kMostInteger),
     "autovacuum_analyze_threshold autovacuum_vacuum_threshold geqo_generations geqo_pool_size "
     "gin_fuzzy_search_limit max_pred_locks_per_page tcp_keepalives_count"},
    {whole("", 1, 10), "geqo_effort"},
    {whole("", 1, 32), "io_workers"},
    {whole("", 1, 10000), "default_statistics_target vacuum_cost_limit"},
    {whole("", 1, 65535), "port"},
    {whole("", 1, 262143), "autovacuum_max_workers autovacuum_worker_slots max_connections"},
    {whole("", 1, kMostInteger), "from_collapse_limit join_collapse_limit scram_iterations"},
    {whole("", 2, kMostInteger), "geqo_threshold"},
    {whole("", 10, kMostInteger), "max_locks_per_transaction max_pred_locks_per_transaction"},
    {whole("", 64, kMostInteger), "max_files_per_process max_notify_queue_pages"},
    {whole("", 10000, 2000000000), "autovacuum_multixact_freeze_max_age"},
    {whole("", 100000, 2000000000), "autovacuum_freeze_max_age"},
    {whole("B", -1, 1073741823), "log_parameter_max_length log_parameter_max_length_on_error"},
    {whole("B", 100, 1048576), "track_activity_query_size"},
    {whole("B", 65536, 1073741823), "wal_decode_buffer_size"},
    {whole("kB", -1, kMostInteger), "autovacuum_work_mem log_temp_files temp_file_limit"},
    {whole("kB", 0, 2097151), "log_rotation_size", 0, 18},
    {whole("kB", 0, 16777216), "vacuum_buffer_usage_limit"},
    {whole("kB", 0, kMostInteger), "huge_page_size wal_skip_threshold"},
    {whole("kB", 0, kMostInteger), "log_rotation_size", 18},
    {whole("kB", 64, kMostInteger), "gin_pending_list_limit logical_decoding_work_mem work_mem"},
    {whole("kB", 64, kMostInteger), "maintenance_work_mem", 17},
    {whole("kB", 100, kMostInteger), "max_stack_depth"},
    {whole("kB", 1024, kMostInteger), "maintenance_work_mem", 0, 17},
    {whole("8kB", -1, 262143), "wal_buffers"},
    {whole("8kB", 0, 256), "backend_flush_after bgwriter_flush_after checkpoint_flush_after"},
    {whole("8kB", 0, 131072),
     "commit_timestamp_buffers subtransaction_buffers transaction_buffers"},
    {whole("8kB", 0, 715827882), "min_parallel_index_scan_size min_parallel_table_scan_size"},
    {whole("8kB", 0, kMostInteger), "wal_writer_flush_after"},
    {whole("8kB", 1, 32), "io_combine_limit", 17, 18},
    {whole("8kB", 1, 128), "io_combine_limit", 18},
    {whole("8kB", 1, 128), "io_max_combine_limit"},
    {whole("8kB", 1, kMostInteger), "effective_cache_size"},
    {whole("8kB", 16, 131072),
     "multixact_member_buffers multixact_offset_buffers notify_buffers serializable_buffers"},
    {whole("8kB", 16, 1073741823), "shared_buffers"},
    {whole("8kB", 100, 1073741823), "temp_buffers"},
    {whole("MB", -1, kMostInteger), "max_slot_wal_keep_size"},
    {whole("MB", 0, kMostInteger), "min_dynamic_shared_memory wal_keep_size"},
    {whole("MB", 2, kMostInteger), "max_wal_size min_wal_size"},
    {whole("ms", -1, kMostInteger),
     "log_autovacuum_min_duration log_min_duration_sample log_min_duration_statement "
     "max_standby_archive_delay max_standby_streaming_delay"},
    {whole("ms", 0, kMostInteger),
     "client_connection_check_interval idle_in_transaction_session_timeout idle_session_timeout "
     "lock_timeout log_startup_progress_interval recovery_min_apply_delay statement_timeout "
     "tcp_user_timeout transaction_timeout wal_receiver_timeout wal_sender_timeout"},
    {whole("ms", 1, 10000), "wal_writer_delay"},
    {whole("ms", 1, kMostInteger), "deadlock_timeout wal_retrieve_retry_interval"},
    {whole("ms", 10, 10000), "bgwriter_delay"},
    {whole("s", 0, 60), "pre_auth_delay"},
    {whole("s", 0, 2147), "post_auth_delay"},
    {whole("s", 0, 2147483), "wal_receiver_status_interval"},
    {whole("s", 0, 1073741823), "archive_timeout"},
    {whole("s", 0, kMostInteger),
     "checkpoint_warning idle_replication_slot_timeout tcp_keepalives_idle "
     "tcp_keepalives_interval"},
    {whole("s", 1, 600), "authentication_timeout"},
    {whole("s", 1, 2147483), "autovacuum_naptime"},
    {whole("s", 30, 86400), "checkpoint_timeout"},
    {whole("min", -1, 86400), "old_snapshot_threshold"},
    {whole("min", 0, 35791394), "log_rotation_age wal_summary_keep_time"},
    {real("", -1, kMostReal), "jit_above_cost jit_inline_above_cost jit_optimize_above_cost"},
    {real("", 0, 1),
     "checkpoint_completion_target cursor_tuple_fraction geqo_seed log_statement_sample_rate "
     "log_transaction_sample_rate vacuum_max_eager_freeze_failure_rate"},
    {real("", 0, 10), "bgwriter_lru_multiplier"},
    {real("", 0, 100),
     "autovacuum_analyze_scale_factor autovacuum_vacuum_insert_scale_factor "
     "autovacuum_vacuum_scale_factor"},
    {real("", 0, 1e10), "vacuum_cleanup_index_scale_factor"},
    {real("", 0, kMostReal),
     "cpu_index_tuple_cost cpu_operator_cost cpu_tuple_cost parallel_setup_cost "
     "parallel_tuple_cost random_page_cost seq_page_cost"},
    {real("", 0.001, 1e6), "recursive_worktable_factor"},
    {real("", 1, 1000), "hash_mem_multiplier"},
    {real("", 1.5, 2), "geqo_selection_bias"},
    {real("ms", -1, 100), "autovacuum_vacuum_cost_delay"},
    {real("ms", 0, 100), "vacuum_cost_delay"},
    {word("always|on|off", kSwitch), "archive_mode"},
    {word("safe_encoding|on|off", kSwitch), "backslash_quote"},
    {word("escape|hex"), "bytea_output"},
    {word("debug5|debug4|debug3|debug2|debug1|log|notice|warning|error", "debug|info"),
     "client_min_messages trace_recovery_messages"},
    {word("error|warn|disabled"), "composite_type_mismatch"},
    {word("auto|regress|on|off", kSwitch), "compute_query_id"},
    {word("partition|on|off", kSwitch), "constraint_exclusion"},
    {word("buffered|immediate"), "debug_logical_replication_streaming"},
    {word("off|on|regress", kSwitch), "debug_parallel_query force_parallel_mode"},
    {word("pglz|lz4"), "default_toast_compression"},
    {word("serializable|repeatable read|read committed|read uncommitted"),
     "default_transaction_isolation transaction_isolation"},
    {word("posix|sysv|mmap"), "dynamic_shared_memory_type"},
    {word("copy|clone"), "file_copy_method"},
    {word("posix_fallocate|write_zeros"), "file_extend_method"},
    {word("off|on|try", kSwitch), "huge_pages recovery_prefetch"},
    {word("disabled|debug5|debug4|debug3|debug2|debug1|log|notice|warning|error", "debug|info"),
     "icu_validation_level"},
    {word("postgres|postgres_verbose|sql_standard|iso_8601"), "intervalstyle"},
    {word("sync|worker|io_uring"), "io_method"},
    {word("terse|default|verbose"), "log_error_verbosity"},
    {word("debug5|debug4|debug3|debug2|debug1|info|notice|warning|error|log|fatal|panic", "debug"),
     "log_min_error_statement log_min_messages"},
    {word("none|ddl|mod|all"), "log_statement"},
    {word("md5|scram-sha-256"), "password_encryption"},
    {word("auto|force_generic_plan|force_custom_plan"), "plan_cache_mode"},
    {word("fsync|syncfs"), "recovery_init_sync_method"},
    {word("pause|promote|shutdown"), "recovery_target_action"},
    {word("origin|replica|local"), "session_replication_role"},
    {word("sysv|mmap"), "shared_memory_type"},
    {word("|TLSv1|TLSv1.1|TLSv1.2|TLSv1.3"), "ssl_max_protocol_version"},
    {word("TLSv1|TLSv1.1|TLSv1.2|TLSv1.3"), "ssl_min_protocol_version"},
    {word("none|cache|snapshot"), "stats_fetch_consistency"},
    {word("local|remote_write|remote_apply|on|off", kSwitch), "synchronous_commit"},
    {word("local0|local1|local2|local3|local4|local5|local6|local7"), "syslog_facility"},
    {word("none|pl|all"), "track_functions"},
    {word("pglz|on|off|lz4|zstd", kSwitch), "wal_compression", 15},
    {word("minimal|replica|logical", "archive|hot_standby"), "wal_level"},
    {word("fsync|fdatasync|open_sync|open_datasync"), "wal_sync_method"},
    {word("base64|hex"), "xmlbinary"},
    {word("content|document"), "xmloption"},
};
// clang-format on

}  // namespace

const ParameterFacts* postgresql_facts(std::string_view name, int major) {
  return find_facts(kPostgresqlFacts, name, major);
}

}  // namespace pgmahout::settings
