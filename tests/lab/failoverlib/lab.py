"""What tests do with a lab that is up: site.yml, its snapshot, its journals."""

from __future__ import annotations

import re
import time
from pathlib import Path
from subprocess import CompletedProcess

from failoverlib import health, watch
from failoverlib.cluster import HANGS, ROOT, Cluster, Failed, run
from failoverlib.phases import phase

LOGS = ROOT / "build/test-logs/failover"
# Warnings and errors that our programs log.
COMPLAINT = re.compile(r"pgmahout-\w+\[\d+\] (?:warning|error|critical): .*")
# What Ansible says of a task that failed.
FATAL = re.compile(r"^fatal: .{0,400}", re.M)


@phase("playbooks")
def run_playbook(cluster: Cluster, playbook: str, *options: str | Path) -> CompletedProcess[str]:
    """Its whole output goes to the log, because that is where a failure is."""
    begun = time.monotonic()
    done = run(*cluster.argv("run", "--", "ansible-playbook", "-i", cluster.inventory, playbook, *options), seconds=1800)
    print(done.stdout, f"      {' '.join(map(str, (playbook, *options)))}: {time.monotonic() - begun:.0f} s", sep="\n", flush=True)
    if done.returncode == 0:
        cluster.show_kind()
    return done


def play_site(cluster: Cluster, *options: str) -> str:
    """Runs site.yml and returns its output; raises Failed if it fails."""
    done = run_playbook(cluster, "site.yml", *options)
    if done.returncode != 0:
        raise Failed("; ".join([f"site.yml ended with {done.returncode}",
                                *FATAL.findall(done.stdout)]))
    return done.stdout


@phase("snapshot")
def take(cluster: Cluster) -> None:
    cluster.lab("snapshot", cluster.snapshot)
    _expect_well(cluster)


@phase("put back")
def put_back(cluster: Cluster) -> None:
    """The snapshot's disks, and all hosts booted from them."""
    cluster.hurt = False
    cluster.lab("restore", cluster.snapshot)
    # A machine that was replaced has its old host key again.
    cluster.lab("pin")
    watch.refresh(cluster)
    _expect_well(cluster)


def keep_logs(cluster: Cluster, case: str) -> None:
    """Saves every host's journal before the snapshot is restored. Returns the last warnings and errors of our programs,
    which often show the cause."""
    directory = LOGS / f"{case}-{time.strftime('%H%M%S')}"
    directory.mkdir(parents=True, exist_ok=True)

    def keep(host: str) -> list[str]:
        try:
            said = cluster.on(host, "journalctl", "--no-pager", "-o", "short-precise",
                              "--since", "-30min", seconds=30)
        except Failed as error:
            said = f"{error}\n"
        (directory / f"{host}.log").write_text(said, encoding="utf-8")
        return COMPLAINT.findall(said)[-2:]

    for host, complaints in zip(cluster.names, cluster.everywhere(keep)):
        for each in complaints:
            print(f"said  {host}: {each}")
    print(f"      the hosts' journals are in {directory}", flush=True)


def _expect_well(cluster: Cluster) -> None:
    """Boot is no fault here."""
    if wrong := health.wait_healthy(cluster, HANGS):
        raise Failed(f"not well after the boot from the snapshot: {'; '.join(wrong)}")
