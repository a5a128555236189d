"""Steps that the tests of many files take."""
import re
import subprocess
import time
from contextlib import contextmanager

from failoverlib import health, lab, trial
from failoverlib.cluster import AS_POSTGRES, HANGS, LEDGER_PASSWORD, run
from failoverlib.operations import once_allowed, pgmahout


def is_healthy(cluster):
    assert not health.wait_healthy(cluster, HANGS)


def refreshed(cluster):
    """Healthy, and without the damage of an earlier test. The ladders and the brake remember nothing of it."""
    if cluster.hurt:
        cluster.configure()
        lab.put_back(cluster)
    else:
        cluster.forget_changes()
        cluster.everywhere(lambda host: cluster.on(host, "systemctl", "restart", "pgmahout-heal"))
    cluster.hurt = True
    return cluster


def changed(cluster, *words):
    ended = once_allowed(cluster, *words, "--yes")
    assert ended.code == 0, ended.said
    return ended


def played(cluster, scenario, directory, routes=("haproxy",)):
    """Under the ledger: nothing acknowledged is lost, never two writers, and the cluster heals."""
    is_healthy(cluster)
    outcome = trial.play(cluster, f"{scenario.__name__}-{time.time():.0f}", scenario, directory / str(time.time()),
                         routes=routes)
    print(f"      {scenario.__name__}: {'; '.join([*outcome.wrong, trial.told(outcome.figures)])}", flush=True)
    assert not outcome.wrong
    return outcome.figures


def console(cluster, host, command):
    """PgBouncer's."""
    return cluster.on(host, *AS_POSTGRES, "psql", "-XAt", "-h", "/run/pgmahout-pooler", "-p", "6432", "-U", "pgbouncer",
                      "-c", command, "pgbouncer")


def printed(cluster):
    """The rows of `status --connect`."""
    said = pgmahout(cluster, "status", "--connect").said.replace("********", LEDGER_PASSWORD)
    return {name.strip(): words.removeprefix('psql "').removesuffix('"') if words.startswith("psql") else words
            for name, words in re.findall(r"^  (\S.{13}) (.*)", said, re.M)}


def clients_home(cluster):
    """The printed strings name ca.crt, in the client's directory."""
    return cluster.inventory.with_name(f"{cluster.name}-client")


def keep_authority(cluster):
    clients_home(cluster).mkdir(exist_ok=True)
    (clients_home(cluster) / "ca.crt").write_text(cluster.on(cluster.names[0], "cat", "/etc/pgmahout/tls/ca.crt") + "\n")


def psql_words(cluster, words, password=LEDGER_PASSWORD):
    clients_home(cluster).mkdir(exist_ok=True)
    return cluster.argv("run", "--", "env", "-C", clients_home(cluster), f"PGPASSWORD={password}", "psql", "-XAtqw", words)


def ask(cluster, words, statement, password=LEDGER_PASSWORD):
    """As a client on the controller; the answer, or the error."""
    return run(*psql_words(cluster, words, password), "-c", statement, seconds=90).stdout.strip()


@contextmanager
def session(cluster, words):
    """Gives a function that runs statements in one session, and returns the last line or the error."""
    with subprocess.Popen(psql_words(cluster, words), stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                          stderr=subprocess.STDOUT, text=True) as process:
        def say(statements):
            print(statements, file=process.stdin, flush=True)
            return process.stdout.readline().strip()
        try:
            yield say
        finally:
            process.kill()
