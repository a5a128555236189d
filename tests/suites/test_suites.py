"""The table is complete, and only a real run on a commit makes a suite current."""
import json
import subprocess
from pathlib import Path

import pytest

import table
from main import ROOT, main
from record import CURRENT, FAILED, FOLDER, NEVER_RUN, PRODUCT_CHANGED, TESTS_CHANGED, Records
from running import causes_in, counted
from verdict import PASSED, RED, UNFINISHED

SUITES = table.load(ROOT)
SMALL = """
[reads]
product = ["product"]
[suite.build]
about = ""
run = "test ! -e build/broken"
minutes = 1
rings = ["commit"]
[suite.short]
about = ""
run = "sh short"
minutes = 2
needs = ["build"]
rings = ["lab"]
own = ["short"]
reads = ["product"]
[suite.long]
about = ""
run = "echo {part} >>build/parts"
minutes = 20
parts = 2
reads = ["product"]
"""


def git(root, *words):
    return subprocess.run(["git", "-C", root, "-c", "user.name=x", "-c", "user.email=x@localhost", *words], check=True,
                          stdout=subprocess.PIPE, text=True).stdout.splitlines()


def test_every_file_is_an_input():
    inputs = {path for suite in SUITES.values() for path in (*suite.own, *suite.reads)}
    assert not set(git(ROOT, "ls-files")) - set(git(ROOT, "ls-files", "--", FOLDER, *inputs))
    assert not [path for path in inputs if not git(ROOT, "ls-files", "--", path)]


def test_every_test_file_is_run():
    words = {word for suite in SUITES.values() for word in suite.run.split()}
    files = git(ROOT, "ls-files", "tests/*/test_*")
    assert files and not [file for file in files if not {file, str(Path(file).parent)} & words]


def test_suites_are_short_and_follow_what_they_need():
    assert not [suite.name for suite in SUITES.values() if suite.minutes > 25]
    assert table.with_needs(SUITES, SUITES.values()) == list(SUITES.values())


def test_every_record_has_its_suite():
    assert {file.stem for file in (ROOT / FOLDER).glob("*.json")} <= {
        suite.name for suite in SUITES.values() if "commit" not in suite.rings}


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
    commit(tmp_path, product="1", short="true", **{".gitignore": "build", "tests/support.sh": "", "tests/suites/suites.toml": SMALL})
    return tmp_path


def state(root, name="short"):
    return Records(root).state(table.load(root)[name])


def test_record_follows_the_inputs(root, capsys):
    assert state(root) == NEVER_RUN
    assert main(root, ["--lab"]) == 0
    assert "2 of 3 suites of the rotation are stale (never run: 2)" in capsys.readouterr().out
    commit(root, other="")
    assert state(root) == CURRENT
    assert main(root, ["--lab"]) == 0 and not git(root, "status", "--porcelain")
    commit(root, product="2")
    assert state(root) == PRODUCT_CHANGED
    commit(root, short="false")
    assert state(root) == TESTS_CHANGED
    assert main(root, ["--lab"]) == 1 and state(root) == FAILED


def test_changed_files_get_no_record(root, capsys):
    commit(root, short="echo 2 >product")
    assert main(root, ["--lab"]) == 0 and state(root) == NEVER_RUN
    assert "had changed:\n M product" in capsys.readouterr().out
    assert main(root, ["--only", "long"]) == 0 and state(root, "long-1") == NEVER_RUN
    assert (root / "build/parts").read_text().split() == ["1/2", "2/2"]
    with pytest.raises(SystemExit):
        main(root, ["--stale"])


def test_failed_build_ends_the_run(root):
    (root / "build").mkdir()
    (root / "build/broken").touch()
    assert main(root, ["--all"]) == 1 and state(root) == NEVER_RUN


def test_early_suite_runs_beside_the_others_after_what_it_needs(root):
    early = """
[suite.early]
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
    commit(root, short="false", **{"tests/suites/suites.toml": SMALL.replace("[suite.short]", '[suite.short]\nprogram = "no-such"')})
    assert main(root, ["--lab"]) == 0 and state(root) == NEVER_RUN
    assert capsys.readouterr().out.endswith("1 passed, 0 failed, 1 skipped\n")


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


def test_stale_runs_what_fits(root):
    assert main(root, ["--stale", "--minutes", "10"]) == 0
    assert [state(root, name) for name in ("short", "long-1")] == [CURRENT, NEVER_RUN]


def test_failed_comes_first_and_then_the_oldest(root):
    main(root, ["--all"])
    for name, change in (("long-2", {"date": "2001"}), ("long-1", {"passed": False})):
        file = root / FOLDER / f"{name}.json"
        file.write_text(json.dumps(json.loads(file.read_text()) | change))
    commit(root, product="2")
    assert [suite.name for suite in Records(root).overdue(table.load(root))] == ["long-1", "long-2", "short"]


@pytest.fixture
def releasing(root):
    """Returns the parts that have been played since the last call."""
    story = """
[suite.story]
about = ""
run = "echo {part} >>build/played; test ! -e build/{part}-fails"
minutes = 20
parts = ["birth", "death"]
needs = ["build"]
rings = ["release"]
"""
    commit(root, **{"tests/suites/suites.toml": SMALL + story})
    (root / "build").mkdir()

    def played():
        (root / "build/played").touch()
        parts = (root / "build/played").read_text().split()
        (root / "build/played").unlink()
        return parts
    return played


def test_release_goes_on_where_it_ended(root, releasing):
    assert main(root, ["--release", "--minutes", "10"]) == UNFINISHED and releasing() == []
    (root / "build/death-fails").touch()
    assert main(root, ["--release"]) == RED and releasing() == ["birth", "death"]
    (root / "build/death-fails").unlink()
    assert main(root, ["--release"]) == PASSED and releasing() == ["death"]
    assert main(root, ["--release"]) == PASSED and releasing() == []


def test_release_goes_on_in_another_clone(root, releasing, tmp_path_factory):
    (root / "build/death-fails").touch()
    assert main(root, ["--release"]) == RED
    commit(root)
    other = tmp_path_factory.mktemp("other")
    git(root, "clone", "-q", ".", other)
    (other / "build").mkdir()
    assert main(other, ["--release"]) == PASSED and (other / "build/played").read_text() == "death\n"


def test_plain_run_leaves_the_checkout_as_it_is(root):
    assert main(root, []) == 0 and not git(root, "status", "--porcelain")


def test_release_judges_one_commit(root, releasing):
    assert main(root, ["--release"]) == PASSED and releasing()
    main(root, ["--only", "short"])
    commit(root)
    assert main(root, ["--release"]) == PASSED and releasing() == []
    commit(root, other="")
    assert main(root, ["--release"]) == PASSED and releasing() == ["birth", "death"]
    (root / "product").write_text("not committed")
    with pytest.raises(SystemExit):
        main(root, ["--release"])


def test_rotation_blocks_a_release_only_when_it_is_red(root, releasing, capsys):
    commit(root, short="false")
    assert main(root, ["--release"]) == PASSED
    main(root, ["--only", "short"])
    assert main(root, ["--release"]) == RED
    assert capsys.readouterr().out.endswith("cannot be released: short failed\n")


def test_failed_build_fails_the_release(root, releasing):
    assert main(root, ["--release"]) == PASSED and releasing()
    commit(root, product="2")
    (root / "build/broken").touch()
    assert main(root, ["--release"]) == RED and releasing() == []
