"""What a change of primary does not carry over, and how pgmahout says so."""

from __future__ import annotations

from failoverlib import told
from failoverlib.operations import OK, REFUSED, expect, expect_valid, once_allowed, pgmahout
from failoverlib.trial import Trial


def _expect_named(trial: Trial, name: str, code: int, *words: str) -> None:
    text = once_allowed(trial.cluster, *words, "--dry-run")
    expect(trial, text.code == code and name in text.said, f"the plan of {words[0]}: {text.code} {text.said}")
    plan = once_allowed(trial.cluster, *words, "--dry-run", "--json")
    expect_valid(trial, plan, "change.json")
    expect(trial, any(name in line for line in plan.document().get("left_behind", [])), f"its JSON: {plan.said}")


def _restart_in_place(trial: Trial) -> None:
    started = trial.cluster.sql(trial.primary, "SELECT pg_postmaster_start_time()")
    trial.fault("all restart, the primary in place", lambda: told.follow(trial, "restart", "--in-place"))
    trial.wait_for_writes()
    told.expect_ready(trial)
    expect(trial, trial.cluster.primary() == trial.primary, "the primary has changed")
    expect(trial, trial.cluster.sql(trial.primary, "SELECT pg_postmaster_start_time()") != started, "it did not restart")


def in_use_unlogged_table(trial: Trial) -> None:
    cluster = trial.cluster
    cluster.psql(trial.primary, "ledger", "CREATE UNLOGGED TABLE cache AS SELECT generate_series(1, 100)")
    _expect_named(trial, "ledger: public.cache", REFUSED, "switchover")
    for command in ("restart", "switchover"):
        _expect_named(trial, "ledger: public.cache", OK, command, "--allow-unlogged-loss")
    _restart_in_place(trial)
    rows = cluster.psql(cluster.primary(), "ledger", "SELECT count(*) FROM cache")
    expect(trial, rows == "100", f"the unlogged table has {rows} rows")
    cluster.psql(cluster.primary(), "ledger", "DROP TABLE cache")


def in_use_role_that_does_not_wait(trial: Trial) -> None:
    cluster = trial.cluster
    cluster.sql(trial.primary, "CREATE ROLE hasty LOGIN; ALTER ROLE hasty SET synchronous_commit = off")
    told.expect_finding(trial, "commits.unconfirmed", "", "role hasty", "RESET synchronous_commit")
    verified = pgmahout(cluster, "verify")
    expect(trial, "role hasty" in verified.said, f"verify does not name the role: {verified.said}")
    trial.power_off(trial.primary)
    trial.wait_for_writes()
    trial.boot(trial.primary)
    told.expect_ready(trial)
    change = told.last_change(trial)
    expect(trial, change.get("loss") == "unknown" and "role hasty" in change["proof"], f"the history says {change}")
    cluster.sql(cluster.primary(), "ALTER ROLE hasty RESET synchronous_commit")
    told.expect_status(trial, "all commits wait", lambda status: all(
        each["id"] != "commits.unconfirmed" for each in status["findings"]))
    cluster.sql(cluster.primary(), "DROP ROLE hasty")
