"""The loss of the primary's host, as people and idle clients learn of it."""

import json
import re
import sys
import threading
import time
from contextlib import contextmanager

import pytest
from driverlib.clients import DRIVERS, Client, build, printed, running
from failoverlib import kinds
from failoverlib.cluster import HANGS, run, wait_for
from failoverlib.operations import pgmahout
from harmless import has_failed_over, meanwhile, roles
from steps import clients_home, is_healthy, keep_authority

pytestmark = pytest.mark.cluster(kinds.INITIAL)
HEAR = """
import http.server
class Hook(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        print(self.rfile.read(int(self.headers["Content-Length"])).decode().strip(), flush=True)
        self.send_response(200)
        self.end_headers()
    def log_message(self, *words):
        pass
http.server.ThreadingHTTPServer(("", 8099), Hook).serve_forever()
"""
OPEN = """
import base64, ssl, sys, urllib.request
url, authority, login = sys.argv[1:]
asked = urllib.request.Request(url, headers={"Authorization": "Basic " + base64.b64encode(login.encode()).decode()})
print(urllib.request.urlopen(asked, context=ssl.create_default_context(cafile=authority), timeout=20).read().decode())
"""
# Longer than Alertmanager waits for its next message, and than the alerts of a host's return need to begin.
QUIET = 150


@contextmanager
def webhook(cluster):
    messages = []
    with meanwhile(cluster.argv("run", "--", sys.executable, "-c", HEAR)) as hook:
        threading.Thread(target=lambda: messages.extend(map(json.loads, hook.stdout)), daemon=True).start()
        # Alertmanager still has the messages that nobody took before.
        while wait_for(lambda: messages, 70):
            messages.clear()
        yield messages


def opened(cluster, url):
    said = pgmahout(cluster, "status-page").said
    login = ":".join(re.search(rf"{word}\W+(\S+)", said)[1] for word in ("user:", "password"))
    done = run(*cluster.argv("run", "--", sys.executable, "-c", OPEN, url, clients_home(cluster) / "ca.crt", login))
    assert done.returncode == 0, f"{url}: {done.stdout}"
    return done.stdout


def test_a_lost_primary_is_one_message_and_its_return_another(cluster):
    primary, *_ = roles(cluster)
    keep_authority(cluster)
    with webhook(cluster) as messages:
        cluster.lab("kill", primary)
        try:
            successor = has_failed_over(cluster, primary)
            assert wait_for(lambda: messages, HANGS)
            assert not wait_for(lambda: len(messages) > 1, 70), json.dumps(messages)
        finally:
            cluster.lab("boot", primary)
        assert wait_for(lambda: len(messages) > 1, HANGS)
        assert not wait_for(lambda: len(messages) > 2, QUIET), json.dumps(messages)
    assert [(message["status"], *(alert["labels"]["alertname"] for alert in message["alerts"])) for message in messages] == [
        ("firing", "HostSilent"), ("resolved", "HostSilent")]
    assert messages[0]["alerts"][0]["annotations"]["summary"] == f"{primary}: the host does not answer; the primary is {successor}"
    for url in set(re.findall(r'"(https?://[^"]+)"', json.dumps(messages))):
        anchor = url.partition("#")[2]
        assert f'id="{anchor}"' in opened(cluster, url) if anchor else "<html" in opened(cluster, url)


def test_a_listening_session_notices_a_dead_host(cluster):
    """A driver ends its wait with an error, and then connects and listens again."""
    primary, standby, _ = roles(cluster)
    build()
    keep_authority(cluster)
    cluster.move_address(standby)
    assert wait_for(lambda: cluster.holders() == [standby], HANGS)
    strings = printed(cluster)
    listening = (Client(cluster, name, "printed", strings, clients_home(cluster), ["LISTENS=1"]) for name in DRIVERS)
    with running(listening) as clients:
        listen_since(clients, 0)
        time.sleep(3)
        begun = time.monotonic()
        cluster.lab("kill", primary)
        try:
            listen_since(clients, begun)
        finally:
            cluster.lab("boot", primary)
    for client in clients:
        noticed = min(when for when, well, _ in client.told if when > begun and not well)
        print(f"      {client.driver:14} {noticed - begun:4.1f} s", flush=True)
    is_healthy(cluster)


def listen_since(clients, moment):
    for client in clients:
        assert wait_for(lambda: client.written_since(moment), 120), f"{client}: {client.told[-3:]}"
