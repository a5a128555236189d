"""A real kube-apiserver on loopback, with CloudNativePG's definitions and without its operator."""

import os
import secrets
import shutil
import socket
import subprocess
import tempfile
import time
from contextlib import ExitStack, contextmanager
from pathlib import Path

import pytest

PROGRAMS = Path(os.environ.get("PGMAHOUT_LAB_CACHE", "/var/cache/pgmahout-lab")) / "kubernetes"
HOW = ("PGMAHOUT_CNPG_CRDS must name a directory with the YAML files in config/crd/bases of "
       "github.com/cloudnative-pg/cloudnative-pg (v1.30) and of github.com/cloudnative-pg/plugin-barman-cloud")


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as listener:
        return listener.getsockname()[1]


@contextmanager
def process(home, program, *words):
    with (home / f"{program}.log").open("w") as log, subprocess.Popen(
            [PROGRAMS / "bin" / program, *words], cwd=home, stdout=log, stderr=log) as running:
        try:
            yield
        finally:
            running.kill()


def install():
    if (PROGRAMS / "bin/kubectl").exists():
        return
    assert shutil.which("micromamba"), "this suite needs micromamba, to install Kubernetes from conda-forge"
    subprocess.run(["micromamba", "create", "-qy", "-p", PROGRAMS, "-c", "conda-forge", "kubernetes-server", "kubernetes-client", "etcd"],
                   check=True)


@contextmanager
def running_api():
    """Gives a function that runs kubectl."""
    definitions = os.environ.get("PGMAHOUT_CNPG_CRDS", "")
    if not definitions or not list(Path(definitions).glob("*.yaml")):
        pytest.skip(HOW)
    install()
    with ExitStack() as stack:
        home = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        store, port, token = f"http://127.0.0.1:{free_port()}", free_port(), secrets.token_hex()
        subprocess.run(["openssl", "genrsa", "-out", home / "key"], check=True, capture_output=True)
        (home / "tokens").write_text(f"{token},test,1,system:masters\n")
        (home / "config").write_text(f"""{{kind: Config, apiVersion: v1, current-context: t, users: [{{name: t, user: {{token: '{token}'}}}}],
          contexts: [{{name: t, context: {{cluster: t, user: t}}}}], clusters: [{{name: t, cluster:
          {{server: 'https://127.0.0.1:{port}', certificate-authority: certs/apiserver.crt}}}}]}}""".join(("---\n", "\n")))
        stack.enter_context(process(home, "etcd", f"--listen-client-urls={store}", f"--advertise-client-urls={store}",
                                    f"--listen-peer-urls=http://127.0.0.1:{free_port()}"))
        stack.enter_context(process(
            home, "kube-apiserver", f"--etcd-servers={store}", "--bind-address=127.0.0.1", f"--secure-port={port}",
            "--advertise-address=127.0.0.1", "--endpoint-reconciler-type=none", "--cert-dir=certs", "--token-auth-file=tokens",
            "--authorization-mode=RBAC", "--service-account-issuer=test", "--service-account-key-file=key",
            "--service-account-signing-key-file=key"))

        def kubectl(*words):
            return subprocess.run([PROGRAMS / "bin/kubectl", "--kubeconfig", home / "config", "--cache-dir", home / "cache", *words],
                                  text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False, timeout=120)
        for _ in range(120):
            if kubectl("get", "namespace", "default").returncode == 0:
                break
            time.sleep(1)
        for words in (("apply", "--server-side", "-f", definitions), ("wait", "--for=condition=Established", "crd", "--all")):
            done = kubectl(*words)
            assert done.returncode == 0, done.stdout + (home / "kube-apiserver.log").read_text()[-2000:]
        yield kubectl


def applied(kubectl, directory, *words):
    return kubectl("apply", "--validate=strict", "-k", directory, *words)
