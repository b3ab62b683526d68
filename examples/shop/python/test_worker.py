from decimal import Decimal

import pytest
from worker import tax

import distric


def test_should_round_half_a_cent_up() -> None:
    assert tax(Decimal("1.50")) == {"tax": Decimal("0.29")}


def test_should_refuse_an_unknown_country() -> None:
    with pytest.raises(distric.TaskError, match="unknown_country"):
        tax(Decimal(10), "XX")
