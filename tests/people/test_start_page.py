"""The start page: its greeting and the list of tasks."""

from datetime import timedelta
from math import ceil

import pytest

from bot.args import Args, split_command
from bot.domain.community import GroupKind
from bot.domain.groups.groups import Role
from bot.domain.people.people import IdentityKey, Platform
from bot.domain.prompts.prompts import Prompt
from bot.home.cards.to_do import PHONE_LINE_LENGTH, PHONE_LINES
from bot.home.commands.why import MAX_BRIEF_REFUSAL_REASONS
from bot.ports import Transaction
from bot.requests import ConversationKey, Request
from bot.views import Actions, Text, plain
from tests.rigs.office import Office, add_delegate, as_card, as_form, find_group
from tests.rigs.outgoing import deliver


def test_the_first_words_of_somebody_new_are_answered_with_the_start_and_later_ones_are_not(
    office: Office,
) -> None:
    assert "Which organisation do you work for?" in office.says("newcomer", "xyzzy")
    assert "I do not know the command “xyzzy”" in office.says("newcomer", "xyzzy")


def test_somebody_new_can_enter_a_code_or_choose_another_language(office: Office) -> None:
    start = office.asks("newcomer", *split_command("home"))
    assert as_card(start.view).title == "Which organisation do you work for?"
    first = next(part for part in start.view.body if isinstance(part, Actions))
    assert [button.label for button in first.buttons][:3] == ["My organisation", "I have a code", "Français"]

    form = as_form(office.asks("newcomer", *split_command("link enter")).view)
    assert [field.name for field in form.inputs] == ["code"]
    assert "This code is not valid" in office.says("newcomer", "link AAAAA-AAAAA")
    assert "Pour quelle organisation" in office.says("newcomer", "language fr") + office.says(
        "newcomer", "accueil"
    )


def test_the_start_page_says_nothing_to_do_until_a_report_is_requested(office: Office) -> None:
    office.member("lead")
    office.joins("lead", Role.LEAD)
    begins = office.now + timedelta(days=200)
    office.do(lambda tx: tx.meetings.add("Spring meeting", begins, begins + timedelta(days=2), "UTC", "k"))
    assert "Nothing to do" in office.says("lead", "home")

    office.now += timedelta(days=195)
    said = office.says("lead", "home")
    assert "Nothing to do" not in said
    assert "Training’s report" in said


def test_a_prompt_held_for_quiet_hours_already_appears_on_the_start_page(office: Office) -> None:
    lead = office.member("lead")
    training = office.do(lambda tx: find_group(tx).id)
    morning = office.now + timedelta(hours=10)
    asked = Prompt("x", "mandate-expiring", training, morning, morning + timedelta(days=9), "", lead.id)
    office.do(lambda tx: tx.memberships.join(training, lead.id, office.home(tx).id, Role.LEAD))
    assert "mandate" not in office.says("lead", "home").lower()

    office.do(lambda tx: tx.deliveries.plan([asked]))
    assert "mandate" in office.says("lead", "home")


def test_what_waits_fits_a_phone_with_the_first_deadline_first(office: Office) -> None:
    lead = office.member("lead")

    def planned(tx: Transaction) -> None:
        working = [group for group in tx.groups.all() if group.kind is GroupKind.WORKING]
        for group in working:
            tx.memberships.join(group.id, lead.id, office.home(tx).id, Role.LEAD)
        begins = tx.now + timedelta(days=5)
        tx.meetings.add("Spring meeting", begins, begins + timedelta(days=2), "UTC", "k")
        ends = tx.now + timedelta(days=2)
        tx.deliveries.plan([Prompt("x", "mandate-expiring", working[-1].id, ends, ends, "", lead.id)])

    office.do(planned)
    tasks = office.chats("lead", "home")

    texts = [plain(part.spans) for part in tasks.body if isinstance(part, Text)]
    rows = sum(isinstance(part, Actions) for part in tasks.body)
    assert "Mandate" in texts[0]
    assert 1 + sum(ceil(len(text) / PHONE_LINE_LENGTH) for text in texts) + rows <= PHONE_LINES
    others = next(part for part in tasks.body if isinstance(part, Actions) and part.menu)
    assert others.menu == f"{len(others.buttons)} more items on your to-do list"

    update = others.buttons[0]
    assert update.label in str(office.chats("lead", "home everything").body)
    chosen = office.chats("lead", update)
    assert plain(next(part.spans for part in chosen.body if isinstance(part, Text))).startswith(update.label)
    assert "Finish report" in [button.label for button in chosen.buttons]


def test_a_channel_is_greeted_in_one_language_and_a_button_changes_it(office: Office) -> None:
    office.member("ana")
    greeting = office.chats("ana", "welcome", "C1")
    assert greeting.title == "Welcome to Plenary"
    assert [button.label for button in greeting.buttons][:3] == ["Show a group’s votes", "Français", "Help"]

    assert office.chats("ana", greeting.buttons[1], "C1").title == "Bienvenue sur Plenary"
    assert office.chats("ana", "welcome", "C1").title == "Bienvenue sur Plenary"


def test_the_secretariat_reads_its_most_urgent_task_and_how_many_more_there_are(staffed: Office) -> None:
    staffed.says("newcomer", "organisation Blue Ridge Relief")
    staffed.says("newcomer", "organisation Blue Ridge Relief")

    tasks = staffed.chats("clerk", "home")

    assert tasks.title.endswith("tasks for the secretariat")
    labels = [button.label for button in tasks.buttons]
    assert [label.split()[0] for label in labels] == ["Confirm", "Decline", "Open"]
    said = [plain(part.spans) for part in tasks.body if isinstance(part, Text)]
    assert said[-1] == f"and {int(tasks.title.split()[0]) - 1} more"


def test_why_briefly_lists_restricted_commands_and_a_button_shows_more(office: Office) -> None:
    office.member("ana")
    brief = office.chats("ana", "why")
    said = [plain(part.spans) for part in brief.body if isinstance(part, Text)]

    assert len(said) == MAX_BRIEF_REFUSAL_REASONS
    assert said[0].startswith("Only the secretariat can do that. Close agenda and")
    assert "Invite a person" in str(office.chats("ana", brief.buttons[0]).body)


@pytest.mark.parametrize("first", ["hello", "welcome"])
def test_a_first_message_says_what_plenary_is_for_whom_one_acts_and_what_to_do(
    office: Office, first: str
) -> None:
    office.member("ana")
    card = office.chats("ana", first)

    what, who = (plain(part.spans) for part in card.body if isinstance(part, Text))
    assert what.endswith("join groups, post updates and vote.")
    assert who == "You work for Blue Ridge Relief."
    assert card.buttons[0].label == "See groups"
    assert "Plenary is where" not in str(office.chats("ana", "hello"))


@pytest.mark.parametrize("first", ["groups", "votes", "join training", "update We met"])
def test_a_newcomers_first_command_is_answered_with_what_plenary_is(office: Office, first: str) -> None:
    office.do(lambda tx: tx.tenants.admit(Platform.SLACK, "T1", None))

    assert "Plenary is where" in office.writes("U1", first)
    assert "Plenary is where" not in office.writes("U1", first)


def test_first_words_that_name_two_groups_are_answered(office: Office) -> None:
    assert "one group at a time" in office.says("newcomer", "can I join training and procurement")


def test_those_who_have_waited_hear_that_their_workspace_is_admitted(staffed: Office) -> None:
    staffed.writes("U9", "home", tenant="T9", name="Nia")

    staffed.does("clerk", "admit T9")

    assert [(kind, name) for kind, name, _ in staffed.do(deliver) if name == "Nia"] == [("admitted", "Nia")]


def test_a_suggested_organisation_is_accepted_next_to_the_misspelt_name(staffed: Office) -> None:
    staffed.do(lambda tx: tx.organisations.add("Harbour Aid", "ngo", votes=True))
    staffed.chats("clerk", "home")
    staffed.writes("U9", "home", name="Nia", mail="nia@example.org")
    fields = {"organisation": "Harbour Aid", "unlisted": "harbor aid"}

    here = ConversationKey(Platform.SLACK, "T1", "DU9", personal=True)
    answer = staffed.gets(
        Request("form", IdentityKey(Platform.SLACK, "T1", "U9"), here, "organisation", Args.from_form(fields))
    )

    assert "harbor aid" in answer
    claims = " ".join(
        plain(part.spans) for part in staffed.chats("clerk", "claims").body if isinstance(part, Text)
    )
    assert "Harbour Aid" in claims
    assert "Request sent from Slack, using an email address at example.org." in claims


def test_the_secretariat_hears_when_the_last_person_of_an_organisation_leaves(staffed: Office) -> None:
    staffed.do(lambda tx: add_delegate(tx, "Carlos", "Cruz Andina"))

    assert "No one else from" in staffed.does("Carlos", "left me")

    assert ("left", "clerk") in {(kind, name) for kind, name, _ in staffed.do(deliver)}
