"""Role cluster_state goes on, or refuses because a run could build a cluster from the wrong data."""
from stage import Row

GIVEN = {
    "cluster_state_cluster": {"postgresql": {"version": "15", "data_directory": "/none", "archive_directory": "/none",
                                             "port": 5432, "superuser": "postgres"}},
    "cluster_state_layout": dict.fromkeys(("postgresql_bin", "postgresql_socket", "state", "etc", "postgresql_service",
                                           "pgpool_service", "guard_service", "heal_service"), "none"),
    "cluster_state_initial_primary": "p1",
    "cluster_state_ids": {"p1": 0, "p2": 1, "p4": 2},
}


def node(state: str = "cluster", standby: bool = True, server: dict | None = None, members: dict | None = None,
         **data: object) -> dict:
    """The probe's result for one node."""
    return {"data": dict({"standby": standby, "system_identifier": "71", "timeline": 2}, state=state, **data),
            "server": server or {}, "packages": {}, "files": {},
            "members": {name: {"id": number} for name, number in (members or {}).items()}}


BARE = node("missing", standby=False)
STOPPED = node()
STANDBY = node(server={"in_recovery": True})
PRIMARY = node(standby=False, server={"in_recovery": False})
LAST = node(standby=False)  # a stopped primary, which would come up as one
KNOWS_P3 = node(standby=False, server={"in_recovery": False}, members={"p1": 0, "p2": 1, "p3": 2})
RENUMBERED = node(standby=False, server={"in_recovery": False}, members={"p1": 1, "p2": 0, "p3": 2})


def sees(wanted: str, *nodes: dict, leaving: str = "", adopt: str = "") -> Row:
    names = ("p1", "p2", "p4")[:len(nodes)]
    cluster = dict(GIVEN["cluster_state_cluster"], adopt=adopt)
    return Row("cluster_state", wanted, dict(GIVEN, cluster_state_leaving=leaving, cluster_state_cluster=cluster),
               hosts=names,
               of={name: {"probe": said} for name, said in zip(names, nodes)})


STATES = (
    # Also where it would be one primary too many.
    sees("Nothing was changed. move it away", PRIMARY, dict(PRIMARY, obstacles=["move it away"])),
    sees("+", BARE, BARE),
    sees("The cluster is to be made from the PostgreSQL on p1, and none has its data", BARE, BARE, adopt="p1"),
    sees("+", dict(PRIMARY, adopting=True), BARE, adopt="p1"),
    sees("+", dict(PRIMARY, adopting=True), dict(STANDBY, adopting=True), adopt="p1"),
    sees("The standby on p2 was made by hand", PRIMARY, dict(STANDBY, adopting=True), adopt="p1"),
    sees("+", PRIMARY, STANDBY),
    sees("+", LAST, STOPPED),
    sees("no PostgreSQL cluster on p2: move", PRIMARY, node("foreign")),
    sees("the status query failed on p2: starting up", PRIMARY, node(server={"error": "starting up"})),
    sees("data of different clusters (system identifiers 71, 72)", PRIMARY, node(system_identifier="72")),
    # With only two primaries, the last one would be uncertain too.
    sees("p1 and p2 are primaries at the same time", PRIMARY, PRIMARY, LAST),
    sees("every node that holds data is a standby", STOPPED, STOPPED),
    sees("p1 and p2 would each come up as one", LAST, LAST),
    sees("p1, which would come up as one, is on an older timeline", LAST, node(timeline=3)),
    sees("p1, which was the last one, is fenced: cut off", node(standby=False, fence="cut off"), STOPPED),
    sees("The running cluster has p3, and the inventory has not", KNOWS_P3, STANDBY),
    sees("+", RENUMBERED, STANDBY, leaving="p3"),
    sees("p1, p2 would get another number", node(standby=False, server={"in_recovery": False},
                                                 members={"p1": 1, "p2": 0}), STANDBY),
)
