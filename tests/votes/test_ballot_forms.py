"""Values in a form with ballots, and the errors for invalid ones."""

from dataclasses import replace

import pytest

from bot.args import Args
from bot.domain.expecting import expect
from bot.domain.profiles import Kind
from bot.domain.votes.rule import Option
from bot.domain.votes.stamps import format_stamped_number
from bot.domain.votes.votes import Unit
from bot.facts.to_do import list_votes_awaiting_ballot
from bot.ports import Transaction
from bot.views import Fields, Text, plain
from bot.votes.cards.ballot_forms import PREVIEW_FIELD, FilledBallot, build_confirmation_form
from tests.rigs.office import WORDS, Office, add_delegate, as_form
from tests.store import scene
from tests.votes.voters import list_choices


@pytest.mark.parametrize(("word", "meant"), [("1", "a"), ("2", "b"), ("a", "a"), ("b", "b"), ("c", "c")])
def test_a_pressed_number_or_letter_is_that_of_the_option_whatever_another_is_called(
    office: Office, ranking: int, word: str, meant: str
) -> None:
    office.says("lead", "motion training “Where?” “Dakar” “Nairobi” “Panama” as group-choice")
    options = tuple(Option(key, (("en", name),)) for key, name in (("a", "2"), ("b", "C"), ("c", "1")))

    def called_so(tx: Transaction) -> None:
        draft = expect(tx.votes.get(ranking + 1))
        tx.votes.set_rule(draft.id, replace(draft.rule, options=options))

    office.do(called_so)
    office.says("lead", f"open {ranking + 1}")
    vote = expect(office.do(lambda tx: tx.votes.get(ranking + 1)))
    office.asks("lead", "vote", Args.from_button(format_stamped_number(vote), word))

    assert list_choices(office, ranking + 1) == [meant]


@pytest.mark.parametrize("names", ["“2” “1”", "“B” “A”", "“Two” “1”", "“1” “a”"])
def test_no_option_may_be_called_like_the_number_or_the_letter_of_another(office: Office, names: str) -> None:
    office.member("lead", "secretary")

    answer = office.says("lead", f"motion training “How many?” {names} as group-choice")

    assert "could be mistaken for another option’s number or letter" in answer
    assert office.do(lambda tx: tx.votes.get(1)) is None


def test_an_option_may_be_called_by_its_own_number(office: Office) -> None:
    office.member("lead", "secretary")

    office.says("lead", "motion training “How many?” “1” “2” as group-choice")

    assert office.do(lambda tx: tx.votes.get(1)) is not None


@pytest.mark.parametrize("place", ["first", "0", "1.5", "-1", "1,5", "1e3", "²"])
def test_a_place_that_is_no_number_is_refused_with_the_option_it_was_given_to(
    office: Office, ranking: int, place: str
) -> None:
    answer = office.fills("lead", "cast", {f"vote{ranking}#a": "1", f"vote{ranking}#b": place})

    assert "Rank Nairobi with a whole number" in answer
    assert "Enter 1 for your first choice" in answer
    assert not list_choices(office, ranking)


def test_equal_places_and_gaps_are_an_order(office: Office, ranking: int) -> None:
    fields = {f"vote{ranking}#a": "4", f"vote{ranking}#b": "2", f"vote{ranking}#c": "04"}

    office.fills("lead", "cast", fields)

    assert list_choices(office, ranking) == ["b>a=c"]


def test_a_ranking_can_be_looked_at_in_words_and_is_cast_by_the_form_that_shows_it(
    office: Office, ranking: int
) -> None:
    fields = {f"vote{ranking}#a": "", f"vote{ranking}#b": "3", f"vote{ranking}#c": "1", PREVIEW_FIELD: "1"}

    office.fills("lead", "cast", fields)
    shown = as_form(office.asks("lead", "cast", office.last.args).view)
    assert [part.pairs for part in shown.intro if isinstance(part, Fields)] == [
        (("1", ("Panama",)), ("2", ("Nairobi",)), ("Not ranked", ("Dakar",)))
    ]
    assert not list_choices(office, ranking)

    office.asks("lead", shown.command, Args.from_form(dict(shown.args)))
    assert list_choices(office, ranking) == ["c>b"]


def test_a_shared_rank_is_pointed_out_where_it_ends_the_ranking(office: Office, ranking: int) -> None:
    vote = expect(office.do(lambda tx: tx.votes.get(ranking)))

    for kind, warns in ((Kind.IRV, False), (Kind.STV_SCOTTISH, True)):
        counted = replace(vote, rule=replace(vote.rule, kind=kind))
        form = build_confirmation_form(
            [FilledBallot(counted, Unit("o1", "Nile Aid"), "a>b=c", "")], {}, WORDS("en")
        )
        said = " ".join(plain(part.spans) for part in form.intro if isinstance(part, Text))
        assert ("You gave Nairobi, Panama the same rank." in said) is warns


def test_previewing_an_empty_ranking_is_refused(office: Office, ranking: int) -> None:
    assert "You have not chosen anything" in office.fills(
        "lead", "cast", {f"vote{ranking}#a": "", PREVIEW_FIELD: "1"}
    )
    assert not list_choices(office, ranking)


@pytest.mark.parametrize("typed", [True, False])
def test_a_ballot_that_comes_again_after_another_changes_nothing_and_shows_what_stands(
    office: Office, ranking: int, typed: bool
) -> None:
    if typed:
        office.says("lead", f"vote {ranking} a > b")
    else:
        office.fills("lead", "cast", {f"vote{ranking}#a": "1", f"vote{ranking}#b": "2"})
    first = office.last
    assert "You voted" in office.gets(first)
    office.says("lead", f"vote {ranking} c")

    answer = office.gets(first)

    assert "Your vote has already been recorded. Nothing has changed." in answer
    assert "Panama" in answer
    assert list_choices(office, ranking) == ["c"]
    assert "You voted Dakar > Nairobi" in office.says("lead", f"vote {ranking} a > b")


def test_of_two_ballots_in_one_form_each_counts_once(office: Office, ranking: int) -> None:
    office.open_motion("lead", "training “When?” “May” “June” as group-choice")
    office.fills("lead", "cast", {f"vote{ranking}": "a", f"vote{ranking + 1}": "b"})
    form = office.last
    office.says("lead", f"vote {ranking + 1} a")

    answer = office.gets(form)

    assert "Your vote has been recorded." in answer
    assert "Your vote has already been recorded" in answer
    assert list_choices(office, ranking) == ["a"]
    assert list_choices(office, ranking + 1) == ["a"]


def test_a_reason_too_long_to_keep_is_refused_rather_than_cut(office: Office, ranking: int) -> None:
    answer = office.says("lead", f"recuse {ranking} {'x' * 1001}")

    assert "Your reason is too long (1001 characters)" in answer
    assert "The limit is " in answer
    assert "1000" in answer
    assert not office.do(lambda tx: tx.ballots.list_recused_units(ranking))


@pytest.mark.parametrize("command", ["own", "change"])
def test_an_organisation_that_stays_out_is_not_offered_the_ballot(
    office: Office, ranking: int, command: str
) -> None:
    office.does("lead", f"recuse {ranking}")

    card = office.chats("lead", f"{command} {ranking}")

    assert "is recused from this vote" in repr(card)
    assert [button.label for button in card.buttons] == ["Details"]
    assert office.do(lambda tx: list_votes_awaiting_ballot(tx, tx.people.find_by_name("lead")[0])) == []


def test_a_vote_is_offered_although_fifty_others_close_before_it(booth: Office) -> None:
    booth.open_motion("voter", "training “Buy a saw?” closes in 20d")

    def open_others(tx: Transaction) -> None:
        home_id, _ = add_delegate(tx, "other", "Harbour Aid")
        for _ in range(50):
            scene.open_vote(tx, scene.unit_of(tx.organisations.get(home_id)))

    booth.do(open_others)

    for command in ("nextvote", "fill", "votes"):
        assert "Buy a saw?" in booth.says("voter", command), command
