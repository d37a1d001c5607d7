"""One form in Slack and in Teams: its pickers, its folded inputs, and what it sends."""

from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, replace

import pytest

from adapters.text.catalogues import load_localizers
from bot.args import Args
from bot.commands.seen_values import SEEN_DIGESTS_FIELD, compare_with_seen, format_seen_digests
from bot.domain.spelling import hash_text
from bot.requests import Reply, Request
from bot.views import Button, Choice, Form, Line, Paragraph, Several
from tests.adapters.slack.rig import Core, scene
from tests.adapters.teams.rig import add_ann, serve_teams, teams_bot
from tests.rigs.waiting import until
from tests.standins.slack.filling import state_of
from tests.standins.teams import text_of

pytestmark = pytest.mark.slow

STORED = {
    "when": "2027-05-14 15:00-16:30",
    "link": "https://meet.example.org/abc",
    "due": "2027-05-20",
    "closes": "2027-05-21 12:00",
    "hours": "19:00-08:00",
    "person": "Ana Reyes",
    "repeat": "weekly",
    "sites": "rome,goma",
    "text": "Bring:\n\n- **tents**\n- [the list](https://example.org/list)",
}
FORM = Form(
    "Change the call",
    "call",
    (
        Line("when", "When", STORED["when"], holds="period"),
        Line("link", "Link", STORED["link"], optional=True),
        Line("due", "Due", STORED["due"], optional=True, holds="day"),
        Line("closes", "Closes", STORED["closes"], optional=True, holds="moment"),
        Line("hours", "Quiet hours", STORED["hours"], optional=True, holds="hours"),
        Line("person", "Person", STORED["person"], holds="person"),
        Choice("repeat", "Repeat", (("once", "Once"), ("weekly", "Every week")), "weekly"),
        Several("sites", "Sites", (("rome", "Rome"), ("goma", "Goma")), ("rome", "goma"), optional=True),
        Paragraph("text", "Topic", STORED["text"], optional=True, shaped=True),
    ),
    "Save the call",
    "en",
    folded=("link",),
    others=(Button("Cancel the call", "cancel call", Args.from_names({"call": "3"}).to_button()),),
)


@dataclass
class Filler:
    """Somebody who opens a form, and then submits it or presses one of its other buttons."""

    core: Core
    show: Callable[[], str]
    submit: Callable[[Mapping[str, object]], object]
    press: Callable[[str], object]

    def opens(self, form: Form) -> str:
        self.core.replies["open"] = Reply(form)
        return self.show()

    def sends(self, form: Form, values: Mapping[str, object]) -> Request:
        self.opens(form)
        self.submit(values)
        return self.core.last


@pytest.fixture(params=["slack", "teams"])
def filler(request: pytest.FixtureRequest, monkeypatch: pytest.MonkeyPatch) -> Iterator[Filler]:
    monkeypatch.setattr("tests.adapters.slack.rig.localizers", load_localizers())  # these read Markdown
    yield from fill_in_slack() if request.param == "slack" else fill_in_teams()


def fill_in_slack() -> Iterator[Filler]:
    with scene() as here:

        def find_modal() -> object:
            return until(lambda: here.slack.modals("T1", "UANN"))[-1]

        def show() -> str:
            here.people.reload("UANN")
            here.people.command("UANN", "/wg", "open", channel="C1")
            return here.slack.text_of(find_modal())

        yield Filler(
            here.core,
            show,
            lambda values: here.people.submit("UANN", values=dict(values)),
            lambda label: here.people.press("UANN", find_modal(), label),
        )
        assert here.slack.violations == []


def fill_in_teams() -> Iterator[Filler]:
    with serve_teams() as fake, teams_bot(fake) as bot:
        ann = add_ann(fake)
        teams = fake.client(bot.url)

        def show() -> str:
            teams.message(ann, "open")
            return text_of(fake.personal(ann)[-1])

        def submit(values: Mapping[str, object]) -> None:
            teams.press(ann, fake.personal(ann)[-1], 0, {f"input.{name}": values[name] for name in values})

        yield Filler(bot.core, show, submit, lambda label: teams.press(ann, fake.personal(ann)[-1], label))
        assert fake.violations == []


def test_an_untouched_form_sends_what_it_was_given(filler: Filler) -> None:
    assert filler.sends(FORM, {}).args.fields == STORED


def test_a_period_is_picked_or_said_in_words(filler: Filler) -> None:
    def send(values: Mapping[str, object]) -> str:
        return filler.sends(FORM, values).args.fields["when"]

    assert send({"when.picked.to": "18:00"}) == "2027-05-14 15:00-18:00"
    assert send({"when.picked": "2027-05-15", "when.picked.to": ""}) == "2027-05-15 15:00"
    assert send({"when.picked.from": ""}) == "2027-05-14"
    assert send({"when": "Friday 9:00"}) == "Friday 9:00"


def test_a_form_shows_again_what_was_both_picked_and_written(filler: Filler) -> None:
    both = filler.sends(FORM, {"when.picked.to": "18:00", "when": "Friday 9:00"}).args.fields["when"]
    again = replace(FORM, inputs=(Line("when", "When", both, holds="period"),))

    assert both == "2027-05-14 15:00-18:00 ≠ Friday 9:00"
    assert filler.sends(again, {}).args.fields["when"] == both
    assert filler.sends(again, {"when": None}).args.fields["when"] == "2027-05-14 15:00-18:00"


def test_a_picked_day_replaces_words_that_nobody_has_touched(filler: Filler) -> None:
    form = replace(FORM, inputs=(Line("due", "Due", "next Friday", holds="day"),))

    assert filler.sends(form, {"due.picked": "2027-05-15"}).args.fields["due"] == "2027-05-15"


def test_an_emptied_input_arrives_empty(filler: Filler) -> None:
    emptied = {"link": None, "due.picked": None, "sites": None, "text": None}

    assert filler.sends(FORM, emptied).args.fields == {
        **STORED,
        "link": "",
        "due": "",
        "sites": "",
        "text": "",
    }


def test_a_value_that_only_the_platform_rewrites_is_not_touched(filler: Filler) -> None:
    stored = {"text": "* one :tada:\n* __two__", "sites": "goma,rome", "repeat": "daily"}
    inputs = (
        Paragraph("text", "Topic", stored["text"], shaped=True),
        replace(FORM.inputs[7], values=("goma", "rome")),
        replace(FORM.inputs[6], value="daily", optional=True),
    )
    form = replace(FORM, inputs=inputs, args=((SEEN_DIGESTS_FIELD, format_seen_digests(stored)),))

    assert not compare_with_seen(filler.sends(form, {}).args.fields, stored).touched
    assert compare_with_seen(filler.sends(form, {"text": "three"}).args.fields, stored).touched == {"text"}


def test_rare_inputs_come_last_and_other_buttons_send_no_input(filler: Filler) -> None:
    shown = filler.opens(FORM)
    filler.press("Cancel the call")

    assert shown.index("Topic") < shown.index("Link")
    assert (filler.core.last.command, filler.core.last.args) == (
        "cancel call",
        Args.from_names({"call": "3"}),
    )


SHORT = Form(
    "Start a vote",
    "call",
    (Line("question", "Question"), Line("closes", "Closes", optional=True, holds="moment")),
    "Preview",
    "en",
    folded=("closes",),
)


def test_a_folded_input_that_nobody_opens_is_sent_empty(filler: Filler) -> None:
    assert filler.sends(SHORT, {"question": "Lunch?"}).args.fields == {"question": "Lunch?", "closes": ""}


def test_slack_shows_rare_inputs_after_a_press_and_keeps_what_is_typed() -> None:
    with scene() as here:
        here.core.replies["open"] = Reply(SHORT)
        here.people.command("UANN", "/wg", "open", channel="C1")
        (modal,) = until(lambda: here.slack.modals("T1", "UANN"))
        assert "Closes" not in here.slack.text_of(modal)
        modal.state = state_of(modal.blocks, {"question": "Lunch?"}, modal.state)

        here.people.press("UANN", modal, "More")
        until(lambda: "Closes" in here.slack.text_of(modal))
        here.people.submit("UANN", values={"closes": "in 3d"})

        assert here.core.last.args.fields == {"question": "Lunch?", "closes": "in 3d"}
        assert here.slack.violations == []


def test_inputs_that_no_button_can_carry_are_shown_at_once(filler: Filler) -> None:
    options = tuple((str(number), hash_text(str(number))) for number in range(90))
    form = replace(SHORT, inputs=(Choice("on", "Endorsement of", options, optional=True),), folded=("on",))

    assert filler.sends(form, {"on": "7"}).args.fields == {"on": "7"}


@pytest.mark.parametrize("value", ['["unfold"]', '["unfold", "spoilt"]', '["unfold", "é"]'])
def test_slack_refuses_a_button_that_carries_no_inputs(value: str) -> None:
    with scene() as here:
        here.core.replies["open"] = Reply(SHORT)
        here.people.command("UANN", "/wg", "open", channel="C1")
        (modal,) = until(lambda: here.slack.modals("T1", "UANN"))

        sent = here.people.press(
            "UANN", modal, "More", alter=lambda one: one["actions"][0].update(value=value)
        )

        assert sent.status == 400


def test_slack_shows_the_values_of_an_overtaken_form_and_not_its_own_older_ones() -> None:
    form = replace(FORM, inputs=FORM.inputs[:2])
    for filler in fill_in_slack():
        newer = (
            replace(form.inputs[0], value="2027-06-01 09:00-10:00"),
            replace(form.inputs[1], value="mine"),
        )
        filler.core.replies["call"] = Reply(replace(form, inputs=newer), refused=True)
        filler.sends(form, {"link": "mine"})

        filler.submit({})

        assert filler.core.last.args.fields == {"when": "2027-06-01 09:00-10:00", "link": "mine"}


def test_slack_opens_a_form_whose_values_do_not_fit_into_a_button() -> None:
    args = Args.from_names({"text": "word " * 500})
    with scene() as here:
        here.core.replies["open"] = Reply(FORM, opens=("call", *args.to_button()))
        here.people.say("UANN", "open")
        opener = until(lambda: here.slack.dms("T1", "UANN")[1:])[0]

        here.people.press("UANN", opener, "Open form")

        assert (here.core.last.command, here.core.last.args) == ("call", args)
        assert here.slack.violations == []
