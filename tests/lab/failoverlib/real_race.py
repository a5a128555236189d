"""Runs on a node: answers each row of the model's table by the installed Patroni's own rule."""

import importlib
import itertools
import logging
import sys
from unittest.mock import Mock

from patroni.dcs import SyncState

# Patroni's modules import each other, and load only in this order.
importlib.import_module("patroni.postgresql")
Ha = importlib.import_module("patroni.ha").Ha


def takes_key(answers, last_leader, quorum):
    names = ["n0", "n1", "n2"]
    ha = Mock(**{"state_handler.name": "n0", "state_handler.last_operation.return_value": answers[0],
                 "is_lagging.return_value": False, "check_timeline.return_value": False,
                 "patroni.failover_priority": 1})
    ha.cluster.sync = SyncState(1, names.pop(last_leader), ",".join(names), quorum)
    ha.fetch_nodes_statuses.return_value = [
        Mock(in_recovery=answers[other] > 0, wal_position=answers[other], failover_priority=1,
             **{"member.name": f"n{other}", "failover_limitation.return_value": None if answers[other] else "silent"})
        for other in (1, 2)]
    return Ha._is_healthiest_node(ha, [])


logging.disable()
for row in sys.argv[1:]:
    said = [int(word) for word in row.split()[:3]]
    print(*said, "".join("ny"[takes_key(said, *each)] for each in itertools.product(range(3), repeat=2)))
