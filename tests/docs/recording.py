"""Prints the README's terminal recording, an animated SVG. It shows commands of the tutorial with their output there."""
import re
from html import escape
from pathlib import Path

PAGE = Path(__file__).resolve().parents[2] / "docs/tutorial.md"
# The tutorial's sections that share one screen.
SCREENS = ((2,), (3, 4), (5,), (7,))
COLUMNS, COLUMN_WIDTH, LINE_HEIGHT, MARGIN = 124, 7.85, 18, 16
COMMAND_SECONDS, LINE_SECONDS, READING_SECONDS = 1.2, 0.08, 4
KEPT_BLANK = "\N{NO-BREAK SPACE}"  # a browser joins ordinary ones
PROMPT = re.compile(r"\$ |postgres\d# ")


def lines_of(sections):
    chosen = [text for text in PAGE.read_text("utf-8").split("\n## ") if text.startswith(tuple(f"{number}." for number in sections))]
    lines = "".join(re.findall(r"^```console\n(.*?)^```", "".join(chosen), re.M | re.S)).splitlines()
    return [line if len(line) <= COLUMNS else line[:COLUMNS - 1] + "…" for line in lines]


def timed_lines():
    """Row, text, and the seconds at which it appears and vanishes."""
    now, timed = 0.0, []
    for screen in SCREENS:
        shown = []
        for row, line in enumerate(lines_of(screen)):
            now += COMMAND_SECONDS if PROMPT.match(line) and row else LINE_SECONDS
            shown.append((row, line, now))
            now += COMMAND_SECONDS if PROMPT.match(line) else 0
        now += READING_SECONDS
        timed += [(*each, now) for each in shown]
    return timed


def recording():
    timed = timed_lines()
    length = timed[-1][-1]
    width, height = round(COLUMNS * COLUMN_WIDTH) + 2 * MARGIN, (max(row for row, *_ in timed) + 1) * LINE_HEIGHT + 2 * MARGIN
    texts = "".join(
        f'<text x="{MARGIN}" y="{MARGIN + (row + 0.75) * LINE_HEIGHT:g}" fill="{"#7ee2b8" if PROMPT.match(line) else "#e8eaf1"}" opacity="0">'
        f'{escape(line).replace(" ", KEPT_BLANK)}<animate attributeName="opacity" values="0;1;0" keyTimes="0;{start / length:.4f};{end / length:.4f}"'
        f' calcMode="discrete" dur="{length:.1f}s" repeatCount="indefinite"/></text>\n' for row, line, start, end in timed if line)
    return (f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {height}" width="{width}"'
            ' font-family="DejaVu Sans Mono, Menlo, Consolas, monospace" font-size="13">\n'
            f'<title>The tutorial, with its waits cut short</title>\n<rect width="100%" height="100%" rx="10" fill="#14171f"/>\n{texts}</svg>\n')


if __name__ == "__main__":
    print(recording(), end="")
