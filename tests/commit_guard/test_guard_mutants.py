"""Each rule of the library is broken once, and the tests must notice. The simulation cannot run code inside PostgreSQL."""
import subprocess
import sys
from pathlib import Path

import pytest

HERE = Path(__file__).resolve().parent
TOOLS = HERE.parents[1] / "tools"
PRELOAD = TOOLS / "node/programs/preload"
MUTANTS = {
    "a stranger acknowledges": ('SetConfigOption("synchronous_standby_names", "", kOfReload, kAboveAll);', "", "any and name"),
    "any address will do": (" || !is_client_at(address)", "", "another and host"),
    "no signature is needed": ("return !signed_before;", "return true;", "node and host"),
    "a cancel ends the wait": ("  take_cancels();\n", "", "cancelled_commit and alone"),
    "a prepared commit is not held": ("if (commits) begin_commit();", "", "cancelled_commit and prepared"),
    "empty names are accepted": ("    refuse_commit();", "    {}", "emptied"),
    "a released commit succeeds": ("end > WalSndCtl->acknowledged.front() &&", "false &&", "emptied"),
    "a visible commit is not noted": ("    note_visible(end);", "", "terminated"),
    "a file turns the wait off": ("*setting(names::kIsStrict)", "0", "only_a_session"),
}


@pytest.mark.parametrize("name", MUTANTS)
def test_mutant_is_caught(name, here):
    old, new, tests = MUTANTS[name]
    source = (PRELOAD / "commit_guard.cpp").read_text()
    assert source.count(old) == 1
    subprocess.run(["g++", "-std=c++23", "-shared", "-fPIC", "-fno-exceptions", "-I", TOOLS / "core", "-I", PRELOAD, "-o", here / "mutant.so",
                    PRELOAD / "pooled_sessions.cpp", "-x", "c++", "-"],
                   input=source.replace(old, new), text=True, check=True)
    done = subprocess.run([sys.executable, "-m", "pytest", HERE / "test_commit_guard.py", "--library", here / "mutant.so", "-k",
                           tests], capture_output=True, text=True, check=False)
    assert done.returncode == 1 and "1 failed" in done.stdout and "error" not in done.stdout.splitlines()[-1], done.stdout
