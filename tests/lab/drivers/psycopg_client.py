"""Writes numbered rows by psycopg or psycopg2; see driverlib/clients.py."""

import importlib
import os
import select
import sys
import time

module, name, words = sys.argv[1:]
driver = importlib.import_module(module)
in_transactions = "IN_TRANSACTIONS" in os.environ
number, session = 0, None
while True:
    number += 1
    try:
        if session is None:
            session = driver.connect(words)
            session.autocommit = not in_transactions
            if module == "psycopg" and "UNPREPARED" in os.environ:
                session.prepare_threshold = None
        if "LISTENS" in os.environ:
            session.cursor().execute("listen news")
            print("ok 0", flush=True)
            while module == "psycopg2":
                select.select([session], [], [])
                session.poll()
            next(session.notifies())
        session.cursor().execute("insert into written values (%s, %s) returning ballast(client)", (name, number))
        if in_transactions:
            session.cursor().execute("select pg_sleep(0.05)")
            session.commit()
        print("ok", number, flush=True)
    except driver.Error as error:
        code = getattr(error, "sqlstate", None) or getattr(error, "pgcode", None)
        print("no", code or type(error).__name__, flush=True)
        if session:
            session.close()
        session = None
    time.sleep(0.1)
