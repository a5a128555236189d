"""The headline figures as a table and a chart in the manual."""

import os
import re
import statistics
from pathlib import Path

from measure import ROOT

Gaps = dict[str, dict[str, list[float]]]  # by contender, then by event

PAGE = ROOT / "docs/performance.md"
COLOURS = ("#2f6fde", "#1f7a55", "#9aa2b5")
LEFT, LONGEST_BAR, BAR, TOP = 170, 500, 18, 62


def table(gaps: Gaps) -> str:
    def cell(seconds: list[float]) -> str:
        return f"**{statistics.median(seconds):.1f}** ({min(seconds):.1f} to {max(seconds):.1f})"

    events = next(iter(gaps.values()))
    rows = [f"| {event} | {' | '.join(cell(each[event]) for each in gaps.values())} |\n" for event in events]
    processor = re.findall(r"model name\s*: (.*)", Path("/proc/cpuinfo").read_text("utf-8")) or ["an unknown processor"]
    return (f"| gap in seconds | {' | '.join(gaps)} |\n{'|---' * (len(gaps) + 1)}|\n{''.join(rows)}\n"
            f"These are the median and the range of {len(next(iter(events.values())))} runs each of `tests/bench/headline`,"
            f" with {os.cpu_count()} cores of {processor[0]}.\n")


def chart(gaps: Gaps) -> str:
    events = list(next(iter(gaps.values())))
    longest = max(statistics.median(seconds) for each in gaps.values() for seconds in each.values())
    group = (len(gaps) + 1) * BAR
    parts = ['<text x="12" y="22" font-weight="600" font-size="15">Seconds in which clients could not write</text>']
    parts += [f'<text x="{LEFT - 10}" y="{TOP + row * group + 31}" text-anchor="end">{event}</text>' for row, event in enumerate(events)]
    for column, (name, colour) in enumerate(zip(gaps, COLOURS)):
        x = LEFT + 200 * column
        parts.append(f'<rect x="{x}" y="35" width="12" height="12" fill="{colour}"/><text x="{x + 17}" y="46">{name}</text>')
        for row, event in enumerate(events):
            seconds, y = statistics.median(gaps[name][event]), TOP + row * group + column * BAR
            width = round(LONGEST_BAR * seconds / longest)
            parts.append(f'<rect x="{LEFT}" y="{y}" width="{width}" height="{BAR - 3}" fill="{colour}"/>'
                         f'<text x="{LEFT + width + 6}" y="{y + 12}">{seconds:.1f}</text>')
    return (f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 730 {TOP + len(events) * group}" width="730" font-size="13" fill="#1d2230"'
            ' font-family="system-ui, DejaVu Sans, sans-serif">\n<rect width="100%" height="100%" fill="#fff"/>\n' + "\n".join(parts) + "\n</svg>\n")


def write(gaps: Gaps) -> None:
    before, _, after = re.split(r"<!-- (?:tests/bench/headline writes from here|up to here) -->\n", PAGE.read_text("utf-8"))
    PAGE.write_text(f"{before}<!-- tests/bench/headline writes from here -->\n\n{table(gaps)}\n<!-- up to here -->\n{after}", "utf-8")
    PAGE.with_suffix(".svg").write_text(chart(gaps), "utf-8")
