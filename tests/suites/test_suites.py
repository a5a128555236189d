"""The rings have every test and all that the manual describes, and only real runs on one commit release it."""
import json
import re
import subprocess
from pathlib import Path

import pytest

import table
from main import ROOT, main
from release_run import FILE, PASSED, RED, UNFINISHED
from running import causes_in, counted

SUITES = table.load(ROOT)
NEED_NO_SERVER = ("checks", "completion", "exit-codes", "settings")
SMALL = """
[commit.build]
about = ""
run = "mkdir -p build; test ! -e build/broken"
minutes = 1
[release.short]
about = ""
run = "echo short >>build/played; sh short"
minutes = 2
needs = ["build"]
[release.long]
about = ""
run = "echo long >>build/played"
minutes = 20
needs = ["build"]
"""


def git(root, *words):
    return subprocess.run(["git", "-C", root, "-c", "user.name=x", "-c", "user.email=x@localhost", *words], check=True,
                          stdout=subprocess.PIPE, text=True).stdout.splitlines()


def test_every_test_file_is_run():
    commands = [*(suite.run for suite in SUITES.values()), *re.findall(r"`(.*?)`", (ROOT / "CONTRIBUTING.md").read_text("utf-8"))]
    words = {word for command in commands if "pytest" in command for word in command.split()}
    files = git(ROOT, "ls-files", "tests/*/test_*")
    assert files and not [file for file in files if not {file, str(Path(file).parent)} & words], "no ring, and no search"


def test_all_that_the_manual_describes_runs_on_real_servers(pgmahout):
    """The runner fails a suite that has not shown what it claims."""
    def help_of(*words):
        return subprocess.run([pgmahout, *words, "--help"], stdout=subprocess.PIPE, text=True, check=True).stdout

    commands = set(re.findall(r"^  ([a-z-]+) ", help_of().partition("Subcommands:")[2], re.M)) - set(NEED_NO_SERVER)
    verbs = {name: re.search(r"^  (?:what|phase) TEXT:\{(.*)\}", help_of(name), re.M) for name in commands}
    described = {f"pgmahout {name} {verb}".removesuffix(" make").strip()
                 for name in commands for verb in (verbs[name][1].split(",") if verbs[name] else [""])}
    described |= set(re.findall(r"`(\w+\.yml)`", (ROOT / "playbooks/README.md").read_text("utf-8")))
    kinds = (ROOT / "docs/platforms.md").read_text("utf-8").partition("## Kinds of cluster")[2].partition("\n## ")[0]
    described |= {"vagrant up", *re.findall(r"^\| \[(.*?)\]", kinds, re.M)}
    assert described == {name for suite in SUITES.values() for name in suite.shows}


def test_suites_follow_what_they_need():
    assert table.with_needs(SUITES, SUITES.values()) == list(SUITES.values())


@pytest.mark.parametrize("log, code, passed, failed", (
    ("", 0, 1, 0), ("", 1, 0, 1), ("3 passed, 0 failed", 1, 3, 1), ("0 passed, 0 failed", 0, 0, 1),
    ("== 4 skipped in 0.1s ==", 0, 0, 1),
    ("== 2 passed in 1.0s ==\n== 1 failed, 5 passed, 2 errors in 61.2s (0:01:01) ==", 1, 7, 3),
    ("[doctest] test cases: 12 | 11 passed | 1 failed | 2 skipped\n[doctest] assertions: 50 | 49 passed", 1, 11, 1)))
def test_count(log, code, passed, failed):
    count = counted(log, code)
    assert (count["passed"], count["failed"]) == (passed, failed)


def test_causes_are_the_whole_error_and_no_retries():
    error = ["E   Failed: status does not say that all is well: Cluster", "E     warning  the backups lack WAL"]
    noise = ["FAILED - RETRYING: [postgres1]: Wait (60 retries left)."] * 20 + ["      5 x ERROR: unable to read message kind"]
    log = [*noise, *error, "said  postgres1: no way", "done  next (9 s)", *error, "== 1 passed, 1 failed in 9s =="]
    assert causes_in("\n".join(log)) == [*error, "said  postgres1: no way"]


def commit(root, **files):
    for name, text in files.items():
        (root / name).write_text(text)
    git(root, "add", "--all")
    git(root, "commit", "-qm", "x")


@pytest.fixture
def root(tmp_path):
    (tmp_path / "tests/suites").mkdir(parents=True)
    git(tmp_path, "init", "-q")
    commit(tmp_path, short="true", **{".gitignore": "build", "tests/support.sh": "", "tests/suites/suites.toml": SMALL})
    return tmp_path


def played(root):
    file = root / "build/played"
    return file.read_text().split() if file.exists() else []


def test_failed_build_ends_the_run(root):
    (root / "build").mkdir()
    (root / "build/broken").touch()
    assert main(root, ["--only", "short"]) == 1 and main(root, ["--release"]) == RED and not played(root)


def test_early_suite_runs_beside_the_others_after_what_it_needs(root):
    early = """
[release.early]
about = ""
run = "test -e build/built && touch build/early"
minutes = 1
needs = ["build"]
early = true
"""
    suites = SMALL.replace("test ! -e build/broken", "sleep 0.3; touch build/built") + early
    commit(root, short="timeout 10 sh -c 'until test -e build/early; do sleep 0.1; done'", **{"tests/suites/suites.toml": suites})
    assert main(root, ["--only", "short", "early"]) == 0


def test_suite_without_its_program_is_skipped(root, capsys):
    commit(root, short="false", **{"tests/suites/suites.toml": SMALL.replace("[release.short]", '[release.short]\nprogram = "no-such"')})
    assert main(root, ["--only", "short"]) == 0
    assert capsys.readouterr().out.endswith("1 passed, 0 failed, 1 skipped\n")
    assert main(root, ["--release"]) == UNFINISHED


@pytest.mark.parametrize("said, code", (("pgmahout site switchover", 0), ("pgmahout sites", 1)))
def test_suite_fails_unless_it_has_shown_what_it_claims(root, said, code):
    claim = SMALL.replace("[release.short]", '[release.short]\nshows = ["pgmahout site"]')
    commit(root, short=f"echo shown: {said}", **{"tests/suites/suites.toml": claim})
    assert main(root, ["--only", "short"]) == code


@pytest.mark.parametrize("system, version, code, said", (
    ("debian", "12", 0, ""), ("debian", "13", 0, ""), ("ubuntu", "24.04", 0, "untested"), ("ubuntu", "26.10", 0, "untested"),
    ("debian", "11", 2, "needs Debian 12 or 13"), ("ubuntu", "22.04", 2, "24.04 or newer"), ("rocky", "9.5", 2, "needs Debian")))
def test_which_systems_are_accepted(tmp_path, system, version, code, said):
    (tmp_path / "os-release").write_text(f'ID={system}\nVERSION_ID="{version}"\n')
    done = subprocess.run(["bash", "-c", 'root=$PWD; . tests/support.sh; require_system "$1"', "test", tmp_path / "os-release"],
                          cwd=ROOT, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    assert done.returncode == code
    assert said in done.stdout if said else not done.stdout


@pytest.mark.parametrize("gcc, cmake, code", (("16.2.0", "4.4.0", 0), ("17", "4.10.1", 0), ("12", "4.4.0", 2), ("16", "3.31.6", 2)))
def test_which_compilers_are_accepted_without_micromamba(tmp_path, gcc, cmake, code):
    for name, words in (("g++", gcc), ("cmake", f"cmake version {cmake}")):
        (tmp_path / name).write_text(f"#!/bin/sh\necho {words}\n")
        (tmp_path / name).chmod(0o755)
    for name in ("grep", "dpkg", "basename"):
        (tmp_path / name).symlink_to(f"/usr/bin/{name}")
    done = subprocess.run(["/bin/bash", "-c", 'root=$PATH; . tests/support.sh; use_toolchain release', "test"], cwd=ROOT,
                          env={"PATH": tmp_path}, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    assert done.returncode == code
    assert "needs g++ 16 and CMake 4.4" in done.stdout if code else not done.stdout


def test_release_goes_on_where_it_ended(root):
    assert main(root, ["--release", "--minutes", "5"]) == UNFINISHED
    assert main(root, ["--release"]) == PASSED == main(root, ["--release"])
    assert played(root) == ["short", "long"] and not git(root, "status", "--porcelain")


def test_release_repeats_only_what_has_failed(root):
    commit(root, short="test -e build/mended")
    assert main(root, ["--release"]) == RED
    (root / "build/mended").touch()
    assert main(root, ["--release"]) == PASSED and played(root) == ["short", "long", "short"]


def test_release_judges_one_commit(root):
    assert main(root, ["--release"]) == PASSED
    commit(root, short="echo >>short")
    assert main(root, ["--release"]) == RED and played(root) == ["short", "long", "short"]
    assert set(*json.loads((root / FILE).read_text()).values()) == {"build"}
    with pytest.raises(SystemExit):
        main(root, ["--release"])
