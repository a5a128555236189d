---
# Faults, and the alerts that fire for each:  promtool test rules alerts_test.yml
# Written by tests/monitoring/test_alerts.py.
rule_files: [alerts.yml]
evaluation_interval: 5s
tests:
  - name: all is well
    interval: 5s
    input_series: [
      &s0 {series: "up{cluster='db',node='n0',job='pgmahout'}", values: 1x1000},
      &s1 {series: "node_uname_info{cluster='db',node='n0',job='pgmahout'}", values: 1x1000},
      &s2 {series: "pgmahout_written_timestamp_seconds{cluster='db',node='n0'}", values: 0+5x1000},
      &s3 {series: "pgmahout_disk_free_ratio{cluster='db',node='n0',directory='data'}", values: 0.5x1000},
      &s4 {series: "pgmahout_node_fenced{cluster='db',node='n0'}", values: 0x1000},
      &s5 {series: "pgmahout_node_guarded{cluster='db',node='n0'}", values: 1x1000},
      &s6 {series: "pgmahout_node_paused{cluster='db',node='n0'}", values: 0x1000},
      &s7 {series: "pgmahout_quorum{cluster='db',node='n0'}", values: 1x1000},
      &s8 {series: "pgmahout_server_answers{cluster='db',node='n0'}", values: 1x1000},
      &s9 {series: "pgmahout_node_commits{cluster='db',node='n0'}", values: 1x1000},
      &s10 {series: "pgmahout_connections{cluster='db',node='n0'}", values: 10x1000},
      &s11 {series: "pgmahout_connections_limit{cluster='db',node='n0'}", values: 100x1000},
      &s12 {series: "pgmahout_pool_free{cluster='db',node='n0'}", values: 20x1000},
      &s13 {series: "pgmahout_pooler_wait_seconds{cluster='db',node='n0'}", values: 0x1000},
      &s14 {series: "pgmahout_pool_size{cluster='db',node='n0'}", values: 32x1000},
      &s15 {series: "pgmahout_xid_age{cluster='db',node='n0'}", values: 1000x1000},
      &s16 {series: "pgmahout_archive_failing{cluster='db',node='n0'}", values: 0x1000},
      &s17 {series: "pgmahout_node_primary{cluster='db',node='n0'}", values: 1x1000},
      &s18 {series: "pgmahout_node_streaming{cluster='db',node='n0'}", values: 0x1000},
      &s19 {series: "pgmahout_node_vip{cluster='db',node='n0'}", values: 1x1000},
      &s20 {series: "pgmahout_synchronous_needed{cluster='db',node='n0'}", values: 1x1000},
      &s21 {series: "pgmahout_synchronous_present{cluster='db',node='n0'}", values: 2x1000},
      &s22 {series: "pgmahout_slot_limit_bytes{cluster='db',node='n0'}", values: 1000x1000},
      &s23 {series: "pgmahout_slot_retained_bytes{cluster='db',node='n0',slot='n1'}", values: 10x1000},
      &s24 {series: "up{cluster='db',node='n1',job='pgmahout'}", values: 1x1000},
      &s25 {series: "node_uname_info{cluster='db',node='n1',job='pgmahout'}", values: 1x1000},
      &s26 {series: "pgmahout_written_timestamp_seconds{cluster='db',node='n1'}", values: 0+5x1000},
      &s27 {series: "pgmahout_disk_free_ratio{cluster='db',node='n1',directory='data'}", values: 0.5x1000},
      &s28 {series: "pgmahout_node_fenced{cluster='db',node='n1'}", values: 0x1000},
      &s29 {series: "pgmahout_node_guarded{cluster='db',node='n1'}", values: 1x1000},
      &s30 {series: "pgmahout_node_paused{cluster='db',node='n1'}", values: 0x1000},
      &s31 {series: "pgmahout_quorum{cluster='db',node='n1'}", values: 1x1000},
      &s32 {series: "pgmahout_server_answers{cluster='db',node='n1'}", values: 1x1000},
      &s33 {series: "pgmahout_node_commits{cluster='db',node='n1'}", values: 1x1000},
      &s34 {series: "pgmahout_connections{cluster='db',node='n1'}", values: 10x1000},
      &s35 {series: "pgmahout_connections_limit{cluster='db',node='n1'}", values: 100x1000},
      &s36 {series: "pgmahout_pool_free{cluster='db',node='n1'}", values: 20x1000},
      &s37 {series: "pgmahout_pooler_wait_seconds{cluster='db',node='n1'}", values: 0x1000},
      &s38 {series: "pgmahout_pool_size{cluster='db',node='n1'}", values: 32x1000},
      &s39 {series: "pgmahout_xid_age{cluster='db',node='n1'}", values: 1000x1000},
      &s40 {series: "pgmahout_archive_failing{cluster='db',node='n1'}", values: 0x1000},
      &s41 {series: "pgmahout_node_primary{cluster='db',node='n1'}", values: 0x1000},
      &s42 {series: "pgmahout_node_streaming{cluster='db',node='n1'}", values: 1x1000},
      &s43 {series: "pgmahout_node_vip{cluster='db',node='n1'}", values: 0x1000},
      &s44 {series: "pgmahout_replication_lag_bytes{cluster='db',node='n1'}", values: 0x1000},
      &s45 {series: "pgmahout_replication_delay_seconds{cluster='db',node='n1'}", values: 0x1000},
      &s46 {series: "up{cluster='db',node='n2',job='pgmahout'}", values: 1x1000},
      &s47 {series: "node_uname_info{cluster='db',node='n2',job='pgmahout'}", values: 1x1000},
      &s48 {series: "pgmahout_written_timestamp_seconds{cluster='db',node='n2'}", values: 0+5x1000},
      &s49 {series: "pgmahout_disk_free_ratio{cluster='db',node='n2',directory='data'}", values: 0.5x1000},
      &s50 {series: "pgmahout_node_fenced{cluster='db',node='n2'}", values: 0x1000},
      &s51 {series: "pgmahout_node_guarded{cluster='db',node='n2'}", values: 1x1000},
      &s52 {series: "pgmahout_node_paused{cluster='db',node='n2'}", values: 0x1000},
      &s53 {series: "pgmahout_quorum{cluster='db',node='n2'}", values: 1x1000},
      &s54 {series: "pgmahout_server_answers{cluster='db',node='n2'}", values: 1x1000},
      &s55 {series: "pgmahout_node_commits{cluster='db',node='n2'}", values: 1x1000},
      &s56 {series: "pgmahout_connections{cluster='db',node='n2'}", values: 10x1000},
      &s57 {series: "pgmahout_connections_limit{cluster='db',node='n2'}", values: 100x1000},
      &s58 {series: "pgmahout_pool_free{cluster='db',node='n2'}", values: 20x1000},
      &s59 {series: "pgmahout_pooler_wait_seconds{cluster='db',node='n2'}", values: 0x1000},
      &s60 {series: "pgmahout_pool_size{cluster='db',node='n2'}", values: 32x1000},
      &s61 {series: "pgmahout_xid_age{cluster='db',node='n2'}", values: 1000x1000},
      &s62 {series: "pgmahout_archive_failing{cluster='db',node='n2'}", values: 0x1000},
      &s63 {series: "pgmahout_node_primary{cluster='db',node='n2'}", values: 0x1000},
      &s64 {series: "pgmahout_node_streaming{cluster='db',node='n2'}", values: 1x1000},
      &s65 {series: "pgmahout_node_vip{cluster='db',node='n2'}", values: 0x1000},
      &s66 {series: "pgmahout_replication_lag_bytes{cluster='db',node='n2'}", values: 0x1000},
      &s67 {series: "pgmahout_replication_delay_seconds{cluster='db',node='n2'}", values: 0x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 3900s
        exp_samples: []
  - name: the primary is gone
    interval: 5s
    input_series: [
      *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31, *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39,
      *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47, *s48, *s49, *s50, *s51, *s52, *s53, *s54, *s55,
      *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64, *s65, *s66, *s67,
      &s68 {series: "up{cluster='db',node='n0',job='pgmahout'}", values: 0x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 40s
        exp_samples:
          - {labels: "{alertname='HostSilent'}", value: 0}
          - {labels: "{alertname='NoPrimary'}", value: 0}
          - {labels: "{alertname='VirtualAddress'}", value: 0}
  - name: the primary is gone for a moment
    interval: 5s
    input_series: [
      *s68, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31, *s32, *s33, *s34, *s35, *s36, *s37, *s38,
      *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47, *s48, *s49, *s50, *s51, *s52, *s53, *s54,
      *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64, *s65, *s66, *s67]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 25s
        exp_samples: []
  - name: the server of the primary hangs
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s9, *s10, *s11, *s12, *s13, *s14, *s15, *s16,
      *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31, *s32, *s33,
      *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47, *s48, *s49,
      *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64, *s65,
      *s66, *s67,
      &s69 {series: "pgmahout_server_answers{cluster='db',node='n0'}", values: 0x1000},
      &s70 {series: "pgmahout_node_primary{cluster='db',node='n0'}", values: 0x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 70s
        exp_samples:
          - {labels: "{alertname='NoPrimary'}", value: 0}
          - {labels: "{alertname='ServerDown'}", value: 0}
  - name: somebody promotes a standby
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s43, *s44, *s45, *s46, *s47, *s48, *s49,
      *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64, *s65,
      *s66, *s67,
      &s71 {series: "pgmahout_node_primary{cluster='db',node='n1'}", values: 1x1000},
      &s72 {series: "pgmahout_node_streaming{cluster='db',node='n1'}", values: 0x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 20s
        exp_samples:
          - {labels: "{alertname='TwoPrimaries'}", value: 0}
  - name: two hosts are dark
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23,
      &s73 {series: "up{cluster='db',node='n1',job='pgmahout'}", values: 0x1000},
      &s74 {series: "up{cluster='db',node='n2',job='pgmahout'}", values: 0x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 40s
        exp_samples:
          - {labels: "{alertname='ClusterSilent'}", value: 0}
          - {labels: "{alertname='HostSilent'}", value: 0}
  - name: all hosts are dark
    interval: 5s
    input_series: [
      *s68, *s73, *s74]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 40s
        exp_samples:
          - {labels: "{alertname='ClusterSilent'}", value: 0}
          - {labels: "{alertname='HostSilent'}", value: 0}
  - name: both standbys are gone
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31, *s32,
      *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47, *s48,
      *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64,
      *s65, *s66, *s67,
      &s75 {series: "pgmahout_synchronous_present{cluster='db',node='n0'}", values: 0x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 20s
        exp_samples:
          - {labels: "{alertname='CommitsWait'}", value: 0}
  - name: no commit at the holder of the address
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s10, *s11, *s12, *s13, *s14, *s15, *s16,
      *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31, *s32,
      *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47, *s48,
      *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64,
      *s65, *s66, *s67,
      &s76 {series: "pgmahout_node_commits{cluster='db',node='n0'}", values: 0x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 15s
        exp_samples:
          - {labels: "{alertname='ClientsCannotWrite'}", value: 0}
  - name: no commit at another node
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47, *s48,
      *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64,
      *s65, *s66, *s67,
      &s77 {series: "pgmahout_node_commits{cluster='db',node='n1'}", values: 0x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 15s
        exp_samples: []
  - name: no commit at any node, and none has an address
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s76, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31, *s32,
      *s77, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s44, *s45, *s46, *s47, *s48, *s49,
      *s50, *s51, *s52, *s53, *s54, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64, *s66, *s67,
      &s78 {series: "pgmahout_node_commits{cluster='db',node='n2'}", values: 0x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 15s
        exp_samples:
          - {labels: "{alertname='ClientsCannotWrite'}", value: 0}
  - name: a page is damaged
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47,
      *s48, *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63,
      *s64, *s65, *s66, *s67,
      &s79 {series: "pgmahout_finding{cluster='db',node='n0',id='data.damaged',severity='warning'}", values: 1x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 310s
        exp_samples:
          - {labels: "{alertname='Finding'}", value: 0}
  - name: the watchdogs see no quorum
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15, *s16,
      *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s32, *s33,
      *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47, *s48, *s49,
      *s50, *s51, *s52, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64, *s65, *s66,
      *s67,
      &s80 {series: "pgmahout_quorum{cluster='db',node='n0'}", values: 0x1000},
      &s81 {series: "pgmahout_quorum{cluster='db',node='n1'}", values: 0x1000},
      &s82 {series: "pgmahout_quorum{cluster='db',node='n2'}", values: 0x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 40s
        exp_samples:
          - {labels: "{alertname='NoQuorum'}", value: 0}
  - name: nobody has the virtual IP
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31, *s32,
      *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47, *s48,
      *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64,
      *s65, *s66, *s67,
      &s83 {series: "pgmahout_node_vip{cluster='db',node='n0'}", values: 0x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 40s
        exp_samples:
          - {labels: "{alertname='VirtualAddress'}", value: 0}
  - name: two have the virtual IP
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s44, *s45, *s46, *s47, *s48,
      *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64,
      *s65, *s66, *s67,
      &s84 {series: "pgmahout_node_vip{cluster='db',node='n1'}", values: 1x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 40s
        exp_samples:
          - {labels: "{alertname='VirtualAddress'}", value: 0}
  - name: a disk is full
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s28, *s29, *s30, *s31, *s32,
      *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47, *s48,
      *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64,
      *s65, *s66, *s67,
      &s85 {series: "pgmahout_disk_free_ratio{cluster='db',node='n1',directory='data'}", values: 0.01x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 20s
        exp_samples:
          - {labels: "{alertname='DiskFull'}", value: 0}
  - name: a disk is nearly full
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s28, *s29, *s30, *s31, *s32,
      *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47, *s48,
      *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64,
      *s65, *s66, *s67,
      &s86 {series: "pgmahout_disk_free_ratio{cluster='db',node='n1',directory='data'}", values: 0.08x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 310s
        exp_samples:
          - {labels: "{alertname='DiskNearlyFull'}", value: 0}
  - name: a standby's server is down
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47,
      *s48, *s49, *s50, *s51, *s52, *s53, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s65,
      *s66, *s67,
      &s87 {series: "pgmahout_server_answers{cluster='db',node='n2'}", values: 0x1000},
      &s88 {series: "pgmahout_node_streaming{cluster='db',node='n2'}", values: 0x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 70s
        exp_samples:
          - {labels: "{alertname='ServerDown'}", value: 0}
  - name: a node is fenced
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47,
      *s48, *s49, *s51, *s52, *s53, *s87, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s88,
      *s65, *s66, *s67,
      &s89 {series: "pgmahout_node_fenced{cluster='db',node='n2'}", values: 1x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 310s
        exp_samples:
          - {labels: "{alertname='Fenced'}", value: 0}
  - name: a standby does not stream
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47,
      *s48, *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63,
      *s88, *s65, *s66, *s67]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 70s
        exp_samples:
          - {labels: "{alertname='NotStreaming'}", value: 0}
  - name: a standby is far behind
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s46, *s47, *s48, *s49,
      *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64, *s65,
      *s66, *s67,
      &s90 {series: "pgmahout_replication_lag_bytes{cluster='db',node='n1'}", values: 500000000.0x1000},
      &s91 {series: "pgmahout_replication_delay_seconds{cluster='db',node='n1'}", values: 90x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 310s
        exp_samples:
          - {labels: "{alertname='Behind'}", value: 0}
  - name: replay stands still on a standby
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s90, *s46, *s47, *s48,
      *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64,
      *s65, *s66, *s67]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 310s
        exp_samples:
          - {labels: "{alertname='Behind'}", value: 0}
  - name: a standby has much to replay, and does it
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s90, *s46, *s47, *s48,
      *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64,
      *s65, *s66, *s67,
      &s92 {series: "pgmahout_replication_delay_seconds{cluster='db',node='n1'}", values: 2x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 310s
        exp_samples: []
  - name: the other site leads
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s70, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47,
      *s48, *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63,
      *s64, *s65, *s66, *s67,
      &s93 {series: "pgmahout_site_follows{cluster='db',node='n1'}", values: 1x1000},
      &s94 {series: "pgmahout_site_behind_seconds{cluster='db',node='n1'}", values: 1x1000},
      &s95 {series: "pgmahout_site_behind_bytes{cluster='db',node='n1'}", values: 4096x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 70s
        exp_samples: []
  - name: the following site is far behind
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s70, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47,
      *s48, *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63,
      *s64, *s65, *s66, *s67, *s93, *s95,
      &s96 {series: "pgmahout_site_behind_seconds{cluster='db',node='n1'}", values: 90x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 70s
        exp_samples:
          - {labels: "{alertname='SiteBehind'}", value: 0}
  - name: no site leads
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s70, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47,
      *s48, *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63,
      *s64, *s65, *s66, *s67, *s93, *s94, *s95,
      &s97 {series: "pgmahout_finding{cluster='db',node='n0',id='site.no_leader',severity='warning'}", values: 1x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 40s
        exp_samples:
          - {labels: "{alertname='NoPrimary'}", value: 0}
  - name: both sites accept writes
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47,
      *s48, *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63,
      *s64, *s65, *s66, *s67,
      &s98 {series: "pgmahout_finding{cluster='db',node='n0',id='site.two_writers',severity='warning'}", values: 1x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 20s
        exp_samples:
          - {labels: "{alertname='TwoPrimaries'}", value: 0}
  - name: a slot keeps nearly all that it may
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31, *s32,
      *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47, *s48,
      *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64,
      *s65, *s66, *s67,
      &s99 {series: "pgmahout_slot_retained_bytes{cluster='db',node='n0',slot='n1'}", values: 900x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 70s
        exp_samples:
          - {labels: "{alertname='SlotAtRisk'}", value: 0}
  - name: PostgreSQL cannot archive
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31, *s32,
      *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47, *s48,
      *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64,
      *s65, *s66, *s67,
      &s100 {series: "pgmahout_archive_failing{cluster='db',node='n0'}", values: 1x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 310s
        exp_samples:
          - {labels: "{alertname='ArchiveFailing'}", value: 0}
  - name: a guard does not run
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s30, *s31, *s32,
      *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47, *s48,
      *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64,
      *s65, *s66, *s67,
      &s101 {series: "pgmahout_node_guarded{cluster='db',node='n1'}", values: 0x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 70s
        exp_samples:
          - {labels: "{alertname='Unguarded'}", value: 0}
  - name: a node writes nothing any more
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s27, *s28, *s29, *s30, *s31, *s32,
      *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47, *s48,
      *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64,
      *s65, *s66, *s67,
      &s102 {series: "pgmahout_written_timestamp_seconds{cluster='db',node='n1'}", values: 0x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 130s
        exp_samples:
          - {labels: "{alertname='Unguarded'}", value: 0}
  - name: a node has no word for us
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s46, *s47, *s48, *s49, *s50, *s51,
      *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64, *s65, *s66, *s67]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 70s
        exp_samples:
          - {labels: "{alertname='Unguarded'}", value: 0}
  - name: many clients
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s11, *s12, *s13, *s14, *s15, *s16,
      *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31, *s32,
      *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47, *s48,
      *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64,
      *s65, *s66, *s67,
      &s103 {series: "pgmahout_connections{cluster='db',node='n0'}", values: 95x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 310s
        exp_samples:
          - {labels: "{alertname='Connections'}", value: 0}
  - name: Pgpool-II is full
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47, *s48,
      *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64,
      *s65, *s66, *s67,
      &s104 {series: "pgmahout_pool_free{cluster='db',node='n1'}", values: 0x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 70s
        exp_samples:
          - {labels: "{alertname='PoolFull'}", value: 0}
  - name: clients of PgBouncer wait
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47, *s48,
      *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64,
      *s65, *s66, *s67,
      &s105 {series: "pgmahout_pooler_wait_seconds{cluster='db',node='n1'}", values: 20x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 70s
        exp_samples:
          - {labels: "{alertname='PoolerWaits'}", value: 0}
  - name: they wait for a switchover
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s105, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47,
      *s48, *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63,
      *s64, *s65, *s66, *s67]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 30s
        exp_samples: []
  - name: a hook fails
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47,
      *s48, *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63,
      *s64, *s65, *s66, *s67,
      &s106 {series: "pgmahout_finding{cluster='db',node='n0',id='entrance.stuck',severity='warning'}", values: 1x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 40s
        exp_samples:
          - {labels: "{alertname='Entrance'}", value: 0}
  - name: nothing is frozen
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s16,
      *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31, *s32,
      *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47, *s48,
      *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64,
      *s65, *s66, *s67,
      &s107 {series: "pgmahout_xid_age{cluster='db',node='n0'}", values: 600000000.0x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 610s
        exp_samples:
          - {labels: "{alertname='TransactionIds'}", value: 0}
  - name: failover is paused for a lunch
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15, *s16,
      *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s31, *s32, *s33,
      *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47, *s48, *s49,
      *s50, *s51, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63, *s64, *s65, *s66,
      *s67,
      &s108 {series: "pgmahout_node_paused{cluster='db',node='n0'}", values: 1x1000},
      &s109 {series: "pgmahout_node_paused{cluster='db',node='n1'}", values: 1x1000},
      &s110 {series: "pgmahout_node_paused{cluster='db',node='n2'}", values: 1x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 3000s
        exp_samples: []
  - name: somebody forgot to resume
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s108, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s109, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47,
      *s48, *s49, *s50, *s51, *s110, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63,
      *s64, *s65, *s66, *s67]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 3700s
        exp_samples:
          - {labels: "{alertname='Paused'}", value: 0}
  - name: the primary has just changed
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47,
      *s48, *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63,
      *s64, *s65, *s66, *s67,
      &s111 {series: "pgmahout_last_change_timestamp_seconds{cluster='db',node='n0',from='n1',to='n0'}", values: 0x1000},
      &s112 {series: "pgmahout_last_change_loss{cluster='db',node='n0'}", values: 0x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 60s
        exp_samples:
          - {labels: "{alertname='PrimaryChanged'}", value: 0}
  - name: it has lost commits
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47,
      *s48, *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63,
      *s64, *s65, *s66, *s67, *s111,
      &s113 {series: "pgmahout_last_change_loss{cluster='db',node='n0'}", values: 2x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 60s
        exp_samples:
          - {labels: "{alertname='CommitsLost'}", value: 0}
          - {labels: "{alertname='PrimaryChanged'}", value: 0}
  - name: the cluster has just been restored
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47,
      *s48, *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63,
      *s64, *s65, *s66, *s67, *s111, *s112,
      &s114 {series: "pgmahout_last_change_restore{cluster='db',node='n0',moment='yesterday'}", values: 1x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 60s
        exp_samples:
          - {labels: "{alertname='Restored'}", value: 0}
  - name: something hinders a failover
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47,
      *s48, *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63,
      *s64, *s65, *s66, *s67,
      &s115 {series: "pgmahout_obstacle{cluster='db',node='n1',id='disk.hangs',hinders='failover'}", values: 1x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 15s
        exp_samples:
          - {labels: "{alertname='FailoverNotReady'}", value: 0}
  - name: something hinders a failover for a moment
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47,
      *s48, *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63,
      *s64, *s65, *s66, *s67, *s115]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 5s
        exp_samples: []
  - name: a backup is due and not made
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47,
      *s48, *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63,
      *s64, *s65, *s66, *s67,
      &s116 {series: "pgmahout_finding{cluster='db',node='n0',id='backup.missing',severity='warning'}", values: 1x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 310s
        exp_samples:
          - {labels: "{alertname='Finding'}", value: 0}
  - name: a subscriber confirms commits
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47,
      *s48, *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63,
      *s64, *s65, *s66, *s67,
      &s117 {series: "pgmahout_finding{cluster='db',node='n0',id='logical.confirms',severity='warning'}", values: 1x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 310s
        exp_samples:
          - {labels: "{alertname='Finding'}", value: 0}
  - name: a switch of the major version was cut off
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47,
      *s48, *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63,
      *s64, *s65, *s66, *s67,
      &s118 {series: "pgmahout_finding{cluster='db',node='n0',id='upgrade.switching',severity='warning'}", values: 1x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 310s
        exp_samples:
          - {labels: "{alertname='Finding'}", value: 0}
  - name: a server would not start again
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47,
      *s48, *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63,
      *s64, *s65, *s66, *s67,
      &s119 {series: "pgmahout_finding{cluster='db',node='n0',id='server.next_start',severity='warning'}", values: 1x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 310s
        exp_samples:
          - {labels: "{alertname='Finding'}", value: 0}
  - name: an index is invalid
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47,
      *s48, *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63,
      *s64, *s65, *s66, *s67,
      &s120 {series: "pgmahout_finding{cluster='db',node='n0',id='index.invalid',severity='warning'}", values: 1x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 310s
        exp_samples:
          - {labels: "{alertname='Finding'}", value: 0}
  - name: Patroni hangs
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47,
      *s48, *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63,
      *s64, *s65, *s66, *s67,
      &s121 {series: "pgmahout_finding{cluster='db',node='n0',id='patroni.silent',severity='warning'}", values: 1x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 310s
        exp_samples:
          - {labels: "{alertname='Finding'}", value: 0}
  - name: status finds what has an alert of its own
    interval: 5s
    input_series: [
      *s0, *s1, *s2, *s3, *s4, *s5, *s6, *s7, *s8, *s9, *s10, *s11, *s12, *s13, *s14, *s15,
      *s16, *s17, *s18, *s19, *s20, *s21, *s22, *s23, *s24, *s25, *s26, *s27, *s28, *s29, *s30, *s31,
      *s32, *s33, *s34, *s35, *s36, *s37, *s38, *s39, *s40, *s41, *s42, *s43, *s44, *s45, *s46, *s47,
      *s48, *s49, *s50, *s51, *s52, *s53, *s54, *s55, *s56, *s57, *s58, *s59, *s60, *s61, *s62, *s63,
      *s64, *s65, *s66, *s67,
      &s122 {series: "pgmahout_finding{cluster='db',node='n0',id='primary.none',severity='warning'}", values: 1x1000}]
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate='firing', alertname!~'Heartbeat|Aftermath'}) * 0
        eval_time: 310s
        exp_samples: []
