"""A ballot only counts in the vote for which it was cast, even if another vote gets the same number."""

from collections.abc import Mapping
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace

import pytest

from bot.args import Args, split_command
from bot.domain.expecting import expect
from bot.domain.votes.rule import Option
from bot.domain.votes.stamps import STAMP_FIELD
from bot.ports import Transaction
from bot.requests import Reply
from bot.views import Button, Card, Form
from tests.rigs.office import Office, as_form
from tests.rigs.room import words
from tests.votes.voters import list_choices

OTHER = "00000000"
"""A stamp of no current vote."""


def shown(reply: Reply) -> tuple[str, dict[str, Button]]:
    """The text of a card, and its buttons by label."""
    assert isinstance(reply.view, Card), reply
    return " ".join((reply.view.title, *words(reply.view.body))), {b.label: b for b in reply.view.buttons}


def pressed(office: Office, button: Button) -> Reply:
    return office.asks("voter", button.command, Args.from_button(*button.args))


def test_a_vote_s_own_buttons_cast_in_it(booth: Office) -> None:
    vote = booth.open_motion("voter", "training “Shall we?”")
    _, offered = shown(booth.asks("voter", "vote", Args.from_button(str(vote))))

    assert not pressed(booth, offered["No"]).refused

    assert list_choices(booth, vote) == ["no"]


def test_a_button_of_an_earlier_vote_changes_nothing_and_shows_what_is_open(booth: Office) -> None:
    vote = booth.open_motion("voter", "training “Shall we?”")

    for command, args in (("vote", ("1",)), ("vote", ()), ("fill", ()), ("object", ("Because",))):
        reply = booth.asks("voter", command, Args.from_button(f"{vote}~{OTHER}", *args))

        said, offered = shown(reply)
        assert reply.refused
        assert f"belongs to an earlier vote (number {vote})" in said
        assert "Shall we?" in shown(pressed(booth, offered["See votes"]))[0]
    assert list_choices(booth, vote) == []


def test_a_vote_that_is_gone_is_named_by_its_number_alone(booth: Office) -> None:
    said, _ = shown(booth.asks("voter", "vote", Args.from_button(f"77~{OTHER}", "1")))

    assert "Vote 77 was not found" in said


def test_a_button_without_a_stamp_asks_which_vote_was_meant(booth: Office) -> None:
    vote = booth.open_motion("voter", "training “Shall we?”")

    reply = booth.asks("voter", "vote", Args.from_button(str(vote), "2"))

    said, offered = shown(reply)
    assert reply.refused
    assert "has not been counted yet" in said
    assert "Shall we?" in said
    assert list_choices(booth, vote) == []
    assert "You have not voted yet" in shown(pressed(booth, offered["Details"]))[0]
    assert not pressed(booth, offered["Yes, count my vote"]).refused
    assert list_choices(booth, vote) == ["no"]


def test_whoever_types_a_number_means_the_vote_that_has_it(booth: Office) -> None:
    vote = booth.open_motion("voter", "training “Shall we?”")

    assert "You voted" in booth.says("voter", f"vote {vote} no")
    assert not booth.asks("voter", "vote", Args.from_form({"vote": str(vote), "choice": "yes"})).refused

    assert list_choices(booth, vote) == ["yes"]


def test_who_is_asked_which_choice_they_mean_is_not_asked_which_vote(booth: Office) -> None:
    booth.says("voter", "motion training “How many?” “Two” “One” as group-choice")
    options = (Option("a", (("en", "2"),)), Option("b", (("en", "1"),)))

    def called_so(tx: Transaction) -> None:
        draft = expect(tx.votes.get(1))
        tx.votes.set_rule(1, replace(draft.rule, options=options))

    booth.do(called_so)
    booth.says("voter", "open 1")

    said, offered = shown(booth.asks("voter", *split_command("vote 1 1")))

    assert "matches more than one option" in said
    assert not pressed(booth, offered["1"]).refused
    assert list_choices(booth, 1) == ["b"]


def test_a_vote_from_before_stamps_accepts_unstamped_ballots(
    booth: Office, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("store.votes.secrets", SimpleNamespace(token_hex=lambda _: None))
    vote = booth.open_motion("voter", "training “Shall we?”")

    booth.asks("voter", "vote", Args.from_button(str(vote), "1"))

    assert list_choices(booth, vote) == ["yes"]
    _, offered = shown(booth.asks("voter", "vote", Args.from_button(str(vote))))
    assert offered["No"].args == (str(vote), "2")
    assert not booth.asks("voter", "cast", Args.from_form({f"vote{vote}": "no"})).refused
    assert list_choices(booth, vote) == ["no"]


def filled(form: Form, fields: Mapping[str, str], **changed: str) -> Args:
    """The data that a platform sends for a form: hidden values and input."""
    return Args.from_form({**dict(form.args), **changed, **fields})


def test_a_form_counts_in_the_votes_that_it_was_for(booth: Office) -> None:
    first = booth.open_motion("voter", "training “Where?” “Dakar” “Nairobi” as group-ranking")
    second = booth.open_motion("voter", "training “Shall we?”")
    form = as_form(booth.asks("voter", "fill", Args()).view)
    said = {f"vote{first}#a": "2", f"vote{first}#b": "1", f"vote{second}": "yes"}

    carried = dict(form.args)[STAMP_FIELD].split()
    mixed = " ".join(
        f"{one.partition('~')[0]}~{OTHER}" if one.startswith(f"{first}~") else one for one in carried
    )
    answer, _ = shown(booth.asks("voter", form.command, filled(form, said, **{STAMP_FIELD: mixed})))

    assert f"belongs to an earlier vote (number {first})" in answer
    assert (list_choices(booth, first), list_choices(booth, second)) == ([], ["yes"])
    booth.asks("voter", form.command, filled(form, said))
    assert list_choices(booth, first) == ["b>a"]


def test_an_unstamped_form_asks_for_confirmation_and_keeps_its_values(booth: Office) -> None:
    vote = booth.open_motion("voter", "training “Where?” “Dakar” “Nairobi” as group-ranking")

    said, offered = shown(
        booth.asks("voter", "cast", Args.from_form({f"vote{vote}#a": "2", f"vote{vote}#b": "1"}))
    )

    assert "Where?" in said
    assert list_choices(booth, vote) == []
    pressed(booth, offered["Yes, count my vote"])
    assert list_choices(booth, vote) == ["b>a"]


def test_of_a_secret_ballot_in_a_form_no_choice_is_repeated(tmp_path: Path) -> None:
    with Office(tmp_path, "tests/fixtures/communities/sealed.yaml") as office:
        office.add_voting_lead("voter", "secretary")
        vote = office.open_motion("voter", "training “Where?” “Dakar” “Nairobi” as ranking")

        _, offered = shown(office.asks("voter", "cast", Args.from_form({f"vote{vote}": "b > a"})))

        assert list(offered) == ["Details"]


def test_the_reason_of_a_veto_is_for_the_vote_it_was_asked_for(tmp_path: Path) -> None:
    with Office(tmp_path, "steering") as office:
        office.add_voting_lead("voter", "secretary", group="maintainers")
        vote = office.open_motion("voter", "maintainers “Shall we?” as change")
        form = office.asks("voter", "vote", Args.from_button(str(vote), "2")).view
        assert isinstance(form, Form), "what a vote is about stands in the form, so nobody is asked before"
        reason = {"reason": "It is too late."}

        another = office.asks("voter", form.command, filled(form, reason, **{STAMP_FIELD: f"{vote}~{OTHER}"}))
        unsaid = office.asks("voter", form.command, filled(form, reason, **{STAMP_FIELD: ""}))
        assert (another.refused, unsaid.refused, list_choices(office, vote)) == (True, True, [])

        pressed(office, shown(unsaid)[1]["Yes, count my vote"])
        assert list_choices(office, vote) == ["no"]
        assert "It is too late." in office.do(
            lambda tx: [step.reason for step in tx.vote_history.steps(vote)]
        )


def test_an_objection_is_to_the_call_whose_button_was_pressed(booth: Office) -> None:
    call = booth.open_motion("voter", "training “Agreed?” as consensus-call")
    _, offered = shown(booth.asks("voter", "vote", Args.from_button(str(call))))
    form = as_form(pressed(booth, offered["Object"]).view)
    assert dict(form.args)["vote"].startswith(f"{call}~")
    reason = {"vote": str(call), "reason": "No."}

    assert booth.asks("voter", "object", filled(form, reason, **{STAMP_FIELD: f"{call}~{OTHER}"})).refused
    assert not booth.asks("voter", "object", filled(form, reason)).refused
