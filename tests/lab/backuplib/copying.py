"""A second cluster for staging, beside an original that keeps running."""

import json
import shutil

from backuplib.story import SETTINGS, Story
from failoverlib.cluster import Cluster, Node

NODES = (Node("staging1", "10.0.0.171", 0), Node("staging2", "10.0.0.172", 1))
PASSWORD = "Of-staging-1"


def staging_of(story: Story, name: str = "staging") -> Story:
    """Its inventory is a copy of the original's, with other hosts and passwords."""
    cluster = Cluster(story.cluster.name, story.cluster.inventory.with_name("staging"))
    shutil.copytree(story.cluster.inventory, cluster.inventory, dirs_exist_ok=True, ignore=shutil.ignore_patterns("spare.yml"))
    cluster.vip, cluster.nodes, cluster.names = "10.0.0.170", NODES, tuple(node.name for node in NODES)
    cluster.configure(SETTINGS)
    (cluster.inventory / "group_vars/postgres/zzzzz_staging.yml").write_text(json.dumps({
        "pgmahout_cluster_name": name, "pgmahout_vip": cluster.vip, **story.place.reading()[0],
        **{f"pgmahout_{role}_password": f"{PASSWORD}-{role}" for role in ("postgres", "replication", "pgpool")},
        "pgmahout_users": [{"name": "ledger", "password": PASSWORD}]}), "utf-8")
    return Story(cluster, story.place)


def copy(story: Story, staging: Story, *words: str, code: int = 0, says: str = "") -> None:
    staging.command("copy", "--from", str(story.cluster.inventory), *story.place.reading()[1], "--yes", *words, code=code,
                    says=says)
