"""Writes numbered rows by asyncpg; see ../test_drivers."""

import asyncio
import sys

import asyncpg


async def write(name, words):
    number, session = 0, None
    while True:
        number += 1
        try:
            if session is None:
                session = await eval(f"asyncpg.connect({words})")
            await session.execute("insert into written values ($1, $2) returning ballast(client)", name, number)
            print("ok", number, flush=True)
        except (asyncpg.PostgresError, asyncpg.InterfaceError, asyncpg.InternalClientError, OSError,
                asyncio.TimeoutError) as error:
            print("no", getattr(error, "sqlstate", None) or type(error).__name__, flush=True)
            if session:
                session.terminate()
            session = None
        await asyncio.sleep(0.1)


asyncio.run(write(*sys.argv[1:]))
