#!/usr/bin/python3
"""Nodes that only say how they are: a real sshd, and behind it a stand-in for each agent.

They are a cluster that is well. n1 is primary until somebody orders a switchover, or a test does what
another person might have done meanwhile. As a program it is such an agent: sshd runs it.
"""
import json
import os
import re
import socket
import subprocess
import sys
import time
from pathlib import Path

NODES = ("n1", "n2", "n3")
RESERVED = []
# pg_dump leaves these bytes of a table as they are, and a terminal would obey some of them.
DUMP_LINE = b"1\t\x01\x1b[2J\x7f\xc2\x85\xff"


def address(name):
    """192.0.2.0/24 is reserved for documentation (RFC 5737)."""
    return f"192.0.2.{name[1:]}"


def inventory_of(names=NODES, settings=""):
    """A complete inventory of unreachable nodes. `settings` are lines of its variables."""
    hosts = "".join(f"    {name}: {{ansible_host: {address(name)}}}\n" for name in names[1:])
    return f"""
postgres:
  vars:
    ansible_user: nobody
    pgmahout_network: 192.0.2.0/24
    pgmahout_vip: 192.0.2.100
    pgmahout_vip_interface: eth0
    pgmahout_postgres_password: a-password-of-nobody-1
    pgmahout_replication_password: a-password-of-nobody-2
    pgmahout_pgpool_password: a-password-of-nobody-3
    pgmahout_pcp_password: a-password-of-nobody-4
    pgmahout_watchdog_key: passwordofnobody5
    pgmahout_password_key: passwordofnobody6
{settings}  hosts:
    {names[0]}: {{ansible_host: {address(names[0])}, pgmahout_role: primary}}
{hosts}"""


def state_of(name, primary):
    """What its server says of itself."""
    leads = name == primary
    place = "0/5000060"
    return {"in_recovery": not leads, "system_identifier": "7711383697899674825",
            "timeline": {"number": 1}, "history": {"timeline": {"number": 1}, "ancestors": []},
            "write": place if leads else "0/0", "receive": "0/0" if leads else place,
            "replay": "0/0" if leads else place, "frozen": False, "elected": True, "promoting": False,
            "in_turn": False, "receiving": not leads, "heard_ms_ago": None if leads else 5,
            "silent_ms": None, "sender_host": "" if leads else address(primary),
            "sender": "" if leads else primary, "sender_port": 0 if leads else 5432,
            "follows_host": "" if leads else address(primary), "follows": "" if leads else primary,
            "followed_host": "", "followed": ""}


def status_of(name, primary, names=NODES):
    """What its agent answers to the question how it is."""
    others = [each for each in names if each != primary] if name == primary else []
    server = {"state": state_of(name, primary), "version": "15.8", "replay_paused": False,
              "replay_age_ms": None if name == primary else 0,
              "synchronous_names": "ANY 1 (" + ", ".join(f'"{each}"' for each in others) + ")",
              "standbys": [{"name": each, "state": "streaming", "sync_state": "quorum", "lag_bytes": 0, "lag_ms": 1,
                            "sent_lag_bytes": 0, "write_lag_bytes": 0, "flush_lag_bytes": 0}
                           for each in others],
              "slots": [{"name": each, "active": True, "wal_status": "reserved", "retained_bytes": 0}
                        for each in others]}
    units = ("postgresql@17-main", "pgpool2", "pgmahout-guard", "pgmahout-heal")
    return {"agent_version": "1", "postmaster": True, "server": {"value": server}, "fence": None,
            "pause": None, "holds_vip": name == "n1", "last_change": None,
            "units": [{"name": unit, "active": "active", "enabled": "enabled", "before_start": ""}
                      for unit in units],
            "watchdog": {"value": {"quorum": True, "leader": name == "n1",
                                   "leader_host": address("n1")}},
            "beliefs": {"value": [{"id": number, "up": True, "primary": each == primary}
                                  for number, each in enumerate(names)]}}


def ways_of(folder):
    """What it answers to the question whether it can order the others: what a test has left, or that nothing is in its way."""
    if (left := folder / "ways").exists():
        return {"result": {"ways": json.loads(left.read_text(encoding="utf-8"))}}
    return {"result": {"ways": []}}


def wait_while(file):
    until = time.monotonic() + 30
    while file.exists() and time.monotonic() < until:
        time.sleep(0.05)


def answer(folder, port):
    """One question, on standard input, to the agent behind that port."""
    name = NODES[(folder / "ports").read_text(encoding="utf-8").split().index(port)]
    question = json.load(sys.stdin)
    primary = (folder / "primary").read_text(encoding="utf-8")
    if question["operation"] == "status":
        return {"result": status_of(name, primary)}
    if question["operation"] == "ways":
        return ways_of(folder)
    if question["operation"] == "observe":
        return {"result": {"running": True, "state": state_of(name, primary)}}
    if question["operation"] == "lease":
        return {"result": {"taken": True}}
    if question["operation"] == "unlogged":
        return {"result": {"tables": []}}
    if question["operation"] == "foresee-restart":
        return {"result": {"work": []}}
    if question["operation"] == "given-up":
        return {"result": {"cluster": state_of(name, primary)["system_identifier"], "history": ""}}
    if question["operation"] == "restore-aside":
        return {"result": {"directory": question["directory"], "last_commit": ""}}
    if question["operation"] == "restore-dump":
        print(json.dumps({"progress": {"line": DUMP_LINE.decode("latin-1")}}))
        return {"result": {"last_commit": ""}}
    with open(folder / "orders", "a", encoding="utf-8") as orders:
        orders.write(f"{question['operation']} {question.get('from')} {question.get('to')}\n")
    wait_while(folder / "slow")
    to = (folder / "instead").read_text(encoding="utf-8") if (folder / "instead").exists() else question.get("to")
    (folder / "primary").write_text(to or primary, encoding="utf-8")
    return {"result": {"primary": to}}


def free_ports(count):
    """Ports that nobody listens at, reserved until the program ends.

    Tests run side by side, and the kernel may hand out a closed port again. A socket that is bound without
    listening keeps it from that, and still lets sshd listen there.
    """
    sockets = [socket.socket() for _ in range(count)]
    for each in sockets:
        each.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        each.bind(("127.0.0.1", 0))
    RESERVED.extend(sockets)
    return [str(each.getsockname()[1]) for each in sockets]


class Cluster:
    """The nodes of that inventory; `inventory` is how one reaches them. Everything that they need is in a
    folder that is made. `agent` answers in place of this file."""

    def __init__(self, folder, inventory, agent=f"{sys.executable} {Path(__file__).resolve()}"):
        folder.mkdir()
        self.folder = folder
        self.agent = agent
        addresses = re.findall(r"ansible_host: ([0-9.]+)", inventory)
        self.ports = dict(zip(addresses, free_ports(len(addresses))))
        self.inventory = folder / "hosts.yml"
        self.inventory.write_text(self.with_way(inventory), encoding="utf-8")
        (folder / "ports").write_text(" ".join(self.ports.values()), encoding="utf-8")
        (folder / "orders").touch()
        self.move("n1")
        self.sshd = self.listen()

    def listen(self):
        """One sshd for all of them, which takes connections."""
        for key in ("host", "user"):
            subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", self.folder / key],
                           check=True)
        host_key = (self.folder / "host.pub").read_text(encoding="utf-8")
        (self.folder / "known_hosts").write_text(
            "".join(f"[127.0.0.1]:{port} {host_key}" for port in self.ports.values()), encoding="utf-8")
        Path("/run/sshd").mkdir(exist_ok=True)
        options = {"ListenAddress": "127.0.0.1", "PidFile": "none", "StrictModes": "no", "UsePAM": "yes",
                   "MaxStartups": "100",
                   "SetEnv": "SHLVL=2",  # else bash reads root's own .bashrc, which may do anything
                   "AuthorizedKeysFile": self.folder / "user.pub",
                   "ForceCommand": f"{self.agent} {self.folder}"}
        sshd = subprocess.Popen(
            ["/usr/sbin/sshd", "-D", "-f", "/dev/null", "-h", self.folder / "host",
             *(word for port in self.ports.values() for word in ("-p", port)),
             *(word for name, value in options.items() for word in ("-o", f"{name}={value}"))],
            stdin=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        until = time.monotonic() + 20
        while time.monotonic() < until:
            try:
                socket.create_connection(("127.0.0.1", int([*self.ports.values()][-1]))).close()
                return sshd
            except ConnectionRefusedError:
                time.sleep(0.05)
        raise RuntimeError("sshd does not listen")

    def with_way(self, inventory):
        """The inventory, with how these nodes are reached."""
        text = inventory.replace("ansible_user: nobody", "ansible_user: root\n"
                                 f"    ansible_ssh_private_key_file: {self.folder / 'user'}\n"
                                 f"    pgmahout_known_hosts_file: {self.folder / 'known_hosts'}")
        return re.sub(r"ansible_host: ([0-9.]+)",
                      lambda host: f"ansible_host: 127.0.0.1, ansible_port: {self.ports[host[1]]}, "
                                   f"pgmahout_address: {host[1]}", text)

    def move(self, primary):
        """Makes that one primary, as another person may."""
        (self.folder / "primary").write_text(primary, encoding="utf-8")

    def end(self):
        """Stops the stand-ins, and returns the requests they got other than status."""
        self.sshd.terminate()
        self.sshd.wait()
        return (self.folder / "orders").read_text(encoding="utf-8")


if __name__ == "__main__":
    print(json.dumps(answer(Path(sys.argv[1]), os.environ["SSH_CONNECTION"].split()[3])))
