"""Role cluster_state hands the probe's results to pgmahout, and its answer to later plays. The rules themselves are
tested in tests/unit/decide/site_test.cpp."""
from dataclasses import replace

from stage import DESCRIPTION, Row

GIVEN = {
    "cluster_state_layout": dict.fromkeys(("postgresql_bin", "postgresql_socket", "state", "etc", "postgresql_service",
                                           "pgpool_service", "guard_service", "heal_service"), "none"),
    "cluster_state_initial_primary": "p1",
    "cluster_state_ids": {"p1": 0, "p2": 1, "p4": 2},
}


def node(state: str = "cluster", server: dict | None = None, members: dict | None = None, **data: object) -> dict:
    """The probe's result for one node."""
    return {"data": dict({"standby_signal": True, "system_identifier": "71", "timeline": 2}, state=state, **data),
            "server": server or {}, "packages": {}, "files": {}, "deployed": {"name": "shop"} if members else {},
            "members": {name: {"id": number} for name, number in (members or {}).items()}}


RECORD = {"system_identifier": "71", "timeline": 2}
BARE = node("missing")
STANDBY = node(server={"in_recovery": True})
PRIMARY = node(server={"in_recovery": False})
RENUMBERED = node(server={"in_recovery": False}, members={"p1": 1, "p2": 0, "p3": 2})
PORTS = {"api_port": 8009, "etcd_port": 2379, "etcd_peer_port": 2380}
UNDER_PATRONI = dict(PRIMARY, deployed={"name": DESCRIPTION["name"], "patroni": PORTS})


def sees(wanted: str, *nodes: dict, adopt: str = "", **given: object) -> Row:
    names = ("p1", "p2", "p4")[:len(nodes)]
    return Row("cluster_state", wanted, {**GIVEN, "cluster_state_cluster": dict(DESCRIPTION, adopt=adopt), **given},
               hosts=names, of={name: {"probe": said} for name, said in zip(names, nodes)}, words=("-v",))


STATES = (
    sees("Nothing was changed: p2: Move it away.", PRIMARY, dict(PRIMARY, obstacles=["Move it away."])),
    sees("+cluster_state_exists: false", BARE, BARE),
    # Without the role cluster_facts, the user's setting names the command.
    replace(sees("/older exited with 2. It must have the same version as the roles", BARE, BARE),
            facts={"cluster_facts_binary": "", "pgmahout_command": "{{ here }}/older"}, programs={"older": "exit 2"}),
    replace(sees("The pgmahout command is older than the roles", BARE, BARE),
            facts={"cluster_facts_binary": "{{ here }}/older"}, programs={"older": "cat >/dev/null; echo {}"}),
    replace(sees("p2 did not take part", BARE, PRIMARY), words=("--limit", "p1")),
    sees("+cluster_state_adopted: p1 cluster_state_adopted_standbys: - p2", dict(PRIMARY, adopting=True),
         dict(STANDBY, adopting=True), adopt="p1"),
    sees("+cluster_state_primary: p2", node(), node(primary_record=RECORD)),
    sees("every node that holds data is a standby", node(), node(primary_record=RECORD, fresh_copy=True)),
    sees("every node that holds data is a standby", node(), node(primary_record=RECORD,
                                                                 cluster_state="in archive recovery")),
    # The reason is the user's text.
    sees("is fenced: {{ cut }} off", node(standby_signal=False, fence={"__ansible_unsafe": "{{ cut }} off"}), node()),
    sees("the status query failed: starting up", PRIMARY, node(server={"error": "starting up"})),
    sees("the running cluster has p3, and the inventory has not", RENUMBERED, STANDBY),
    sees("+missing: - p3", RENUMBERED, STANDBY, cluster_state_leaving="p3"),
    sees("p1, p2 would get another number", node(server={"in_recovery": False}, members={"p1": 1, "p2": 0}), STANDBY),
    sees("+", UNDER_PATRONI, STANDBY, cluster_state_cluster=dict(DESCRIPTION, patroni=PORTS)),
    sees("pgmahout_etcd_port 2379", UNDER_PATRONI, STANDBY,
         cluster_state_cluster=dict(DESCRIPTION, patroni=dict(PORTS, etcd_port=2479))),
    sees("playbooks/convert.yml", dict(PRIMARY, files={"/etc/pgmahout/converting": {}}), STANDBY),
    sees("+", dict(PRIMARY, files={"/etc/pgmahout/converting": {}}), STANDBY, cluster_state_converting="yes"),
)
