#!/usr/bin/env python3
"""Draws the first table that `make bench` prints as an SVG bar chart.

    server/benches/chart.py < docs/reference/performance.md > docs/images/performance.svg
"""

import sys
from html import escape
from itertools import dropwhile, takewhile

WIDTH, LABEL_WIDTH, BAR_WIDTH, ROW_HEIGHT, TOP = 860, 400, 400, 34, 44
STYLE = """
text { font: 13px system-ui, sans-serif; fill: #1f2328 }
.page { fill: #fff } .postern { fill: #1a7f64 } .baseline { fill: #afb8c1 }
@media (prefers-color-scheme: dark) {
  text { fill: #e6edf3 } .page { fill: #0d1117 } .postern { fill: #3fb99a } .baseline { fill: #57606a }
}"""


def read_rows(lines):
    """Returns the name and the requests per second of Postern and of the baseline, for each row on Redis."""
    table = takewhile(lambda line: line.startswith("|"), dropwhile(lambda line: not line.startswith("|"), lines))
    cells = ([cell.strip() for cell in line.split("|")[1:-1]] for line in table)
    return [(row[0].replace(", Redis", ""), int(row[1]), int(row[2])) for row in cells if len(row) == 9 and ", Redis" in row[0]]


def bar(kind, x, y, width, label):
    return (
        f'<rect class="{kind}" x="{x}" y="{y}" width="{width:.0f}" height="12"/>'
        f'<text x="{x + width + 6:.0f}" y="{y + 11}">{label}</text>'
    )


def main():
    rows = read_rows(sys.stdin)
    scale = BAR_WIDTH / max(max(rates) for _, *rates in rows)
    print(f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {TOP + len(rows) * ROW_HEIGHT}" role="img">')
    print(f'<title>Requests per second</title><style>{STYLE}</style><rect class="page" width="100%" height="100%"/>')
    print(f'<text x="{LABEL_WIDTH - 10}" y="23" text-anchor="end" font-weight="bold">Requests per second, with Redis</text>')
    print(bar("postern", LABEL_WIDTH, 12, 12, "Postern"), bar("baseline", LABEL_WIDTH + 90, 12, 12, "Baseline"))
    for index, (name, postern, baseline) in enumerate(rows):
        y = TOP + index * ROW_HEIGHT
        print(f'<text x="{LABEL_WIDTH - 10}" y="{y + 17}" text-anchor="end">{escape(name)}</text>')
        print(bar("postern", LABEL_WIDTH, y, postern * scale, f"{postern:,}"))
        print(bar("baseline", LABEL_WIDTH, y + 13, baseline * scale, f"{baseline:,}"))
    print("</svg>")


if __name__ == "__main__":
    main()
