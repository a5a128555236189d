#!/usr/bin/python
# Part of pgmahout, under the PostgreSQL License (see LICENSE).
"""Restarts a running PostgreSQL once with the cluster's files, and restores its old files if it does not start."""
from __future__ import absolute_import, division, print_function

__metaclass__ = type

DOCUMENTATION = r"""
---
module: pgmahout_take_over
short_description: Restart PostgreSQL with new files, and restore the old ones if it does not start
description:
  - Backs up the configuration directory, writes the new files and restarts the service.
  - Runs to completion even if the connection is lost or Ansible is killed.
options:
  service:
    description: The systemd unit of the server.
    type: str
    required: true
  configuration:
    description: Directory of the server's configuration.
    type: path
    required: true
  data_directory:
    description: The server's data directory; its postgresql.auto.conf is backed up too.
    type: path
    required: true
  files:
    description: The new files, each with C(destination), C(mode) and C(content). They belong to the server's user.
    type: list
    elements: dict
    required: true
  keep:
    description: Directory for the old files, for root only.
    type: path
    required: true
  question:
    description: Command that queries the server as its user and exits with 0 if the server answers.
    type: list
    elements: str
    required: true
  checkpoint:
    description: Command that runs a checkpoint, so that the shutdown has little to write.
    type: list
    elements: str
    required: true
  user:
    description: Operating system user of the server.
    type: str
    default: postgres
  patience:
    description: Seconds to wait for an answer after the restart.
    type: int
    default: 60
attributes:
  check_mode:
    support: none
author:
  - the pgmahout maintainers (@pgmahout)
"""

EXAMPLES = r"""
- name: Restart the server with the cluster's files
  pgmahout_take_over:
    service: postgresql@15-main.service
    configuration: /etc/postgresql/15/main
    data_directory: /var/lib/postgresql/15/main
    files: "{{ files }}"
    keep: /var/backups/pgmahout/15-main
    question: [psql, -XAtqwc, select 1]
    checkpoint: [psql, -XAtqwc, checkpoint]
"""

RETURN = r"""
seconds:
  description: Downtime of the server in seconds.
  returned: always
  type: float
problem:
  description: Why the server does not run with the new files, and whether it runs with the old ones; empty on success.
  returned: always
  type: str
kept:
  description: Where the old files are.
  returned: always
  type: str
"""

import json
import os

from ansible.module_utils.basic import AnsibleModule

try:
    from ansible.module_utils.pgmahout_new_files import on_its_own, read
except ImportError:  # installed as a collection
    from ansible_collections.pgmahout.cluster.plugins.module_utils.pgmahout_new_files import on_its_own, read


def main():
    module = AnsibleModule(argument_spec=dict(
        service=dict(type="str", required=True),
        configuration=dict(type="path", required=True),
        data_directory=dict(type="path", required=True),
        files=dict(type="list", elements="dict", required=True),
        keep=dict(type="path", required=True),
        question=dict(type="list", elements="str", required=True),
        checkpoint=dict(type="list", elements="str", required=True),
        user=dict(type="str", default="postgres"),
        patience=dict(type="int", default=60),
    ))
    keep = module.params["keep"]
    if not os.path.isdir(keep):
        os.makedirs(keep, 0o700)
    answer = os.path.join(keep, "answer")
    on_its_own(module.params, answer)
    if os.path.exists(answer):
        said = json.loads(read(answer).decode("utf-8"))
    else:
        said = {"seconds": 0, "problem": "the restart was killed half way; run again to resume it"}
    module.exit_json(changed=True, kept=os.path.join(keep, "old"), **said)


if __name__ == "__main__":
    main()
