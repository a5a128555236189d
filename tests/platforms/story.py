"""What a first user does, from bare hosts to a cluster that has proven itself."""
import json
import re
import time

from failoverlib import scenarios, trial, watch
from failoverlib.cluster import HANGS, LEDGER_PASSWORD, run, wait_for
from failoverlib.initial import open_all_ports
from lablib import disk
from lablib.images import PASSWORD
from lablib.lab import Lab

SETTINGS = {"pgmahout_users": [{"name": "ledger", "password": LEDGER_PASSWORD}],
            "pgmahout_databases": [{"name": "ledger", "owner": "ledger"}],
            "pgmahout_backup_target": "/srv/shared/backups"}
# A new Ansible warns of two imports in community.postgresql and ansible.posix, and says how to silence that.
WARNING = re.compile(r"^\[(?:DEPRECATION )?WARNING\](?!.*(?:module_utils\.(?:six|_text)|can be disabled)).*", re.M)
FAILED = 5


class Story:
    def __init__(self, cluster, controller):
        self.cluster, self.controller = cluster, controller
        cluster.ledger_options = ("--encrypted",)  # init requires it

    def type(self, *words, code=0):
        """On the controller, in the lab's network."""
        begun = time.monotonic()
        done = run(*self.cluster.argv("run", "--", *self.controller.argv(*words)), seconds=1800)
        print("$", *words, f"  # {time.monotonic() - begun:.0f} s\n{done.stdout}", flush=True)
        assert done.returncode == code, done.stdout[-3000:]
        return done.stdout

    def has_ansible(self, version):
        assert f"[core {version}." in self.type("ansible", "--version")

    def init(self, *options):
        """Returns the cautions. The hosts know no key of the controller yet."""
        nodes = ",".join(f"{node.name}={node.address}" for node in self.cluster.nodes)
        said = self.type("pgmahout", "init", "mine", "--nodes", nodes, "--vip", self.cluster.vip, "--stack",
                         self.cluster.stack, "--json", *options)
        open_all_ports(self.controller.file("mine"))  # the ledger also writes through Pgpool-II
        self.configure()
        backups = disk.shared(Lab(self.cluster.name)) / "backups"
        backups.mkdir()
        backups.chmod(0o1777)
        return json.loads(said[said.index("{"):])["warnings"]

    def configure(self, **more):
        self.controller.file("mine/group_vars/postgres/zz.yml").write_text(json.dumps(SETTINGS | more), "utf-8")

    def bootstrap(self, code=0):
        """Returns what it said, with Ansible's log."""
        self.controller.file("password").touch(mode=0o600)
        self.controller.file("password").write_text(PASSWORD + "\n", "utf-8")
        said = self.type("pgmahout", "bootstrap", "-i", "mine", "--yes", "--accept-new-host-keys", "--password-file",
                         "password", code=code)
        log = max(self.controller.file(".local/state/pgmahout").glob("*/*.log"), key=lambda path: path.stat().st_mtime)
        return " ".join((said + log.read_text("utf-8")).split()) if code else said + log.read_text("utf-8")

    def play(self, *options, playbook="site"):
        """By its name in the collection, and so without our ansible.cfg."""
        return self.type("env", "ANSIBLE_VAULT_PASSWORD_FILE=/root/mine/.vault-password", "ansible-playbook", "-i", "mine",
                         f"pgmahout.cluster.{playbook}", *options)

    def builds_the_cluster(self):
        said = self.bootstrap()
        assert not set(WARNING.findall(said))
        watch.make_tables(self.cluster)
        return said

    def verifies(self):
        self.type("pgmahout", "verify", "-i", "mine", "--settle", "120", "--deadline", "150")

    def fails_over(self):
        """Under the ledger: nothing acknowledged is lost, there are never two writers, and the cluster heals."""
        trial.settle(self.cluster, "")
        before = self.cluster.primary()
        outcome = trial.play(self.cluster, "power_loss", lambda each: scenarios.power_loss(each, each.primary),
                             self.controller.root.parent / f"ledger-{time.time():.0f}")
        print(trial.told(outcome.figures))
        assert not outcome.wrong
        assert self.cluster.primary() != before

    def backs_up(self):
        self._in_its_turn("another backup is running", "backup")
        self._in_its_turn("another restore beside the data is running", "backup", "prove")

    def _in_its_turn(self, busy, *words):
        """The cluster's own first backup or test restore may still run."""
        command = self.cluster.argv("run", "--", *self.controller.argv("pgmahout", *words, "-i", "mine"))
        tries = []

        def had_its_turn():
            tries.append(run(*command, seconds=1800))
            return busy not in tries[-1].stdout
        wait_for(had_its_turn, HANGS, 5)
        assert tries[-1].returncode == 0, tries[-1].stdout

    def changes_nothing_more(self):
        said = self.play()
        assert set(re.findall(r"changed=(\d+)", said)) == {"0"}
        assert not set(WARNING.findall(said))
        assert "$REDACTED$" not in said  # no name was taken for a secret

    def proves_itself(self):
        self.fails_over()
        self.backs_up()
        self.verifies()
        self.changes_nothing_more()
