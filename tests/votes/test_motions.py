"""How people start a formal vote: the form, the preview, and what those read who may not."""

import pytest

from adapters.formats import community
from bot.domain.groups.groups import GroupState, GroupStep, Role
from bot.reply_json import decode_reply
from bot.views import Actions, Card, Choice, Text, plain
from manifest import list_communities
from tests.crowd.screens import read_view
from tests.rigs.office import Office, as_form, find_group
from tests.rigs.reading import lines

OF_A_GROUP = ["group-decision", "group-ranking", "straw-poll", "consensus-call"]
OF_THE_MEETING = [
    "plenary-motion", "show-of-hands", "by-mail",
    "endorsement", "seat-election", "record-call",
]  # fmt: skip


def offered(with_clerk: Office, words: str) -> list[str]:
    """The rules to choose from in a command's form."""
    form = as_form(decode_reply(with_clerk.says("Clerk", words)).view)
    (rules,) = (field for field in form.inputs if isinstance(field, Choice) and field.name == "profile")
    return [value for value, _ in rules.options]


@pytest.mark.parametrize(
    ("words", "expected"),
    [
        ("motion training", OF_A_GROUP),
        ("motion “Approvisionnement”", OF_A_GROUP),
        ("motion sag", ["sag-decision"]),
        ("motion “global meeting”", OF_THE_MEETING),
    ],
)
def test_the_form_offers_the_rules_that_the_group_may_use(
    with_clerk: Office, words: str, expected: list[str]
) -> None:
    assert offered(with_clerk, words) == expected


def test_without_a_group_it_offers_the_rules_of_this_community_and_of_no_other(with_clerk: Office) -> None:
    others = {
        profile.slug
        for name in list_communities()
        if name != "logistics"
        for profile in community.read_community(*community.load_community_text(name)).profiles
    }

    found = offered(with_clerk, "motion")

    assert found[: len(OF_A_GROUP)] == OF_A_GROUP
    assert not (others - {"group-decision"}) & set(found)


def read(card: Card) -> str:
    return " ".join(plain(part.spans) for part in card.body if isinstance(part, Text))


def test_the_preview_in_a_chat_begins_with_the_question_and_says_who_decides(led_group: Office) -> None:
    preview = led_group.chats("Ana", "motion training Adopt the map?")

    assert preview.title == "Adopt the map?"
    assert "for 5 days" in read(preview)
    assert [button.label for button in preview.buttons[:3]] == ["Open voting", "Edit", "Save draft"]
    assert "Adopt the map?" in str(led_group.presses("Ana", preview, "Save draft"))
    assert "visible only to you" in led_group.presses("Ana", preview, "Details").title
    assert "is open until" in read(led_group.presses("Ana", preview, "Open voting"))


def test_the_details_of_a_draft_lead_its_mover_to_the_preview(led_group: Office) -> None:
    led_group.chats("Ana", "motion training Adopt the map?")

    preview = led_group.presses("Ana", led_group.chats("Ana", "vote show 1"), "View draft")

    assert preview.buttons[0].label == "Open voting"


def test_a_question_that_is_sent_twice_is_one_draft(led_group: Office) -> None:
    first, second = (led_group.chats("Ana", "motion training Adopt the route?") for _ in range(2))
    assert first == second

    later = led_group.chats("Ana", "motion training Adopt the route? closes in 9d")
    assert later.buttons[0].args != first.buttons[0].args


def test_who_may_not_start_a_vote_learns_who_can_and_sends_them_the_question(led_group: Office) -> None:
    refusal = led_group.chats("Ben", "motion Adopt the list?")
    assert refusal.title == "Formal votes in Training are started by its lead"

    for _ in range(2):  # people press twice
        assert "sent to Ana" in read(led_group.presses("Ben", refusal, "Send question"))

    (task,) = (button for button in led_group.chats("Ana", "to do").buttons if button.label == "Prepare vote")
    preview = led_group.chats("Ana", task)
    assert preview.title == "Adopt the list?"
    led_group.presses("Ana", preview, "Open voting")
    assert "Prepare vote" not in str(led_group.chats("Ana", "to do"))
    assert "already asks this question" in led_group.presses("Ben", refusal, "Send question").title


def test_a_members_deadline_reaches_the_lead_and_the_quick_poll(led_group: Office) -> None:
    refusal = led_group.chats("Ben", "vote training Which venue? Goma, Dakar until 30 September 17:00")

    led_group.presses("Ben", refusal, "Send question")
    preview = led_group.presses("Ben", refusal, "Ask as a poll")

    assert f"{led_group.do(lambda tx: tx.votes.get(1)).closes_at:%F %R}" == "2026-09-30 17:00"
    assert "Voting closes 2026-09-30 17:00" in read_view(preview)


def test_the_rules_that_a_member_names_reach_the_lead(led_group: Office) -> None:
    line = "motion training “Where?” Goma Dakar Lima as group-ranking"
    impossible = led_group.chats("Ben", f"{line} seats 2")
    assert "suggest" not in [button.command for button in impossible.buttons]

    led_group.presses("Ben", led_group.chats("Ben", line), "Send question")

    assert led_group.do(lambda tx: tx.votes.get(1)).rule.profile == "group-ranking"


def test_a_typed_suggestion_is_not_cut_at_the_word_closes(led_group: Office) -> None:
    assert "The shop closes on Friday" in led_group.does("Ben", "suggest training The shop closes on Friday")


def test_the_names_of_several_leads_follow_a_title_that_says_why(led_group: Office) -> None:
    led_group.add_voting_lead("Eva", group="procurement")
    led_group.joins("Ben", Role.REPRESENTATIVE, group="procurement")

    refusal = led_group.chats("Ben", "motion Adopt the list?")

    assert refusal.title == "Formal votes are started by the group’s lead"
    assert "Eva (Procurement)" in read(refusal)


def test_a_close_that_is_too_soon_is_refused_with_the_earliest_one(led_group: Office) -> None:
    refusal = led_group.chats("Ana", "motion training “Adopt the list?” closes in 1h")

    assert "The earliest possible deadline is 2026-09-23 09:00" in lines(refusal)


def test_an_option_that_is_a_keyword_reaches_the_lead_as_an_option(led_group: Office) -> None:
    refusal = led_group.chats("Ben", "motion training “Which list?” “public” “secret” “none”")

    led_group.presses("Ben", refusal, "Send question")

    draft = led_group.do(lambda tx: tx.votes.get(1))
    assert [dict(option.names)["en"] for option in draft.rule.options] == ["public", "secret", "none"]


@pytest.mark.parametrize("state", [GroupState.CLOSING, GroupState.DORMANT])
def test_no_question_is_sent_to_the_lead_of_a_group_that_cannot_vote(
    led_group: Office, state: GroupState
) -> None:
    led_group.do(lambda tx: tx.groups.add_step(find_group(tx).id, GroupStep(state, tx.now)))

    refusal = led_group.chats("Ben", "motion training Adopt the list?")

    assert ("suggest", "training") not in [(button.command, *button.args[:1]) for button in refusal.buttons]


def test_a_lead_gets_three_questions_from_a_member_until_one_is_answered(led_group: Office) -> None:
    for question in ("Adopt one?", "adopt one", "Adopt two?", "Adopt three?"):
        assert "sent to Ana" in read(led_group.chats("Ben", f"suggest training “{question}”"))
    assert (
        "the last 3 questions that you suggested"
        in led_group.chats("Ben", "suggest training “Adopt four?”").title
    )

    drafts = led_group.chats("Ana", "drafts")
    assert "three" in str(drafts)
    led_group.presses("Ana", led_group.presses("Ana", drafts, "Discard"), "Discard draft")
    assert "sent to Ana" in read(led_group.chats("Ben", "suggest training “Adopt four?”"))


def test_a_former_lead_is_no_longer_asked_to_prepare_a_suggested_vote(led_group: Office) -> None:
    led_group.chats("Ben", "suggest training “Adopt one?”")
    assert "Prepare vote" in str(led_group.chats("Ana", "to do"))

    led_group.does("Ana", "leave training")

    assert "Prepare vote" not in str(led_group.chats("Ana", "to do"))
    assert "You have no drafts." in read(led_group.chats("Ana", "drafts"))


def test_who_may_not_start_a_vote_asks_the_same_as_a_quick_poll(led_group: Office) -> None:
    refusal = led_group.chats("Ben", "motion training Adopt the plan?", "C1")

    assert led_group.presses("Ben", refusal, "Ask as a poll", "C1").title == "Adopt the plan?"


def test_somebody_outside_a_group_is_not_offered_to_ask_it_in_a_quick_poll(led_group: Office) -> None:
    led_group.member("Eva")

    refusal = led_group.chats("Eva", "motion training Adopt the plan?")

    assert [button.command for button in refusal.buttons] == ["suggest"]


def test_the_form_in_a_chat_asks_only_what_most_votes_need(led_group: Office) -> None:
    form = as_form(led_group.chats_form("Ana", "motion"))
    shown = [field.name for field in form.inputs if field.name not in form.folded]
    assert shown == ["question", "options", "group"]

    led_group.chats("Ana", "motion training Adopt the timetable?")
    drafts = as_form(led_group.chats_form("Ana", "open"))
    (choice,) = drafts.inputs
    assert isinstance(choice, Choice)
    assert "Adopt the timetable?" in [label for _, label in choice.options]


def test_a_chat_lists_the_open_votes_and_has_all_in_one_menu(led_group: Office) -> None:
    led_group.presses("Ana", led_group.chats("Ana", "motion training Adopt the harbour?"), "Open voting")

    shown = led_group.chats("Ana", "votes").body
    menu, others = (part for part in shown if isinstance(part, Actions))

    assert any("Adopt the harbour?" in plain(part.spans) for part in shown if isinstance(part, Text))
    assert "My to-do list" in [button.label for button in others.buttons]
    harbour = next(button for button in menu.buttons if button.label.endswith("Adopt the harbour?"))
    assert "Adopt the harbour?" in str(led_group.chats("Ana", harbour))


def test_options_after_the_question_are_no_part_of_a_yes_or_no_vote(led_group: Office) -> None:
    answer = led_group.says("Ana", "motion training Which city? Rome, Italy; Lima, Peru as group-decision")

    assert "cannot add options to a vote under these rules" in answer
    assert "group-choice" in answer
    assert "Draft" in led_group.says("Ana", "motion training Adopt the list? It is short, and we need it.")


def test_a_close_with_a_minus_is_not_read_without_it(with_clerk: Office) -> None:
    for closes in ("in -3 days", "-3 days"):
        answer = with_clerk.says("Clerk", f"motion training “Adopt it?” closes {closes}")
        assert "is not a valid date or time" in answer
