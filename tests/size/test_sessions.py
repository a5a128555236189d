"""Many databases behind PgBouncer."""

import pytest
from failoverlib import kinds
from failoverlib.cluster import LEDGER_PASSWORD, run
from failoverlib.throttles import in_background

pytestmark = pytest.mark.cluster(kinds.INITIAL)
DATABASES = [f"tenant{number}" for number in range(20)]


def test_the_sessions_of_a_role_do_not_multiply_with_its_databases(cluster, tmp_path):
    primary, counts = cluster.primary(), []
    for name in DATABASES:
        cluster.sql(primary, f"CREATE DATABASE {name} OWNER ledger")
    (tmp_path / "hold.sql").write_text("SELECT pg_sleep(2);\n", encoding="ascii")
    clients = (f"for each in {' '.join(DATABASES)}; do pgbench -n -c 20 -t 1 -f {tmp_path}/hold.sql -h {cluster.vip} -p 6432 "
               "-U ledger $each & done; wait")
    question = "SELECT count(*) FROM pg_stat_activity WHERE usename = 'ledger'"
    with in_background(lambda: counts.append(int(cluster.sql(primary, question))), 1):
        said = run(*cluster.argv("run", "--", "env", f"PGPASSWORD={LEDGER_PASSWORD}", "sh", "-c", clients)).stdout
    assert said.count("actually processed: 20/20") == len(DATABASES), said
    assert 20 <= max(counts) <= 50
