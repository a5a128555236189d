#pragma once

namespace pgmahout {

/// What Pgpool-II, PostgreSQL, systemd and sshd run on a node. Each gets main()'s arguments and
/// returns its value.
[[nodiscard]] int run_failover(int argc, char** argv);
[[nodiscard]] int run_follow_primary(int argc, char** argv);
[[nodiscard]] int run_escalation(int argc, char** argv);
[[nodiscard]] int run_de_escalation(int argc, char** argv);
[[nodiscard]] int run_recovery_1st_stage(int argc, char** argv);
[[nodiscard]] int run_pgpool_remote_start(int argc, char** argv);
[[nodiscard]] int run_node(int argc, char** argv);
[[nodiscard]] int run_guard(int argc, char** argv);
[[nodiscard]] int run_backup(int argc, char** argv);
[[nodiscard]] int run_metrics(int argc, char** argv);
[[nodiscard]] int run_wake_clients(int argc, char** argv);

}  // namespace pgmahout
