"""The restart by which a server in use becomes the cluster's: real files, with stand-ins for systemd and the server."""
import json
import os
import pwd
import signal
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path

import pytest

from stage import Row

ROOT = Path(__file__).resolve().parent.parent.parent
sys.path.insert(0, str(ROOT / "roles/adoption/module_utils"))
import pgmahout_new_files as new_files  # noqa: E402  # pylint: disable=wrong-import-position,import-error

SYSTEMCTL = '#!/bin/sh\necho "$1" >>"{here}/restarts"\n! grep -q "never starts" "{here}/etc/postgresql.conf"\n'
SLOW = SYSTEMCTL.replace("\n", "\nsleep 1\n", 1)


def says(**answer: object) -> dict:
    """What the server that is taken over says."""
    return {"__adoption_asked": {"stdout": json.dumps(dict(
        {"libraries": [], "locales": [], "tablespaces": [], "sorted": True, "set": []}, **answer))}}


GIVEN = {"adoption_host": "p1", "adoption_address": "10.0.0.1", "adoption_cluster": {"postgresql": {"port": 5432}},
         "adoption_layout": {"postgresql_bin": "{{ here }}/bin", "postgresql_conf": "/none/15/main"}}
NEW_FILE = {"stage": "postgresql", "destination": "/none/postgresql.conf", "content": "work_mem = 4MB\n"}
FIT = {"streams": True, "delayed": False, "synchronous": False, "can_be_copied": True}
ADOPTIONS = (
    *(Row("adoption/judge_standby", wanted, GIVEN, says(**FIT | found), hosts=("p1",)) for wanted, found in (
        ("+", {}), ("not touched. The standby on p1 does not stream", {"streams": False}),
        ("not touched. The standby on p1 is a delayed standby", {"delayed": True}),
        ("not touched. Commits on p1 would wait", {"synchronous": True}),
        ("not touched. Before its standby", {"can_be_copied": False}))),
    Row("adoption/take_over", "The restart resets jit (set on the server, but missing from",
        dict(GIVEN, adoption_manifest=[NEW_FILE]), says(set=["work_mem", "jit"]), hosts=("p1",)),
    Row("adoption/take_over", "run again with -e pgmahout_adopt_restart=true.",
        dict(GIVEN, adoption_manifest=[NEW_FILE]), says(set=["work_mem"]), hosts=("p1",)),
    Row("adoption/machines", "+", GIVEN, says(locales=["C.UTF-8"]), hosts=("p1", "p2")),
    Row("adoption/machines", "p1 lacks timescaledb, which p1 loads.", GIVEN,
        says(libraries=["timescaledb"]), hosts=("p1",)),
    Row("adoption/machines", "+", GIVEN,
        says() | {"__adoption_functions": {"results": [{"stdout_lines": ["$libdir/long-gone"]}]}}, hosts=("p1", "p2")),
    Row("adoption/machines", "so after a failover indexes would miss rows", GIVEN, says(), hosts=("p1", "p2"),
        programs={"getconf": 'mkdir "$here/asked" 2>/dev/null && echo glibc 2.31 || echo glibc 2.36'}),
    Row("adoption/machines", "lacks a locale that databases use, and cannot make it: the system knows no",
        GIVEN, says(locales=["xx_XX.UTF-8"]), hosts=("p1", "p2")),
)


def server(here: Path, content: str, systemctl: str = SYSTEMCTL) -> dict:
    """A server with two files and its own postgresql.auto.conf, and what it is to get."""
    user = pwd.getpwnam("postgres")
    here.chmod(0o755)
    there = {"etc/postgresql.conf": "old", "etc/pg_hba.conf": "old", "data/postgresql.auto.conf": "set"}
    for name, text in there.items():
        path = here / name
        path.parent.mkdir(exist_ok=True)
        path.write_text(text, "utf-8")
        path.chmod(0o640)
        for each in (path, path.parent):
            os.chown(each, user.pw_uid, user.pw_gid)
    (here / "bin").mkdir()
    (here / "bin/systemctl").write_text(systemctl.format(here=here), "utf-8")
    (here / "bin/systemctl").chmod(0o755)
    (here / "keep").mkdir(mode=0o700)
    file = {"destination": str(here / "etc/postgresql.conf"), "mode": "0644", "content": content}
    return {"service": "db.service", "configuration": str(here / "etc"), "data_directory": str(here / "data"),
            "files": [file], "keep": str(here / "keep"), "checkpoint": ["true"], "user": "postgres", "patience": 1,
            "question": ["grep", "-qE", "old|new", str(here / "etc/postgresql.conf")]}


def files(here: Path) -> str:
    return " ".join((here / name).read_text("utf-8") for name in (
        "etc/postgresql.conf", "etc/pg_hba.conf", "data/postgresql.auto.conf"))


def gets_its_new_files(here: Path) -> str:
    said = new_files.Server(server(here, "new")).take_over()
    kept = (here / "keep/old/postgresql.conf").read_text("utf-8")
    begun = (here / "keep/begun").exists()
    right = (files(here), said["problem"], kept, begun) == ("new old set", "", "old", False)
    return "" if right else f"{files(here)}, {said}, {kept}, {begun}"


def gets_its_old_files_back(content: str) -> Callable[[Path], str]:
    def try_it(here: Path) -> str:
        said = new_files.Server(server(here, content)).take_over()
        restarts = (here / "restarts").read_text("utf-8").split()
        right = files(here) == "old old set" and said["problem"] and restarts == ["restart", "restart"]
        return "" if right else f"{files(here)}, {said}, {restarts}"
    return try_it


def goes_on_after_a_cut_run(here: Path) -> str:
    """The old files are those of before the first try."""
    wanted = server(here, "new")
    one = new_files.Server(wanted)
    one.keep_old_files()
    one.bring_new_files()
    one.take_over()
    kept = (here / "keep/old/postgresql.conf").read_text("utf-8")
    return "" if kept == "old" and files(here) == "new old set" else f"{kept}, {files(here)}"


def follows_no_link(here: Path) -> str:
    """PostgreSQL's user must not be able to redirect root to other files."""
    wanted = server(here, "new")
    (here / "secret").write_text("root's", "utf-8")
    (here / "secret").chmod(0o600)
    (here / "etc/postgresql.conf").unlink()
    (here / "etc/postgresql.conf").symlink_to(here / "secret")
    try:
        new_files.Server(wanted).take_over()
    except PermissionError:
        pass
    return "" if (here / "secret").read_text("utf-8") == "root's" else "it wrote through the link"


def goes_on_when_its_caller_is_killed(here: Path) -> str:
    wanted = server(here, "new", SLOW)
    words = (f"import sys; sys.path.insert(0, {str(Path(new_files.__file__).parent)!r}); "
             f"import pgmahout_new_files as it; it.on_its_own({wanted!r}, {str(here / 'keep/answer')!r})")
    caller = subprocess.Popen([sys.executable, "-Bc", words], start_new_session=True)
    until = time.monotonic() + 30
    while not (here / "restarts").exists() and time.monotonic() < until:
        time.sleep(0.02)
    os.kill(caller.pid, signal.SIGKILL)
    caller.wait()
    while not (here / "keep/answer").exists() and time.monotonic() < until:
        time.sleep(0.02)
    done = (here / "keep/answer").exists() and not (here / "keep/begun").exists()
    return "" if done and files(here) == "new old set" else f"it left {files(here)}"


def believes_no_old_answer(here: Path) -> str:
    wanted = server(here, "new", "#!/bin/sh\nkill -9 $PPID\n")
    (here / "keep/answer").write_text('{"seconds": 1, "problem": ""}', "utf-8")
    new_files.on_its_own(wanted, str(here / "keep/answer"))
    return "it took the answer of an earlier run" if (here / "keep/answer").exists() else ""


CASES = {"a server in use gets its new files": gets_its_new_files,
         "one that does not start gets its old files back": gets_its_old_files_back("never starts"),
         "one that does not answer gets its old files back": gets_its_old_files_back("silent"),
         "a cut run goes on": goes_on_after_a_cut_run,
         "no link is followed": follows_no_link,
         "the restart outlives its caller": goes_on_when_its_caller_is_killed,
         "a killed restart has no answer": believes_no_old_answer}


@pytest.mark.parametrize("name", CASES)
def test_restart(here, monkeypatch, name):
    monkeypatch.setenv("PATH", f"{here}/bin:{os.environ['PATH']}")
    assert not CASES[name](here)
