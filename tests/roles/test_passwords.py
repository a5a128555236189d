"""Role postgresql creates the roles on a real server that logs everything: no password may appear."""
from pathlib import Path

from server import ask, given, server
from stage import Row, expect_played

CURIOUS = """
log_statement = 'all'
log_min_duration_statement = 0
log_min_error_statement = 'debug5'
debug_print_parse = on
shared_preload_libraries = 'pg_stat_statements'
password_encryption = 'md5'
"""
SECRETS = ("0pen sesame", "sh0rt", "0ld")
USERS = [{"name": "ann", "password": SECRETS[0], "attributes": [], "groups": []},
         {"name": "bob", "password": SECRETS[1], "attributes": ["CREATEDB"], "groups": []},
         {"name": "old", "password": SECRETS[2], "attributes": [], "groups": []}]


def _written_down(here: Path) -> str:
    """What anybody could read later: the server's log and the statistics."""
    query = "create extension pg_stat_statements; select query from pg_stat_statements"
    return ask(here, query) + (here / "log").read_text("utf-8")


def test_no_password_is_written_down():
    with server(CURIOUS) as here:
        ask(here, "create role old login password 'x'")
        expect_played(Row("postgresql/objects", "+", given(here, postgresql_users=USERS, postgresql_server={
            "md5_roles": ["old"], "in_recovery": False}), hosts=("p1",), become=True))
        told = _written_down(here)
        hashes = ask(here, "select rolpassword from pg_authid where rolname in ('ann', 'bob', 'old')").split()
    assert [each[:5] for each in hashes] == ["SCRAM"] * 3
    assert not [secret for secret in SECRETS if f"'{secret}'" in told]
