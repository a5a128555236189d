"""One node runs the programs of the package for arm64, under QEMU's user emulation. PostgreSQL stays native."""
import shutil

import pytest
from controller import must
from failoverlib import kinds, scenarios, trial
from failoverlib.cluster import HANGS, ROOT
from failoverlib.operations import pgmahout
from lablib import disk
from lablib.lab import Lab

pytestmark = pytest.mark.cluster(kinds.INITIAL)
THERE = "/srv/shared/arm64"
EMULATED = f"""#!/bin/sh
exec {THERE}/qemu -L {THERE} -0 "$0" {THERE}/usr/libexec/pgmahout/on_node "$@"
"""


def test_an_emulated_node_takes_over_and_rejoins(cluster, tmp_path):
    folder, package = disk.shared(Lab(cluster.name)) / "arm64", next(ROOT.glob("build/arm64/pgmahout-node_*.deb"))
    assert must("dpkg-deb", "--field", package, "Architecture").strip() == "arm64"
    must("cp", "--archive", ROOT / "build/arm64-libraries", folder)
    must("sh", "-c", 'dpkg-deb --fsys-tarfile "$0" | tar -xC "$1" ./usr/libexec', package, folder)
    shutil.copy("/usr/bin/qemu-aarch64-static", folder / "qemu")
    host = cluster.others(cluster.primary())[0]
    cluster.put(host, "/usr/libexec/pgmahout/on_node", EMULATED.encode(), "0755")
    cluster.on(host, "systemctl", "restart", "pgmahout-guard", "pgmahout-heal", seconds=HANGS)
    guard = cluster.on(host, "systemctl", "show", "-P", "MainPID", "pgmahout-guard")
    assert cluster.on(host, "readlink", f"/proc/{guard}/exe") == f"{THERE}/qemu"

    trial.settle(cluster, "")
    assert pgmahout(cluster, "switchover", "--to", host, "--yes").code == 0
    assert cluster.primary() == host
    cluster.forget_changes()
    trial.settle(cluster, "")
    outcome = trial.play(cluster, "power_loss", lambda each: scenarios.power_loss(each, host), tmp_path / "ledger")
    print(trial.told(outcome.figures))
    assert not outcome.wrong and cluster.primary() != host
