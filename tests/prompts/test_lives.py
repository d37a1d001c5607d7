"""What private messages about votes and people show after the facts have changed."""

import pytest

from bot.domain.expecting import expect
from bot.domain.groups.groups import Role
from bot.domain.people.delegations import Rank
from tests.prompts.prompted import Prompted
from tests.rigs.finding import find_in
from tests.rigs.recorder import Sent

pytestmark = pytest.mark.slow


def list_commands(message: Sent) -> list[str]:
    return [button.command for button in message.buttons]


@pytest.mark.parametrize("has_voted", [False, True])
def test_a_former_delegates_request_loses_its_ballot_and_stops_updating(
    with_ana: Prompted, has_voted: bool
) -> None:
    with_ana.person("ben", "B", "delegate")
    successor = with_ana.person("al", "A")
    with_ana.opens("Buy tents?")
    with_ana.later(hours=1)
    if has_voted:
        with_ana.does("ana", "vote 1 yes")

    home = expect(with_ana.do(lambda tx: tx.people.member(successor)).organisation_id)
    with_ana.do(lambda tx: tx.delegations.appoint(home, successor, Rank.DELEGATE, None))
    (request,) = with_ana.list_current("ana", "Buy tents?")
    with_ana.does("ben", "vote 1 yes")

    assert [button.label for button in request.buttons] == ["Details"]
    assert with_ana.list_current("ana", "Buy tents?") == [request]


def test_the_news_of_the_alternates_vote_loses_its_ballot_once_the_delegate_votes(with_ana: Prompted) -> None:
    with_ana.person("alt", "A", "alternate")
    with_ana.opens("Buy tents?")
    with_ana.does("alt", "vote 1 no")
    with_ana.later(hours=1)

    with_ana.does("ana", "vote 1 yes")

    (news,) = with_ana.list_current("ana", "Your alternate has voted")
    assert "The alternate for A has also voted, but your vote is the one that counts." in news.text
    assert list_commands(news) == ["change"]


def test_an_answer_to_a_poll_for_a_date_edits_no_other_request(with_ana: Prompted) -> None:
    with_ana.person("lea", "A", roles=(Role.LEAD,))
    with_ana.person("ben", "B", "delegate")
    with_ana.does("lea", "poll training Next call? 2026-09-17 15:00, 2026-09-18 10:00")
    with_ana.later(hours=1)

    with_ana.does("ben", "answer 1 2")

    assert "You chose 2026-09-18 10:00" in with_ana.list_current("ben", "Next call?")[0].text
    assert "ana" not in {edit.user for edit in with_ana.platform.edited.values()}
    with_ana.later(days=3)
    assert "top choice is" in with_ana.list_current("ana", "Next call?")[0].text


def test_each_notice_of_an_absence_keeps_its_words(with_ana: Prompted) -> None:
    with_ana.person("alt", "A", "alternate")
    for line in ("away until 2026-12-01", "back"):
        with_ana.does("ana", line)
        with_ana.later(hours=1)

    titles = [one.card.title for one in with_ana.list_current("alt", "ana is")]
    assert titles == ["ana is away", "ana is back."]


def test_a_delegate_keeps_the_hand_over_sheet_as_long_as_the_mandate(with_ana: Prompted) -> None:
    with_ana.person("al", "A")
    with_ana.does("ana", "delegate A al alternate")
    with_ana.later(hours=1)
    with_ana.outage(days=40)

    with_ana.person("ben", "B", "delegate")

    (offer,) = with_ana.list_current("al", "Getting started")
    assert "handover" in list_commands(offer)


def test_the_question_about_a_linking_code_loses_its_buttons_after_three_days(with_ana: Prompted) -> None:
    code = find_in(with_ana.says("ana", "link"), r"link ([A-Z0-9-]{6,})")
    with_ana.confirms("other", f"link {code}")
    assert list_commands(with_ana.list_current("ana", "yours?")[0]) == ["agree-change", "decline-change"]

    with_ana.later(days=4)

    (question,) = with_ana.list_current("ana", "yours?")
    assert question.card.title == "Nothing has changed in your profile"
    assert question.buttons == []
