"""Elections in the minutes: the winners, the turnout and a link to the count."""

import pytest

from bot.minutes.cards import persons as minutes_persons
from bot.minutes.drafts import draft_content
from bot.ports import Transaction
from bot.reply_json import encode_reply
from bot.requests import Reply
from bot.views import Card
from tests.elections.electing import Founded, Harbour
from tests.elections.minuted import named, part
from tests.meetings.noting import read
from tests.rigs.office import WORDS

pytestmark = pytest.mark.slow

NAMES = {"a": "Aline", "b": "Bruno", "c": "Clara", "d": "Dario", "e": "Emil"}


def draft(tx: Transaction) -> str:
    meeting = next(m for m in tx.meetings.all() if m.title == "soon")
    return draft_content(tx, meeting, None, [WORDS("en")]).to_json()


def renamed(harbour: Harbour) -> None:
    """Gives people names that occur nowhere else."""
    harbour.do(lambda tx: [tx.people.set(tx.people.find_by_name(k)[0].id, name=v) for k, v in NAMES.items()])


def test_minutes_show_winners_and_turnout_without_storing_names(founded: Founded) -> None:
    harbour = founded("abcde")
    renamed(harbour)
    election = harbour.call("pilot until “in 2d” as plain", "a", "b", "c")
    vote = harbour.opens(election)
    keys = {name: c.key for name, c in harbour.candidates(election).items()}
    for voter, order in {
        "a": "Aline",
        "b": "Bruno",
        "c": "Clara > Aline",
        "d": "Aline",
        "e": "Bruno",
    }.items():
        said = " > ".join(keys[one] for one in order.split(" > "))
        assert "Your vote" in harbour.says(voter, f"vote {vote.id} {said}")
    harbour.later(days=5)

    kept = part(harbour)

    assert not any(name in encode_reply(Reply(kept)) for name in NAMES.values())
    public = read(Card("", minutes_persons.hide_persons(kept.body), "en"))
    members = named(harbour, kept.body)
    assert "Seat | Elected\nPilot | Organisation a" in public
    assert "Seat | Elected\nPilot | Aline (Organisation a)" in members
    assert members.endswith("(Organisation a)\nVote 1: 5 of 5 voted. The vote’s quorum of 3 was met.")
    assert members.count("Aline") == 1
    assert "Bruno" not in members
    stored = harbour.do(draft)
    assert "See the count" in stored
    assert f"/votes/{vote.id}" in stored


def test_candidates_who_are_elected_without_a_vote_are_there_too(founded: Founded) -> None:
    harbour = founded("abcde")
    renamed(harbour)
    harbour.call("crew until “in 2d” as plain", "b", "a")
    harbour.later(days=2)

    kept = part(harbour)

    assert not any(name in encode_reply(Reply(kept)) for name in NAMES.values())
    assert "Crew 1 | Aline (Organisation a)\nCrew 2 | Bruno (Organisation b)\nCrew 3 | not filled" in named(
        harbour, kept.body
    )
    assert "Elected unopposed, without a vote." in named(harbour, kept.body)


def test_whoever_is_confirmed_by_a_vote_is_stored_without_a_name(founded: Founded) -> None:
    harbour = founded("abcde")
    renamed(harbour)
    election = harbour.call("keeper until “in 2d” as confirmed", "a")
    harbour.later(days=2)
    (vote,) = harbour.votes(election)
    harbour.does("clerk", f"open {vote.id}")
    harbour.says("b", f"vote {vote.id} yes")
    harbour.later(days=5)

    kept = part(harbour)

    assert "Aline" not in encode_reply(Reply(kept))
    assert "Keeper 1 | Organisation a" in read(Card("", minutes_persons.hide_persons(kept.body), "en"))
    assert "Keeper 1 | Aline (Organisation a)" in named(harbour, kept.body)


def test_a_replaced_draft_does_not_keep_the_election_open(founded: Founded) -> None:
    harbour = founded("abcde")
    election = harbour.call("pilot until “in 2d” as plain", "a", "b", "c")
    harbour.later(days=2, minutes=1)
    assert "Candidacies" in harbour.says("c", "left me")
    harbour.does("c", "left me")
    assert "discarded or replaced" in harbour.says("clerk", "open 1")
    harbour.rank(harbour.opens(election), a="a", b="b", d="a", e="a")
    harbour.later(days=6)

    assert "Still open" not in harbour.do(draft)


def test_nominate_defaults_to_the_only_election_and_a_tied_first_rank_is_refused(founded: Founded) -> None:
    harbour = founded("abcde")
    renamed(harbour)
    election = harbour.call("pilot until “in 2d” as plain", "a", "b")

    assert "has been nominated" in harbour.says("a", "nominate Clara")
    vote = harbour.opens(election)
    assert "cannot be counted" in harbour.says("a", f"vote {vote.id} A = B")


@pytest.mark.parametrize("has_accepted", [False, True])
def test_a_runner_up_who_fills_a_later_vacancy_was_not_elected_at_the_meeting(
    founded: Founded, has_accepted: bool
) -> None:
    harbour = founded("abcde")
    election = harbour.call("pilot until “in 2d” as plain", "a", "b")
    harbour.rank(harbour.opens(election), a="a", b="a", c="a", d="b", e="b")
    harbour.later(days=35)
    before = harbour.do(draft)

    harbour.confirms("clerk", "seat pilot vacant gave up")
    assert "Offer sent" in harbour.says("clerk", "offer pilot")
    if has_accepted:
        assert "You now hold" in harbour.says("b", f"accept {election}")

    assert harbour.do(draft) == before
