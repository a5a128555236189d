"""Somebody whose Proxmox makes its VMs in the lab."""
import ctypes
import json
from concurrent.futures import ThreadPoolExecutor

from failoverlib.cluster import ROOT, run
from stand_in import SECRET, TOKEN, StandIn

PGMAHOUT = ROOT / "build/release/tools/pgmahout"
CLONE_NEWNET = 0x40000000


class Owner:
    """Has a Proxmox, but no VM, no SSH key and no known host."""

    def __init__(self, cluster, home, proxmox):
        self.cluster, self.home, self.proxmox = cluster, home, proxmox
        self.mine = home / "mine"

    def argv(self, *words):
        return self.cluster.argv("run", "--", "env", "-i", f"HOME={self.home}", "LANG=C.UTF-8", "PATH=/usr/sbin:/usr/bin",
                                 f"ANSIBLE_VAULT_PASSWORD_FILE={self.mine}/.vault-password", *words, "-i", self.mine)

    def type(self, *words):
        done = run(*self.argv(*words), seconds=1800)
        print("$", *words, f"\n{done.stdout}", flush=True)
        assert done.returncode == 0, done.stdout[-3000:]
        assert SECRET not in done.stdout and "[WARNING]" not in done.stdout
        return done.stdout

    def inits(self, system, *options):
        token = self.home / "token"
        token.touch(0o600)
        token.write_text(TOKEN, "ascii")
        nodes = ",".join(f"{node.name}={node.address}" for node in self.cluster.nodes)
        made = run(PGMAHOUT, "init", self.mine, "--nodes", nodes, "--vip", self.cluster.vip, "--system", system, "--proxmox",
                   "--proxmox-url", self.proxmox.url, "--proxmox-fingerprint", self.proxmox.certificates[0].fingerprint,
                   "--proxmox-token-file", token, *options)
        assert made.returncode == 0, made.stdout

    def configure(self, **more):
        """ssh finds the home directory by the user, not by $HOME."""
        (self.mine / "group_vars/postgres/zz.yml").write_text(json.dumps({
            "ansible_ssh_private_key_file": f"{self.home}/key", "pgmahout_known_hosts_file": f"{self.home}/known_hosts",
            "ansible_ssh_common_args": f"-o UserKnownHostsFile={self.home}/known_hosts", **more}), "utf-8")

    def has_vms(self, *hosts):
        assert [vm.node for _, vm in sorted(self.proxmox.datacenter.vms.items())] == list(hosts)
        self.type(PGMAHOUT, "verify", "--settle", "120", "--deadline", "150")
        for name in self.proxmox.datacenter.guests.names.values():
            search = f"grep -rlF {SECRET} /etc /home /var/log /var/lib/pgmahout; echo $?"
            assert self.cluster.on(name, "sh", "-c", search) == "1"


def listening_in(network, datacenter, certificate):
    """Only the thread that makes the socket enters the lab's network."""
    def listen():
        with network.open("rb") as file:
            assert ctypes.CDLL(None).setns(file.fileno(), CLONE_NEWNET) == 0
        return StandIn(datacenter, certificate)
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(listen).result()
