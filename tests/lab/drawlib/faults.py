"""One fault from a seed: an object, a verb and a place."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace

from drawlib import objects
from drawlib.job import Job
from drawlib.objects import Dice
from failoverlib import watch
from failoverlib.cluster import LEDGER_PASSWORD, Cluster, Failed, wait_for

# "$1" is the path. A folder is emptied of its entries, and one file in it is overwritten.
FILE_VERBS = {
    "remove": 'rm -rf "$1"',
    "empty": 'if [ -d "$1" ]; then find "$1" -mindepth 1 -delete; else : >"$1"; fi',
    "overwrite a part of": 'file=$(find "$1" -type f | sort | head -n 1); [ -n "$file" ] && yes garbage | '
                           'dd of="$file" bs=1 count=64 seek=$(($(stat -c %s "$file") / 2)) conv=notrunc',
    "take all rights from": 'chmod 0 "$1"',
    "give to root": 'chown root:root "$1"',
}
# A restore takes as long as a draw. So what can be put back exactly is kept first, and put back after the verdict.
OF_RIGHTS = ("take all rights from", "give to root")
RIGHTS = ('rm -rf /root/drawn; touch /root/drawn; chown --reference="$1" /root/drawn; chmod --reference="$1" /root/drawn',
          'chown --reference=/root/drawn "$1"; chmod --reference=/root/drawn "$1"')
UNCHANGING = ("/etc/", "/var/lib/postgresql/.")
CONTENT = ('rm -rf /root/drawn; cp -a "$1" /root/drawn', 'cp -aT /root/drawn "$1"')
# "$1" is the process. A process that is slowed down runs a tenth of the time.
PROCESS_VERBS = {
    "kill": 'kill -KILL "$1"',
    "suspend": 'kill -STOP "$1"',
    "slow down": 'systemd-run --collect --unit=drawn -p "ExecStopPost=/bin/kill -CONT $1" '
                 'sh -c "while kill -STOP $1; do sleep 0.9; kill -CONT $1; sleep 0.1; done"',
}
LINK_RULES = """table inet drawn {{
  chain arriving {{ type filter hook prerouting priority -400; {arriving}
  }}
  chain leaving {{ type filter hook postrouting priority 400; {leaving}
  }}
}}"""
# It also takes every session that somebody else gives up.
HOARD = f"""import sys, time
sys.path.insert(0, "{watch.INSIDE}")
from ledgerlib.wire import Connection, Target, WireError
kept = []
while True:
    try:
        kept.append(Connection(Target("/run/postgresql", 5432, "ledger", "ledger", "{LEDGER_PASSWORD}"), 10))
    except WireError as error:
        open("/run/drawn", "w").write(str(error))
        time.sleep(0.2)"""
WEIGHTS = {"file": 6, "process": 6, "link": 4, "catalog": 2, "sessions": 1, "disk": 1}


@dataclass(frozen=True)
class Fault:
    """`end` is for a fault that somebody goes on causing, and stops in the end. Other faults last until the verdict."""

    text: str
    begin: Callable[[], object]
    end: Callable[[], object] | None = None
    is_of_one_node: bool = True
    leaves_damage: bool = False  # that may show only after the next start
    tidy: Callable[[], object] = lambda: None  # after the verdict, so that the next draw needs no restore
    node: str = ""  # whose services are restarted in the end
    job: Job | None = None  # that it strikes


@dataclass(frozen=True)
class Place:
    name: str
    hosts: Sequence[str]

    def __str__(self) -> str:
        return self.name if len(self.hosts) > 1 else f"{self.name} {self.hosts[0]}"


def draw(cluster: Cluster, seed: int) -> Fault:
    dice = Dice(seed)
    kind = dice.pick("kind", [f"{name} {each}" for name, weight in WEIGHTS.items() for each in range(weight)])
    make = {"file": _of_a_file, "process": _of_a_process, "link": _of_a_link, "catalog": _of_a_catalog,
            "sessions": _of_sessions, "disk": _of_a_disk}[kind.split()[0]]
    place = _a_place(cluster, dice)
    return replace(make(cluster, place, dice), node=place.hosts[-1])


def adds_power_loss(seed: int) -> bool:
    return Dice(seed).one_in("power loss", 4)


def _a_place(cluster: Cluster, dice: Dice) -> Place:
    primary = cluster.primary()
    other = dice.pick("other", cluster.others(primary))
    places = (Place("the primary", [primary]), Place("the witness" if other == cluster.witness else "the standby", [other]),
              Place("the holder of the address", cluster.holders()[:1] or [primary]), Place("all nodes", cluster.names))
    return places[int(dice.pick("place", "0123"))]


def _script(cluster: Cluster, hosts: Sequence[str], script: str, *words: str) -> Callable[[], object]:
    """An object may be missing on some of the hosts."""
    return lambda: cluster.everywhere(lambda host: cluster.try_on(host, "sh", "-c", script, "drawn", *words), hosts)


def _end_unit(cluster: Cluster, hosts: Sequence[str]) -> Callable[[], object]:
    return _script(cluster, hosts, "systemctl stop drawn")


def _of_a_file(cluster: Cluster, place: Place, dice: Dice) -> Fault:
    """The same file of the data on all nodes is no fault that a cluster could survive."""
    is_alone = len(place.hosts) == 1
    path = objects.a_path(cluster, place.hosts[0], dice, with_data=is_alone and place.hosts[0] != cluster.witness)
    verb = dice.pick("verb", FILE_VERBS)
    keep, put_back = RIGHTS if verb in OF_RIGHTS else CONTENT if path.startswith(UNCHANGING) else (":", "")
    return Fault(f"{verb} {path} on {place}", _script(cluster, place.hosts, f"{keep}; {FILE_VERBS[verb]}", path),
                 is_of_one_node=is_alone, leaves_damage=not put_back, tidy=_script(cluster, place.hosts, put_back, path))


def _of_a_process(cluster: Cluster, place: Place, dice: Dice) -> Fault:
    unit = objects.a_unit(cluster, place.hosts[0], dice)
    verb = dice.pick("verb", [*PROCESS_VERBS, "stop"])
    is_alone = len(place.hosts) == 1
    if verb == "stop":
        return Fault(f"stop {unit} on {place}", _script(cluster, place.hosts, 'systemctl stop "$1"', unit),
                     is_of_one_node=is_alone, tidy=_script(cluster, place.hosts, 'systemctl start "$1"', unit))
    kind = dice.pick("process", objects.processes_of(cluster, place.hosts[0], unit))

    def strike(host: str) -> None:
        if pid := objects.processes_of(cluster, host, unit).get(kind):
            cluster.try_on(host, "sh", "-c", PROCESS_VERBS[verb], "drawn", pid)

    return Fault(f'{verb} "{kind}" of {unit} on {place}', lambda: cluster.everywhere(strike, place.hosts),
                 _end_unit(cluster, place.hosts) if verb == "slow down" else None, is_alone,
                 tidy=_script(cluster, place.hosts, 'systemctl kill --signal=CONT "$1"', unit))


def _of_a_link(cluster: Cluster, place: Place, dice: Dice) -> Fault:
    """Between the nodes. No node can know what only its clients see."""
    verb = dice.pick("verb", ("drop all", "drop what arrives", "drop what leaves", "drop one port", "drop large packets",
                              "delay", "lose"))
    is_alone = len(place.hosts) == 1
    if verb in ("delay", "lose"):
        words = ("--delay", "50") if verb == "delay" else ("--loss", "5")
        return Fault(f"{' '.join(words)[2:]} on the link of {place}",
                     lambda: [cluster.lab("netem", host, *words) for host in place.hosts],
                     lambda: [cluster.lab("netem", host) for host in place.hosts], is_alone)
    others = cluster.others(place.hosts[0]) if is_alone else cluster.names
    peers = [dice.pick("peer", others)] if is_alone and dice.one_in("one peer", 3) else others
    if verb == "drop one port":
        verb = f"drop port {objects.a_port(cluster, place.hosts[0], dice)}"
    fault = dropped(cluster, place.hosts, peers, verb)
    return replace(fault, text=f"{verb} between {place} and {' and '.join(peers)}")


def dropped(cluster: Cluster, hosts: Sequence[str], peers: Sequence[str], verb: str) -> Fault:
    is_port = verb.startswith("drop port")
    match = f"meta l4proto {{ tcp, udp }} th dport {verb.split()[-1]}" if is_port else \
        "meta length > 1450" if verb == "drop large packets" else ""
    addresses = ", ".join(cluster.node(peer).address if peer in cluster.names else peer for peer in peers)
    rules = LINK_RULES.format(
        arriving="" if verb == "drop what leaves" else f"iif != lo ip saddr {{ {addresses} }} {match} drop",
        leaving="" if verb == "drop what arrives" or is_port else f"oif != lo ip daddr {{ {addresses} }} {match} drop")
    return Fault(verb, lambda: cluster.everywhere(lambda host: cluster.on(host, "nft", rules), hosts),
                 _script(cluster, hosts, "nft delete table inet drawn"), len(hosts) == 1)


def _of_a_catalog(cluster: Cluster, _: Place, dice: Dice) -> Fault:
    """Such a lock reaches every standby."""
    primary = cluster.primary()
    return locked(cluster, primary, *objects.a_catalog(cluster, primary, dice))


def locked(cluster: Cluster, host: str, database: str, catalog: str) -> Fault:
    hold = f"BEGIN; LOCK TABLE {catalog} IN ACCESS EXCLUSIVE MODE; SELECT pg_switch_wal();"
    words = ("systemd-run", "--collect", "--unit=drawn", "--uid=postgres", "sh", "-c",
             f'(echo "{hold}"; sleep 600) | psql -XAtq -d {database}')
    return Fault(f"lock {catalog} in the database {database}", lambda: cluster.on(host, *words),
                 _end_unit(cluster, [host]), is_of_one_node=False)


def _of_sessions(cluster: Cluster, place: Place, _: Dice) -> Fault:
    return crowded(cluster, [host for host in place.hosts if host != cluster.witness] or [cluster.primary()], str(place))


def crowded(cluster: Cluster, hosts: Sequence[str], place: str) -> Fault:
    def hoard(host: str) -> None:
        cluster.on(host, "rm", "-f", "/run/drawn")
        cluster.on(host, "systemd-run", "--collect", "--unit=drawn", "python3", "-c", HOARD)
        if not wait_for(lambda: "connection slots" in cluster.try_on(host, "cat", "/run/drawn"), 60):
            raise Failed(f"the sessions of {host} are not used up: {cluster.try_on(host, 'cat', '/run/drawn')}")

    return Fault(f"use up the sessions of {place}", lambda: cluster.everywhere(hoard, hosts), _end_unit(cluster, hosts),
                 len(hosts) == 1)


def _of_a_disk(cluster: Cluster, place: Place, dice: Dice) -> Fault:
    begin, end, *words = {"fill": ("diskfull", "diskfree", "/var/lib"), "hang": ("diskhang", "diskwake")}[
        verb := dice.pick("verb", ("fill", "hang"))]
    return Fault(f"{verb} the disk of {place}", lambda: [cluster.lab(begin, host, *words) for host in place.hosts],
                 lambda: [cluster.lab(end, host) for host in place.hosts], len(place.hosts) == 1)
