"""A way out of the lab, for apt alone: a proxy on this machine, at the controller's address."""
import socket
import subprocess
from contextlib import ExitStack, contextmanager

from failoverlib.cluster import HANGS, wait_for
from lablib import images
from lablib.systems import CHOSEN

PORT = 3128
FOR_APT = "".join(f'Acquire::{scheme}::Proxy "http://10.0.0.1:{PORT}";\n' for scheme in ("http", "https"))


def _free_port():
    with socket.create_server(("127.0.0.1", 0)) as probe:
        return probe.getsockname()[1]


@contextmanager
def for_apt(cluster, folder):
    """Meanwhile the hosts have their distribution's real sources in place of the lab's."""
    port, way, settings = _free_port(), folder / "way-out", folder / "tinyproxy.conf"
    settings.write_text(f"Listen 127.0.0.1\nPort {port}\nConnectPort 443\nLogLevel Warning\n", "ascii")
    sources = "".join(f"deb {' '.join(source)}\n" for source in images.sources(CHOSEN))
    with ExitStack() as running:
        for words in (["tinyproxy", "-d", "-c", settings], ["socat", f"UNIX-LISTEN:{way},fork", f"TCP:127.0.0.1:{port}"],
                      cluster.argv("run", "--", "socat", f"TCP-LISTEN:{PORT},fork,reuseaddr", f"UNIX-CONNECT:{way}")):
            running.callback(running.enter_context(subprocess.Popen(words, stdin=subprocess.DEVNULL)).terminate)
        for host in cluster.names:
            cluster.put(host, "/etc/apt/apt.conf.d/90proxy", FOR_APT.encode())
            cluster.put(host, "/etc/apt/sources.list.d/lab.list", sources.encode())
        assert wait_for(lambda: cluster.try_on(cluster.names[0], "apt-get", "update", "--error-on=any", seconds=HANGS), HANGS, 10)
        yield
