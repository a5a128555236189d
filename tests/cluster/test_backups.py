"""Backups and point-in-time restores, under faults of the nodes and of the repository.

Each step needs the healthy cluster that the one before has left. The stories with an object store need micromamba.
"""

import pytest
from backuplib import copying, history, keeping, rejoining, restoring, second, worst_day
from backuplib.story import bare_hosts, story_of
from failoverlib import kinds
from harness import stories

# These steps depend on the kind of repository.
OF_THE_PLACE = (keeping.mistakes_end_the_run, keeping.no_change_waits_for_the_place, keeping.full_place_and_filling_disk,
                keeping.second_run_changes_nothing)
RESTORING = (restoring.story_begins, keeping.stopped_server_fails_no_test_restore, keeping.late_wal_fails_no_test_restore,
             restoring.refuses_what_cannot_be, restoring.second_person_is_refused, restoring.goes_on_wherever_it_is_killed,
             restoring.goes_too_far_and_forth_again, restoring.last_mark_counts, restoring.name_has_to_be_typed,
             restoring.comes_back_after_all_is_lost)
KEEPING = (restoring.agrees_with_the_ledger, keeping.failover_in_a_backup, keeping.remedies_work, keeping.damage_is_found,
           keeping.killed_test_restore_is_cleared, rejoining.lost_slot_needs_no_copy, rejoining.old_primary_needs_no_copy,
           rejoining.restore_needs_no_copy, rejoining.clones_after_a_promotion_by_hand, keeping.ledger_shows_a_wrong_moment)


def from_bare_hosts(place, *steps, spare=()):
    return bare_hosts(place, spare), (keeping.is_proven_by_itself, *steps)


@pytest.fixture(scope="module")
def story(cluster, pytestconfig):
    with story_of(cluster) as begun:
        begun.seed = pytestconfig.getoption("--seed")
        yield begun


@stories(restoring=(kinds.INITIAL, RESTORING),
         s3=from_bare_hosts("s3", keeping.page_is_true, *OF_THE_PLACE),
         path=from_bare_hosts("path", keeping.page_is_true, *OF_THE_PLACE),
         host=from_bare_hosts("host", keeping.page_is_true, keeping.keys_get_no_shell, *OF_THE_PLACE),
         keeping=from_bare_hosts("s3", *KEEPING),
         worst_day=from_bare_hosts("path", *worst_day.BROKEN),
         changed=from_bare_hosts("path", *worst_day.CHANGED),
         copying=from_bare_hosts("s3", *copying.STEPS, spare=copying.NODES),
         second=from_bare_hosts("two", *second.STEPS),
         history=from_bare_hosts("path", history.every_moment_is_kept))
def test_backups(story, step):
    step(story)
