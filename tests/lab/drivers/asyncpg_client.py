"""Writes numbered rows by asyncpg; see driverlib/clients.py."""

import asyncio
import os
import sys

import asyncpg

IN_TRANSACTIONS = "IN_TRANSACTIONS" in os.environ


async def listen(session):
    ended = asyncio.Event()
    session.add_termination_listener(lambda _: ended.set())
    await session.add_listener("news", print)
    print("ok 0", flush=True)
    await ended.wait()


async def write(name, words):
    number, session = 0, None
    while True:
        number += 1
        try:
            if session is None:
                session = await eval(f"asyncpg.connect({words})")
            if "LISTENS" in os.environ:
                await listen(session)
            if IN_TRANSACTIONS:
                await session.execute("begin")
            await session.execute("insert into written values ($1, $2) returning ballast(client)", name, number)
            for statement in ("select pg_sleep(0.05)", "commit") if IN_TRANSACTIONS else ():
                await session.execute(statement)
            print("ok", number, flush=True)
        except (asyncpg.PostgresError, asyncpg.InterfaceError, asyncpg.InternalClientError, OSError,
                asyncio.TimeoutError) as error:
            print("no", getattr(error, "sqlstate", None) or type(error).__name__, flush=True)
            if session:
                session.terminate()
            session = None
        await asyncio.sleep(0.1)


asyncio.run(write(*sys.argv[1:]))
