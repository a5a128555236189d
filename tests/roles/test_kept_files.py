"""The script of an upgrade runs as root, and reads the names in a directory that postgres owns."""
import subprocess

from stage import ROOT


def test_no_name_forges_a_unit(tmp_path):
    for path in ("etc/systemd/system/postgresql@16-main.service.d/pgmahout.conf",
                 "etc/postgresql/16/main/x\n/etc/systemd/system/postgresql@x /tmp/forged.service.d/x"):
        file = tmp_path / "16" / path
        file.parent.mkdir(parents=True)
        file.touch()
    functions = (ROOT / "roles/upgrade/files/files").read_text("utf-8").rsplit("case $1 in", 1)[0]
    units = subprocess.check_output(["sh", "-c", functions + "home=$0; unit_of 16", tmp_path], text=True)
    assert units == "postgresql@16-main.service\n"
