"""What a conversion refuses before it changes anything."""
from stage import DESCRIPTION, Row

PROXY = {"write_port": 5000}


def converts(wanted: str, running: int, described: int, **facts: object) -> Row:
    """To Patroni, with that max_connections on the server and in the new description."""
    probe = {"deployed": {"name": DESCRIPTION["name"], "proxy": PROXY}, "paused": "", "files": {},
             "server": {"in_recovery": False, "max_connections": running}}
    cluster = dict(DESCRIPTION, patroni={}, proxy=PROXY, postgresql={"max_connections": described})
    return Row("conversion", wanted, {"conversion_cluster": cluster, "conversion_host": {}, "conversion_probe": probe,
                                      "conversion_primary": "p1"},
               facts=dict(facts, cluster_state_probe=probe), hosts=("p1",))


CONVERSIONS = (
    converts("max_connections would fall from 1300 to 350", 1300, 350),
    converts("+install Patroni", 1300, 350, pgmahout_max_connections=350),
    converts("+install Patroni", 350, 350),
)
