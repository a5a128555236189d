"""What a release promises, by the files below surface/."""
from collections.abc import Callable
from pathlib import Path

from . import ansible, commands, documents, installed, programs
from .facts import Facts

# Each is read from a checkout and its build.
PARTS: dict[str, Callable[[Path, Path], Facts]] = {
    "commands": lambda checkout, build: commands.commands(build / "tools/pgmahout"),
    "diagnoses": lambda checkout, build: commands.diagnoses(build / "tools/pgmahout"),
    "documents": lambda checkout, build: documents.documents(checkout / "docs/schemas"),
    "exit_codes": lambda checkout, build: commands.exit_codes(build / "tools/pgmahout"),
    "paths": lambda checkout, build: installed.paths(build),
    "playbooks": lambda checkout, build: ansible.playbooks(checkout),
    "programs": lambda checkout, build: programs.programs(build),
    "settings": lambda checkout, build: commands.settings(build / "tools/pgmahout"),
}


def promised(part: str, found: Facts, checkout: Path) -> Facts:
    """Only the paths that the manual names are promised. It names all of the other parts."""
    manual = "".join(page.read_text("utf-8") for page in checkout.glob("docs/*.md"))
    return {name: fact for name, fact in found.items() if part != "paths" or " /" in name and name.split(" ", 1)[1] in manual}
