"""What bash offers when a command of pgmahout is typed, by the script that pgmahout prints.

The script is sourced by a real bash, which is told what stands on the line. zsh and fish read theirs
without a complaint, where they are installed.
"""
import subprocess

import pytest

# Names alone are asked of it, so nothing else need be right.
INVENTORY = """
postgres:
  hosts:
    zebra1: {ansible_host: 192.0.2.1}
    zebra2: {ansible_host: 192.0.2.2}
other:
  hosts:
    lion: {}
"""
ASK = """
source "$1"
shift
COMP_WORDS=("$@")
COMP_CWORD=$(($# - 1))
_pgmahout
printf '%s\\n' "${COMPREPLY[@]}"
"""
# The user types the first words; bash must offer the second, and none of the third.
# FILE stands for the inventory.
CASES = (
    (("",), {"status", "diagnose", "completion", "--version"}, {"zebra1", "--json"}),
    (("sta",), {"status"}, {"diagnose"}),
    (("status", "--"), {"--json", "--watch", "--inventory", "--help"}, {"--bundle", "status"}),
    (("diagnose", "--"), {"--all", "--bundle", "--json"}, {"--list"}),
    (("diagnose", "-i", "FILE", ""), {"zebra1", "zebra2"}, {"lion", "--all"}),
    (("diagnose", "-i", "FILE", "zebra2"), {"zebra2"}, {"zebra1"}),
    (("switchover", "--inventory", "FILE", "--to", ""), {"zebra1", "zebra2"}, {"--yes"}),
    (("diagnose", "-i", "FILE.missing", ""), set(), {"zebra1"}),
    (("restart", "zebra1", "-i", "FILE", "ze"), {"zebra1", "zebra2"}, set()),
    (("completion", ""), {"bash", "zsh", "fish"}, {"zebra1", "nodes"}),
    (("status", "-i", "FIL"), {"FILE"}, {"--json"}),
)


def script_for(shell, pgmahout, folder):
    with (folder / shell).open("w") as script:
        subprocess.run([pgmahout, "completion", shell], check=True, timeout=60, stdout=script)
    return folder / shell


@pytest.mark.parametrize("typed, wanted, unwanted", CASES, ids=[" ".join(case[0]) for case in CASES])
def test_bash_offers(pgmahout, tmp_path, typed, wanted, unwanted):
    inventory = tmp_path / "hosts.yml"
    inventory.write_text(INVENTORY, encoding="utf-8")
    words = [each.replace("FILE", str(inventory)).replace("FIL", str(inventory)[:-1]) for each in typed]
    done = subprocess.run(["bash", "-c", ASK, "bash", script_for("bash", pgmahout, tmp_path), pgmahout, *words], text=True,
                          timeout=60, capture_output=True, check=False, stdin=subprocess.DEVNULL)
    offered = set(done.stdout.split("\n"))
    assert not done.stderr
    assert {each.replace("FILE", str(inventory)) for each in wanted} <= offered
    assert not unwanted & offered


@pytest.mark.parametrize("shell, option", (("bash", "-n"), ("zsh", "-n"), ("fish", "--no-execute")))
def test_shell_reads_its_script(pgmahout, tmp_path, shell, option):
    subprocess.run([shell, option, script_for(shell, pgmahout, tmp_path)], check=True, timeout=60)
