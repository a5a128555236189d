"""When role membership lets a node join or leave, and what it refuses, by what servers would say."""
import json

from stage import Row

# p3 leaves, or p4 joins; p1 is primary.
PSQL = """case "$*" in
  *pg_current_wal_lsn*) echo 0/3000060 ;;
  *pg_stat_replication*) echo '{standbys}' ;;
  *pg_drop_replication_slot*) echo dropped >>"$here/done" ;;
  *pg_replication_slots*) echo p3 ;;
esac"""
FORGET = {
    "membership_node": "p3",
    "membership_cluster": {"postgresql": {"port": 5432, "superuser": "postgres"}},
    "membership_layout": {"postgresql_bin": "{{ here }}", "postgresql_socket": "/nowhere",
                          "pgpool_service": "none", "postgresql_service": "db"},
    "membership_primary": "p1",
    "membership_slot": "p3",
    "membership_wait_seconds": 1,
}
HELD, SILENT, WELL = "node.held", "node.silent", ""
ALL, LATE, ITSELF = (["p4"], ["p4"]), (["p4"], []), (["p3", "p4"], ["p4"])
# The status finding for p3, whether it is declared gone, the connected and the caught-up standbys, and the expected
# message. A leading "+" means that the play succeeds.
FORGETTING = (
    (HELD, False, ALL, "+"),
    (SILENT, False, ALL, "p3 does not answer. Hint: if it never comes back, add -e node_is_gone=true"),
    (SILENT, True, ALL, "+"),
    (SILENT, True, ITSELF, "p3 streams from p1, so it is not gone"),
    (SILENT, True, LATE, "p4 did not receive within 1 s what p1 had written"),
    (HELD, False, LATE, "p4 did not receive within 1 s what p1 had written"),
    (WELL, False, ALL, "p3 answers and was not stopped"),
    (WELL, True, ALL, "p3 answers and was not stopped"),
    (None, True, ALL, "pgmahout status on p1 gave no answer"),
)
EMPTY = {"state": "missing"}
FENCED = {"state": "cluster", "standby_signal": True, "fence": "by hand"}
# The joining node, its data, the nodes that stream from p1, and the expected message. The rules themselves are tested
# in tests/unit/decide/site_test.cpp.
JOINING = (
    ("p4", EMPTY, ["p2"], "+"),
    ("p4", EMPTY, [], "these do not stream: p2"),
    ("p4", FENCED, ["p2"], "is fenced: by hand"),
    ("p9", EMPTY, ["p2"], "name one with -e node=NAME; there are p1, p2, p4"),
)
# The given name, the typed confirmation, whether the node leaves the inventory, and the expected message.
NAMES = (
    ("p3", "p3", True, "+"),
    ("p3", "", True, "type its name when asked"),
    ("p3", "p4", True, "type its name when asked"),
    ("", "", True, "Say which node with -e node=NAME"),
    ("p2", "p2", True, "p2 is in the group postgres of the inventory"),
    ("p2", "p2", False, "+"),
    ("p3", "p3", False, "has no host p3"),
)


def forgets(finding: str | None, gone: bool, standbys: tuple, wanted: str, words: tuple[str, ...] = ()) -> Row:
    told = [{"id": finding, "node": "p3"}] if finding else []
    status = "" if finding is None else json.dumps({"nodes": [], "findings": told})
    return Row("membership/forget", wanted, dict(FORGET, membership_gone=gone), words=words,
               programs={"psql": PSQL.format(standbys=json.dumps(dict(zip(("connected", "flushed"), standbys)))),
                         "pgmahout": f"echo '{status}'; exit 1"},
               done="dropped dropped" if wanted == "+" else "", hosts=("p1", "p4"))


def joins(node: str, holds: dict, streaming: list, wanted: str) -> Row:
    probes = {"p1": {"data": {"state": "cluster"}, "server": {"in_recovery": False, "streaming": streaming}},
              "p2": {"data": {"state": "cluster"}, "server": {"in_recovery": True}}, "p4": {"data": holds}}
    return Row("membership/joining", wanted, {"membership_node": node},
               of={name: {"cluster_state_probe": probe} for name, probe in probes.items()})


def names(node: str, typed: str, leaves: bool, wanted: str) -> Row:
    return Row("membership/name", wanted,
               {"membership_node": node, "membership_confirm": typed, "membership_leaves": leaves})


def retires(nodes: int, wanted: str, *backends: str) -> Row:
    """With a manager that needs three nodes. The command refuses too, so the play ends in either case."""
    return Row("membership/detach", wanted, {
        "membership_node": "p2", "membership_command": "{{ here }}/pgmahout", "membership_fewest_nodes": 3,
        "membership_cluster": {"nodes": [{"name": f"p{number}"} for number in range(nodes)]},
        "membership_layout": {}, "membership_number": 1, "membership_backends": backends,
        "membership_units": {}}, programs={"pgmahout": "echo the command was asked; exit 4"}, hosts=("p2",))


MEMBERSHIP = (
    retires(3, "The cluster manager needs 3 nodes"),
    retires(4, "the command was asked"),
    retires(4, "the command was asked", "p0", "p1", "p2"),
    retires(4, "only one node could be primary", "p1", "p2"),
    forgets(HELD, False, ALL, "+Would drop the replication slot p3", ("--check",)),
    *(forgets(*case) for case in FORGETTING),
    *(joins(*case) for case in JOINING),
    Row("playbooks/parts/same_tags.yml", "+", {"cluster_state_seen": {"narrows": False}}),
    Row("playbooks/parts/same_tags.yml", "apply it with site.yml afterwards", {"cluster_state_seen": {"narrows": True}}),
    *(names(*case) for case in NAMES),
)
