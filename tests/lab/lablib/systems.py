"""The systems that hosts can have. $PGMAHOUT_LAB_SYSTEM chooses one for the lab and for the tests in it."""

import os
from dataclasses import dataclass


@dataclass(frozen=True)
class System:
    """A release of Debian or Ubuntu, and the versions that a cluster on it has."""

    base: str  # the name of its image
    suites: tuple[str, ...]  # its own first
    postgresql: int
    pgpool: str
    settings: str = ""  # further lines of the inventory
    is_cloud: bool = False  # its hosts have no user and no address until cloud-init has read their seed

    @property
    def is_ubuntu(self) -> bool:
        return self.base.startswith("ubuntu")

    @property
    def unit(self) -> str:
        return f"postgresql@{self.postgresql}-main"

    @property
    def home(self) -> str:
        """The parent directory of the data and the archive."""
        return f"/data1/pgsql/{self.postgresql}"


SYSTEMS = {"debian12": System("debian12", ("bookworm",), 15, "4.3"),
           "debian12-pg13": System("debian12", ("bookworm", "bullseye"), 13, "4.3", "pgmahout_packages: [postgresql-15]\n"),
           "debian12-vm": System("debian12", ("bookworm",), 15, "4.3"),
           "debian13": System("debian13", ("trixie",), 17, "4.6"),
           "debian13-cloud": System("debian13", ("trixie", "forky"), 17, "4.6", is_cloud=True),
           "debian13-pg15": System("debian13", ("trixie", "bookworm"), 15, "4.6"),
           "testing-pg17": System("testing", ("forky", "trixie"), 17, "4.7"),
           "testing": System("testing", ("forky",), 18, "4.7"),
           "ubuntu24": System("ubuntu24", ("noble",), 16, "4.3")}
CHOSEN = os.environ.get("PGMAHOUT_LAB_SYSTEM", "debian12")
if CHOSEN not in SYSTEMS:
    raise SystemExit(f"PGMAHOUT_LAB_SYSTEM is {CHOSEN!r}, which is none of {', '.join(SYSTEMS)}")
SYSTEM = SYSTEMS[CHOSEN]
