"""An agent of the release that repeats what it answered there; sshd runs it with the folder of its cluster.

It refuses any request that is not a lasting one of that release, as its node would halfway through an upgrade.
"""
import fcntl
import json
import os
import sys


def refusal(what):
    """As the agent puts it."""
    return [{"error": {"kind": "invalid", "what": what, "node": "", "command": "", "hint": ""}}]


def main():
    folder, port = sys.argv[1], os.environ["SSH_CONNECTION"].split()[3]
    with open(f"{folder}/ports", encoding="utf-8") as file:
        place = file.read().split().index(port)
    with open(f"{folder}/told.json", encoding="utf-8") as file:
        talks = list(json.load(file).values())[place]
    question = json.load(sys.stdin)
    operation = question["operation"]
    known = [talk for talk in talks if talk["request"]["operation"] == operation]
    with open(f"{folder}/protocol.json", encoding="utf-8") as file:
        fields = {"version", "operation", "deadline", "job", *json.load(file).get(operation, {}).get("fields", ())}
    with open(f"{folder}/orders", "a+", encoding="utf-8") as orders:
        fcntl.flock(orders, fcntl.LOCK_EX)
        orders.seek(0)
        asked = orders.read().splitlines().count(f"{place} {operation}")
        orders.write(f"{place} {operation}\n")
    if question["version"] != 1:
        answer = refusal("this agent speaks version 1 of the protocol only")
    elif not known:
        answer = refusal(f'"{operation}" was not recorded')
    elif strange := question.keys() - fields:
        answer = refusal(f'operation {operation} has no field "{min(strange)}"')
    else:
        answer = known[min(asked, len(known) - 1)]["answer"]
    for line in answer:
        print(json.dumps(line))


if __name__ == "__main__":
    main()
