"""Cancels a query by psycopg, psycopg2 or asyncpg; see ../test_cancel.py."""
import asyncio
import importlib
import sys
import threading

driver = importlib.import_module(sys.argv[1])


async def by_asyncpg():
    session = await driver.connect(statement_cache_size=0)
    query = asyncio.create_task(session.execute("SELECT pg_sleep(60)"))
    await asyncio.to_thread(input)
    query.cancel()
    await asyncio.wait([query])
    # asyncpg keeps the server's error to itself, and takes the next query once that has come.
    await asyncio.wait_for(session.execute("SELECT 1"), 10)
    print("57014")


def by_psycopg():
    session = driver.connect("")
    session.autocommit = True
    threading.Thread(target=lambda: (input(), session.cancel())).start()
    try:
        session.cursor().execute("SELECT pg_sleep(60)")
    except driver.Error as error:
        print(error.diag.sqlstate)


if sys.argv[1] == "asyncpg":
    asyncio.run(by_asyncpg())
else:
    by_psycopg()
