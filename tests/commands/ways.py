"""The ways to nodes that only ssh knows: jump hosts, and what its configuration says of a host.

The nodes are those of standins.py. Before them stands a jump host, which is a real sshd as well.
"""
import os
import re
import signal
import socket
import subprocess
import time
from contextlib import contextmanager

from standins import Cluster, free_ports

OK, REFUSED, FAILED, NO_ANSWER = 0, 4, 5, 7
NODES = ("n1", "n2", "n3")


class Gate:
    """A jump host, named `gate` in an ssh configuration. It accepts the same keys as the nodes."""

    def __init__(self, nodes):
        self.nodes = nodes
        self.port, dead = free_ports(2)
        self.log = nodes.folder / "gate.log"
        self.config = nodes.folder / "ssh_config"
        self.known = nodes.folder / "gate_known_hosts"
        self.trust(nodes.folder / "host.pub")
        user = f"  User root\n  IdentityFile {nodes.folder}/user\n  UserKnownHostsFile {self.known}\n"
        behind = "".join(f"Host to-{name}\n  HostName 127.0.0.1\n  Port {port}\n  ProxyJump gate\n{user}"
                         for name, port in zip(NODES, nodes.ports.values()))
        self.config.write_text(
            f"Host gate gate-again\n  HostName 127.0.0.1\n  Port {self.port}\n{user}"
            f"Host dead\n  HostName 127.0.0.1\n  Port {dead}\n"
            f"Host stranger\n  HostName 127.0.0.1\n  Port {self.port}\n  User nobody\n"
            f"  UserKnownHostsFile {self.known}\n{behind}", encoding="utf-8")
        options = {"ListenAddress": "127.0.0.1", "PidFile": "none", "StrictModes": "no", "UsePAM": "yes",
                   "AuthorizedKeysFile": nodes.folder / "user.pub", "MaxStartups": "100", "LogLevel": "VERBOSE"}
        self.sshd = subprocess.Popen(
            ["/usr/sbin/sshd", "-D", "-f", "/dev/null", "-E", self.log, "-p", self.port, "-h", nodes.folder / "host",
             *(word for name, value in options.items() for word in ("-o", f"{name}={value}"))],
            stdin=subprocess.DEVNULL)
        until = time.monotonic() + 20
        while "listening" not in (self.log.read_text("utf-8") if self.log.exists() else ""):
            if time.monotonic() > until:
                raise RuntimeError("the jump host does not listen")
            time.sleep(0.05)

    def trust(self, key):
        """Makes that the key that ssh knows of the jump host."""
        words = key.read_text("utf-8").split()[:2]
        self.known.write_text(f"[127.0.0.1]:{self.port} {' '.join(words)}\n", encoding="utf-8")

    def logins(self):
        """How many have come in."""
        return self.log.read_text("utf-8").count("Accepted publickey")

    def inventory(self, name, arguments, *changes):
        """The nodes' inventory with these arguments for ssh, and with other text in places."""
        text = self.nodes.inventory.read_text("utf-8").replace(
            "  hosts:\n", f"    ansible_ssh_common_args: >\n      -F {self.config} {arguments}\n  hosts:\n")
        for pattern, change in changes:
            text = re.sub(pattern, change, text)
        path = self.nodes.folder / f"{name}.yml"
        path.write_text(text, encoding="utf-8")
        return path

    def carriers(self):
        """The processes that ssh's configuration has been given to."""
        found = []
        for process in os.listdir("/proc"):
            try:
                with open(f"/proc/{process}/cmdline", "rb") as words:
                    if str(self.config).encode() in words.read():
                        found.append(process)
            except OSError:
                pass
        return found

    def end(self):
        """Stops the servers."""
        self.sshd.terminate()
        self.sshd.wait()
        self.nodes.end()


@contextmanager
def gate_before(folder, inventory):
    """Nodes with a jump host before them."""
    gate = Gate(Cluster(folder, inventory))
    try:
        yield gate
    finally:
        gate.end()


def run(command, *words):
    """The finished command, and all that it said."""
    done = subprocess.run([str(word) for word in (command, *words)], text=True, timeout=60, check=False,
                          stdin=subprocess.DEVNULL, capture_output=True)
    return done.returncode, done.stdout + done.stderr


def status_of(command, inventory):
    """Nine logins at once take a small machine longer than status waits by default."""
    return run(command, "status", "-i", inventory, "--deadline", "40")


def complaint(ended, code, *said):
    """What is wrong with how it ended; empty when nothing is."""
    well = ended[0] == code and all(words in ended[1] for words in said)
    return "" if well else f"it ended with {ended[0]}, not {code} and {said}: {ended[1]}"


def led(command, gate):
    """Every kind of ssh route works, and really passes through the jump host."""
    alias = ((r"ansible_host: 127.0.0.1, ansible_port: \d+, (pgmahout_address: 192.0.2.(\d))", r"ansible_host: to-n\2, \1"),
             (r"    ansible_(user|ssh_private_key_file): .*\n", ""))
    proxy = f"-o 'ProxyCommand=ssh -F {gate.config} -W %h:%p gate'"
    for name, arguments, changes in (("jump", "-J gate", ()), ("two-jumps", "-o ProxyJump=gate-again,gate", ()),
                                     ("proxy-command", proxy, ()), ("host-alias", "", alias)):
        before = gate.logins()
        wrong = complaint(status_of(command, gate.inventory(name, arguments, *changes)), OK)
        if not wrong and gate.logins() < before + len(NODES):
            wrong = f"{gate.logins() - before} logins at the jump host"
        yield f"status by {name}", wrong


def stopped(command, gate):
    """The error names the cause if a jump host is down, refuses the login or has another key."""
    def status(name, arguments):
        return status_of(command, gate.inventory(name, arguments))
    yield "status, dead jump host", complaint(status("dead", "-J dead"), NO_ANSWER,
                                              "through the jump host dead: ", "Connection refused")
    yield "status, refused by the jump host", complaint(status("stranger", "-J stranger"), NO_ANSWER,
                                                        "Permission denied", "test it with: ssh -F")
    yield "status, wrong ProxyCommand", complaint(status("false", "-o ProxyCommand=false"), NO_ANSWER,
                                                  "through ssh's ProxyCommand: it exited without a message")
    yield "status, wrong option", complaint(status("option", "-o Fly=yes"), 3, "ssh rejects the options", "fly")
    gate.trust(gate.nodes.folder / "user.pub")
    wrong = complaint(status("changed", "-J gate"), NO_ANSWER, "Host key verification failed")
    gate.trust(gate.nodes.folder / "host.pub")
    yield "status, another key of the jump host", wrong


def pinned(command, gate):
    """The nodes' host keys are checked against the pinned ones on every route."""
    file = gate.nodes.folder / "known_hosts"
    right = file.read_text("utf-8")
    other = (gate.nodes.folder / "user.pub").read_text("utf-8").split()[1]
    inventory = gate.inventory("pinned", "-J gate")
    file.write_text(re.sub("AAAA[^ ]+", other, right), encoding="utf-8")
    yield "status, another key behind the jump host", complaint(
        status_of(command, inventory), NO_ANSWER, "the host key is not the one pinned in")
    for name, arguments in (("behind the jump host", "-J gate"), ("with an alias", "-J gate -o HostKeyAlias=db_1")):
        file.write_text("", encoding="utf-8")
        inventory = gate.inventory("pinned", arguments)
        run(command, "bootstrap", "-i", inventory, "--yes", "--accept-new-host-keys")
        wrong = complaint(status_of(command, inventory), OK)
        port = list(gate.nodes.ports.values())[0]
        ssh = run("ssh", "-F", gate.config, *arguments.split(), "-o", f"UserKnownHostsFile={file}", "-o", "BatchMode=yes",
                  "-i", gate.nodes.folder / "user", "-p", port, "root@127.0.0.1", "true")
        yield f"pinned {name}", wrong or ("" if "verification" not in ssh[1] else f"{file.read_text('utf-8')}{ssh[1]}")
    file.write_text(right, encoding="utf-8")


def ended(command, gate):
    """A proxy process exits with the command: at its deadline, by Ctrl-C, and when it is killed."""
    with socket.create_server(("127.0.0.1", 0)) as silent:  # accepts connections and never answers
        text = gate.config.read_text("utf-8")
        gate.config.write_text(f"{text}Host silent\n  HostName 127.0.0.1\n  Port {silent.getsockname()[1]}\n",
                               encoding="utf-8")
        words = [command, "status", "-i", gate.inventory("silent", "-J silent")]
        for number in (None, signal.SIGINT, signal.SIGKILL):
            process = subprocess.Popen(words, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                                       stdin=subprocess.DEVNULL)
            until = time.monotonic() + 20
            while (begun := len(gate.carriers())) < len(NODES) and time.monotonic() < until:
                time.sleep(0.02)
            if number:
                process.send_signal(number)
            process.wait(30)
            until = time.monotonic() + 5
            while gate.carriers() and time.monotonic() < until:
                time.sleep(0.02)
            left = gate.carriers()
            yield f"carriers after {number}", "" if begun and not left else f"{begun} had begun, left are {left}"


def played(command, folder, inventory):
    """Yields the name and the problem of each test."""
    with gate_before(folder, inventory) as gate:
        for part in (led, stopped, pinned, ended):
            yield from part(command, gate)
