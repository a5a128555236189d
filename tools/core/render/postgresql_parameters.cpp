#include "render/postgresql_parameters.hpp"

#include <array>

namespace pgmahout::render {

namespace {

// clang-format off
constexpr ParameterRow kPostgresqlRows[] = {
    {{13, 0, 0}, kNeverRemoved, Context::internal, Shape::single,
     "block_size data_checksums data_directory_mode debug_assertions integer_datetimes "
     "max_function_args max_identifier_length max_index_keys segment_size server_encoding "
     "server_version server_version_num ssl_library wal_block_size wal_segment_size"},
    {{13, 0, 0}, kNeverRemoved, Context::postmaster, Shape::single,
     "archive_mode autovacuum_freeze_max_age autovacuum_multixact_freeze_max_age bonjour "
     "bonjour_name cluster_name config_file data_directory data_sync_retry "
     "dynamic_shared_memory_type event_source external_pid_file hba_file hot_standby huge_pages "
     "ident_file ignore_invalid_pages jit_provider listen_addresses logging_collector "
     "max_connections max_files_per_process max_locks_per_transaction "
     "max_logical_replication_workers max_pred_locks_per_transaction max_prepared_transactions "
     "max_replication_slots max_wal_senders max_worker_processes port recovery_target "
     "recovery_target_action recovery_target_inclusive recovery_target_lsn recovery_target_name "
     "recovery_target_time recovery_target_timeline recovery_target_xid shared_buffers "
     "shared_memory_type shared_preload_libraries superuser_reserved_connections "
     "track_activity_query_size track_commit_timestamp unix_socket_directories "
     "unix_socket_group unix_socket_permissions wal_buffers wal_level wal_log_hints"},
    {{13, 0, 0}, kNeverRemoved, Context::sighup, Shape::single,
     "archive_cleanup_command archive_command archive_timeout authentication_timeout autovacuum "
     "autovacuum_analyze_scale_factor autovacuum_analyze_threshold autovacuum_naptime "
     "autovacuum_vacuum_cost_delay autovacuum_vacuum_cost_limit "
     "autovacuum_vacuum_insert_scale_factor autovacuum_vacuum_insert_threshold "
     "autovacuum_vacuum_scale_factor autovacuum_vacuum_threshold autovacuum_work_mem "
     "bgwriter_delay bgwriter_flush_after bgwriter_lru_maxpages bgwriter_lru_multiplier "
     "checkpoint_completion_target checkpoint_flush_after checkpoint_timeout checkpoint_warning "
     "fsync full_page_writes hot_standby_feedback krb_caseins_users krb_server_keyfile "
     "log_autovacuum_min_duration log_checkpoints log_destination log_directory log_file_mode "
     "log_filename log_hostname log_line_prefix log_rotation_age log_rotation_size log_timezone "
     "log_truncate_on_rotation max_pred_locks_per_page max_pred_locks_per_relation "
     "max_slot_wal_keep_size max_standby_archive_delay max_standby_streaming_delay "
     "max_sync_workers_per_subscription max_wal_size min_wal_size pre_auth_delay "
     "primary_conninfo primary_slot_name recovery_end_command recovery_min_apply_delay "
     "restart_after_crash ssl ssl_ca_file ssl_cert_file ssl_ciphers ssl_crl_file "
     "ssl_dh_params_file ssl_key_file ssl_max_protocol_version ssl_min_protocol_version "
     "ssl_passphrase_command ssl_passphrase_command_supports_reload ssl_prefer_server_ciphers "
     "synchronous_standby_names syslog_facility syslog_ident syslog_sequence_numbers "
     "syslog_split_messages wal_keep_size wal_receiver_create_temp_slot "
     "wal_receiver_status_interval wal_receiver_timeout wal_retrieve_retry_interval "
     "wal_sync_method wal_writer_delay wal_writer_flush_after"},
    {{13, 0, 0}, kNeverRemoved, Context::backend, Shape::single,
     "ignore_system_indexes post_auth_delay"},
    {{13, 0, 0}, kNeverRemoved, Context::superuser_backend, Shape::single,
     "jit_debugging_support jit_profiling_support log_connections log_disconnections"},
    {{13, 0, 0}, kNeverRemoved, Context::superuser, Shape::single,
     "allow_in_place_tablespaces allow_system_table_mods backtrace_functions commit_delay "
     "deadlock_timeout dynamic_library_path ignore_checksum_failure jit_dump_bitcode "
     "lc_messages lo_compat_privileges log_duration log_error_verbosity log_executor_stats "
     "log_lock_waits log_min_duration_sample log_min_duration_statement log_min_error_statement "
     "log_min_messages log_parameter_max_length log_parser_stats log_planner_stats "
     "log_replication_commands log_statement log_statement_sample_rate log_statement_stats "
     "log_temp_files log_transaction_sample_rate max_stack_depth session_preload_libraries "
     "session_replication_role temp_file_limit track_activities track_counts track_functions "
     "track_io_timing update_process_title wal_compression wal_consistency_checking "
     "wal_init_zero wal_recycle zero_damaged_pages"},
    {{13, 0, 0}, kNeverRemoved, Context::user, Shape::single,
     "application_name array_nulls backend_flush_after backslash_quote bytea_output "
     "check_function_bodies client_encoding client_min_messages commit_siblings "
     "constraint_exclusion cpu_index_tuple_cost cpu_operator_cost cpu_tuple_cost "
     "cursor_tuple_fraction DateStyle debug_pretty_print debug_print_parse debug_print_plan "
     "debug_print_rewritten default_statistics_target default_table_access_method "
     "default_tablespace default_text_search_config default_transaction_deferrable "
     "default_transaction_isolation default_transaction_read_only effective_cache_size "
     "effective_io_concurrency enable_bitmapscan enable_gathermerge enable_hashagg "
     "enable_hashjoin enable_incremental_sort enable_indexonlyscan enable_indexscan "
     "enable_material enable_mergejoin enable_nestloop enable_parallel_append "
     "enable_parallel_hash enable_partition_pruning enable_partitionwise_aggregate "
     "enable_partitionwise_join enable_seqscan enable_sort enable_tidscan escape_string_warning "
     "exit_on_error extra_float_digits from_collapse_limit geqo geqo_effort geqo_generations "
     "geqo_pool_size geqo_seed geqo_selection_bias geqo_threshold gin_fuzzy_search_limit "
     "gin_pending_list_limit hash_mem_multiplier idle_in_transaction_session_timeout "
     "IntervalStyle jit jit_above_cost jit_expressions jit_inline_above_cost "
     "jit_optimize_above_cost jit_tuple_deforming join_collapse_limit lc_monetary lc_numeric "
     "lc_time local_preload_libraries lock_timeout log_parameter_max_length_on_error "
     "logical_decoding_work_mem maintenance_io_concurrency maintenance_work_mem "
     "max_parallel_maintenance_workers max_parallel_workers max_parallel_workers_per_gather "
     "min_parallel_index_scan_size min_parallel_table_scan_size parallel_leader_participation "
     "parallel_setup_cost parallel_tuple_cost password_encryption plan_cache_mode "
     "quote_all_identifiers random_page_cost restrict_nonsystem_relation_kind row_security "
     "search_path seq_page_cost standard_conforming_strings statement_timeout "
     "synchronize_seqscans synchronous_commit tcp_keepalives_count tcp_keepalives_idle "
     "tcp_keepalives_interval tcp_user_timeout temp_buffers temp_tablespaces TimeZone "
     "timezone_abbreviations trace_notify trace_sort transaction_deferrable "
     "transaction_isolation transaction_read_only transform_null_equals vacuum_cost_delay "
     "vacuum_cost_limit vacuum_cost_page_dirty vacuum_cost_page_hit vacuum_cost_page_miss "
     "vacuum_freeze_min_age vacuum_freeze_table_age vacuum_multixact_freeze_min_age "
     "vacuum_multixact_freeze_table_age wal_sender_timeout wal_skip_threshold work_mem "
     "xmlbinary xmloption"},
    {{13, 0, 0}, {18, 0, 0}, Context::postmaster, Shape::single,
     "autovacuum_max_workers"},
    {{13, 0, 0}, {18, 0, 0}, Context::sighup, Shape::single,
     "ssl_ecdh_curve"},
    {{13, 0, 0}, {17, 0, 0}, Context::postmaster, Shape::single,
     "old_snapshot_threshold"},
    {{13, 0, 0}, {17, 0, 0}, Context::sighup, Shape::single,
     "db_user_namespace trace_recovery_messages"},
    {{13, 0, 0}, {16, 0, 0}, Context::internal, Shape::single,
     "lc_collate lc_ctype"},
    {{13, 0, 0}, {16, 0, 0}, Context::sighup, Shape::single,
     "promote_trigger_file vacuum_defer_cleanup_age"},
    {{13, 0, 0}, {16, 0, 0}, Context::user, Shape::single,
     "force_parallel_mode"},
    {{13, 0, 0}, {15, 0, 0}, Context::sighup, Shape::single,
     "stats_temp_directory"},
    {{13, 0, 0}, {14, 0, 0}, Context::postmaster, Shape::single,
     "restore_command"},
    {{13, 0, 0}, {14, 0, 0}, Context::user, Shape::single,
     "operator_precedence_warning vacuum_cleanup_index_scale_factor"},
    {{14, 0, 0}, kNeverRemoved, Context::internal, Shape::single,
     "in_hot_standby"},
    {{14, 0, 0}, kNeverRemoved, Context::postmaster, Shape::single,
     "huge_page_size min_dynamic_shared_memory"},
    {{14, 0, 0}, kNeverRemoved, Context::sighup, Shape::single,
     "log_recovery_conflict_waits recovery_init_sync_method remove_temp_files_after_crash "
     "restore_command ssl_crl_dir"},
    {{14, 0, 0}, kNeverRemoved, Context::superuser, Shape::single,
     "compute_query_id debug_discard_caches track_wal_io_timing"},
    {{14, 0, 0}, kNeverRemoved, Context::user, Shape::single,
     "client_connection_check_interval default_toast_compression enable_async_append "
     "enable_memoize idle_session_timeout vacuum_failsafe_age vacuum_multixact_failsafe_age"},
    {{15, 0, 0}, kNeverRemoved, Context::internal, Shape::single,
     "shared_memory_size shared_memory_size_in_huge_pages"},
    {{15, 0, 0}, kNeverRemoved, Context::postmaster, Shape::single,
     "wal_decode_buffer_size"},
    {{15, 0, 0}, kNeverRemoved, Context::sighup, Shape::single,
     "archive_library log_startup_progress_interval recovery_prefetch"},
    {{15, 0, 0}, kNeverRemoved, Context::user, Shape::single,
     "recursive_worktable_factor stats_fetch_consistency"},
    {{16, 0, 0}, kNeverRemoved, Context::postmaster, Shape::single,
     "debug_io_direct reserved_connections"},
    {{16, 0, 0}, kNeverRemoved, Context::sighup, Shape::single,
     "file_extend_method gss_accept_delegation max_parallel_apply_workers_per_subscription "
     "send_abort_for_crash send_abort_for_kill"},
    {{16, 0, 0}, kNeverRemoved, Context::user, Shape::single,
     "createrole_self_grant debug_logical_replication_streaming debug_parallel_query "
     "enable_presorted_aggregate icu_validation_level scram_iterations "
     "vacuum_buffer_usage_limit"},
    {{17, 0, 0}, kNeverRemoved, Context::internal, Shape::single,
     "huge_pages_status"},
    {{17, 0, 0}, kNeverRemoved, Context::postmaster, Shape::single,
     "commit_timestamp_buffers max_notify_queue_pages multixact_member_buffers "
     "multixact_offset_buffers notify_buffers serializable_buffers subtransaction_buffers "
     "trace_connection_negotiation transaction_buffers"},
    {{17, 0, 0}, kNeverRemoved, Context::sighup, Shape::single,
     "allow_alter_system summarize_wal sync_replication_slots synchronized_standby_slots "
     "wal_summary_keep_time"},
    {{17, 0, 0}, kNeverRemoved, Context::superuser, Shape::single,
     "event_triggers"},
    {{17, 0, 0}, kNeverRemoved, Context::user, Shape::single,
     "enable_group_by_reordering io_combine_limit transaction_timeout"},
    {{18, 0, 0}, kNeverRemoved, Context::internal, Shape::single,
     "num_os_semaphores"},
    {{18, 0, 0}, kNeverRemoved, Context::postmaster, Shape::single,
     "autovacuum_worker_slots io_max_combine_limit io_max_concurrency io_method "
     "max_active_replication_origins"},
    {{18, 0, 0}, kNeverRemoved, Context::sighup, Shape::single,
     "autovacuum_max_workers autovacuum_vacuum_max_threshold idle_replication_slot_timeout "
     "io_workers oauth_validator_libraries ssl_groups ssl_tls13_ciphers"},
    {{18, 0, 0}, kNeverRemoved, Context::superuser, Shape::single,
     "extension_control_path log_lock_failures track_cost_delay_timing"},
    {{18, 0, 0}, kNeverRemoved, Context::user, Shape::single,
     "enable_distinct_reordering enable_self_join_elimination file_copy_method "
     "md5_password_warnings vacuum_max_eager_freeze_failure_rate vacuum_truncate"},
    // Added to all supported branches in the point releases of August to November 2026.
    {{14, 0, 0}, kNeverRemoved, Context::superuser, Shape::single,
     "composite_type_mismatch output_plugin_libraries"},
};
// clang-format on

constexpr std::array<Renamed, 4> kPostgresqlRenamed{{
    {"force_parallel_mode", "debug_parallel_query"},
    {"ssl_ecdh_curve", "ssl_groups"},
    {"wal_keep_segments", "wal_keep_size"},
    {"sort_mem", "work_mem"},
}};

}  // namespace

const ParameterTable& postgresql_parameters() {
  static const ParameterTable kTable("PostgreSQL", kPostgresqlRows, kPostgresqlRenamed,
                                     ParameterTable::Case::ignored);
  return kTable;
}

}  // namespace pgmahout::render
