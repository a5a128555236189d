"""`vagrant up` is the only command, in a clean clone."""
import re

import machines
import pytest
from failoverlib.shown import note_success
from machines import must, type_in

pytestmark = pytest.mark.apart


def test_vagrant_up_builds_a_cluster_that_verifies():
    machines.forget()
    machines.start_libvirt()
    machines.clone()
    said = type_in("env", "ANSIBLE_COLLECTIONS_SCAN_SYS_PATH=false", f"ANSIBLE_COLLECTIONS_PATH={machines.HOME}", "vagrant", "up", code=1)
    assert "Ansible lacks ansible.posix" in said and must("virsh", "list", "--all", "--name") == ""
    said = type_in("vagrant", "up", "--no-destroy-on-error")
    assert said.index("Building pgmahout") < said.index("Starting domain")
    assert re.search(r"^localhost +: ok=[1-9]", said, re.M)
    assert not re.findall(r"^\[(?:DEPRECATION )?WARNING\].*", said, re.M)
    networks = [must("virsh", "net-dumpxml", name) for name in must("virsh", "net-list", "--name").splitlines()]
    (private,) = [network for network in networks if "192.168.56." in network]
    assert "<dhcp>" not in private
    note_success(["vagrant", "up"])
    machines.note_built()
    machines.verifies()
