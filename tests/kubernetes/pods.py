"""Stands in for CloudNativePG: plain servers on the lab's controller, set up from the manifests by the operator's steps.

As a program it stands in for the kubectl that promote.sh calls. The pods trust each other in place of certificates.
"""

import json
import os
import shutil
import subprocess
import sys
import time
from pathlib import Path

from manifests import objects_in, secrets, specs

BIN = Path("/usr/lib/postgresql/15/bin")
AS_OWNER = ("setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups", "--reset-env")
FIRST_PORT = 15432


def must(*words, **options):
    done = subprocess.run([str(word) for word in words], text=True, capture_output=True, check=False, cwd="/", timeout=300, **options)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout.strip()


def conf(parameters):
    return "".join("{} = '{}'\n".format(name, str(value).replace("\\", "\\\\").replace("'", "''")) for name, value in parameters.items())


class Pods:
    def __init__(self, home, in_network=()):
        self.home, self.in_network = home, in_network
        self.manifests = home / "manifests"
        self.names = ("pod-1", "pod-2", "pod-3")

    @property
    def spec(self):
        return json.loads((self.home / "spec.json").read_text())

    def port(self, pod):
        return FIRST_PORT + self.names.index(pod)

    def apply(self):
        objects = objects_in(self.manifests)
        (spec,) = specs(objects, "Cluster")
        assert spec["instances"] == len(self.names) and spec["replica"]["enabled"]
        (self.home / "spec.json").write_text(json.dumps(spec))
        (source,) = spec["externalClusters"]
        secret = secrets(objects)[source["password"]["name"]]
        (self.home / "ca.crt").write_text(secret[source["sslRootCert"]["key"]])
        (self.home / "passfile").write_text("*:*:*:*:" + secret[source["password"]["key"]])
        (self.home / "passfile").chmod(0o600)
        must("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=pods", "-keyout", self.home / "key", "-out",
             self.home / "certificate")
        must("chown", "-R", "postgres:", self.home)
        outside = dict(source["connectionParameters"], passfile=self.home / "passfile", sslrootcert=self.home / "ca.crt")
        inside = {"host": "127.0.0.1", "port": FIRST_PORT, "user": "streaming_replica"}
        for pod in self.names:
            self.clone(pod, outside if pod == self.names[0] else dict(inside, application_name=pod))

    def clone(self, pod, source):
        data, conninfo = self.home / pod, " ".join(f"{key}='{value}'" for key, value in source.items())
        # The operator waits for a spread checkpoint.
        must(*self.in_network, *AS_OWNER, BIN / "pg_basebackup", "-D", data, "-w", "-d", conninfo, "--checkpoint=fast")
        with (data / "postgresql.conf").open("a") as main:
            main.write("include 'custom.conf'\ninclude 'override.conf'\n")
        (data / "override.conf").write_text(conf({"primary_conninfo": conninfo, "recovery_target_timeline": "latest"}))
        (data / "pg_hba.conf").write_text("\n".join([
            "local all all peer", "hostssl replication streaming_replica 127.0.0.1/32 trust", *self.spec["postgresql"]["pg_hba"],
            "host all all all scram-sha-256\n"]))
        (data / "pg_ident.conf").write_text("")
        (data / "standby.signal").touch()
        self.configure(pod)
        self.start(pod)

    def configure(self, pod, **more):
        (self.home / pod / "custom.conf").write_text(conf({
            "wal_level": "logical", "wal_keep_size": "512MB", "wal_sender_timeout": "5s", "wal_receiver_timeout": "5s",
            "archive_mode": "always" if self.spec["replica"]["enabled"] else "on", "archive_command": "true",
            **self.spec["postgresql"]["parameters"], "listen_addresses": "*", "port": self.port(pod), "unix_socket_directories": self.home,
            "ssl": "on", "ssl_cert_file": self.home / "certificate", "ssl_key_file": self.home / "key", **more}))
        must("chown", "-R", "postgres:", self.home / pod)

    def control(self, pod, *words):
        must(*self.in_network, *AS_OWNER, BIN / "pg_ctl", "-D", self.home / pod, "-l", self.home / f"{pod}.log", *words)

    def start(self, pod):
        self.control(pod, "start")

    def delete(self):
        for pod in self.names:
            subprocess.run([*AS_OWNER, BIN / "pg_ctl", "-D", self.home / pod, "stop", "-m", "immediate"], capture_output=True, check=False)
        shutil.rmtree(self.home)

    def inside(self, pod):
        return (*AS_OWNER, "env", f"PGHOST={self.home}", f"PGPORT={self.port(pod)}")

    def sql(self, pod, statement, database="postgres"):
        return must(*self.inside(pod), "psql", "-XAtq", "-d", database, "-c", statement)

    def promote(self):
        (self.home / "spec.json").write_text(json.dumps(dict(self.spec, replica={"enabled": False})))
        wanted = self.spec["postgresql"]["synchronous"]
        others = ",".join(f'"{pod}"' for pod in self.names[1:])
        self.configure(self.names[0], synchronous_standby_names=f"{wanted['method']} {wanted['number']} ({others})")
        self.control(self.names[0], "reload")
        self.control(self.names[0], "promote", "--no-wait")
        subprocess.Popen([sys.executable, "-B", __file__, self.home, "restart"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)

    def restart(self):
        """For the new archive_mode, the primary last. Each stays in its network."""
        time.sleep(5)
        for pod in reversed(self.names):
            if pod != self.names[0]:
                self.configure(pod)
            must("nsenter", "--net", "--target", (self.home / pod / "postmaster.pid").read_text().split()[0], *AS_OWNER, BIN / "pg_ctl",
                 "-D", self.home / pod, "-l", self.home / f"{pod}.log", "restart", "-m", "smart")

    def run_script(self, *words):
        shim = self.home / "kubectl"
        shim.write_text(f'#!/bin/sh\nexec {sys.executable} -B {__file__} {self.home} "$@"\n')
        shim.chmod(0o755)
        return subprocess.run(["timeout", "120", "sh", *words], cwd=self.manifests, env=dict(os.environ, PATH=f"{self.home}:{os.environ['PATH']}"),
                              text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)


def kubectl(pods, words):
    match words:
        case ["get", "pods", *_]:
            print("\n".join(f"pod/{pod}" for pod in pods.names))
        case ["restart"]:
            pods.restart()
        case ["get", _, "--output", 'jsonpath={.status.conditions[?(@.type=="ContinuousArchiving")].status}']:
            # A new copy demands an empty archive.
            print(not (pods.home / "earlier-archive").exists(), end="")
        case ["get", _, "--output", path]:
            print({"jsonpath={.spec.replica.enabled}": json.dumps(pods.spec["replica"]["enabled"]),
                   "jsonpath={.spec.instances}": pods.spec["instances"], "jsonpath={.status.currentPrimary}": pods.names[0]}[path], end="")
        case ["exec", "--stdin", pod, "--container", "postgres", "--", *command]:
            os.chdir("/")
            os.execvp("setpriv", [*pods.inside(pod.removeprefix("pod/")), *command])
        case ["patch", _, "--type", "merge", "--patch", patch] if json.loads(patch) == {"spec": {"replica": {"enabled": False}}}:
            pods.promote()
        case _:
            sys.exit(f"unknown: {words}")


if __name__ == "__main__":
    kubectl(Pods(Path(sys.argv[1])), sys.argv[2:])
