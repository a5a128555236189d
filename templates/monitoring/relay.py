"""relay.py WEBHOOKS ADDRESS PORT ALERTMANAGER...: runs Alertmanager, and passes its messages on to the webhooks.

Alertmanager before 0.26 shows each webhook's URL, with its key, to whoever asks. So it knows them by their line's number.
"""
from __future__ import annotations

import base64
import http.client
import signal
import subprocess
import sys
import threading
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import unquote, urlsplit

SECONDS = 20


def post(address: str, message: bytes) -> int:
    url = urlsplit(address)
    login, _, host = url.netloc.rpartition("@")
    headers = {"Content-Type": "application/json", "User-Agent": "Alertmanager"}
    if login:
        headers["Authorization"] = "Basic " + base64.b64encode(unquote(login).encode()).decode()
    connection = (http.client.HTTPSConnection if url.scheme == "https" else http.client.HTTPConnection)(host, timeout=SECONDS)
    try:
        connection.request("POST", (url.path or "/") + (f"?{url.query}" if url.query else ""), message, headers)
        return connection.getresponse().status
    finally:
        connection.close()


class Relay(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        try:
            address = Path(sys.argv[1]).read_text("utf-8").splitlines()[int(self.path[1:])]
            status = post(address, self.rfile.read(int(self.headers["Content-Length"])))
        except (OSError, ValueError, IndexError, http.client.HTTPException) as error:
            # Its text may quote the URL.
            print(f"webhook {self.path[1:4]!r} failed: {type(error).__name__}", file=sys.stderr, flush=True)
            status = HTTPStatus.BAD_GATEWAY
        self.send_response_only(status)
        self.end_headers()


def main() -> int:
    server = ThreadingHTTPServer((sys.argv[2], int(sys.argv[3])), Relay)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    with subprocess.Popen(sys.argv[4:]) as alertmanager:
        for number in (signal.SIGHUP, signal.SIGTERM):
            signal.signal(number, lambda sent, _: alertmanager.send_signal(sent))
        return alertmanager.wait()


if __name__ == "__main__":
    sys.exit(main())
