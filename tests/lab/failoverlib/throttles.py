"""Slow disks, links, processes and stores, under which megabytes behave as gigabytes do."""

from __future__ import annotations

import ctypes
import os
import re
import select
import signal
import struct
import threading
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

from failoverlib.cluster import Cluster
from lablib import cgroups, disk, hosts
from lablib.lab import Lab, need
from lablib.inventory import Host

MB = 1 << 20


def _host(cluster: Cluster, name: str) -> tuple[Lab, Host]:
    lab = Lab(cluster.name)
    return lab, need(lab).plan.host(name)


@contextmanager
def in_background(step: Callable[[], object], pause: float) -> Iterator[None]:
    """Takes that step again and again."""
    ended = threading.Event()

    def repeat() -> None:
        step()
        while not ended.wait(pause):
            step()

    thread = threading.Thread(target=repeat)
    thread.start()
    try:
        yield
    finally:
        ended.set()
        thread.join()


class _Pacer:
    """Stops a process whenever it is ahead of its rate."""

    def __init__(self, group: Path, role: str, bytes_per_second: int) -> None:
        self.group, self.title, self.rate = group, f": {role}".encode(), bytes_per_second
        self.pid, self.allowed, self.then = 0, 0.0, 0.0

    def _is_it(self, pid: int) -> bool:
        with suppress(OSError):
            title = Path(f"/proc/{pid}/cmdline").read_bytes()
            return title.startswith(b"postgres: ") and self.title in title and b": restored:" not in title
        return False

    def _bytes(self) -> int:
        return sum(map(int, re.findall(r"[rw]char: (\d+)", Path(f"/proc/{self.pid}/io").read_text(encoding="ascii"))))

    def step(self) -> None:
        with suppress(OSError):
            if not self._is_it(self.pid):
                self.pid = next(filter(self._is_it, cgroups.pids(self.group)), 0)
                self.allowed, self.then = self._bytes(), time.monotonic()
            done, now = self._bytes(), time.monotonic()
            # An idle process saves nothing up.
            self.allowed = min(self.allowed + (now - self.then) * self.rate, done + self.rate / 10)
            self.then = now
            os.kill(self.pid, signal.SIGSTOP if done > self.allowed else signal.SIGCONT)

    def release(self) -> None:
        if self._is_it(self.pid):
            os.kill(self.pid, signal.SIGCONT)


@contextmanager
def slow_process(cluster: Cluster, name: str, role: str, bytes_per_second: int) -> Iterator[None]:
    """The server's process of that role, "startup" or "checkpointer", reads and writes no faster. So do its successors."""
    pacer = _Pacer(hosts.group(*_host(cluster, name)), role, bytes_per_second)
    try:
        with in_background(pacer.step, 0.004):
            yield
    finally:
        pacer.release()


@dataclass
class Requests:
    """For WAL files of a slow store."""

    count: int = 0
    open: int = 0
    most_at_once: int = 0


@contextmanager
def slow_store(cluster: Cluster, seconds: float) -> Iterator[Requests]:
    """Each WAL file of the shared directory takes that long to open, by fanotify(7)."""
    class_content, mark_add_filesystem, open_permission, allow = 0x4, 0x101, 0x10000, 1
    event = struct.Struct("IBBHQii")
    libc = ctypes.CDLL(None, use_errno=True)
    watch = libc.fanotify_init(class_content, os.O_RDONLY)
    if watch < 0 or libc.fanotify_mark(watch, mark_add_filesystem, ctypes.c_uint64(open_permission), -1,
                                       bytes(disk.shared(Lab(cluster.name)))) < 0:
        raise OSError(ctypes.get_errno(), "the kernel cannot delay the store's files")
    requests, lock, timers = Requests(), threading.Lock(), []

    def answer(file: int, was_late: bool) -> None:
        with lock:
            requests.open -= was_late
        os.write(watch, struct.pack("iI", file, allow))
        os.close(file)

    def serve() -> None:
        for *_, file, _ in event.iter_unpack(os.read(watch, 100 * event.size)) if select.select([watch], [], [], 0.1)[0] else ():
            if not re.search(r"/[0-9A-F]{24}-", os.readlink(f"/proc/self/fd/{file}")):
                answer(file, False)
                continue
            with lock:
                requests.count += 1
                requests.open += 1
                requests.most_at_once = max(requests.most_at_once, requests.open)
            timers.append(threading.Timer(seconds, answer, (file, True)))
            timers[-1].start()

    try:
        with in_background(serve, 0):
            yield requests
    finally:
        for timer in timers:
            timer.join()
        os.close(watch)
