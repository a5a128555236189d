"""Serves the pretend cluster by HTTPS on the loopback device, checks every request, and plays faults."""
import hashlib
import json
import re
import ssl
import subprocess
import threading
import time
import traceback
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, unquote, urlsplit

import api_schema
from datacenter import ROUTES, TOKEN_ID, Refusal

SECRET = "5f0d1c52-8b7e-4c39-a1f6-93d27be04a68"
TOKEN = f"{TOKEN_ID}={SECRET}"
PATTERNS = [(method, pattern, re.compile(re.sub(r"\{(\w+)\}", r"(?P<\1>[^/]+)", "/api2/json" + pattern)))
            for method, pattern in ROUTES]


class LostAnswer(Exception):
    pass


@dataclass
class Certificate:
    """Its own CA."""
    file: str
    pem: str
    fingerprint: str


def new_certificate(file):
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=pve1", "-addext",
                    "subjectAltName=IP:127.0.0.1", "-keyout", file, "-out", f"{file}.crt"], check=True, capture_output=True)
    pem = file.with_name(file.name + ".crt").read_text("ascii")
    file.write_text(file.read_text("ascii") + pem, "ascii")
    return Certificate(file, pem, hashlib.sha256(ssl.PEM_cert_to_DER_cert(pem)).digest().hex(":").upper())


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def log_message(self, *_):
        pass

    def serve(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        try:
            self.reply(200, "OK", {"data": self.server.answer(self, body)})
        except Refusal as why:
            said = {} if self.server.datacenter.release < "8.3" else {"message": f"{why}\n"}
            self.reply(why.status, str(why), {"data": None, **said, **({"errors": why.errors} if why.errors else {})})
        except LostAnswer:
            self.close_connection = True

    def reply(self, status, reason, document):
        body = json.dumps(document).encode()
        self.wfile.write(f"HTTP/1.1 {status} {reason}\r\nLocation: /elsewhere\r\nContent-Length: {len(body)}\r\n\r\n".encode() + body)

    do_GET = do_POST = do_PUT = do_DELETE = serve


class StandIn(ThreadingHTTPServer):
    def __init__(self, datacenter, certificate):
        super().__init__(("127.0.0.1", 0), Handler)
        self.datacenter = datacenter
        self.certificates = [certificate]  # one for each connection; the last one stays
        self.url = f"https://127.0.0.1:{self.server_port}"
        self.requests = []  # all that have arrived
        self.writes = []  # those that were carried out
        self.mistakes = []  # the client's, and the stand-in's own
        self.faults = []

    def __enter__(self):
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()
        return self

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def get_request(self):
        connection, peer = super().get_request()
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain((self.certificates.pop(0) if self.certificates[1:] else self.certificates[0]).file)
        return context.wrap_socket(connection, server_side=True, do_handshake_on_connect=False), peer

    def handle_error(self, request, client_address):
        said = traceback.format_exc()
        if not re.search(r"^(ssl\.\w+|\w*Connection\w+Error|BrokenPipeError)", said.splitlines()[-1]):
            self.mistakes.append(said)

    def when(self, request, play, times=1):
        """`play` answers the requests that match, such as "POST .*/start". It gets a function that would do so."""
        self.faults.append([re.compile(request), play, times])

    def answer(self, request, body):
        self.requests.append(f"{request.command} {request.path}")
        if request.headers["Authorization"] != f"PVEAPIToken={TOKEN}":
            time.sleep(3)
            raise Refusal(401, "invalid token value!")
        method, pattern, parameters = self.understood(request, body)
        line = f"{method} {urlsplit(request.path).path.removeprefix('/api2/json')}"

        def carry_out():
            with self.datacenter.lock:
                self.check_access(method, pattern, parameters)
                data = ROUTES[method, pattern](self.datacenter, parameters)
                self.mistakes += api_schema.invented(method, pattern, data)
                if method != "GET":
                    self.writes.append(line)
                return data
        for fault in self.faults:
            if fault[2] and fault[0].fullmatch(line):
                fault[2] -= 1
                return fault[1](carry_out)
        return carry_out()

    def understood(self, request, body):
        address = urlsplit(request.path)
        found = [(pattern, match) for method, pattern, form in PATTERNS
                 if method == request.command and (match := form.fullmatch(address.path))]
        in_query = request.command in ("GET", "DELETE")
        if not found or request.headers["Transfer-Encoding"] or (body if in_query else address.query) or ";" in body:
            self.mistakes.append(self.requests[-1])
            raise Refusal(501, "not implemented")
        ((pattern, match),) = found
        parameters = dict(parse_qsl(address.query or body, keep_blank_values=True))
        parameters |= {name: unquote(value) for name, value in match.groupdict().items()}
        if errors := api_schema.wrong_request(request.command, pattern, parameters):
            self.mistakes.append((self.requests[-1], errors))
            raise Refusal(400, "Parameter verification failed.", errors)
        return request.command, pattern, parameters

    def check_access(self, method, pattern, parameters):
        if lacking := api_schema.lacking_right(method, pattern, parameters, self.datacenter.rights_on):
            raise Refusal(403, "Permission check failed ({}, {})".format(*lacking))
        if not self.datacenter.online.get(parameters.get("node"), True):
            raise Refusal(595, "No route to host")


def refusing(status, message, errors=None):
    def play(_):
        raise Refusal(status, message, errors)
    return play


def losing_the_answer(carry_out):
    carry_out()
    raise LostAnswer
