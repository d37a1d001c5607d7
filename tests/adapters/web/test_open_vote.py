"""An open vote on a page: its options, and the current count of a straw poll."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.domain.profiles import Secrecy
from bot.domain.votes.rule import Option, draft_rule
from bot.domain.votes.votes import Unit
from bot.ports import Transaction
from tests.adapters.web.rig import Browser, Website, opened
from tests.rigs.office import find_group

TALLY = "Votes per option"


def pages(reader: Browser, number: int) -> dict[str, str]:
    """All pages that show the vote."""
    return {path: reader.get(path).text for path in ("/", "/chat", f"/votes/{number}")}


@pytest.mark.parametrize("profile", ["group-choice", "group-ranking", "straw-poll"])
def test_a_vote_shows_what_is_chosen_between_to_those_who_vote_and_to_others(
    site: Website, profile: str
) -> None:
    number = opened(site, profile)

    for name in ("Ana Reyes", "Helena Brandt"):
        shown = site.member(name).get(f"/votes/{number}").text
        assert all(city in shown.partition("Where do we meet?")[2] for city in ("Dakar", "Nairobi", "Panama"))


def test_a_straw_poll_shows_its_tally_while_it_is_open(site: Website) -> None:
    number = opened(site, "straw-poll")
    site.member("Grace Wanjiru").says(f"vote {number} B, C")
    ana = site.member("Ana Reyes")
    ana.says(f"vote {number} B")

    shown = ana.get(f"/votes/{number}").text
    assert f"{TALLY} B. Nairobi 2 C. Panama 1 A. Dakar 0" in shown


@pytest.mark.parametrize("profile", ["group-choice", "group-ranking"])
def test_no_other_vote_shows_a_tally_while_it_is_open(site: Website, profile: str) -> None:
    number = opened(site, profile)
    ana = site.member("Ana Reyes")
    assert "You voted Nairobi" in ana.says(f"vote {number} B").text

    for text in pages(ana, number).values():
        assert "1 of 9 have voted" in text
        assert TALLY not in text
        assert "First preferences" not in text


def test_a_confidential_straw_poll_shows_none(site: Website) -> None:
    def opens(tx: Transaction) -> int:
        (ana,) = tx.people.find_by_name("Ana Reyes")
        profile = replace(
            next(p for p in tx.community.profiles if p.slug == "straw-poll"), secrecy=Secrecy.CONFIDENTIAL
        )
        options = (Option("a", (("en", "Dakar"),)), Option("b", (("en", "Nairobi"),)))
        training = find_group(tx)
        unit, closes_at = f"o{ana.organisation_id}", tx.now + timedelta(days=3)
        rule = replace(draft_rule(profile, (("en", "Where?"),), options), units=(unit,))
        vote = tx.votes.add_draft(training.id, ana.id, rule, closes_at, None, None)
        tx.votes.open(vote.id, rule, (Unit(unit, "Cordillera Relief"),), tx.now, closes_at)
        return vote.id

    number = site.run(opens)
    ana = site.member("Ana Reyes")
    assert "Your vote on behalf of Cordillera Relief has been recorded" in ana.says(f"vote {number} B").text

    for text in pages(ana, number).values():
        assert "1 of 1 have voted" in text
        assert TALLY not in text


def test_an_account_that_came_after_the_opening_gets_the_reason_instead_of_a_ballot(site: Website) -> None:
    number = opened(site, "group-choice")
    ana = site.member("Ana Reyes")
    ana.says(f"vote {number} B")
    assert "Change my vote" in ana.get(f"/votes/{number}").text

    def shut_out(tx: Transaction) -> None:
        (member,) = tx.people.find_by_name("Ana Reyes")
        tx.account_changes.limit_accounts(member.id, number, ())

    site.run(shut_out)

    shown = ana.get(f"/votes/{number}").text
    assert f"This account cannot take part in vote {number}" in shown
    assert "Use an account that you had before" in shown
    assert "Change my vote" not in shown
    assert "You voted" not in shown
