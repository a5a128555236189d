"""Types docs/tutorial.md on bare hosts, as a first user would. The page with today's output is kept in build/test-logs."""
import re
import subprocess

import pytest
from backuplib.places import Place as Share
from failoverlib import transcripts
from failoverlib.cluster import HANGS, ROOT, wait_for
from failoverlib.operations import PGMAHOUT
from failoverlib.shown import note_success
from first_user import A_RUN_SECONDS, AS_ROOT, PASSWORD, Place, dialogue

PAGE = ROOT / "docs/tutorial.md"
ANSWERS = [("Type yes to pin them: ", "yes"), ("on the machines: ", PASSWORD), ("[y/N] ", "y")]
pytestmark = pytest.mark.cluster(AS_ROOT)


def as_seen(said):
    """What stays on a terminal."""
    lines = re.sub(r"\x1b\[[\d;]*[A-Za-z]", "", said).replace("\r\n", "\n").split("\n")
    return "\n".join(line.rpartition("\r")[2] for line in lines)


def shows_part(shown, said):
    """Either standby may be promoted, and any node may lead the watchdogs."""
    def plain(lines):
        return {re.sub(r"postgres\d|\b(leader|member)\b", "ANY", line) for line in transcripts.plain(lines)}
    return plain(shown) - {"..."} <= plain(said)


def test_the_tutorial(cluster, tmp_path):
    place = Place(cluster, tmp_path)
    place.new_home()
    Share(cluster).make()

    def type_in(host, words):
        line = " ".join(words)
        if host:
            assert line.startswith("poweroff")
            cluster.lab("kill", host)
            return ""
        # A package would bring the command and the playbooks.
        argv = place.shell(f"export PATH={PGMAHOUT.parent}:$PATH; cd; " + re.sub("^pgmahout bootstrap", rf"\g<0> --playbook {ROOT}/site.yml", line))
        if line == "pgmahout bootstrap -i mine":
            said, code = dialogue(argv, ANSWERS, A_RUN_SECONDS)
        else:
            done = subprocess.run(argv, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                                  timeout=A_RUN_SECONDS, check=False)
            said, code = done.stdout, done.returncode
        print(f"$ {line}\n{as_seen(said)}", flush=True)
        assert code == 0 or words[1] in transcripts.LOOKS
        if code == 0:
            note_success(words)
        return as_seen(said)

    def play(text):
        return transcripts.replay_text(text, type_in, lambda truth: wait_for(truth, HANGS, 3), shows_part)

    text = PAGE.read_text("utf-8")
    outage, back = text.index("A few seconds later"), text.index("Switch `postgres1` on again")
    parts = [play(text[:outage])]
    assert wait_for(lambda: subprocess.run(place.shell(f"cd; {PGMAHOUT} psql -i mine -c 'SELECT txid_current()'"), capture_output=True,
                                           timeout=HANGS, check=False).returncode == 0, HANGS, 1)
    parts.append(play(text[outage:back]))
    cluster.lab("boot", "postgres1")
    parts.append(play(text[back:]))
    (ROOT / "build/test-logs").mkdir(exist_ok=True)
    (ROOT / "build/test-logs/tutorial.md").write_text("".join(played for _, played in parts), "utf-8")
    assert not [each for wrong, _ in parts for each in wrong]
