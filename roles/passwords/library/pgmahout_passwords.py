#!/usr/bin/python
# Part of pgmahout, under the PostgreSQL License (see LICENSE).
"""Changes the passwords of PostgreSQL roles in one transaction, sending only SCRAM verifiers to the server."""
from __future__ import absolute_import, division, print_function

__metaclass__ = type

DOCUMENTATION = r"""
---
module: pgmahout_passwords
short_description: Change passwords of database roles in one transaction
description:
  - Changes only the passwords that differ. The server gets SCRAM verifiers, so no password reaches its log or
    statistics.
  - A role that does not exist is left out.
options:
  users:
    description: The roles, each with C(name) and C(password).
    type: list
    elements: dict
    required: true
  psql:
    description: Command that runs SQL from its standard input as superuser, with plain output.
    type: list
    elements: str
    required: true
attributes:
  check_mode:
    support: full
author:
  - the pgmahout maintainers (@pgmahout)
"""

EXAMPLES = r"""
- name: Change the passwords
  pgmahout_passwords:
    users: [{name: app, password: "{{ vault_app_password }}"}]
    psql: [psql, -XAtqw, --dbname=postgres]
  become: true
  become_user: postgres
"""

RETURN = r"""
places:
  description:
    - Zero-based indexes into C(users) of the roles whose passwords changed or would change.
  returned: success
  type: list
  elements: int
"""

import base64
import hashlib
import hmac
import json
import os

from ansible.module_utils.basic import AnsibleModule
from ansible.module_utils.common.text.converters import to_text
from ansible_collections.community.postgresql.plugins.module_utils.saslprep import saslprep

STORED = "select json_object_agg(rolname, rolpassword) from pg_authid"
# Verifiers are not passwords, but must stay out of the log and the statistics too.
UNSEEN = """set log_statement = 'none';
set log_min_duration_statement = -1;
set log_min_error_statement = 'panic';
set track_activities = off;
set pg_stat_statements.track = 'none';
set standard_conforming_strings = on;
begin;
"""
ROUNDS = 4096


def prepared(password):
    """Normalises the password as PostgreSQL does before hashing; if that fails, the password is used unchanged."""
    try:
        return saslprep(to_text(password)).encode("utf-8")
    except Exception:  # any objection of saslprep to the text
        return password.encode("utf-8")


def verifier(password, salt, rounds):
    """What PostgreSQL stores of a password (RFC 5803)."""
    salted = hashlib.pbkdf2_hmac("sha256", prepared(password), salt, rounds)
    stored = hashlib.sha256(hmac.new(salted, b"Client Key", hashlib.sha256).digest()).digest()
    server = hmac.new(salted, b"Server Key", hashlib.sha256).digest()
    parts = [base64.b64encode(part).decode() for part in (salt, stored, server)]
    return "SCRAM-SHA-256$%d:%s$%s:%s" % (rounds, parts[0], parts[1], parts[2])


def is_of(password, stored):
    """Whether the stored verifier matches the password."""
    if not (stored or "").startswith("SCRAM-SHA-256$"):
        return False
    rounds, salt = stored.split("$")[1].split(":")
    return hmac.compare_digest(verifier(password, base64.b64decode(salt), int(rounds)), stored)


def changes(users):
    """One ALTER ROLE per user. Names are quoted because they may contain any character."""
    return "".join('alter role "%s" password \'%s\';\n'
                   % (user["name"].replace('"', '""'), verifier(user["password"], os.urandom(16), ROUNDS))
                   for user in users)


def main():
    # Only the password is secret: a new Ansible would hide the name "postgres" in all later output.
    user = {"name": {"type": "str", "required": True}, "password": {"type": "str", "required": True, "no_log": True}}
    module = AnsibleModule(
        argument_spec={"users": {"type": "list", "elements": "dict", "required": True, "options": user},
                       "psql": {"type": "list", "elements": "str", "required": True}},
        supports_check_mode=True)

    def ask(text):
        code, out, err = module.run_command(module.params["psql"] + ["--set=ON_ERROR_STOP=1"], data=text,
                                            environ_update={"PGCLIENTENCODING": "UTF8"}, cwd="/")
        if code != 0:
            module.fail_json(msg="PostgreSQL failed to change the passwords: %s" % (err.strip() or out.strip()))
        return out

    stored = json.loads(ask(STORED))
    other = [user for user in module.params["users"]
             if user["name"] in stored and not is_of(user["password"], stored[user["name"]])]
    if other and not module.check_mode:
        ask(UNSEEN + changes(other) + "commit;\n")
    module.exit_json(changed=bool(other), places=[module.params["users"].index(user) for user in other])


if __name__ == "__main__":
    main()
