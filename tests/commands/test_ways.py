"""The ways to nodes that only ssh knows: jump hosts, and what its configuration says of a host.

The nodes are those of standins.py. Before them stands a jump host, which is a real sshd as well.
"""
import os
import re
import signal
import socket
import subprocess
import time

import pytest

from person import expect_end, run
from standins import Cluster, free_ports, inventory_of

OK, INVALID, NO_ANSWER = 0, 3, 7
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


@pytest.fixture
def gate(here):
    """Nodes with a jump host before them."""
    made = Gate(Cluster(here / "nodes", inventory_of()))
    yield made
    made.end()


def status_of(pgmahout, inventory):
    """Nine logins at once take a small machine longer than status waits by default."""
    return run(pgmahout, "status", "-i", inventory, "--deadline", "40")


ALIAS = ((r"ansible_host: 127.0.0.1, ansible_port: \d+, (pgmahout_address: 192.0.2.(\d))", r"ansible_host: to-n\2, \1"),
         (r"    ansible_(user|ssh_private_key_file): .*\n", ""))


@pytest.mark.parametrize("arguments, changes", (("-J gate", ()), ("-o ProxyJump=gate-again,gate", ()), ("", ALIAS),
                                                ("-o 'ProxyCommand=ssh -F {} -W %h:%p gate'", ())))
def test_route_leads_through_the_jump_host(pgmahout, gate, arguments, changes):
    expect_end(status_of(pgmahout, gate.inventory("led", arguments.format(gate.config), *changes)), OK)
    assert gate.logins() >= len(NODES)


@pytest.mark.parametrize("arguments, code, said", (
    ("-J dead", NO_ANSWER, ("through the jump host dead: ", "Connection refused")),
    ("-J stranger", NO_ANSWER, ("Permission denied", "test it with: ssh -F")),
    ("-o ProxyCommand=false", NO_ANSWER, ("through ssh's ProxyCommand: it exited without a message",)),
    ("-o Fly=yes", INVALID, ("ssh rejects the options", "fly"))))
def test_closed_route_is_explained(pgmahout, gate, arguments, code, said):
    expect_end(status_of(pgmahout, gate.inventory("closed", arguments)), code, *said)


def test_jump_host_has_another_key(pgmahout, gate):
    gate.trust(gate.nodes.folder / "user.pub")
    expect_end(status_of(pgmahout, gate.inventory("changed", "-J gate")), NO_ANSWER, "Host key verification failed")


def test_node_behind_the_jump_host_has_another_key(pgmahout, gate):
    file = gate.nodes.folder / "known_hosts"
    other = (gate.nodes.folder / "user.pub").read_text("utf-8").split()[1]
    file.write_text(re.sub("AAAA[^ ]+", other, file.read_text("utf-8")), encoding="utf-8")
    expect_end(status_of(pgmahout, gate.inventory("pinned", "-J gate")), NO_ANSWER, "the host key is not the one pinned in")


@pytest.mark.parametrize("arguments", ("-J gate", "-J gate -o HostKeyAlias=db_1"))
def test_keys_are_pinned_as_ssh_looks_for_them(pgmahout, gate, arguments):
    file = gate.nodes.folder / "known_hosts"
    file.write_text("", encoding="utf-8")
    inventory = gate.inventory("pinned", arguments)
    run(pgmahout, "bootstrap", "-i", inventory, "--yes", "--accept-new-host-keys")
    expect_end(status_of(pgmahout, inventory), OK)
    _, said = run("ssh", "-F", gate.config, *arguments.split(), "-o", f"UserKnownHostsFile={file}", "-o", "BatchMode=yes",
                  "-i", gate.nodes.folder / "user", "-p", list(gate.nodes.ports.values())[0], "root@127.0.0.1", "true")
    assert "verification" not in said, file.read_text("utf-8")


@pytest.mark.parametrize("number", (None, signal.SIGINT, signal.SIGKILL))
def test_proxy_ends_with_the_command(pgmahout, gate, number):
    with socket.create_server(("127.0.0.1", 0)) as silent:  # accepts connections and never answers
        with gate.config.open("a", encoding="utf-8") as config:
            config.write(f"Host silent\n  HostName 127.0.0.1\n  Port {silent.getsockname()[1]}\n")
        process = subprocess.Popen([pgmahout, "status", "-i", gate.inventory("silent", "-J silent")],
                                   stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, stdin=subprocess.DEVNULL)
        until = time.monotonic() + 20
        while (begun := len(gate.carriers())) < len(NODES) and time.monotonic() < until:
            time.sleep(0.02)
        if number:
            process.send_signal(number)
        process.wait(30)
        until = time.monotonic() + 5
        while gate.carriers() and time.monotonic() < until:
            time.sleep(0.02)
        assert begun and not gate.carriers()
