"""A stand-in for a cloud: its router sends a floating address to one node, by a route that the hook changes."""
import http.server
import subprocess
import sys
import threading
import time
from pathlib import Path

FLOATING, PORT = "192.0.2.50", 8099
HOOK = f"""#!/usr/bin/python3
import sys, urllib.request
print(urllib.request.urlopen("http://10.0.0.1:{PORT}/" + "/".join(sys.argv[1:])).read().decode())
"""


def point_at(address):
    subprocess.run(["ip", "route", "replace", FLOATING, "via", address], check=True)


class Provider(http.server.BaseHTTPRequestHandler):
    """The file `mood` in its directory says how it treats the next calls, one word each; `calls` lists them."""

    directory = Path()
    turn = threading.Lock()

    def do_GET(self):
        verb, *words = self.path.strip("/").split("/")
        answer = ""
        if verb == "holder":
            answer = "".join(subprocess.run(["ip", "route", "show", FLOATING], capture_output=True,
                                            text=True, check=True).stdout.split()[2:3])
        elif (mood := self.next_mood(words[0])) == "hang":
            return time.sleep(600)
        elif mood == "fail":
            return self.send_error(500)
        else:
            point_at(words[1])
        self.send_response(200)
        self.end_headers()
        return self.wfile.write(answer.encode())

    def next_mood(self, node):
        with self.turn:
            with (self.directory / "calls").open("a") as calls:
                print(node, file=calls)
            first, *rest = (self.directory / "mood").read_text().split() or [""]
            (self.directory / "mood").write_text(" ".join(rest))
        return first

    def log_message(self, *_):
        pass


if __name__ == "__main__":
    Provider.directory = Path(sys.argv[1])
    http.server.ThreadingHTTPServer(("10.0.0.1", PORT), Provider).serve_forever()
