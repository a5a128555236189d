"""Drawn rules, roles and clients against the real server and proxies. The server's own port is the oracle."""
import ipaddress
import itertools
import random
import re

import pytest
from node import CLIENTS, DATABASES, DIRECTORY_PASSWORD, LDAP, PASSWORD, PROXIED, ROLES, STRANGER, rule

pytestmark = pytest.mark.apart
LOGINS = 30
ADDRESSES = ("all", "10.0.0.0/24", "10.0.0.0/24", "10.0.0.0/8", "10.0.0.0/25", "10.0.0.128/25", "10.0.0.7/32", "10.0.0.64/26",
             "10.1.0.0/16", "10.0.0.181/32", "127.0.0.0/8", "office")
USERS = ("all", "all", "ann", "bob", '"Eve Ng"', "ann,bob", "+staff", "dba")
CHANGES = ('GRANT staff TO "{role}"', 'GRANT staff TO "{role}"', 'ALTER ROLE "{role}" NOLOGIN', 'ALTER ROLE "{role}" CONNECTION LIMIT 0',
           "ALTER ROLE \"{role}\" VALID UNTIL 'yesterday'", 'ALTER ROLE "{role}" SUPERUSER',
           "REVOKE CONNECT ON DATABASE {database} FROM PUBLIC", "ALTER DATABASE {database} CONNECTION LIMIT 0")


def pytest_generate_tests(metafunc):
    first, last = map(int, metafunc.config.getoption("rule_seeds", "1-8").split("-"))
    metafunc.parametrize("seed", range(first, last + 1))


def drawn_rule(dice):
    method = dice.choice(("reject", "reject", "scram-sha-256", "scram-sha-256", "md5", "trust", "cert", "ldap", "clientcert"))
    address = dice.choice(ADDRESSES[1:] if method == "trust" else ADDRESSES)
    needs_tls = method in ("cert", "clientcert")
    return rule(dice.choice(USERS), address, "scram-sha-256" if method == "clientcert" else method,
                dice.choice(("all", "all", "all", "shop", "sameuser")),
                "hostssl" if needs_tls else dice.choice(("host", "host", "host", "hostssl", "hostnossl")),
                {"ldap": LDAP, "clientcert": "clientcert=verify-full"}.get(method, ""))


def drawn_settings(dice):
    settings = {"postgresql_hba": [drawn_rule(dice) for _ in range(dice.randint(1, 5))],
                "tls": dice.choice(("offered", "offered", "required")),
                "client_networks": dice.choice(("", "", "10.0.0.0/24, 10.1.0.0/16", "10.0.0.0/25")),
                "superuser_from_network": dice.random() < 0.3}
    if dice.random() < 0.3:
        settings["adopt"] = "node1"
        settings["postgresql_hba"].append(rule("all", dice.choice(ADDRESSES[:5]), "scram-sha-256"))
    if dice.random() < 0.5:
        settings["pool_hba"] = [rule(dice.choice(USERS[:4]), "10.0.0.0/8", dice.choice(("scram-sha-256", "trust")))]
    return settings


def should_serve(port, settings, said, client, role):
    """Whether a client with a password may rely on that port if the server admits it. `render` names the exceptions."""
    if role in ("dba", "reader") or re.search(rf"ports? [^:]*\b{port}\b[^:]* refuses? ", said):
        return False
    networks = settings["client_networks"] if port != 9999 else ""
    return not (port == 9999 and "adopt" in settings) and any(
        ipaddress.ip_address(client) in ipaddress.ip_network(each) for each in (networks or "10.0.0.0/24").split(", "))


def test_no_port_admits_whom_the_server_refuses(node, seed):
    dice = random.Random(seed)
    settings = drawn_settings(dice)
    said = node.configure(**settings)
    # The pools first get sessions that a later change must not let anybody use.
    for role, database, port in itertools.product(list(ROLES)[:3], DATABASES, (6432, 9999)):
        node.refusal(CLIENTS[2], port, role, database)
    changes = [dice.choice(CHANGES).format(role=dice.choice(list(ROLES)[:3]), database=dice.choice(DATABASES)) for _ in range(2)]
    node.sql(";".join(changes))
    node.keep_logins()
    wrong = []
    for _ in range(LOGINS):
        client, role = dice.choice((*CLIENTS, *CLIENTS, STRANGER)), dice.choice((*ROLES, "ann", "bob"))
        how = {"database": dice.choice(DATABASES), "sslmode": dice.choice(("require", "require", "disable")),
               "password": dice.choice((PASSWORD, PASSWORD, PASSWORD, DIRECTORY_PASSWORD)), "certified": dice.random() < 0.2}
        ports = node.open_ports(client, role, **how)
        # Under `trust` the server takes an expired password.
        is_plain = how["password"] == PASSWORD and not how["certified"] and not re.search(f'"{role}" (SUPERUSER|VALID)', " ".join(changes))
        missed = [port for port in PROXIED if port not in ports and 5432 in ports and is_plain
                  and should_serve(port, settings, said, client, role)]
        if missed or ports and 5432 not in ports:
            wrong.append(f"{role} from {client} with {how} gets in at {ports}")
    assert not wrong, "\n".join([*wrong, *map(str, settings.items()), *changes, said])
