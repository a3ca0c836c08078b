#!/usr/bin/env python3
"""Draws the rates on Redis from the tables that `make bench` prints, as an SVG bar chart.

    server/benches/chart.py < docs/operate/capacity.md > docs/images/performance.svg
"""

import sys

WIDTH, LABEL_WIDTH, BAR_WIDTH, ROW_HEIGHT, TOP = 860, 370, 410, 30, 44
STYLE = """
text { font: 14px system-ui, sans-serif; fill: #1f2328 }
.page { fill: #fff } .bar { fill: #1a7f64 }
@media (prefers-color-scheme: dark) {
  text { fill: #e6edf3 } .page { fill: #0d1117 } .bar { fill: #3fb99a }
}"""

# The first cell of each row that the chart shows, and its label for somebody who does not know the routes.
LABELS = {
    "GET /api/v1/forward-auth, Redis": "Admit a request for a reverse proxy",
    "POST /api/v1/totp/verify, wrong, Redis": "Check and count a wrong TOTP code",
    "GET /sign-in, first visit, Redis": "Show the sign-in page",
    "PUT /api/v1/security-keys/authentication, Redis": "Verify a passkey's signature",
    "POST /oidc/token, refresh, Redis": "Refresh an OpenID Connect token",
    "Complete sign-in by passkey, Redis": "Sign in with a passkey, all pages",
    "Complete sign-in by email code and TOTP, Redis": "Sign in with email and TOTP, all pages",
}


def read_rates(lines):
    """Returns the label and the rate per second of each row in LABELS, with the highest rate first."""
    rows = ([cell.strip() for cell in line.split("|")[1:3]] for line in lines if line.startswith("|"))
    second_cells = dict(rows)
    return sorted(((label, int(second_cells[name])) for name, label in LABELS.items()), key=lambda row: -row[1])


def main():
    rates = read_rates(sys.stdin)
    scale = BAR_WIDTH / rates[0][1]
    title = "What one instance handles per second, with Redis"
    print(f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {TOP + len(rates) * ROW_HEIGHT}" role="img">')
    print(f'<title>{title}</title><style>{STYLE}</style><rect class="page" width="100%" height="100%"/>')
    print(f'<text x="{WIDTH // 2}" y="24" text-anchor="middle" style="font-weight: bold">{title}</text>')
    for index, (label, rate) in enumerate(rates):
        y = TOP + index * ROW_HEIGHT
        width = round(rate * scale)
        print(f'<text x="{LABEL_WIDTH - 10}" y="{y + 14}" text-anchor="end">{label}</text>')
        print(f'<rect class="bar" x="{LABEL_WIDTH}" y="{y}" width="{width}" height="18"/>')
        print(f'<text x="{LABEL_WIDTH + width + 6}" y="{y + 14}">{rate:,}</text>')
    print("</svg>")


if __name__ == "__main__":
    main()
