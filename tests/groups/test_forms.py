"""The forms and questions of groups: each has one job, keeps what is stored, and names its act."""

from dataclasses import replace

import pytest

from bot.args import Args, split_command
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.views import Choice, Form
from tests.groups.steps import guess, open_form, save_form
from tests.rigs.office import REGISTRY, Office, as_card, as_form, find_group, read_untouched
from tests.rigs.reading import lines, reads
from tests.rigs.timely import Timely


def list_labels(form: Form) -> list[str]:
    """The options of the first input."""
    choice = form.inputs[0]
    assert isinstance(choice, Choice)
    return [label for _, label in choice.options]


@pytest.mark.parametrize(
    ("line", "title", "submit", "inputs"),
    [
        ("call training", "Schedule a Training call", "Schedule call", "date repeat link place topic"),
        ("role training as lead", "Who leads Training?", "Appoint lead", "person"),
        ("role training", "Role in Training", "Assign role", "person role"),
        ("group training extend", "Extend Training’s mandate", "Extend mandate", "until decision"),
        ("group training close", "Close Training", "Close group", "decision report"),
        ("group training", "Change group status", "Continue", "step"),
        ("links training edit", "Links: Training", "Save links", "links"),
        ("links", "Group links", "View links", "group"),
        ("review", "Review a mandate", "Continue", "group"),
    ],
)
def test_a_form_names_its_job(led: Timely, line: str, title: str, submit: str, inputs: str) -> None:
    form = open_form(led, "clerk", line)

    assert (form.title, form.submit) == (title, submit)
    assert [field.name for field in form.inputs] == inputs.split()


@pytest.mark.parametrize(
    ("line", "field", "first", "second"),
    [
        ("edit 1", "text", "We met twice.", "We never met."),
        ("edit links", "links", "A https://x.test/a", "B https://x.test/b"),
        ("amend", "purpose", "Train more.", "Train less."),
        ("amend training in fr", "purpose", "Former plus.", "Former moins."),
    ],
)
def test_a_form_changes_nothing_untouched_and_overwrites_nothing_newer(
    led: Timely, line: str, field: str, first: str, second: str
) -> None:
    led.says("lead", "update training: We met.")
    form = open_form(led, "lead", line)
    assert save_form(led, "lead", form).view.title == "No changes were made"
    save_form(led, "lead", form, **{field: first})

    both = save_form(led, "lead", form, **{field: second})

    assert both.refused
    assert first in lines(both.view)
    assert read_untouched(open_form(led, "lead", line))[field] == first


def test_choosing_the_group_keeps_what_was_typed(led: Timely) -> None:
    chooser = open_form(led, "clerk", "amend until 2028-12-31")

    form = as_form(save_form(led, "clerk", chooser, group="training").view)

    assert (form.title, read_untouched(form)["end"]) == ("Amend Training’s mandate", "2028-12-31")


def test_a_typed_translation_keeps_the_other_texts(led: Timely) -> None:
    before = read_untouched(open_form(led, "lead", "amend training in fr"))["objectives"]

    led.says("lead", "amend training purpose “Former plus.” in fr")

    assert before
    assert read_untouched(open_form(led, "lead", "amend training in fr"))["objectives"] == before


def test_a_line_asks_before_it_overwrites_a_drafted_text(led: Timely) -> None:
    led.says("clerk", "amend training purpose “Train more.”")

    assert "Draft saved" in led.confirms("lead", "amend training purpose “Teach.”")


def test_a_lead_is_only_offered_the_roles_that_they_may_give_to_the_chosen_person(led: Timely) -> None:
    led.member("visitor")
    led.says("lead", "role training visitor as guest")
    first_form = open_form(led, "lead", "role training")
    people = first_form.inputs[0]
    assert isinstance(people, Choice)

    second_forms = {
        label.split()[0]: as_form(save_form(led, "lead", first_form, person=value).view)
        for value, label in people.options
    }

    assert {name: list_labels(form) for name, form in second_forms.items()} == {
        "member": ["Observer", "Guest"],
        "visitor": ["Member", "Observer", "Remove from group"],
        "clerk": ["Observer", "Guest"],
    }
    assert "visitor" in lines(second_forms["visitor"])
    question = save_form(led, "lead", second_forms["visitor"], role="none")
    assert "visitor" in question.view.title
    assert led.agrees("lead", question).is_saved


@pytest.mark.parametrize("line", ["role", "end role training", "role training Nobody Known"])
def test_a_lead_is_offered_no_removal_while_the_person_is_unknown(led: Timely, line: str) -> None:
    (roles,) = (field for field in open_form(led, "lead", line).inputs if field.name == "role")

    assert isinstance(roles, Choice)
    assert [value for value, _ in roles.options] == ["observer", "guest"]


def test_a_lead_gets_no_form_for_a_person_whose_role_they_cannot_change(led: Timely) -> None:
    assert "Only the secretariat" in reads(led, "lead", "role training lead")


def test_a_role_is_given_to_somebody_from_a_list_that_begins_with_the_group(led: Timely) -> None:
    form = open_form(led, "clerk", "role training as co-lead")
    assert [label.split()[0] for label in list_labels(form)] == ["lead", "member", "clerk"]
    assert "can do that" in reads(led, "lead", "role training as co-lead")

    assert "member now has the co-lead" in lines(save_form(led, "clerk", form, person="#3").view)


def test_updates_are_chosen_by_their_words(led: Timely) -> None:
    for text in ("We met.", "We voted."):
        led.says("member", f"update training: {text}")

    for name, line in (("member", "edit"), ("member", "withdraw"), ("lead", "hide update")):
        assert list_labels(open_form(led, name, line)) == ["Training: We voted.", "Training: We met."]


def test_hiding_warns_once(led: Timely) -> None:
    led.says("member", "update training: Call 555 0100.")
    assert led.asks("lead", *split_command("hide update 1 A private number.")).is_question
    form = open_form(led, "lead", "hide update 1")

    assert "You cannot undo this" in lines(form)
    assert save_form(led, "lead", form, reason="A private number.").view.title == "Hidden"


def test_a_deliverable_is_chosen_by_its_name(led: Timely) -> None:
    led.says("lead", "amend training deliverables “A glossary 2026-12-01”")
    led.says("clerk", "adopt training under “Decision 4”")
    form = open_form(led, "lead", "deliverable")
    assert list_labels(form) == ["A glossary"]

    assert "1 of 1" in lines(save_form(led, "lead", form).view)
    assert "0 of 1" in lines(save_form(led, "lead", open_form(led, "lead", "deliverable training open")).view)


def test_a_guess_that_adds_a_link_names_the_group(led: Timely) -> None:
    proposal = guess(led, "lead", "links", group="training", links="Plan https://x.test/b")

    assert proposal.view.title == "Add these links to Training?"


def test_typed_links_are_offered_only_to_the_groups_of_the_lead(led: Timely) -> None:
    form = as_form(guess(led, "lead", "links", links="Plan https://x.test/b").view)

    assert list_labels(form) == ["Training"]


def test_somebody_who_leads_no_group_gets_no_form_for_typed_links(led: Timely) -> None:
    assert guess(led, "member", "links", links="Plan https://x.test/b").refused


def test_the_form_for_an_output_asks_before_it_makes_a_new_version(led: Timely) -> None:
    led.says("lead", "output training The first 72 hours https://x.test/a")

    answer = led.fills("lead", "output", {"group": "training", "title": "The first 72 hours"})

    assert "Publish a new version?" in answer


@pytest.mark.parametrize(
    ("name", "command", "values", "title"),
    [
        ("member", "join", {"group": "procurement"}, "Join Procurement?"),
        ("member", "leave", {"group": "training"}, "Leave Training?"),
        (
            "clerk",
            "role",
            {"group": "training", "person": "member", "role": "lead"},
            "Give member the lead role in Training?",
        ),
        ("lead", "review", {"group": "training"}, "Start the review of Training’s mandate?"),
    ],
)
def test_a_guessed_command_is_described_and_runs_only_after_confirmation(
    led: Timely, name: str, command: str, values: dict[str, str], title: str
) -> None:
    def read_state() -> object:
        return led.do(lambda tx: (find_group(tx).state, [tx.memberships.of_member(n) for n in (2, 3)]))

    before = read_state()
    proposal = guess(led, name, command, **values)
    assert (proposal.view.title, read_state()) == (title, before)

    led.agrees(name, proposal)

    assert read_state() != before


def test_leave_without_a_group_name_only_offers_the_groups_to_leave(led: Timely) -> None:
    for line in ("leave", "leave yes"):
        assert "Leave Training" in reads(led, "member", line)


def test_a_lead_has_the_right_for_every_group_in_a_picker(staffed: Office) -> None:
    staffed.add_voting_lead("lea")
    refused, pickers = {}, 0
    for command in REGISTRY.commands.values():
        if command.hidden or command.reads or not any(one.name == "group" for one in command.params):
            continue
        form = staffed.asks("lea", command.name, Args.from_names({OPEN_FORM_FIELD: "yes"})).view
        inputs = form.inputs if isinstance(form, Form) else ()
        for picker in (one for one in inputs if isinstance(one, Choice) and one.name == "group"):
            pickers += 1
            if "procurement" in dict(picker.options):
                fields = read_untouched(form)
                for one in (one for one in inputs if not one.optional and not fields.get(one.name)):
                    fields[one.name] = one.options[0][0] if isinstance(one, Choice) else "lea"
                reply = staffed.asks("lea", form.command, Args.from_form(fields | {"group": "procurement"}))
                if reply.refused and "can do that" in repr(reply.view):
                    refused[command.name] = len(picker.options)

    assert not refused, f"{refused} of {pickers} pickers"


def test_a_form_offers_only_the_steps_that_the_group_can_take(led: Timely) -> None:
    (picker,) = open_form(led, "clerk", "group training").inputs

    assert isinstance(picker, Choice)
    assert set(dict(picker.options)) == {"extend", "complete", "close", "dormant"}


def test_a_lead_can_pick_their_own_group_in_the_channel_of_another(staffed: Office) -> None:
    staffed.add_voting_lead("lea")
    staffed.chats("clerk", "follow procurement", "C1")

    assert list_labels(as_form(staffed.chats_form("lea", "output", "C1"))) == ["Training"]
    assert not isinstance(staffed.chats_form("lea", "output procurement", "C1"), Form)


@pytest.mark.parametrize("text", ["Handbook", "A handbook on customs"])
def test_a_refusal_instead_of_a_form_shows_the_text_that_a_button_carried(staffed: Office, text: str) -> None:
    staffed.add_voting_lead("lea")
    staffed.says("lea", "groups")
    args = Args.from_names({"group": "procurement", "title": text, OPEN_FORM_FIELD: "yes"})

    reply = staffed.replies(
        replace(staffed.last, id="press", command="output", args=args, clicked_at=staffed.now)
    )

    assert reply.refused
    assert text in repr(as_card(reply.view).body)


def test_the_form_that_asks_for_the_group_replaces_no_links(led: Timely) -> None:
    led.says("lead", "links training Folder https://x.test/a")
    opener = Args.from_names({"links": "Plan https://x.test/b"})
    form = as_form(led.asks("clerk", "edit links", opener).view)

    answer = save_form(led, "clerk", form, group="training")

    assert "Folder" in led.says("lead", "links training")
    assert isinstance(answer.view, Form)


def test_a_group_without_a_mandate_gets_no_form_to_extend_it(led: Timely) -> None:
    led.does("clerk", "new group Drones with lead")
    args = Args.from_names({"group": "drones", "step": "extend", OPEN_FORM_FIELD: "yes"})

    assert "Drones has no mandate to extend" in lines(as_card(led.asks("clerk", "group", args).view))
