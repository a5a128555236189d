"""A whole cluster of one release on this machine: three machines of tests/clone with the files that the release renders,
real PostgreSQL, sshd and guards. pool.sh stands in for Pgpool-II, for which machines that others use are too slow. Each
node's agent notes what it is asked and what it answers.

Everything is in namespaces of our own, and goes with them.
"""
import json
import socketserver
import subprocess
import sys
import threading
import time
from pathlib import Path

sys.path[:0] = [str(Path(__file__).resolve().parents[2] / folder) for folder in ("clone", ".")]

import machines as lan  # noqa: E402

from .conversations import INVENTORY, NODES, Talk  # noqa: E402

TOOLS = ("failover", "follow_primary", "escalation", "de_escalation", "recovery_1st_stage", "pgpool_remote_start",
         "guard", "node", "commit_guard.so")
TALKS = "/tmp/talks"
GUARDED = "/tmp/guarded"  # from then on PostgreSQL's unit asks the gate, as after the playbooks' stage "guard"
HEARD = "/usr/libexec/pgmahout/heard"  # where the agent itself is, under its own name
# Stands before the agent. Names are times, so that conversations are in order.
LISTENER = f"""#!/bin/bash
talk={TALKS}/$(date +%s%N)-$$
mkdir -m 777 -p {TALKS} $talk
echo "${{SUDO_USER:+person}}" >$talk/asker
tee $talk/request | {HEARD}/node "$@" | tee $talk/answer
exit ${{PIPESTATUS[1]}}
"""
# Stands in for systemd.
SYSTEMCTL = f"""#!/bin/sh
runs() {{
  case "$1" in
    postgresql*) pid=$(head -n 1 {lan.DATA}/postmaster.pid 2>/dev/null) && kill -0 "$pid" 2>/dev/null ;;
    *) true ;;
  esac
}}
verb=$1; shift
if [ "$verb" = show ]; then
  for unit; do
    case "$unit" in -*) continue ;; esac
    runs "$unit" && state=active || state=inactive
    printf 'Id=%s.service\\nActiveState=%s\\nUnitFileState=enabled\\nResult=success\\nJob=\\n' "${{unit%.service}}" $state
    printf 'ExecStartPre={{ path=/usr/libexec/pgmahout/guard ; argv[]=/usr/libexec/pgmahout/guard gate ; }}\\n\\n'
  done
  exit 0
fi
[ "$1" = {lan.UNIT} ] || exit 0
control="pg_ctlcluster --skip-systemctl-redirect {lan.MAJOR} main"
case "$verb" in
  start)
    runs "$1" && exit 0
    [ ! -e {GUARDED} ] ||
      runuser -u postgres -- /usr/libexec/pgmahout/guard gate </dev/null >>/tmp/gate.log 2>&1 || exit 1
    $control start </dev/null >/tmp/start.log 2>&1 ;;
  stop) $control stop -m fast >/dev/null 2>&1 ;;
  reload) $control reload ;;
  restart) $control restart </dev/null >/tmp/start.log 2>&1 ;;
esac
status=$?
[ $status -eq 2 ] && exit 0  # it is so already
exit $status
"""
PROGRAMS = ("pool", "pcp_watchdog_info", "pcp_health_check_stats", "pcp_attach_node", "pcp_detach_node",
            "pcp_promote_node")
# As pcp_watchdog_info of Pgpool-II 4.3.5 prints it.
WATCHDOG = """Watchdog Cluster Information
Total Nodes              : 3
Remote Nodes             : 2
Member Remote Nodes      : 2
Alive Remote Nodes       : 2
Nodes required for quorum: 2
Quorum state             : QUORUM EXIST
Local node escalation    : YES
Leader Node Name         : 10.97.0.1:9999 Linux vm
Leader Host Name         : 10.97.0.1

Watchdog Node Information
""" + "\n".join(f"""Node Name         : 10.97.0.{index}:9999 Linux vm
Host Name         : 10.97.0.{index}
Delegate IP       : 10.97.0.99
Pgpool port       : 9999
Watchdog port     : 9000
Node priority     : {129 - index}
Status            : {4 if index == 1 else 7}
Status Name       : {"LEADER" if index == 1 else "STANDBY"}
Membership Status : MEMBER
""" for index in (1, 2, 3))
# Since 0.2.0 the nodes ask the watchdog at its socket.
NODES_LIST = json.dumps({"QuorumStatus": 1, "Escalated": 1, "LeaderHostName": "10.97.0.1", "WatchdogNodes": [
    {"HostName": f"10.97.0.{index}", "StateName": "LEADER" if index == 1 else "STANDBY", "MembershipString": "MEMBER"}
    for index in (1, 2, 3)]}).encode()
ROLES = """SET synchronous_commit = local;
ALTER USER postgres PASSWORD 'super secret';
CREATE USER repl REPLICATION PASSWORD 'repl:secret';
CREATE USER pgpool PASSWORD 'pgpool-secret-1';
GRANT pg_monitor TO pgpool"""


class Watchdog(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        if self.request.recv(4096).startswith(b"3"):
            self.request.sendall(b"7" + len(NODES_LIST).to_bytes(4, "big") + NODES_LIST)


class Cluster:
    """The first node is primary, the others stream from it, and Pgpool-II leads on one of them."""

    def __init__(self, build: Path, folder: Path, machines: int = len(NODES)) -> None:
        self.pgmahout = build / "tools/pgmahout"
        self.folder = folder
        folder.mkdir(exist_ok=True)
        self.inventory = folder / "hosts.yml"
        lan.make_lan()
        self.nodes = [lan.Machine(index, str(folder), [str(build / "tools" / tool) for tool in TOOLS])
                      for index in range(1, machines + 1)]
        self._describe(self._let_in())
        self._write_files()
        self._make_pool()
        for node in self.nodes:
            node.write("/usr/bin/systemctl", SYSTEMCTL, mode=0o755, replace=True)
            node.write("/usr/bin/arping", "#!/bin/sh\n", mode=0o755, replace=True)
            node.run("mkdir", HEARD)
            node.run("mv", lan.AGENT, HEARD)
            node.write(lan.AGENT, LISTENER, mode=0o755)

    def _make_pool(self) -> None:
        shared = self.folder / "pool"
        shared.mkdir()
        (shared / "watchdog").write_text(WATCHDOG, encoding="utf-8")
        (shared / "primary").write_text("0\n", encoding="utf-8")
        lan.call("chown", "-R", "postgres", str(shared))
        program = Path(__file__).with_name("pool.sh").read_text(encoding="utf-8")
        for node in self.nodes:
            Path(node.path("/srv/pool")).mkdir()
            lan.call("mount", "--bind", str(shared), node.path("/srv/pool"))
            for name in PROGRAMS:
                node.write(f"/usr/sbin/{name}", program, mode=0o755, replace=True)
            door = Path(node.path("/run/postgresql/.s.PGPOOLWD_CMD.9000"))
            threading.Thread(target=socketserver.UnixStreamServer(str(door), Watchdog).serve_forever, daemon=True).start()
            door.chmod(0o777)

    def _let_in(self) -> tuple[str, str]:
        """The controller's key, and the nodes' host keys."""
        key, known_hosts = str(self.folder / "key"), self.folder / "known_hosts"
        lan.call("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", key)
        public = Path(key + ".pub").read_text(encoding="utf-8")
        known_hosts.write_text("".join(node.start_sshd(public) for node in self.nodes), encoding="utf-8")
        lan.trust_each_other(self.nodes, str(known_hosts))
        return key, str(known_hosts)

    def _describe(self, access: tuple[str, str]) -> None:
        key, known_hosts = access
        self.inventory.write_text(INVENTORY.replace(
            "ansible_user: nobody", f"ansible_user: root\n    ansible_port: {lan.SSH_PORT}\n"
            f"    ansible_ssh_private_key_file: {key}\n    pgmahout_known_hosts_file: {known_hosts}\n"
            f"    pgmahout_postgresql_version: {lan.MAJOR}\n    pgmahout_postgresql_data_directory: {lan.DATA}\n"
            "    pgmahout_postgresql_archive_directory: /data1/pgsql/15/archive"), encoding="utf-8")

    def _write_files(self) -> None:
        """What the release renders, as its playbooks would copy it."""
        machine = {"os_family": "debian", "os_version": "12", "interface": "eth0", "memory_mb": 1024}
        facts = self.folder / "facts.json"
        facts.write_text(json.dumps(dict.fromkeys(NODES, machine)), encoding="utf-8")
        hosts = json.loads(self.run("render", "--json", "--facts", str(facts)).stdout)["hosts"]
        for node in self.nodes:
            for file in hosts[node.name]["files"]:
                # The facts have no host keys, and the machines know each other already.
                if file["stage"] == "recovery" or "/systemd/" in file["destination"] or "/.ssh/" in file["destination"]:
                    continue
                node.write(file["destination"], file["content"], mode=int(file["mode"], 8))
                node.run("chown", f"{file['owner']}:{file['group']}", file["destination"])
            node.run("install", "-d", "-o", "postgres", "/data1/pgsql/15/archive", "/var/log/postgresql")
            node.run("sysctl", "--quiet", "--load", "/etc/sysctl.d/61-pgmahout-network.conf")

    def run(self, command: str, *words: str) -> subprocess.CompletedProcess[str]:
        """As a person beside the cluster runs it."""
        return subprocess.run([self.pgmahout, command, "-i", self.inventory, *words], capture_output=True, text=True,
                              check=False, stdin=subprocess.DEVNULL, timeout=300)

    def start(self) -> None:
        """Builds a healthy cluster from nothing."""
        first = self.nodes[0]
        first.run(f"{lan.BIN}/initdb", "-D", lan.DATA, "--data-checksums", "-E", "UTF8", "--locale=C.UTF-8",
                  "--auth-local=peer", "--auth-host=scram-sha-256", "-N", user="postgres")
        first.start_server()
        first.sql(ROLES)

    def heal_for(self, seconds: float) -> None:
        """Runs and stops the heal services. The watch services would fence a server that answers late."""
        for node in self.nodes:
            node.write(GUARDED, "")
        guards = [self.begin(node, "/usr/libexec/pgmahout/guard", "heal") for node in self.nodes]
        time.sleep(seconds)
        for guard in guards:
            guard.terminate()
            guard.wait()
        self.nodes[0].run("ip", "addr", "replace", "10.97.0.99/24", "dev", "eth0")  # Pgpool-II would see to it

    def end(self) -> None:
        """Its servers and sshd end, to make room."""
        for node in self.nodes:
            node.run("/usr/bin/systemctl", "stop", lan.UNIT, check=False)
            lan.call("ip", "link", "delete", node.link)
        lan.call("ip", "link", "delete", "lan")

    @staticmethod
    def begin(node: lan.Machine, *words: str) -> subprocess.Popen[bytes]:
        """Starts a service there."""
        with open(node.path(f"/tmp/{Path(words[0]).name}.log"), "ab") as log:
            return subprocess.Popen(node.argv(*words, user="postgres"), cwd="/", stdin=subprocess.DEVNULL,
                                    stdout=log, stderr=log)

    def talks(self) -> list[Talk]:
        """What the agents were asked since the last time, and what they answered, in order. Without those that were
        broken off."""
        found = []
        for node in self.nodes:
            for talk in Path(node.path(TALKS)).glob("*"):
                try:
                    request, answer, asker = ((talk / part).read_text(encoding="utf-8")
                                              for part in ("request", "answer", "asker"))
                    found.append((talk.name, {"node": node.name, "by_a_person": bool(asker.strip()),
                                              "request": json.loads(request),
                                              "answer": [json.loads(line) for line in answer.splitlines()]}))
                except (json.JSONDecodeError, FileNotFoundError):
                    continue
            node.run("sh", "-c", f"rm -rf {TALKS}/*")
        return [talk for _, talk in sorted(found, key=lambda each: each[0]) if talk["answer"]]
