"""The cluster that grows old."""

import shutil
import time
from pathlib import Path
from tempfile import TemporaryDirectory

import accounts
import application
from backuplib.places import Place
from failoverlib import release, watch
from failoverlib.cluster import HANGS, run, wait_for
from failoverlib.initial import InitialCluster
from failoverlib.lab import play_site
from steps import played


class AgedCluster(InitialCluster):
    """Its owner edits its inventory over the years."""

    def is_described_by(self, released):
        shutil.rmtree(self.inventory)
        self.init(released, "--vip", self.vip)

    def append(self, file, text):
        with (self.inventory / file).open("a", encoding="utf-8") as opened:
            opened.write(text)

    def replace(self, file, old, new):
        text = (self.inventory / file).read_text(encoding="utf-8")
        assert old in text
        (self.inventory / file).write_text(text.replace(old, new), encoding="utf-8")


def released(source, cluster, *words):
    """That release's command."""
    done = run(*cluster.argv("run", "--", "env", "-C", source, release.command(source), *words, "-i", cluster.inventory), seconds=1200)
    print(f"$ {source.name} {' '.join(words)}\n{done.stdout}", flush=True)
    return done


def is_put_to_use(source, cluster):
    """That release sets it up, and makes a backup of its data."""
    Place(cluster).make()
    release.deploy(source, cluster)
    watch.make_tables(cluster)
    application.install(cluster)
    # The timer may be making the first one.
    assert wait_for(lambda: released(source, cluster, "backup", "--full").returncode == 0, HANGS, 3)
    with TemporaryDirectory() as directory:
        played(cluster, lambda trial: trial.fault("clients write", lambda: time.sleep(5)), Path(directory))
    accounts.write_down(cluster)


def becomes_todays(cluster, directory):
    def upgraded(trial):
        trial.fault("today's site.yml", lambda: play_site(cluster))
    played(cluster, upgraded, directory)
