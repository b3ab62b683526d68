"""A bar chart of DistriC beside its peers, for light and dark pages."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from benchmarks.results import Result, rounded

WIDTH = 760
LABEL_WIDTH = 180
BAR_WIDTH_MAX = 490
BAR_HEIGHT = 16
LINE_HEIGHT = 24
GAP = 14
TEXT_COLOR = "#737d8c"
OUR_COLOR = "#2f81f7"


@dataclass(frozen=True)
class Panel:
    """Each bar is a label and the name of a figure: a rate, or microseconds for each."""

    part: str
    title: str
    bars: Mapping[str, str]

    def is_measured(self, results: Mapping[str, Result]) -> bool:
        return self.part in results and set(self.bars.values()) <= set(results[self.part].figures)

    def rates(self, result: Result) -> Iterator[tuple[str, float]]:
        for label, name in self.bars.items():
            figure = result.figures[name]
            yield label, 1e6 / figure.median if figure.unit == "µs" else figure.median


# The products of a panel do the same job on the same cores.
PANELS = (
    Panel(
        "engines",
        "Messages matched against 1 000 rules in memory, per CPU second of one thread",
        {"DistriC": "distric_cpu", "Drools": "drools_cpu"},
    ),
    Panel(
        "real-work",
        "Durable workflows that post an order of 5 KB to an API three times",
        {
            "DistriC": "order_rate",
            "Restate service, best": "restate-service_rate",
            "Restate workflow, best": "restate-workflow_rate",
        },
    ),
)


def svg(results: Mapping[str, Result]) -> str:
    """Returns an empty text if no panel has all its figures."""
    elements: list[str] = []
    y = 0
    for panel in (panel for panel in PANELS if panel.is_measured(results)):
        y += LINE_HEIGHT
        elements.append(f'<text y="{y}" font-weight="bold">{panel.title}</text>')
        rates = dict(panel.rates(results[panel.part]))
        for label, rate in rates.items():
            y += LINE_HEIGHT
            elements += _bar(label, rate, max(rates.values()), y)
        y += GAP
    if not elements:
        return ""
    head = (
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" height="{y}"'
        f' viewBox="0 0 {WIDTH} {y}" font-family="sans-serif" font-size="14" fill="{TEXT_COLOR}">'
    )
    return "\n".join([head, "<title>DistriC beside its peers</title>", *elements, "</svg>\n"])


def _bar(label: str, rate: float, highest: float, y: int) -> list[str]:
    width = max(1, round(BAR_WIDTH_MAX * rate / highest))
    color = OUR_COLOR if label.startswith("DistriC") else TEXT_COLOR
    size = f'width="{width}" height="{BAR_HEIGHT}"'
    return [
        f'<text y="{y}">{label}</text>',
        f'<rect x="{LABEL_WIDTH}" y="{y - 13}" {size} fill="{color}"/>',
        f'<text x="{LABEL_WIDTH + width + 8}" y="{y}">{rounded(rate)}/s</text>',
    ]
