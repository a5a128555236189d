"""pgmahout leaves a plain PostgreSQL, adopts it again, and at last destroys it. The tests are one story."""
import os

import pytest
from failoverlib import kinds, lab, site, stacks, watch
from failoverlib.cluster import LEDGER_PASSWORD, run
from failoverlib.operations import PGMAHOUT
from lablib.lab import Lab
from lablib.systems import SYSTEM
from ledgerlib import audit, receipts
from steps import ask, changed, keep_authority
from test_adopt import AT_HOME, LAB_ACCESS

PLAYBOOK = "playbooks/uninstall.yml"
NOTE = "/var/backups/pgmahout-removal"
# psql would end its \connect at this name's line end.
ODD = "x\nCREATE ROLE intruder;--"
LEFT = """find /etc /usr /var/lib /var/backups /data1 -iname '*pgmahout*' -not -path '/var/lib/systemd/*' -not -name '*ledger*'
systemctl list-units --plain --no-legend --state=active 'pgmahout*' pgpool2.service haproxy.service"""
pytestmark = pytest.mark.cluster(kinds.INITIAL)


def rows_at(cluster, host, port):
    return ask(cluster, f"host={host} port={port} dbname=ledger user=ledger sslmode=verify-ca sslrootcert=ca.crt",
               audit.STATEMENT.format(run="leaving"))


def test_nothing_goes_unasked(cluster):
    stacks.playbook(cluster, PLAYBOOK, "--check")
    assert "confirm=uninstall" in stacks.playbook(cluster, PLAYBOOK, code=2)
    assert "must be the name" in stacks.playbook(cluster, PLAYBOOK, "-e", "destroy=another", code=2)
    site.verified(cluster)


def test_the_note_of_an_old_run_keeps_no_standby(cluster):
    standby = cluster.others(cluster.primary())[0]
    cluster.put(standby, NOTE, f"{standby}\n".encode())
    assert "is the primary now" in stacks.playbook(cluster, PLAYBOOK, "-e", "confirm=uninstall", code=2)
    cluster.everywhere(lambda host: cluster.on(host, "rm", "-f", NOTE))
    site.verified(cluster)


def test_the_primary_stays_with_every_commit(cluster, tmp_path):
    """It is not the first one, and the run is interrupted while no server runs."""
    keep_authority(cluster)
    cluster.forget_changes()
    if cluster.primary() != "postgres2":
        changed(cluster, "switchover", "--to", "postgres2")
    address = cluster.node("postgres2").address
    cluster.sql("postgres2", f'CREATE DATABASE "{ODD}"')
    cluster.put("postgres3", own := f"/etc/postgresql/{SYSTEM.postgresql}/main/own.key", b"mine\n")
    with watch.writer(cluster, tmp_path / "notes", "leaving", address, 5432):
        stacks.run_until(cluster, "TASK [Write the plain server", "ansible-playbook", "-i", cluster.inventory, PLAYBOOK, "-e", "confirm=uninstall")
        stacks.playbook(cluster, PLAYBOOK, "-e", "confirm=uninstall")
    assert not any(cluster.everywhere(lambda host: cluster.on(host, "sh", "-c", LEFT))) and not cluster.holders()
    cluster.lab("kill", *cluster.names)
    cluster.lab("boot", *cluster.names)
    assert cluster.primary() == "postgres2"
    assert set(receipts.read(tmp_path / "notes").acknowledged) <= {int(row) for row in rows_at(cluster, address, 5432).split()}
    assert ask(cluster, f"host={address} dbname=ledger user=ledger", "INSERT INTO ledger VALUES ('alone', 1) RETURNING id") == "1"
    assert cluster.sql("postgres2", "SELECT count(*), to_regrole('intruder') FROM pg_replication_slots") == "0|"
    assert cluster.on("postgres3", "cat", own) == "mine"
    cluster.on("postgres3", "rm", "-r", os.path.dirname(own))
    assert "was removed already" in stacks.playbook(cluster, PLAYBOOK, "-e", "confirm=uninstall", code=2)


def test_adopt_takes_it_back(cluster):
    home, again, state = cluster.inventory.with_name("home"), cluster.inventory.with_name("again"), Lab(cluster.name).root
    (home / ".ssh").mkdir(parents=True, mode=0o700)
    for name, content in (("id_ed25519", (state / "id_ed25519").read_text()), ("known_hosts", (state / "known_hosts").read_text()),
                          ("passwords", f"ledger={LEDGER_PASSWORD}\n")):
        (home / ".ssh" / name).write_text(content)
        (home / ".ssh" / name).chmod(0o600)
    done = run(*cluster.argv(
        "run", "--", "unshare", "--mount", "sh", "-c", AT_HOME, "sh", home, PGMAHOUT, "init", again, "--nodes",
        ",".join(f"{node.name}={node.address}" for node in cluster.nodes), "--vip", cluster.vip, "--adopt", "postgres2",
        "--passwords", home / ".ssh/passwords", "--ssh-user", "debian"))
    assert done.returncode == 0, done.stdout
    (again / "group_vars/postgres/lab.yml").write_text(LAB_ACCESS.format(state=state), "utf-8")
    os.environ["ANSIBLE_VAULT_PASSWORD_FILE"] = str(again / ".vault-password")
    cluster.inventory, cluster.stack = again, "pgpool"
    lab.play_site(cluster, "-e", "pgmahout_adopt_restart=true")
    site.verified(cluster)
    assert cluster.sql("postgres2", "SELECT to_regrole('intruder')") == ""
    assert ask(cluster, f"host={cluster.vip} port=5000 dbname=ledger user=ledger", "SELECT id FROM ledger WHERE run = 'alone'") == "1"


def test_with_the_clusters_name_the_data_go_too(cluster):
    stacks.playbook(cluster, PLAYBOOK, "-e", "destroy=pgmahout")
    cluster.on("postgres2", "rm", "-r", "/var/backups/pgmahout")  # the configuration from before the adoption
    assert not any(cluster.everywhere(lambda host: cluster.on(host, "sh", "-c", f"{LEFT}\nfind {SYSTEM.home} -name PG_VERSION")))
