"""What administrators do in passing to roles, databases and files."""

from __future__ import annotations

import time

from failoverlib import told
from failoverlib.cluster import AS_POSTGRES
from failoverlib.faultfile import alarms, start_of
from failoverlib.operations import expect
from failoverlib.site import verified
from failoverlib.trial import Trial

# Pgpool-II's checks and votes take a third of this.
ALARM_SECONDS = 25
# The lab's inventory has this password.
SUPERUSER_PASSWORD = "ChangeMe"


def _fail_over_and_return(trial: Trial) -> None:
    trial.power_off(trial.primary)
    trial.wait_for_writes()
    trial.boot(trial.primary)
    told.expect_ready(trial)
    told.expect_replaced(trial)


def in_use_serializable_for_all(trial: Trial) -> None:
    """A standby refuses serializable transactions. The other settings break sessions in other ways."""
    cluster = trial.cluster
    cluster.sql(trial.primary, "ALTER ROLE ALL SET default_transaction_isolation = serializable;"
                               "ALTER DATABASE postgres SET quote_all_identifiers = on;"
                               "ALTER DATABASE postgres SET idle_in_transaction_session_timeout = 1")
    _fail_over_and_return(trial)
    cluster.sql(cluster.primary(), "ALTER ROLE ALL RESET ALL; ALTER DATABASE postgres RESET ALL")
    # Its session began under that setting, and on a standby.
    trial.watch.probe(trial.primary)


def in_use_connect_revoked(trial: Trial) -> None:
    """As hardening guides say."""
    begun, started = time.time(), start_of(trial)
    trial.fault("PUBLIC loses its rights", lambda: trial.cluster.sql(
        trial.primary, "REVOKE ALL ON DATABASE postgres, template1 FROM PUBLIC; REVOKE ALL ON SCHEMA public FROM PUBLIC"))
    time.sleep(ALARM_SECONDS)
    told.expect_ready(trial)
    verified(trial.cluster)
    trial.repair("", "it gets them back", lambda: trial.cluster.sql(
        trial.cluster.primary(), "GRANT CONNECT ON DATABASE postgres, template1 TO PUBLIC"))
    trial.wrong += alarms(trial, begun, started)


def in_use_superuser_password_changed(trial: Trial) -> None:
    cluster = trial.cluster
    cluster.sql(trial.primary, "ALTER ROLE postgres PASSWORD 'Only-people-know-it' VALID UNTIL '2001-01-01'")
    _fail_over_and_return(trial)
    cluster.sql(cluster.primary(), f"ALTER ROLE postgres PASSWORD '{SUPERUSER_PASSWORD}' VALID UNTIL 'infinity'")


def in_use_own_roles_locked(trial: Trial) -> None:
    """A script locks every role that it does not know. The primary stays, and a failover works afterwards."""
    started = start_of(trial)
    lock = """DO $$ DECLARE name text; BEGIN
      FOR name IN SELECT rolname FROM pg_roles WHERE rolcanlogin AND rolname NOT IN ('postgres', 'ledger') LOOP
        EXECUTE format('ALTER ROLE %I NOLOGIN NOSUPERUSER NOREPLICATION CONNECTION LIMIT 0 PASSWORD %L VALID UNTIL %L',
                       name, 'Unknown-to-all', '2001-01-01');
      END LOOP; END $$"""
    trial.fault("unknown roles are locked", lambda: trial.cluster.sql(trial.primary, lock))
    told.expect_finding(trial, "logins.put_back", trial.primary)
    time.sleep(ALARM_SECONDS)
    told.expect_ready(trial)
    verified(trial.cluster)
    told.expect_kept(trial, started)
    _fail_over_and_return(trial)


def in_use_database_postgres_dropped(trial: Trial) -> None:
    """It looks unused."""
    started = start_of(trial)
    trial.fault("the database postgres is dropped",
                lambda: trial.cluster.psql(trial.primary, "ledger", "DROP DATABASE postgres WITH (FORCE)"))
    told.expect_finding(trial, "logins.put_back", trial.primary, "the database postgres")
    time.sleep(ALARM_SECONDS)
    told.expect_ready(trial)
    told.expect_kept(trial, started)
    _fail_over_and_return(trial)


def in_use_every_login_fails(trial: Trial) -> None:
    """Every successor would have this error, so the primary stays."""
    cluster, started = trial.cluster, start_of(trial)
    trial.fault("all roles load a library that is not there", lambda: cluster.sql(
        trial.primary, "ALTER ROLE ALL SET session_preload_libraries = no_such_library"))
    told.expect_not_ready(trial, "failover", "no_such_library")
    login = told.expect_finding(trial, "way.questions", trial.primary, "no_such_library", "PGOPTIONS").partition(": ")[2]
    time.sleep(ALARM_SECONDS)
    trial.repair("", "the setting is taken back", lambda: cluster.on(
        trial.primary, *AS_POSTGRES, "sh", "-c", f"{login} -Xc 'ALTER ROLE ALL RESET ALL'"))
    trial.wait_for_writes()
    told.expect_ready(trial)
    told.expect_kept(trial, started)


def in_use_standby_rejects_us(trial: Trial) -> None:
    """A line at the top of one standby's pg_hba.conf."""
    cluster, host = trial.cluster, trial.bystander()
    rules = cluster.sql(host, "SHOW hba_file")

    def edit(script: str) -> None:
        cluster.on(host, "sed", "-i", script, rules)
        cluster.sql(host, "SELECT pg_reload_conf()")

    trial.fault(f"{host} rejects the other hosts", lambda: edit("1i host all all 10.0.0.0/24 reject"))
    told.expect_not_ready(trial, "failover", "pg_hba.conf rejects")
    trial.repair("", "the line is removed", lambda: edit("1d"))
    told.expect_ready(trial)


def in_use_stray_file(trial: Trial) -> None:
    """A copy that root has left among the data fails every rewind and every copy from that node."""
    cluster = trial.cluster
    stray = f"{cluster.sql(trial.primary, 'SHOW data_directory')}/postgresql.auto.conf.old"
    for host in trial.standbys:
        cluster.on(host, "install", "-m", "0600", "/dev/null", stray)
    told.expect_not_ready(trial, "rejoin", stray)
    trial.fault("the primary is cut off", lambda: cluster.lab("partition", trial.primary))
    trial.wait_for_writes()
    trial.repair(trial.primary, "it is back", lambda: cluster.lab("heal"))
    told.expect_status(trial, "the rejoin fails for that file", lambda status: any(
        each["node"] == trial.primary and "postgresql.auto.conf.old" in each["what"] for each in status["findings"]), 120)
    for host in trial.standbys:
        told.expect_finding(trial, "data.stray_files", host, stray, "move them out")
        cluster.on(host, "mv", stray, "/root")
    told.expect_ready(trial)


def in_use_typing_error(trial: Trial) -> None:
    """A running server minds no error in its files. Its next start does."""
    cluster, host = trial.cluster, trial.bystander()
    file = f"{cluster.sql(host, 'SHOW data_directory')}/postgresql.auto.conf"
    trial.fault(f"a wrong line on {host}", lambda: cluster.on(host, "sh", "-c", f"echo 'wrok_mem = 8MB' >> {file}"))
    told.expect_not_ready(trial, "failover", "wrok_mem")
    told.expect_finding(trial, "server.config_errors", host, "wrok_mem", "correct that line")
    trial.repair("", "the line is corrected", lambda: cluster.on(host, "sed", "-i", "/wrok_mem/d", file))
    told.expect_ready(trial)
    expect(trial, cluster.primary() == trial.primary, "the primary has changed")
