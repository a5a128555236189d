"""What the roles and playbooks refuse, and what they do, by what machines and servers would say."""
import pytest

from cluster_state import STATES
from conversion import CONVERSIONS
from files import FILES
from firewall import NFTABLES, OPENED
from membership import MEMBERSHIP
from postgresql import DIRECTORIES, JUDGED, MD5, TURNS, REVOKED
from refusals import REFUSALS
from stage import outcomes
from test_adoption import ADOPTIONS
from test_databases import LOCALES, TABLESPACES
from test_put_back import PUT_BACK
from update import UPDATES

ROWS = (*TURNS, *DIRECTORIES, *JUDGED, MD5, REVOKED, *STATES, *ADOPTIONS, *UPDATES, *REFUSALS, *FILES, *LOCALES,
        *TABLESPACES, *OPENED, *NFTABLES, *PUT_BACK, *CONVERSIONS, *MEMBERSHIP)


@pytest.fixture(scope="module")
def wrong(selected):
    rows = selected("row")
    return dict(zip(map(id, rows), outcomes(rows)))


@pytest.mark.parametrize("row", ROWS, ids=lambda row: f"{row.play} {row.wanted:.60}")
def test_row(wrong, row):
    assert not wrong[id(row)]
