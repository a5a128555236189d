"""Backups and point-in-time restores, under faults of the nodes and of the repository.

Each step needs the healthy cluster that the one before has left. The object store needs micromamba.
"""

import pytest
from backuplib import keeping, restoring, second, worst_day
from backuplib.story import story_of
from failoverlib import kinds
from harness import stories

RESTORING = (restoring.story_begins, keeping.late_wal_fails_no_test_restore, restoring.refuses_what_cannot_be,
             restoring.goes_on_wherever_it_is_killed, worst_day.last_commits_survive_a_crash_of_all, worst_day.private_server_is_sealed,
             keeping.damage_is_found)


@pytest.fixture(scope="module")
def story(cluster):
    with story_of(cluster) as begun:
        yield begun


@stories(restoring=(kinds.INITIAL, RESTORING),
         places=(kinds.OLDER, (keeping.begin_on_a_backup_host, keeping.page_is_true, keeping.keys_get_no_shell,
                               second.an_object_store_stands_in_for_the_first)))
def test_backups(story, step):
    step(story)
