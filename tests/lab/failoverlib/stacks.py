"""From one stack to the other while clients write, and what site.yml changes under Patroni."""

from __future__ import annotations

import time

from failoverlib import site, watch
from failoverlib.cluster import Cluster, Failed, run, wait_for
from failoverlib.lab import FATAL, play_site
from failoverlib.operations import expect
from failoverlib.trial import Trial


def playbook(cluster: Cluster, *words: str, code: int = 0) -> str:
    done = run(*cluster.argv("run", "--", "ansible-playbook", "-i", cluster.inventory, *words), seconds=1800)
    print(done.stdout, flush=True)
    if done.returncode != code:
        raise Failed("; ".join([f"{words[0]} ended with {done.returncode}", *FATAL.findall(done.stdout)]))
    return done.stdout


def converted(trial: Trial) -> None:
    """To the other stack. Played twice it comes back."""
    cluster = trial.cluster
    cluster.stack = "pgpool" if cluster.stack == "patroni" else "patroni"
    cluster.configure()
    expect(trial, "playbooks/convert.yml" in playbook(cluster, "site.yml", code=2), "site.yml names no way")
    trial.fault(f"conversion to {cluster.stack}",
                lambda: playbook(cluster, "playbooks/convert.yml", "-e", f"confirm={cluster.stack}"))
    site.strangers_reach_clients_ports_only(cluster)
    site.second_run_changes_nothing(cluster)


def parameters_changed(trial: Trial) -> None:
    """One parameter that needs a reload, and one that Patroni keeps in etcd. The primary and a foreign slot stay."""
    cluster = trial.cluster
    cluster.sql(trial.primary, "SELECT pg_create_physical_replication_slot('of_others')")
    for more, shown in (("pgmahout_max_connections: 400\npgmahout_postgresql_settings: {lock_timeout: 9min}\n", "400 9min"),
                        ("", "350 0")):
        cluster.configure(more)
        trial.fault(f"site.yml for {shown}",
                    lambda: play_site(cluster, "--tags=tools,postgresql", "-e", "pgmahout_restart_primary=true"))
        for host in cluster.names:
            live = cluster.sql(host, "SELECT current_setting('max_connections') || ' ' || current_setting('lock_timeout')")
            expect(trial, live == shown, f"{host} runs with {live}, not {shown}")
    expect(trial, cluster.primary() == trial.primary, "the primary has changed")
    cluster.sql(trial.primary, "SELECT pg_drop_replication_slot('of_others')")


def member_left(trial: Trial) -> None:
    """Its slots would keep WAL on every node."""
    cluster = trial.cluster

    def etcdctl(*words: str) -> None:
        tls = "/etc/pgmahout/tls"
        cluster.on(trial.primary, "etcdctl", f"--endpoints=https://{cluster.node(trial.primary).address}:2379",
                   f"--cacert={tls}/members.crt", f"--cert={tls}/member.pem", f"--key={tls}/member.pem", *words)

    def slots() -> set[str]:
        return {cluster.sql(host, "SELECT count(*) FROM pg_replication_slots WHERE slot_name = 'gone'")
                for host in cluster.names}

    etcdctl("put", "/service/pgmahout/members/gone", '{"state": "running", "role": "replica"}')
    expect(trial, wait_for(lambda: slots() == {"1"}, 30), "Patroni made no slots")
    time.sleep(3)
    trial.fault("a member leaves", lambda: etcdctl("del", "/service/pgmahout/members/gone"))
    expect(trial, wait_for(lambda: slots() == {"0"}, 30), "a slot is left")


def machine_replaced(trial: Trial) -> None:
    """A new machine replaces a standby and its etcd member."""
    cluster, host = trial.cluster, trial.bystander()
    trial.power_off(host)
    cluster.lab("renew", host)
    cluster.lab("pin")
    playbook(cluster, "playbooks/replace_node.yml", "-e", f"node={host}")
    watch.refresh(cluster)
    trial.watch.probe(host)
