"""What the manual promises of each port, against the real server and proxies."""
import threading
import time
from contextlib import closing
from pathlib import Path

import pytest
from node import CLIENTS, CONF, DIRECTORY_PASSWORD, LDAP, PROXIED, STRANGER, rule, wait_until

pytestmark = pytest.mark.apart
CLIENT = CLIENTS[0]
NETWORK = "10.0.0.0/24"
ALL = [5432, *PROXIED]
END_TO_END = [5432, 5000, 5001]


def test_a_certificate_counts_through_haproxy(node):
    said = node.configure(postgresql_hba=[rule("ann", NETWORK, "cert", type="hostssl")])
    assert node.open_ports(CLIENT, "ann") == []
    assert node.open_ports(CLIENT, "ann", certified=True, password="none") == END_TO_END
    assert node.open_ports(CLIENT, "bob") == ALL
    assert "port 6432 and port 9999" in said and "ann (cert)" in said


def test_ldap_counts_through_haproxy(node):
    node.sql("GRANT staff TO bob")
    node.configure(postgresql_hba=[rule("+staff", NETWORK, "ldap", options=LDAP)], tls="required")
    assert node.open_ports(CLIENT, "bob") == []
    assert node.open_ports(CLIENT, "bob", password=DIRECTORY_PASSWORD) == END_TO_END
    assert node.open_ports(CLIENT, "ann") == ALL


def test_an_adopted_server_keeps_its_refusals(node):
    rules = [rule("bob", "all", "reject"), rule("all", NETWORK, "scram-sha-256")]
    said = node.configure(adopt="node1", postgresql_hba=rules, pool_hba=rules[1:])
    assert node.open_ports(CLIENT, "bob") == []
    assert node.open_ports(CLIENT, "ann") == ALL
    assert "port 9999 refuses bob" in said and "5000" not in said


def test_a_role_that_is_tied_to_a_host_is_named_and_refused_behind_haproxy(node):
    said = node.configure(postgresql_hba=[rule("bob", f"{CLIENT}/32", "scram-sha-256"), rule("bob", "all", "reject")])
    assert node.open_ports(CLIENT, "bob") == [5432]  # Pgpool-II comes from a node
    assert node.open_ports(CLIENT, "ann") == ALL
    assert "ports 5000 and 5001, and so 6432, refuse bob:" in said


def test_a_rule_for_one_host_that_changes_nothing_shuts_nobody_out(node):
    rules = [rule("bob", f"{CLIENT}/32", "md5")]
    assert "refuse" not in node.configure(postgresql_hba=rules)
    assert node.open_ports(CLIENT, "bob") == node.open_ports(CLIENTS[1], "bob") == ALL
    node.configure(postgresql_hba=[*rules, rule("+staff", "all", "reject")])
    assert node.open_ports(CLIENTS[1], "bob") == ALL


def test_a_rejected_host_shuts_nobody_else_out(node):
    said = node.configure(postgresql_hba=[rule("all", f"{CLIENT}/32", "reject")])
    assert node.open_ports(CLIENT, "ann") == []
    assert node.open_ports(CLIENTS[1], "ann") == ALL
    assert "refuse" not in said


@pytest.mark.parametrize("change", ("REVOKE CONNECT ON DATABASE shop FROM PUBLIC", "ALTER ROLE ann CONNECTION LIMIT 0",
                                    "ALTER ROLE ann NOLOGIN", "ALTER ROLE ann SUPERUSER", "GRANT dba TO ann", "GRANT staff TO ann"))
def test_a_pooled_session_lets_nobody_in_who_is_refused_by_now(node, change):
    node.configure(postgresql_hba=[rule("+staff", "all", "reject")])
    assert all(node.open_ports(CLIENT, "ann") == ALL for _ in range(4))
    node.sql(change)
    node.keep_logins()
    ports = [node.open_ports(CLIENT, "ann") for _ in range(4)]
    node.sql("REVOKE dba FROM ann")
    assert ports == [[]] * 4


def test_clients_log_in_while_the_file_of_the_rules_is_gone(node):
    node.configure()
    Path(CONF, "pg_hba.conf").unlink()
    assert node.open_ports(CLIENT, "ann") == ALL


def test_no_physical_replication_passes_a_proxy(node):
    def ports(replication):
        return node.open_ports(CLIENT, "reader", replication=replication, statement="IDENTIFY_SYSTEM")

    rules = [rule("reader", NETWORK, "scram-sha-256", database="replication")]
    node.configure(postgresql_hba=rules)
    assert ports("true") == ports("database") == [5432]
    node.configure(postgresql_hba=rules, logical_slots=True)
    assert (ports("true"), ports("database")) == ([5432], END_TO_END)


def test_a_setting_says_who_may_use_pgpool(node):
    node.configure(pgpool_networks="none", pool_hba=[rule("all", "all", "scram-sha-256")])
    assert node.open_ports(CLIENT, "ann") == ALL[:-1]
    node.configure(pgpool_networks="10.1.0.0/16")
    assert node.open_ports(CLIENT, "ann") == ALL[:-1]
    assert node.open_ports("10.1.0.5", "ann") == [5432, 9999]
    assert node.open_ports(STRANGER, "ann") == []


def test_the_password_of_the_directory_stays_secret(node):
    options = 'ldapserver=127.0.0.1 ldapbasedn="dc=example" ldapbinddn="cn=ann,dc=example" ldapsearchattribute=cn ' \
              f'ldapbindpasswd="{DIRECTORY_PASSWORD}"'
    said = node.configure(postgresql_hba=[rule("bob", NETWORK, "ldap", options=options)])
    assert node.open_ports(CLIENT, "bob", password=DIRECTORY_PASSWORD) == END_TO_END
    holders = [file for file in node.rendered["hosts"]["node1"]["files"] if DIRECTORY_PASSWORD in file["content"]]
    assert [(Path(file["destination"]).name, file["secret"], file["mode"]) for file in holders] == [("pg_hba.conf", True, "0640")]
    assert DIRECTORY_PASSWORD not in said


def test_a_login_does_not_wait_behind_busy_roles(node):
    def hold_a_session(role):
        with closing(node.connect(CLIENT, 6432, role)) as session:
            session.cursor().execute("SELECT pg_advisory_xact_lock_shared(1)")

    node.configure(pgbouncer_pool_size=2)
    with closing(node.connect(CLIENT, 5432, "Eve Ng")) as holder:
        holder.cursor().execute("SELECT pg_advisory_lock(1)")
        clients = [threading.Thread(target=hold_a_session, args=(role,)) for role in ("ann", "bob") for _ in range(4)]
        for client in clients:
            client.start()
            time.sleep(0.05)
        wait_until(lambda: node.sql("SELECT count(*) FROM pg_locks WHERE NOT granted") == "4", "both roles' pools are in use")
        refusal = node.refusal(CLIENT, 6432, "Eve Ng", connect_timeout=10)
    for client in clients:
        client.join()
    assert refusal == ""
