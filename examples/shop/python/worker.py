"""Computes the tax for the quotes of the shop."""

from decimal import ROUND_HALF_UP, Decimal

import distric

RATES = {"DE": Decimal("0.19"), "AT": Decimal("0.20"), "NL": Decimal("0.21")}
CENT = Decimal("0.01")

worker = distric.Worker()


@worker.task("shop.tax")
def tax(amount: Decimal, country: str = "DE") -> dict[str, Decimal]:
    """Computes the value-added tax of a net amount, rounded to cents."""
    if country not in RATES:
        raise distric.TaskError("unknown_country", f"the shop does not deliver to '{country}'")
    return {"tax": (amount * RATES[country]).quantize(CENT, ROUND_HALF_UP)}


if __name__ == "__main__":
    worker.run()
