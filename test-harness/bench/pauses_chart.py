"""Draws docs/user/pauses.svg from the tables of COMPARISON.md and PERFORMANCE.md."""

import argparse
import re
import sys
from dataclasses import dataclass
from html import escape
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
COMPARISON = "docs/user/COMPARISON.md"
PERFORMANCE = "docs/dev/PERFORMANCE.md"
CHART = "docs/user/pauses.svg"

US = "this operator"
OUR_COLOUR = "#3367b0"
PEER_COLOUR = "#e09a3e"
WIDTH = 840
MARGIN = 20
BARS_LEFT = 440
LONGEST_BAR = 310
LINE = 20


@dataclass(frozen=True)
class Bar:
    """The pauses of one program after one event, in seconds as the page spells them."""

    who: str
    pauses: list[str]
    loses_writes: bool

    def label(self) -> str:
        loss = ", writes were lost" if self.loses_writes else ""
        return f"{' + '.join(self.pauses)} s{loss}"


@dataclass(frozen=True)
class Panel:
    """One run of a benchmark."""

    title: str
    events: dict[str, list[Bar]]


class Table:
    """The table of a page whose header begins with the given text."""

    def __init__(self, page: str, header: str) -> None:
        self.name = f"{page}: the table '{header}'"
        blocks = (ROOT / page).read_text(encoding="utf-8").split("\n\n")
        found = [block for block in blocks if block.startswith(f"| {header} |")]
        if len(found) != 1:
            sys.exit(f"{self.name} is there {len(found)} times")
        self.columns, _, *self.rows = (
            [cell.strip() for cell in re.sub("[*`]", "", line).split("|")[1:-1]]
            for line in found[0].splitlines()
        )
        above = ""
        for row in self.rows:
            row[0] = above = row[0] or above

    def cell(self, column: str, *starts: str) -> str:
        """Returns a cell of the first row whose first cells begin with these texts."""
        for row in self.rows:
            if column in self.columns and all(map(str.startswith, row, starts)):
                return row[self.columns.index(column)]
        sys.exit(f"{self.name} has no '{column}' for {starts}")


def bar(who: str, pause: str, lost: str = "0") -> Bar:
    match = re.fullmatch(r"([\d.]+) s(?:, and then ([\d.]+) s more)?", pause)
    if not match:
        sys.exit(f"'{pause}' is no pause in seconds")
    return Bar(who, [part for part in match.groups() if part], lost.split()[0] != "0")


def beside_the_official_operator() -> Panel:
    table = Table(COMPARISON, "what was done")

    def both(row: str, *, counts_losses: bool = False) -> list[Bar]:
        return [
            bar(
                who,
                table.cell(who, row, "longest pause"),
                table.cell(who, row, "acknowledged") if counts_losses else "0",
            )
            for who in (US, "official operator")
        ]

    return Panel(
        "Three shards beside the official operator (one try each)",
        {
            "One primary is killed": both("One primary", counts_losses=True),
            "Two primaries are killed": both("Two primaries", counts_losses=True),
            "A primary hangs": both("A primary hangs"),
            "A shard is added": both("The cluster grows"),
        },
    )


def beside_sentinel() -> Panel:
    ours = Table(PERFORMANCE, "event | median")
    theirs = Table(PERFORMANCE, "event with Sentinel")

    def median(who: str, row: str) -> Bar:
        table = ours if who == US else theirs
        lost = table.cell("acknowledged writes lost", row)
        return bar(who, table.cell("median", row), lost)

    def sentinels(signal: str) -> list[Bar]:
        settings = ("down after 1 s", "down after 5 s")
        return [median(f"Sentinel, {each}", f"{signal}, {each}") for each in settings]

    return Panel(
        "A standalone primary ends or is replaced, beside Sentinel (medians)",
        {
            "The primary is killed": [median(US, "kill -9"), *sentinels("kill -9")],
            "The primary is shut down": [
                median(US, "primary's pod deleted"),
                *sentinels("SIGTERM"),
            ],
            "A failover is planned": [
                median(US, "rolling update"),
                median("Sentinel", "SENTINEL FAILOVER"),
                median("Sentinel, coordinated", "SENTINEL FAILOVER ... COORDINATED"),
            ],
        },
    )


def silent_primary() -> Panel:
    table = Table(PERFORMANCE, "what is lost")

    def median(who: str, *row: str) -> Bar:
        return bar(who, table.cell("median pause", *row))

    return Panel(
        "A standalone primary falls silent, beside Sentinel (medians)",
        {
            "Its Kubernetes node is lost": [
                median(US, "a Kubernetes node", "standalone")
            ],
            "The primary hangs": [
                median(US, "a primary hangs", "standalone"),
                median("Sentinel, down after 5 s", "three Sentinels"),
            ],
        },
    )


def text(x: float, y: int, words: str, attributes: str = "") -> str:
    return f'<text x="{x:.0f}" y="{y}"{attributes}>{escape(words)}</text>'


def draw_bar(one: Bar, y: int, pixels_a_second: float) -> list[str]:
    colour = OUR_COLOUR if one.who == US else PEER_COLOUR
    shapes = [text(BARS_LEFT - 8, y, one.who, ' text-anchor="end"')]
    x = float(BARS_LEFT)
    for pause in one.pauses:
        width = max(1, float(pause) * pixels_a_second)
        shapes.append(
            f'<rect x="{x:.1f}" y="{y - 12}" width="{width:.1f}" height="15" fill="{colour}"/>'
        )
        x += width + 1
    return [*shapes, text(x + 5, y, one.label())]


def draw(panels: list[Panel]) -> str:
    longest = max(
        sum(map(float, one.pauses))
        for panel in panels
        for bars in panel.events.values()
        for one in bars
    )
    title = "Longest pause of writes (shorter is better)"
    shapes = [text(MARGIN, 30, title, ' font-size="16" font-weight="bold"')]
    y = 46
    for panel in panels:
        shapes.append(f'<path d="M{MARGIN} {y}H{WIDTH - MARGIN}" stroke="#bbb"/>')
        shapes.append(text(MARGIN, y + LINE, panel.title, ' font-weight="bold"'))
        y += 2 * LINE + LINE // 2
        for event, bars in panel.events.items():
            shapes.append(text(MARGIN, y, event))
            for one in bars:
                shapes += draw_bar(one, y, LONGEST_BAR / longest)
                y += LINE
            y += LINE // 2
        y -= LINE // 2
    head = [
        f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {y}" font-family="sans-serif" font-size="13">',
        "<!-- Written by test-harness/bench/pauses_chart.py. -->",
        f"<title>{title}</title>",
        f'<rect width="{WIDTH}" height="{y}" fill="white"/>',
    ]
    return "\n  ".join(head + shapes) + "\n</svg>\n"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument(
        "--check", action="store_true", help="only fail if the chart is out of date"
    )
    check = parser.parse_args().check
    svg = draw([beside_the_official_operator(), beside_sentinel(), silent_primary()])
    chart = ROOT / CHART
    if not check:
        chart.write_text(svg, encoding="utf-8")
    elif not chart.exists() or chart.read_text(encoding="utf-8") != svg:
        sys.exit(f"{CHART} is out of date; run python3 {sys.argv[0]}")


if __name__ == "__main__":
    main()
