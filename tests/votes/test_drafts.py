"""Drafts are found, changed and discarded, and earlier votes can be repeated."""

from datetime import timedelta

import pytest

from adapters.formats import community
from bot.args import Args
from bot.domain.community import choose_name
from bot.domain.profiles import Kind
from bot.domain.votes.votes import VoteState
from bot.reply_json import decode_reply
from tests.rigs.communities import described
from tests.rigs.finding import find_in
from tests.rigs.office import Office, as_form, list_commands
from tests.votes.voters import get_vote

pytestmark = pytest.mark.usefixtures("two_members")


def drafted(office: Office, words: str) -> int:
    return int(find_in(office.says("lead", words), r"Draft (\d+)"))


def filled(answer: str) -> dict[str, str]:
    """The values in the form of an answer."""
    form = as_form(decode_reply(answer).view)
    return {field.name: getattr(field, "value", "") for field in form.inputs}


def test_a_draft_is_found_again_by_whoever_wrote_it(office: Office) -> None:
    number = drafted(office, "motion training “Adopt the list?”")

    assert "Adopt the list?" in office.says("lead", "drafts")
    assert "Adopt the list?" not in office.says("other", "drafts")
    assert f"Draft {number} (visible only to you)" in office.says("lead", f"drafts {number}")
    assert "can do that" in office.says("other", f"drafts {number}")


def test_the_discussion_of_a_draft_gives_nothing_of_it_away(office: Office) -> None:
    number = drafted(office, "motion training “Adopt the list?”")

    for words in (f"comments {number}", f"comment {number} Which list?", f"unclear {number} Which list?"):
        answer = office.says("other", words)
        assert "Vote 1 was not found" in answer
        assert "Adopt the list?" not in answer


def test_an_edited_draft_keeps_its_number_and_its_unchanged_fields(office: Office) -> None:
    number = drafted(office, "motion training “Where?” “Dakar” “Nairobi” as group-ranking closes in 3d")
    closes = get_vote(office, number).closes_at

    form = filled(office.says("lead", f"redraft {number}"))
    assert form["options"] == "Dakar\nNairobi"
    assert form["profile"] == "group-ranking"
    assert "Where do we meet?" in office.says("lead", f"redraft {number} “Where do we meet?”")

    changed = get_vote(office, number)
    assert choose_name(changed.rule.question, "en") == "Where do we meet?"
    assert changed.rule.profile == "group-ranking"
    assert [choose_name(option.names, "en") for option in changed.rule.options] == ["Dakar", "Nairobi"]
    assert changed.closes_at == closes.replace(second=0, microsecond=0)


@pytest.mark.parametrize(
    ("options", "kind"),
    [
        ("“Oui” “Non” “Peut-être”", Kind.PLURALITY),
        ("“Yes, in May” “No, never”", Kind.PLURALITY),
        ("“Monday” “Tuesday”", Kind.APPROVAL),
    ],
)
def test_a_straw_poll_with_yes_and_no_takes_one_answer(office: Office, options: str, kind: Kind) -> None:
    number = drafted(office, f"motion training “Is Monday fine?” {options} as straw-poll")
    assert get_vote(office, number).rule.kind is kind

    office.says("lead", f"redraft {number} “Is it fine?” “Yes” “No”")
    assert get_vote(office, number).rule.kind is Kind.PLURALITY


def test_a_translation_outlives_a_change_of_anything_but_its_text(office: Office) -> None:
    number = drafted(office, "motion training “Adopt the list?”")
    office.says("lead", f"translate {number} fr “Adopter la liste ?”")

    office.says("lead", f"redraft {number} closes in 4d")
    assert dict(get_vote(office, number).rule.question)["fr"] == "Adopter la liste ?"
    office.says("lead", f"redraft {number} “Adopt the new list?”")
    assert [language for language, _ in get_vote(office, number).rule.question] == ["en"]


def test_clearing_the_deadline_in_the_form_restores_the_default(office: Office) -> None:
    number = drafted(office, "motion training “Adopt the list?” closes in 3d")

    office.fills("lead", "redraft", {"vote": str(number), "question": "Adopt the list?", "closes": ""})

    changed = get_vote(office, number)
    assert (changed.closes_at - changed.drafted_at).days == 5


def test_a_vote_is_open_for_the_time_of_its_rules_whatever_changed_after_the_draft(office: Office) -> None:
    usual = drafted(office, "motion training “Adopt the list?”")
    chosen = drafted(office, "motion training “Adopt the map?” closes in 5d")
    begun = office.now
    source, _ = community.load_community_text("logistics")
    other = source.replace("window: 5d", "window: 4d", 1)  # of group decisions
    office.do(lambda tx: tx.load_community(described(other), other))
    office.now += timedelta(days=1)

    for number in (usual, chosen):
        office.says("lead", f"open {number}")

    assert get_vote(office, usual).closes_at == office.now + timedelta(days=4)
    assert get_vote(office, chosen).closes_at == begun + timedelta(days=5)


def test_a_close_is_moved_by_days_from_where_it_was(office: Office) -> None:
    number = drafted(office, "motion training “Adopt the list?” closes in 3d")
    closes = get_vote(office, number).closes_at.replace(second=0, microsecond=0)

    office.says("lead", f"redraft {number} closes by 2 days")

    assert get_vote(office, number).closes_at == closes + timedelta(days=2)


def test_only_who_wrote_a_draft_or_may_open_it_changes_or_discards_it(office: Office) -> None:
    number = drafted(office, "motion training “Adopt the list?”")

    assert "can do that" in office.says("other", f"redraft {number} “Burn the list?”")
    assert "can do that" in office.says("other", f"discard {number}")
    assert get_vote(office, number).state is VoteState.DRAFT


def test_a_draft_is_no_vote_to_anybody_else(office: Office) -> None:
    number = drafted(office, "motion training “Adopt the list?”")

    assert "Adopt the list?" in office.says("lead", f"vote {number}")
    for command in ("vote", "why vote"):
        assert f"Vote {number} was not found" in office.says("other", f"{command} {number}")


def test_a_private_draft_is_no_vote_to_others_who_may_open_votes(staffed: Office) -> None:
    number = drafted(staffed, "motion training “Adopt the list?”")

    for words in (
        f"drafts {number}", f"open {number}", f"redraft {number} “Burn the list?”", f"discard {number}",
        f"void {number} Wrong.", f"vote {number}", f"translate {number} fr “Non ?”", f"reuse {number}",
    ):  # fmt: skip
        assert f"Vote {number} was not found" in staffed.says("clerk", words), words
    assert get_vote(staffed, number).state is VoteState.DRAFT

    staffed.do(lambda tx: tx.people.remove_roles(tx.people.find_by_name("lead")[0].id))
    assert "Adopt the list?" in staffed.says("clerk", f"drafts {number}")


def test_a_discarded_draft_is_gone_and_can_be_written_again(office: Office) -> None:
    number = drafted(office, "motion training “Adopt the list?”")

    assert "Draft discarded" in office.confirms("lead", f"discard {number}")

    assert "You have no drafts" in office.says("lead", "drafts")
    assert "is no longer a draft" in office.says("lead", f"discard {number}")
    assert "is no longer a draft" in office.says("lead", f"redraft {number} “Once more?”")
    assert filled(office.says("lead", f"reuse {number}"))["question"] == "Adopt the list?"


def test_an_earlier_vote_fills_in_the_form_of_a_new_one(office: Office) -> None:
    number = drafted(office, "motion training “Where?” “Dakar” “Nairobi” as group-ranking closes in 3d")

    form = filled(office.confirms("lead", f"discard {number}") and office.says("lead", f"reuse {number}"))

    assert form == {
        "group": "training", "question": "Where?", "options": "Dakar\nNairobi", "closes": "72h",
        "profile": "group-ranking", "seats": "",
    }  # fmt: skip
    assert "Draft 2" in office.fills("lead", "motion", form)


def test_a_form_with_options_and_no_rules_means_those_that_take_them(office: Office) -> None:
    office.fills("lead", "motion", {"group": "training", "question": "Where?", "options": "Dakar\nNairobi"})

    assert get_vote(office, 1).rule.profile == "group-choice"


def test_a_refusal_names_the_input_that_it_is_about(office: Office) -> None:
    for field, value in {
        "closes": "in 1h", "options": "Dakar", "profile": "nonsense", "seats": "many", "question": "x" * 501,
    }.items():  # fmt: skip
        said = {"group": "training", "question": "Where?", "options": "Dakar\nNairobi", field: value}
        reply = office.asks("lead", "motion", Args.from_form(said))
        assert (reply.refused, reply.about) == (True, field)


def test_a_form_about_a_draft_shows_what_it_asks_to_those_who_may_see_it(office: Office) -> None:
    number = drafted(office, "motion training “Where?” “Dakar” “Nairobi” as group-ranking")

    assert "Where?" in (form := office.says("lead", f"translate {number} fr"))
    assert "Nairobi" in form
    assert "Where?" not in office.says("other", f"translate {number} fr")


@pytest.mark.parametrize("line", ["drafts {}", "translate {} fr “Adopter la liste ?”"])
def test_a_draft_that_cannot_open_says_why_instead_of_offering_it(office: Office, line: str) -> None:
    line = line.format(drafted(office, "motion training “Adopt the list?”"))
    assert "there are no eligible voters" in (answer := office.does("lead", line))
    assert "Open voting" not in answer
    office.add_voting_lead("voter")

    assert "Open voting" in office.does("lead", line)


@pytest.mark.parametrize("line", ["move {}", "extend {} 2027-01-05"])
def test_no_button_leads_to_a_draft_that_its_reader_cannot_see(office: Office, line: str) -> None:
    office.add_voting_lead("voter")
    office.member("chair", "chair")
    office.do(
        lambda tx: tx.meetings.add("Meeting", tx.now + timedelta(30), tx.now + timedelta(31), "UTC", "key")
    )
    number = int(find_in(office.says("voter", "motion “global meeting” “Adopt the list?”"), r"Draft (\d+)"))

    assert list_commands(office.chats("chair", line.format(number))) == {"votes"}


def test_the_list_of_votes_leads_only_voters_to_a_ballot(office: Office) -> None:
    office.add_voting_lead("voter")
    office.open_motion("voter", "training “Adopt the list?”")

    shown = office.presses("other", office.chats("other", "votes"), "1. Adopt the list?")

    assert "Yes" not in [button.label for button in shown.buttons]


def test_the_record_of_a_vote_has_a_page_only_once_it_has_opened(office: Office) -> None:
    office.add_voting_lead("voter")
    number = drafted(office, "motion training “Adopt the list?”")
    assert "/check" not in office.says("lead", f"export {number}")
    office.does("lead", f"open {number}")

    assert f"/votes/{number}/check" in office.says("lead", f"export {number}")
