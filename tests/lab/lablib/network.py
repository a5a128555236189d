"""The LAN: one namespace with a bridge for each network, a namespace per host, and nftables rules for partitions.

Interfaces exist only inside the namespaces, so labs cannot clash. A host's port is called pN in
the LAN namespace; while netem is on, a relay stands between pN and nN, which then is in the bridge.
"""

from __future__ import annotations

import hashlib
import re
import subprocess
import sys
from pathlib import Path

from lablib import cgroups, cloud_image
from lablib.errors import LabError
from lablib.inventory import Host, Plan
from lablib.lab import NETNS_ROOT, Lab, State
from lablib.shell import run

BRIDGE = "br0"
CONTROLLER = "controller"
EVERYONE = "*"
_DETOUR = "100"  # a routing table
_RELAY = Path(__file__).resolve().parent / "relay.py"


def _ip(netns: Path, *words: str) -> None:
    run(["ip", "-n", netns.name, *words])


def _add_netns(netns: Path) -> None:
    done = run(["ip", "netns", "add", netns.name], check=False)
    if done.returncode != 0:
        raise LabError(f"cannot make a network namespace ({done.stderr.strip()}): the lab needs "
                       "a machine, or a privileged container, whose root may make namespaces")
    _ip(netns, "link", "set", "lo", "up")


def _set_address(netns: Path, device: str, plan: Plan, address: str) -> None:
    length = plan.networks[plan.place_of(address)].prefixlen
    words = ["addr", "add", f"{address}/{length}", "dev", device]
    # Without nodad an IPv6 address is unusable for the second after the link came up.
    _ip(netns, *words, *(["nodad"] if ":" in address else []))


def has_lan(lab: Lab) -> bool:
    """Whether the LAN namespace is complete (its bridge is up with the controller's address)."""
    done = run(["ip", "-n", lab.lan.name, "-o", "addr", "show", "dev", BRIDGE, "up"], check=False)
    return done.returncode == 0 and " inet" in done.stdout


def make_lan(lab: Lab, plan: Plan) -> None:
    """Make the LAN namespace with its bridge and the controller's address."""
    drop_netns(lab.lan)
    _add_netns(lab.lan)
    if len(plan.networks) > 1:
        run(["ip", "netns", "exec", lab.lan.name, "sysctl", "-q", "net.ipv4.ip_forward=1",
             "net.ipv6.conf.all.forwarding=1"])
    # The first bridge comes last: has_lan() goes by it.
    for index in reversed(range(len(plan.networks))):
        _ip(lab.lan, "link", "add", "name", f"br{index}", "type", "bridge", "forward_delay", "0",
            "mcast_snooping", "0")
        _ip(lab.lan, "link", "set", "dev", f"br{index}", "up")
        _set_address(lab.lan, f"br{index}", plan, plan.router(index))


def drop_netns(netns: Path) -> None:
    """Remove a namespace if it is there; its interfaces go with it."""
    if netns.exists():
        run(["ip", "netns", "del", netns.name])


def all_netns(lab: Lab) -> list[Path]:
    """Every named namespace of a lab, also those that no state file knows."""
    return sorted(NETNS_ROOT.glob(f"{lab.prefix}:*"))


def plug_in(lab: Lab, plan: Plan, host: Host) -> None:
    """Give a host that is off a fresh namespace with eth0 on the LAN. A host with a seed configures its device itself."""
    unplug(lab, host)
    netns, port = lab.netns(host), f"p{host.index}"
    _add_netns(netns)
    has_seed = lab.seed(host).exists()
    _ip(lab.lan, "link", "add", "name", port, "type", "veth", "peer", "name", cloud_image.DEVICE if has_seed else "eth0",
        "address", _mac(lab, host), "netns", netns.name)
    _enslave(lab, plan, host, port)
    if has_seed:
        return
    _set_address(netns, "eth0", plan, host.address)
    _ip(netns, "link", "set", "dev", "eth0", "up")
    if len(plan.networks) > 1:
        _ip(netns, "route", "add", "default", "via", plan.router(plan.place_of(host.address)))


def _mac(lab: Lab, host: Host) -> str:
    if lab.seed(host).exists():
        return re.findall(r"(?:\w\w:){5}\w\w", (lab.seed(host) / "network-config").read_text(encoding="utf-8"))[0]
    # The same after every boot, as a real card's: peers' ARP caches stay right.
    digest = hashlib.sha256(f"{lab.name} {host.name}".encode()).hexdigest()
    return "02:" + ":".join(digest[place:place + 2] for place in range(0, 10, 2))


def _enslave(lab: Lab, plan: Plan, host: Host, port: str) -> None:
    # A port must never speak itself: with ARP or IPv6 on, it would answer for the controller.
    _ip(lab.lan, "link", "set", "dev", port, "arp", "off", "addrgenmode", "none")
    _ip(lab.lan, "link", "set", "dev", port, "master", f"br{plan.place_of(host.address)}", "up")


def unplug(lab: Lab, host: Host) -> None:
    """Remove a host's link and namespace; the rest of the LAN sees silence."""
    cut(lab, host)
    cgroups.kill(cgroups.group(_relay_group(lab, host.name)))
    for device in (f"p{host.index}", f"n{host.index}"):
        run(["ip", "-n", lab.lan.name, "link", "del", device], check=False)
    drop_netns(lab.netns(host))


def cut(lab: Lab, host: Host) -> None:
    """Take a host's link down at the LAN's side: not one packet of it comes through any more."""
    for device in (f"n{host.index}", f"p{host.index}"):
        run(["ip", "-n", lab.lan.name, "link", "set", "dev", device, "down"], check=False)


def apply_blocks(lab: Lab, state: State) -> None:
    """Make the LAN drop exactly what the state's partitions and paused hosts call for."""
    pairs = [tuple(block) for block in state.blocks]
    for name in state.paused:
        pairs += [(name, EVERYONE), (EVERYONE, name)]
    rules = [_rule(state.plan, *block) for block in dict.fromkeys(pairs)]
    # One transaction: between the old and the new rules no packet slips through.
    text = "\n".join(["table bridge partitions", "delete table bridge partitions",
                      "table bridge partitions {", _CHAINS, "}", *rules, ""])
    run(["nsenter", f"--net={lab.lan}", "nft", "-f", "-"], stdin=text)


_CHAINS = "\n".join(f"chain {name} {{ type filter hook {name} priority -300; }}"
                    for name in ("prerouting", "postrouting", "forward", "input", "output"))


def _rule(plan: Plan, source: str, target: str, port: str = "") -> str:
    """What comes from source and goes to target is dropped, or only what goes to that UDP port."""
    way = _way(plan, source, target)
    return f"add rule bridge partitions {way} {f'udp dport {port}' if port else ''} drop"


def _way(plan: Plan, source: str, target: str) -> str:
    ports_in, ports_out = _ports(plan, source), _ports(plan, target)
    if source == CONTROLLER:
        return f"output {'oifname ' + ports_out if ports_out else ''}"
    if target == CONTROLLER:
        return f"input {'iifname ' + ports_in if ports_in else ''}"
    if target == EVERYONE:
        return f"prerouting iifname {ports_in}"
    if source == EVERYONE:
        return f"postrouting oifname {ports_out}"
    return f"forward iifname {ports_in} oifname {ports_out}"


def _ports(plan: Plan, name: str) -> str:
    if name in (EVERYONE, CONTROLLER):
        return ""
    index = plan.host(name).index
    return f'{{ "p{index}", "n{index}" }}'


def _relay_group(lab: Lab, name: str) -> str:
    return f"{lab.prefix}/relay:{name}"


def netem(lab: Lab, state: State, host: Host) -> None:
    """Put a host's link behind a relay with its delay, jitter and loss, or back without one."""
    port, near, far = (f"{letter}{host.index}" for letter in "pnr")
    wanted = state.netem.get(host.name)
    cgroups.kill(cgroups.group(_relay_group(lab, host.name)))
    run(["ip", "-n", lab.lan.name, "link", "del", near], check=False)
    if not wanted:
        return _enslave(lab, state.plan, host, port)
    _ip(lab.lan, "link", "add", "name", near, "type", "veth", "peer", "name", far)
    for device in (port, far):
        _ip(lab.lan, "link", "set", "dev", device, "nomaster", "arp", "off", "addrgenmode",
            "none", "up")
    _start_relay(lab, host.name, (port, far), wanted, lab.dir(host) / "relay.log")
    return _enslave(lab, state.plan, host, near)


def netem_between_networks(lab: Lab, state: State) -> None:
    """What the controller routes takes a detour: out at wan0, through a relay, and in again at wan1."""
    cgroups.kill(cgroups.group(_relay_group(lab, CONTROLLER)))
    wanted = state.netem.get(CONTROLLER)
    if not wanted:
        run(["ip", "-n", lab.lan.name, "route", "flush", "table", _DETOUR], check=False)
        return
    if run(["ip", "-n", lab.lan.name, "link", "show", "wan0"], check=False).returncode != 0:
        _make_detour(lab, state.plan)
    _start_relay(lab, CONTROLLER, ("far0", "far1"), wanted, lab.root / "relay.log")
    _ip(lab.lan, "route", "replace", "default", "dev", "wan0", "table", _DETOUR)


def _make_detour(lab: Lab, plan: Plan) -> None:
    # Without ARP a frame is addressed to the device that sends it, so both ends have one address.
    for end in "01":
        _ip(lab.lan, "link", "add", "name", f"wan{end}", "address", "02:00:00:00:00:01", "type", "veth", "peer", "name", f"far{end}")
        for device in (f"wan{end}", f"far{end}"):
            _ip(lab.lan, "link", "set", "dev", device, "arp", "off", "addrgenmode", "none", "up")
    run(["ip", "netns", "exec", lab.lan.name, "sysctl", "-q", "net.ipv4.conf.all.rp_filter=0", "net.ipv4.conf.wan1.rp_filter=0"])
    for index in range(len(plan.networks)):
        _ip(lab.lan, "rule", "add", "iif", f"br{index}", "table", _DETOUR)


def _start_relay(lab: Lab, name: str, ports: tuple[str, str], wanted: dict[str, float], log_file: Path) -> None:
    argv = ["nsenter", f"--net={lab.lan}", sys.executable, str(_RELAY), *ports,
            *(str(wanted[key]) for key in ("delay", "jitter", "loss"))]
    group = cgroups.group(_relay_group(lab, name))
    group.mkdir(parents=True, exist_ok=True)
    with log_file.open("w", encoding="utf-8") as log:
        process = subprocess.Popen(cgroups.joined([group], argv), stdin=subprocess.DEVNULL,
                                   stdout=subprocess.PIPE, stderr=log, start_new_session=True,
                                   text=True, cwd="/")
    assert process.stdout
    if process.stdout.readline().strip() != "ready":
        raise LabError(f"the relay for {name} did not start: see {log.name}")
