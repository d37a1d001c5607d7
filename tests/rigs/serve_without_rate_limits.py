"""Runs `plenary serve` as in clocked.py, with higher rate limits of the platforms.

In scenarios months pass within seconds, and everybody is in the same workspace. With the real limits they
would mostly wait. Time-outs are longer, for slow machines.
"""

from bot.domain.people.people import Platform
from bot.sending import rate_limits
from bot.sending.buckets import Rate
from bot.sending.rate_limits import CONVERSATION, EDITS, TENANT
from tests.rigs import clocked, patient

QUICK = Rate(per_second=100, burst=100)


def main() -> None:
    for rates in (TENANT, EDITS, CONVERSATION):
        rates.update(dict.fromkeys((Platform.SLACK, Platform.TEAMS), QUICK))
    rate_limits.BY_MAIL = QUICK, QUICK
    patient.lengthen()
    clocked.main()


if __name__ == "__main__":
    main()
