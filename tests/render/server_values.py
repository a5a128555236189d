"""Which values PostgreSQL takes for its parameters, and which ones the inventory lets through."""
import random
import re
import subprocess

KEY = "pgmahout_postgresql_settings"
ROUNDS = 6
SEED = 15
# PostgreSQL judges these by its build, by the machine or by other parameters.
JUDGED_BY_THE_SERVER_ALONE = {"autovacuum_max_workers", "bonjour", "huge_page_size", "max_connections",
                              "max_stack_depth", "max_wal_senders", "max_worker_processes"}
SIZES = ["", "", "B", "kB", "MB", "GB", "TB", "K", "mb"]
TIMES = ["", "", "us", "ms", "s", "min", "h", "d", "m", "sec"]
ODD = ["", " ", "on", "OFF", "of", "o", "tru", "Y", "no", "2", "0x10", "0640", "08", "1e3", "1e400", "-0", "nan", "inf",
       "1,5", "- 1", "+7", ".5", "5.", "1 2", "0x", "1.5e", "99999999999999999999"]


def refused(world, values):
    """The parameters whose values the inventory is refused for."""
    done = subprocess.run(world.inventory(**{KEY: values}), capture_output=True, text=True, timeout=60)
    return set(re.findall(rf'{KEY}: (\w+): (?:"|the given value)', done.stderr))


def limits(kind, least, most, words):
    """The outermost values that the server says it takes, and the first that it does not."""
    if kind == "integer":
        return [least, most], [str(int(least) - 1), str(int(most) + 1)]
    if kind == "real":
        return [least, most], [str(float(least) - 1), str(float(most) * 2)]
    return (["on", "off"], ["perhaps"]) if kind == "bool" else (words.split("|"), ["no such word"])


def parameters(world):
    rows = world.query("select name, vartype, coalesce(min_val, ''), coalesce(max_val, ''), "
                       "coalesce(array_to_string(enumvals, '|'), '') from pg_settings where context <> 'internal' "
                       "and vartype <> 'string' and name not like '%.%' order by name")
    return {name: limits(*facts) for name, *facts in rows}


def check_limits(world, same):
    """Compares our table with pg_settings."""
    known = parameters(world)
    for index in range(max(len(good) for good, _ in known.values())):
        values = {name: good[index % len(good)] for name, (good, _) in known.items()}
        same(f"{KEY}: what pg_settings allows is accepted ({index})", refused(world, values), set())
    for index in range(2):
        values = {name: bad[index % len(bad)] for name, (_, bad) in known.items()}
        same(f"{KEY}: what pg_settings does not allow is refused ({index})",
             set(known) - refused(world, values), set())


def any_value(draw, good):
    words = [*ODD, *good, *map(str.upper, good)]
    if draw.random() < 0.3 or not re.match(r"-?\d", good[0]):
        return draw.choice(words)
    number = draw.choice([str(draw.randint(-2, 2000)), f"{draw.uniform(0, 100):.{draw.randint(1, 4)}f}"])
    return number + draw.choice(["", " "]) + draw.choice(draw.choice([SIZES, TIMES])) + draw.choice(["", "", " "])


def judged_by_server(world, values):
    """The parameters whose value the server takes, and those whose value it does not. ALTER SYSTEM judges as the
    server does at its start, and changes nothing that runs."""
    statements = "".join(f"ALTER SYSTEM SET {name} = '{value}';\n\\echo {name} :SQLSTATE\n"
                         for name, value in values.items())
    said = world.psql("\\set ON_ERROR_STOP off\n" + statements + "ALTER SYSTEM RESET ALL;\n").stdout
    return [{line.split()[0] for line in said.splitlines() if line.endswith(state)}
            for state in (" 00000", " 22023")]


def check_random(world, same):
    """Gives the same drawn values to both."""
    draw = random.Random(SEED)
    known = parameters(world)
    for turn in range(ROUNDS):
        values = {name: any_value(draw, good) for name, (good, _) in known.items()}
        ours, (taken, theirs) = refused(world, values), judged_by_server(world, values)
        same(f"{KEY}: the server has judged ({turn})", len(taken) > 50 and len(theirs) > 50, True)
        same(f"{KEY}: we refuse nothing that PostgreSQL takes ({turn})",
             {name: values[name] for name in ours & taken}, {})
        same(f"{KEY}: we accept nothing that PostgreSQL refuses ({turn})",
             {name: values[name] for name in theirs - ours - JUDGED_BY_THE_SERVER_ALONE}, {})
