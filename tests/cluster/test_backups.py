"""Backups and point-in-time restores, under faults of the nodes and of the repository.

Each step needs the healthy cluster that the one before has left. The stories with an object store need micromamba.
"""

import pytest
from backuplib import keeping, restoring, second, worst_day
from backuplib.story import bare_hosts, story_of
from failoverlib import kinds
from harness import stories

RESTORING = (restoring.story_begins, keeping.late_wal_fails_no_test_restore, restoring.refuses_what_cannot_be,
             restoring.second_person_is_refused, restoring.goes_on_wherever_it_is_killed, restoring.goes_too_far_and_forth_again,
             worst_day.last_commits_survive_a_crash_of_all, worst_day.private_server_is_sealed, keeping.damage_is_found,
             worst_day.old_passwords_do_not_come_back)


def from_bare_hosts(place, *steps):
    return bare_hosts(place), (keeping.is_proven_by_itself, *steps)


@pytest.fixture(scope="module")
def story(cluster):
    with story_of(cluster) as begun:
        yield begun


@stories(restoring=(kinds.INITIAL, RESTORING),
         host=from_bare_hosts("host", keeping.page_is_true, keeping.keys_get_no_shell),
         second=from_bare_hosts("two", *second.STEPS))
def test_backups(story, step):
    step(story)
