"""Module pgmahout_place where other users may write: it runs as root in directories of user nobody."""
import base64
import json
import os
import pwd
import re
import shutil
import subprocess
import tempfile
from collections.abc import Callable
from pathlib import Path

import pytest

MODULE = Path(__file__).resolve().parents[2] / "roles/rendered_files/library/pgmahout_place.py"
NOBODY = pwd.getpwnam("nobody").pw_uid


def place(path: Path, content: str | None = None, owner: str = "nobody", **words: str) -> dict:
    """What the module says; by the Python that Ansible is installed for."""
    ansible = Path(shutil.which("ansible-playbook") or "").read_text("utf-8").splitlines()[0].lstrip("#! ")
    given = dict({"path": str(path), "owner": owner, "mode": "0700"}, **words)
    if content is not None:
        given["content"] = base64.b64encode(content.encode()).decode()
    done = subprocess.run([ansible, "-B", MODULE, json.dumps({"ANSIBLE_MODULE_ARGS": given})], check=False,
                          stdout=subprocess.PIPE, text=True)
    return json.loads(done.stdout)


def is_as_it_was(secret: Path) -> bool:
    """Whether root's file or directory is still only root's."""
    return secret.stat().st_uid == 0 and secret.stat().st_mode & 0o777 == 0o700


def directory_behind_link(here: Path) -> str:
    """The directory that is given away was replaced by a link."""
    (here / "his/archive").symlink_to(here / "roots")
    said = place(here / "his/archive")
    return "" if "symbolic link" in said["msg"] and is_as_it_was(here / "roots") else str(said)


def file_below_link(here: Path) -> str:
    """The directory of a file was."""
    (here / "his/.ssh").symlink_to(here / "roots")
    said = place(here / "his/.ssh/known_hosts", "x")
    return "" if "symbolic link" in said["msg"] and not os.listdir(here / "roots") else str(said)


def file_is_link(here: Path) -> str:
    """The file itself was: it is replaced."""
    (here / "roots/key").write_text("root's", "utf-8")
    (here / "roots/key").chmod(0o700)
    (here / "his/.pgpass").symlink_to(here / "roots/key")
    said = place(here / "his/.pgpass", "x")
    now = (here / "his/.pgpass").lstat()
    good = (here / "roots/key").read_text("utf-8") == "root's" and is_as_it_was(here / "roots/key")
    return "" if good and now.st_uid == NOBODY and (here / "his/.pgpass").read_text() == "x" else str(said)


def roots_link(here: Path) -> str:
    """Root may put a data directory on another disk by a link, where only root could have made it."""
    (here / "disk").mkdir()
    (here / "roots/data").symlink_to(here / "disk")
    said = place(here / "roots/data/15/archive")
    made = here / "disk/15/archive"
    return "" if made.is_dir() and made.stat().st_uid == NOBODY and made.parent.stat().st_uid == 0 else str(said)


def nothing_twice(here: Path) -> str:
    """The second time nothing changes, and --check changes nothing at all."""
    said = [place(here / "his/a/file", "x", _ansible_check_mode=True)["changed"], (here / "his/a").exists(),
            place(here / "his/a/file", "x")["changed"], place(here / "his/a/file", "x")["changed"],
            place(here / "his/a", mode="0755")["changed"]]
    return "" if said == [True, False, True, False, False] else str(said)


def refused_content(here: Path) -> str:
    """A file that fails validation is not installed."""
    said = place(here / "his/script", "if", validate="sh -n %s")
    return "" if "rejects it" in said["msg"] and not os.listdir(here / "his") else str(said)


# Modules that resolve a path twice, and the directories that PostgreSQL's user may write.
TRUSTING = re.compile(r"^ *(ansible\.builtin\.(file|copy|template|lineinfile|blockinfile|replace|get_url|unarchive)"
                      r"|ansible\.posix\.authorized_key|community\.crypto\.\w+):$", re.M)
HIS = re.compile(r"^ *(path|dest): .*(_home|_data|data_directory|archive_directory|postgresql_conf|pgpool_log|hba_file"
                 r"|item\.path)\b", re.M)


def tasks_as_root() -> str:
    """Tasks of the roles that would act there as root. A whole block may be its user's, too."""
    found = []
    for file in sorted((MODULE.parents[2]).glob("*/tasks/*.yml")):
        if file.parents[1].name == "backup_host":  # no node, and the home there is root's
            continue
        whole = ""
        for task in re.split(r"\n(?= *- name: )", file.read_text("utf-8")):
            if re.search(r"^ *block:$", task, re.M) or task.startswith("- "):
                whole = task
            if TRUSTING.search(task) and HIS.search(task) and "become_user:" not in task + whole:
                found.append(f"{file.parents[1].name}/{file.name}: {task.strip().splitlines()[0]}")
    return "; ".join(found)


CASES: dict[str, Callable[[Path], str]] = {
    "root gives away no directory behind a link": directory_behind_link,
    "root writes into no directory behind a link": file_below_link,
    "root replaces a link by the file": file_is_link,
    "root follows root's own links": roots_link,
    "a place is made once": nothing_twice,
    "a file is judged first": refused_content}


def test_no_task_of_a_role_trusts_a_directory_of_postgresql():
    assert not tasks_as_root()


@pytest.mark.parametrize("name", CASES)
def test_place(name):
    with tempfile.TemporaryDirectory(dir="/run") as directory:  # where only root may write
        here = Path(directory)
        here.chmod(0o755)
        (here / "his").mkdir()
        os.chown(here / "his", NOBODY, -1)
        (here / "roots").mkdir(0o700)
        assert not CASES[name](here)
