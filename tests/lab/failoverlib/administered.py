"""What administrators do in passing to roles, databases and files."""

from __future__ import annotations

import time

from failoverlib import told
from failoverlib.faultfile import alarms, start_of
from failoverlib.site import verified
from failoverlib.trial import Trial

# Pgpool-II's checks and votes take a third of this.
ALARM_SECONDS = 25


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
