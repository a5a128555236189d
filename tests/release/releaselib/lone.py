"""A machine whose agent is asked what another release asks, beside the records that that release has left."""
import json
import shutil
import subprocess
import time
from pathlib import Path
from typing import Any

from .cluster import Cluster, lan
from .commands import said
from .facts import Facts
from .shapes import complaints

Answer = dict[str, Any]
NOT_UNDERSTOOD = ("invalid", "internal", "silent")
TOLD = {"status": ("fence", "pause", "last_change"), "history": ("journal", "not_understood")}


class Lone:
    """The first of three nodes, whose server runs; the others are silent."""

    def __init__(self, build: Path, folder: Path, description: Path) -> None:
        self.cluster = Cluster(build, folder, machines=1)
        self.machine = self.cluster.nodes[0]
        self.version = said(build / "tools/pgmahout", "--version").strip()
        self.describe(description)
        self.cluster.start()

    def describe(self, description: Path) -> None:
        """This machine may have another PostgreSQL than the one that it was recorded with."""
        cluster = json.loads(description.read_text(encoding="utf-8"))
        cluster["postgresql"]["version"] = str(lan.MAJOR)
        self.machine.write("/etc/pgmahout/cluster.json", json.dumps(cluster))

    def ask(self, request: dict[str, Any], seconds: int = 2) -> Answer:
        """The last line of the answer: {"result": ...} or {"error": ...}."""
        done = subprocess.run(self.machine.argv(lan.AGENT, user="postgres"), cwd="/", text=True, check=False,
                              input=json.dumps({"version": 1, **request, "deadline": seconds}), capture_output=True,
                              timeout=120)
        lines = done.stdout.splitlines()
        answer: Answer = json.loads(lines[-1]) if lines else {"error": {"kind": "silent", "what": done.stderr}}
        return answer

    def leaves(self, records: Path) -> None:
        """Keeps what a node notes that is fenced and paused by request."""
        for request in ({"operation": "pause", "reason": "new switch"},
                        {"operation": "fence", "mode": "immediate", "reason": "replaced", "for": "failover"}):
            answer = self.ask(request, 30)
            if "result" not in answer:
                raise RuntimeError(f"{request} was answered with {answer}")
        shutil.copytree(self.machine.path("/var/lib/pgmahout"), records, dirs_exist_ok=True)
        self.machine.run("sh", "-c", "rm -rf /var/lib/pgmahout/*")
        self.machine.start_server()

    def reads(self, records: Path) -> Answer:
        """What it makes of the records of a node of another release."""
        place = Path(self.machine.path("/var/lib/pgmahout"))
        shutil.rmtree(place)
        shutil.copytree(records, place)
        self.machine.run("chown", "-R", "postgres", "/var/lib/pgmahout")
        told: Answer = {}
        for operation, names in TOLD.items():
            answer = self.ask({"operation": operation, "version": self.version}, 10)
            told |= {name: answer.get("result", answer).get(name) for name in names}
        return told

    def complaint(self, request: dict[str, Any], before: str, shape: Facts) -> str:
        """What is wrong with the answer to a request of another release, which its own agent answered with a result
        or with that kind of error. A busy machine may need longer."""
        wrong = ""
        for seconds in (2, 10):
            answer = self.ask(request, seconds)
            kind = kind_of(answer)
            if kind == "result":
                if not (wrong := "; ".join(complaints(request["operation"], shape, answer["result"]))):
                    return ""
            elif kind != before and (before == "result" or kind in NOT_UNDERSTOOD):
                wrong = f"it was answered with {before}, and is with {kind}: {answer['error']['what']:.300}"
            else:
                return ""
        return wrong

    def guards(self) -> dict[str, bool]:
        """Whether the services that systemd starts go on, as they are called by the units of another release."""
        begun = {verb: self.cluster.begin(self.machine, "/usr/libexec/pgmahout/guard", verb) for verb in ("watch", "heal")}
        time.sleep(1)
        going = {verb: guard.poll() is None for verb, guard in begun.items()}
        for guard in begun.values():
            guard.terminate()
        return going


def kind_of(answer: Answer) -> str:
    """"result", or the kind of the error."""
    return "result" if "result" in answer else str(answer["error"]["kind"])


def name_of(request: dict[str, Any]) -> str:
    """The operation with its fields."""
    return " ".join([request["operation"], *sorted(request.keys() - {"operation", "version", "deadline"})])
