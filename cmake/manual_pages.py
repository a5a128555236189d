"""A hook of MkDocs: the README's table of pages becomes the site's navigation, and part of its first page."""

import re
from pathlib import Path
from typing import Any

README = (Path(__file__).resolve().parents[1] / "README.md").read_text("utf-8")
TABLE = "".join(re.findall(r"^\|.*\n", README.partition("\n## Manual\n")[2], re.M)).replace("](docs/", "](")


def on_config(config: dict[str, Any]) -> None:
    parts = [{row.split("|")[1].strip(): [{title: page} for title, page in re.findall(r"\[(.*?)\]\((.*?)\)", row)]}
             for row in TABLE.splitlines()[2:]]
    config["nav"] = [{"Start": "index.md"}, *parts]


def on_page_markdown(markdown: str, **_: object) -> str:
    return markdown.replace("The README lists all pages.\n", TABLE)
