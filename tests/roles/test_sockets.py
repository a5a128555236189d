"""A socket that opens while ss looks has no owner in that answer. Neither probe takes it for a stranger's."""
import os
import runpy
import subprocess
import sys
from unittest import mock

import pytest

from stage import ROOT

# A stand-in that names the owner from its Nth call on.
SS = """#!/bin/sh
echo >>"$0.calls"
[ "$(wc -l <"$0.calls")" -ge {call} ] && owner='users:(("haproxy",pid=1,fd=7))'
echo "tcp LISTEN 0 4096 0.0.0.0:5000 0.0.0.0:* $owner"
"""


def of_bootstrap(ss):
    functions = (ROOT / "tools/controller/scripts/describe_machine.sh").read_text().rsplit('main "$@"', 1)[0]
    said = subprocess.run(["sh"], input=functions + "network /data", text=True, capture_output=True, check=True,
                          env={"PATH": f"{ss.parent}:{os.environ['PATH']}"}).stdout
    return ["haproxy" if "haproxy" in line else "" for line in said.splitlines() if line.startswith("socket=")]


def of_the_roles(ss):
    with mock.patch.dict(sys.modules, {f"ansible.module_utils.{name}": mock.Mock()
                                       for name in ("basic", "pgmahout_obstacles")}):
        probe = runpy.run_path(str(ROOT / "roles/cluster_state/library/pgmahout_probe.py"))
    module = mock.Mock(get_bin_path=lambda *_, **__: ss,
                       run_command=lambda argv: (0, subprocess.check_output(argv, text=True), ""))
    return [socket["process"] for socket in probe["listening_sockets"](module)]


@pytest.mark.parametrize("owners", [of_bootstrap, of_the_roles])
@pytest.mark.parametrize(("call", "owner"), [(1, "haproxy"), (2, "haproxy"), (99, "")], ids=["old", "new", "the kernel's"])
def test_owner_of_a_socket(tmp_path, owners, call, owner):
    ss = tmp_path / "ss"
    ss.write_text(SS.format(call=call))
    ss.chmod(0o755)
    assert owners(ss) == [owner]
