"""Actions in Slack, through the real gate and Bolt, with a strict stand-in for Slack."""

from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

import pytest

from adapters.chat.rate_limits import RateLimits
from adapters.slack import SlackConnection
from adapters.slack.app import SlackApp
from bot.domain.people.people import IdentityKey, Platform
from bot.phrases import Localizer
from bot.ports import Overloaded
from bot.requests import NO_PROFILE, ConversationKey, Hints, Reply
from bot.views import Actions, Button, Card, Choice, Form, Line, Paragraph, Text
from tests.adapters.slack.rig import Core, Scene, card, localizers, now, scene
from tests.rigs.request_limits import allow_each_person
from tests.rigs.waiting import until
from tests.standins.slack import Message

VOTE = card("Vote 12", Actions((Button("Yes", "vote", ("12", "yes")), Button("No", "vote", ("12", "no")))))
FORM = Form(
    "Draft a motion",
    "motion",
    (
        Line("question", "Question"),
        Paragraph("why", "Reasons", optional=True),
        Choice("profile", "Profile", (("simple", "Simple majority"), ("third", "Two thirds"))),
    ),
    "Draft",
    "en",
    (("group", "7"),),
    (Text(("Say what is to be decided.",), "en"),),
)
ANN = IdentityKey(Platform.SLACK, "T1", "UANN")


def _notice(here: Scene, channel: str = "C1", view: Card = VOTE) -> Message:
    """Shows a notice in the channel, as the answer to a public command."""
    here.core.replies["show"] = Reply(view, public=True)
    assert here.people.command("UANN", "/wg", "show", channel=channel).ok
    (notice,) = here.slack.messages("T1", channel)
    return notice


def _await_private(here: Scene, user: str) -> Message:
    """The newest message that only this person sees, as soon as there is one."""
    return until(lambda: here.slack.ephemerals("T1", user))[-1]


def test_a_press_on_a_notice_is_dispatched_and_answered_privately(here: Scene) -> None:
    notice = _notice(here)
    delivery = here.people.press("UBOB", notice, "Yes", action_ts="1810306800.000123")
    assert (delivery.status, delivery.body) == (200, b"")
    request = here.core.last
    assert (request.command, request.args.tokens) == ("vote", ("12", "yes"))
    assert request.identity == IdentityKey(Platform.SLACK, "T1", "UBOB")
    assert request.conversation == ConversationKey(Platform.SLACK, "T1", "C1", personal=False)
    assert request.clicked_at == datetime(2027, 5, 14, 15, 0, 0, 123, tzinfo=UTC)
    assert request.hints == NO_PROFILE
    assert "Your vote is in." in here.slack.text_of(_await_private(here, "UBOB"))
    assert len(here.slack.messages("T1", "C1")) == 1
    assert here.slack.messages("T1", "C1")[0].versions == notice.versions
    assert (
        not here.slack.calls_of("users.info") or here.slack.calls_of("users.info")[-1].args["user"] == "UANN"
    )


def test_the_same_press_sent_again_is_the_same_request(here: Scene) -> None:
    notice = _notice(here)
    first = here.people.press("UBOB", notice, "Yes")
    assert here.people.resend(first).ok
    assert here.core.requests[-1] == here.core.requests[-2]
    here.people.press("UBOB", notice, "Yes")
    assert here.core.requests[-1].id != here.core.requests[-2].id


def test_a_private_message_gives_way_to_the_answer_of_its_button(here: Scene) -> None:
    here.core.replies["votes"] = Reply(VOTE)
    here.people.command("UANN", "/wg", "votes", channel="C1")
    (private,) = here.slack.ephemerals("T1", "UANN")
    here.people.press("UANN", private, "No")
    until(lambda: "recorded" in here.slack.text_of(here.slack.ephemerals("T1", "UANN")[-1]))
    assert len(here.slack.ephemerals("T1", "UANN")) == 1


def test_a_private_message_goes_once_the_channel_shows_the_answer_of_its_button(here: Scene) -> None:
    here.slack.add_channel("T1", "C2", "without-us", ["UANN"], bot=False)
    here.core.replies |= {"votes": Reply(VOTE), "vote": Reply(card("Lunch?"), posted=True)}
    for channel, left in (("C1", ""), ("C2", "Invite me")):
        here.people.command("UANN", "/wg", "votes", channel=channel)
        here.people.press("UANN", here.slack.ephemerals("T1", "UANN")[-1], "Yes")
        until(lambda: "Vote 12" not in "".join(map(here.slack.text_of, here.slack.ephemerals("T1", "UANN"))))
        shown = [here.slack.text_of(message) for message in here.slack.ephemerals("T1", "UANN")]
        assert [text for text in shown if left and left in text] == shown


def test_what_does_not_fit_beside_three_buttons_is_chosen_from_a_menu(here: Scene) -> None:
    groups = [
        Button(f"Show {name}", "show", (name,)) for name in ("Fuel", "Customs", "Air", "Sea", "Training")
    ]
    notice = _notice(here, view=card("Groups", Actions(tuple(groups))))

    assert [e["type"] for e in notice.blocks[-1]["elements"]] == ["button", "button", "button", "overflow"]
    here.people.press("UBOB", notice, "Show Training")
    assert (here.core.last.command, here.core.last.args.tokens) == ("show", ("Training",))


def test_all_options_of_a_ballot_are_buttons(here: Scene) -> None:
    options = [Button(f"Option {n}", "vote", ("12", str(n))) for n in range(1, 6)]
    details = [Button("Details", "result", ("12",)), Button("Help", "help")]
    notice = _notice(here, view=card("Vote 12", Actions((*options, *details))))

    *buttons, menu = notice.blocks[-1]["elements"]
    assert [each["text"]["text"] for each in buttons] == [*(each.label for each in options), "Details"]
    assert [each["text"]["text"] for each in menu["options"]] == ["Help"]


def test_many_answers_to_one_question_are_one_menu(here: Scene) -> None:
    options = tuple(Button(f"Option {n}", "answer", ("3", str(n))) for n in range(1, 13))
    notice = _notice(here, view=card("Lunch?", Actions(options, "Choose")))

    (menu,) = notice.blocks[-1]["elements"]
    assert (menu["type"], menu["placeholder"]["text"], len(menu["options"])) == (
        "static_select",
        "Choose",
        12,
    )
    here.people.press("UBOB", notice, "Option 12")
    assert (here.core.last.command, here.core.last.args.tokens) == ("answer", ("3", "12"))


def test_a_command_is_dispatched_with_what_slack_says_of_the_person(here: Scene) -> None:
    delivery = here.people.command("UANN", "/wg", "Update water “Wells & pumps” @bob", channel="C1")
    request = here.core.last
    assert (request.command, request.args.tokens) == ("update", ("water", "Wells & pumps", "<@UBOB|bob>"))
    assert request.identity == ANN
    assert request.conversation == ConversationKey(Platform.SLACK, "T1", "C1", personal=False)
    assert request.hints == Hints("ann", "fr-FR", "Europe/Rome", "ann@example.org", workspace="t1")
    assert request.clicked_at is None
    assert delivery.json["response_type"] == "ephemeral"
    (shown,) = here.slack.ephemerals("T1", "UANN")
    assert "Vote recorded" in here.slack.text_of(shown)


def test_a_bare_command_shows_the_start_and_its_conversation_is_personal(here: Scene) -> None:
    here.people.command("UANN", "/wg")
    assert here.core.last.command == ""
    assert here.core.last.conversation.personal


def test_slack_is_asked_once_a_day_who_somebody_is(here: Scene) -> None:
    for _ in range(3):
        here.people.command("UANN", "/wg", "help")
    assert len(here.slack.calls_of("users.info")) == 1
    here.people.command("UBOB", "/wg", "help")
    assert here.core.last.hints.zone == "Asia/Kathmandu"


@pytest.mark.parametrize(
    "fault", [{"status": 500}, {"error": "user_not_found"}, {"status": 429}, {"hang": 3600}]
)
def test_a_command_works_when_slack_does_not_say_who_it_is(
    here: Scene, fault: dict[str, object], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("adapters.chat.lookup_cache.LOOKUP_TIMEOUT_SECONDS", 1.5)
    here.slack.fail("users.info", 5, **fault)
    assert here.people.command("UANN", "/wg", "help").ok
    assert here.core.last.hints == NO_PROFILE
    asked = len(here.slack.calls_of("users.info"))
    assert here.people.command("UANN", "/wg", "help").ok
    assert len(here.slack.calls_of("users.info")) == asked


def test_a_public_answer_is_seen_by_everybody_in_the_channel(here: Scene) -> None:
    _notice(here)
    assert len(here.slack.messages("T1", "C1")) == 1
    assert not here.slack.ephemerals("T1", "UANN")


def _open_form(here: Scene) -> None:
    here.core.replies["motion"] = Reply(FORM)
    delivery = here.people.command("UANN", "/wg", "motion water", channel="C1")
    assert (delivery.status, delivery.body) == (200, b"")
    until(lambda: here.slack.modals("T1", "UANN"))


def test_any_message_can_be_put_to_a_vote_from_its_menu(here: Scene) -> None:
    here.core.replies["putvote"] = Reply(FORM)
    message, _ = here.people.talk("UBOB", "C1", "Should we share the warehouse &amp; the trucks?")
    assert here.people.shortcut("UANN", message).ok

    request = here.core.last
    assert request.command == "putvote"
    assert request.args.fields["question"] == "Should we share the warehouse & the trucks?"
    assert request.args.fields["link"].endswith(f"/archives/C1/p{message.ts.replace('.', '')}")
    assert request.conversation == ConversationKey(Platform.SLACK, "T1", "C1", personal=False)
    until(lambda: here.slack.modals("T1", "UANN"))


def test_a_shortcut_that_is_not_ours_is_refused(here: Scene) -> None:
    message, _ = here.people.talk("UBOB", "C1", "Hello")
    assert here.people.shortcut("UANN", message, "another").status == 400


def test_a_form_opens_as_a_modal_and_its_submission_is_a_request(here: Scene) -> None:
    _open_form(here)
    del here.core.replies["motion"]
    delivery = here.people.submit("UANN", values={"question": "Shall we & <they>?", "profile": "Two thirds"})
    request = here.core.last
    assert (request.command, request.args.tokens) == ("motion", ())
    assert request.args.fields == {
        "group": "7",
        "question": "Shall we & <they>?",
        "why": "",
        "profile": "third",
    }
    assert request.conversation == ConversationKey(Platform.SLACK, "T1", "C1", personal=False)
    assert request.identity == ANN
    assert request.hints.name == "ann"
    assert delivery.json["response_action"] == "update"
    (modal,) = here.slack.modals("T1", "UANN")
    assert "Your vote is in." in here.slack.text_of(modal)


def test_a_refused_form_stays_under_its_refusal_with_what_was_typed(here: Scene) -> None:
    _open_form(here)
    here.core.replies["motion"] = Reply(
        card("That did not work", Text(("Only a lead may.",), "en")), refused=True
    )
    here.people.submit("UANN", values={"question": "Shall we?", "profile": "simple"})
    form, refusal = here.slack.modals("T1", "UANN")
    assert "Only a lead may." in here.slack.text_of(refusal)
    assert form.state["question"]["question"]["value"] == "Shall we?"
    here.people.close("UANN")
    first = here.core.last
    here.people.submit("UANN", values={"profile": "third"})
    assert here.core.last.id != first.id  # the second try is a new request
    assert here.core.last.form == first.form


def test_a_form_may_lead_to_the_next(here: Scene) -> None:
    _open_form(here)
    here.core.replies["motion"] = Reply(Form("Closes", "closes", (Line("when", "When"),), "Go", "en"))
    here.people.submit("UANN", values={"question": "Shall we?", "profile": "simple"})
    here.people.submit("UANN", values={"when": "in 5d"})
    assert here.core.last.command == "closes"
    assert here.core.last.conversation.id == "C1"


def test_a_public_answer_to_a_form_is_posted_where_it_was_opened(here: Scene) -> None:
    _open_form(here)
    here.core.replies["motion"] = Reply(card("This channel follows Water"), public=True)
    here.people.submit("UANN", values={"question": "Shall we?", "profile": "simple"})
    until(lambda: here.slack.messages("T1", "C1"))
    assert "follows Water" in here.slack.text_of(here.slack.messages("T1", "C1")[0])


def test_a_press_may_open_a_form(here: Scene) -> None:
    notice = _notice(here)
    here.core.replies["vote"] = Reply(FORM)
    here.people.press("UBOB", notice, "Yes")
    until(lambda: here.slack.modals("T1", "UBOB"))


def test_where_the_modal_does_not_open_a_button_tries_again(here: Scene) -> None:
    here.slack.fail("views.open", error="expired_trigger_id")
    here.core.replies["motion"] = Reply(FORM)
    here.people.command("UANN", "/wg", "motion water", channel="C1")
    here.people.press("UANN", _await_private(here, "UANN"), "Open form")
    assert (here.core.last.command, here.core.last.args.tokens) == ("motion", ("water",))
    until(lambda: here.slack.modals("T1", "UANN"))


def test_the_home_tab_is_the_start(here: Scene) -> None:
    here.core.replies["home"] = Reply(card("Start", Actions((Button("Join", "join", ("water",)),))))
    assert here.people.open_home("UANN").ok
    assert here.core.last.command == "home"
    assert here.core.last.conversation == ConversationKey(Platform.SLACK, "T1", "UANN", personal=True)
    assert here.core.last.hints.locale == "fr-FR"
    until(lambda: here.slack.home("T1", "UANN"))
    assert "Start" in here.slack.text_of(here.slack.home("T1", "UANN"))


def test_a_press_on_the_home_tab_answers_in_a_modal_and_the_tab_stays_true(here: Scene) -> None:
    here.core.replies["home"] = Reply(card("Start", Actions((Button("Join", "join", ("water",)),))))
    here.people.open_home("UANN")
    home = until(lambda: here.slack.home("T1", "UANN"))
    here.core.replies["join"] = Reply(
        card("You have joined", Actions((Button("Leave", "leave", ("water",)),)))
    )
    here.core.replies["home"] = Reply(card("Start, with Water"))
    here.people.press("UANN", home, "Join")
    until(lambda: here.slack.modals("T1", "UANN"))
    until(lambda: "with Water" in here.slack.text_of(here.slack.home("T1", "UANN")))
    here.people.press("UANN", here.slack.modals("T1", "UANN")[-1], "Leave")
    until(lambda: "Vote recorded" in here.slack.text_of(here.slack.modals("T1", "UANN")[-1]))
    assert here.core.last.command == "leave"
    assert here.core.last.conversation.personal


def test_a_form_on_the_home_tab_is_a_button_that_opens_it(here: Scene) -> None:
    here.core.replies["home"] = Reply(FORM)
    here.people.open_home("UANN")
    home = until(lambda: here.slack.home("T1", "UANN"))
    here.people.press("UANN", home, "Open form")
    until(lambda: here.slack.modals("T1", "UANN"))


def test_a_mention_is_answered_to_its_writer_alone(here: Scene) -> None:
    assert here.people.mention("UANN", "C1", "Help vote").ok
    assert (here.core.last.command, here.core.last.args.tokens) == ("help", ("vote",))
    assert here.core.last.conversation.id == "C1"
    _await_private(here, "UANN")


def test_people_mentioned_beside_the_bot_come_with_their_names(here: Scene) -> None:
    here.slack.add_user("T1", "UEVA", "Eva Lind")
    here.people.mention("UANN", "C1", "update water Thanks to <@UEVA> :truck:")

    assert here.core.last.args.source == "water Thanks to <@UEVA|Eva_Lind> 🚚"


def test_a_mention_of_an_unknown_user_gets_a_placeholder_instead_of_a_name(here: Scene) -> None:
    here.slack.add_user("T1", "UEVA", "Eva Lind")
    here.people.mention("UANN", "C1", "update water Thanks to <@UEVA> and <@UGONE>")

    assert here.core.last.args.source == "water Thanks to <@UEVA|Eva_Lind> and <@UGONE|…>"


def test_a_form_brings_emoji_as_pictures(here: Scene) -> None:
    _open_form(here)
    here.people.submit("UANN", values={"Question": "More :truck:?", "Profile": "third"})

    assert here.core.last.args.fields["question"] == "More 🚚?"


def test_a_public_answer_to_a_mention_is_posted(here: Scene) -> None:
    here.core.replies["show"] = Reply(VOTE, public=True)
    here.people.mention("UANN", "C1", "show water")
    until(lambda: len(here.slack.messages("T1", "C1")) == 2)


def test_a_form_asked_for_by_mention_is_a_button_that_opens_it(here: Scene) -> None:
    here.core.replies["motion"] = Reply(FORM)
    here.people.mention("UANN", "C1", "motion water")
    here.people.press("UANN", _await_private(here, "UANN"), "Open form")
    until(lambda: here.slack.modals("T1", "UANN"))
    assert here.core.last.args.tokens == ("water",)


def test_a_busy_core_is_a_503_that_says_when_to_come_again(here: Scene) -> None:
    notice = _notice(here)
    here.core.replies.update(vote=Overloaded(), help=Overloaded())
    for delivery in (
        here.people.press("UBOB", notice, "Yes"),
        here.people.command("UANN", "/wg", "help"),
        here.people.mention("UANN", "C1", "help"),
    ):
        assert delivery.status == 503
        assert delivery.headers["retry-after"] == "1"


def _keep_busy(here: Scene, monkeypatch: pytest.MonkeyPatch) -> None:
    """The core does not come to an end, and Slack does not wait for long."""
    monkeypatch.setattr("adapters.slack.handlers.ACK_TIMEOUT_SECONDS", 0.05)
    here.core.waits = True


def test_a_press_that_takes_long_is_answered_once_it_is_stored(
    here: Scene, monkeypatch: pytest.MonkeyPatch
) -> None:
    notice = _notice(here)
    _keep_busy(here, monkeypatch)
    assert here.people.press("UBOB", notice, "Yes").ok
    (note,) = here.slack.ephemerals("T1", "UBOB")
    assert "Saving, one moment…" in here.slack.text_of(note)

    here.core.replies["vote"] = Overloaded()
    here.core.waits = False
    until(lambda: len(here.core.requests) > 3)  # it is tried again while the store is busy
    assert len(here.slack.ephemerals("T1", "UBOB")) == 1
    del here.core.replies["vote"]
    until(lambda: len(here.slack.ephemerals("T1", "UBOB")) == 2)
    assert "Your vote is in." in here.slack.text_of(here.slack.ephemerals("T1", "UBOB")[-1])
    assert len({request.id for request in here.core.requests[1:]}) == 1


def test_the_user_is_told_that_nothing_was_saved_if_the_core_stays_busy(
    here: Scene, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("adapters.chat.background.BUSY_RETRY_SECONDS", 0)
    notice = _notice(here)
    _keep_busy(here, monkeypatch)
    here.core.replies["vote"] = Overloaded()
    assert here.people.press("UBOB", notice, "Yes").ok
    here.core.waits = False
    until(lambda: len(here.slack.ephemerals("T1", "UBOB")) == 2)
    assert "Your change could not be saved" in here.slack.text_of(here.slack.ephemerals("T1", "UBOB")[-1])


def test_a_newcomer_is_asked_to_wait_in_the_language_of_the_last_reply(
    here: Scene, monkeypatch: pytest.MonkeyPatch
) -> None:
    notice = _notice(here, view=replace(VOTE, language="fr"))
    languages = []

    def build_wait_reply(l10n: Localizer) -> Reply:
        languages.append(l10n.language)
        return Reply(card())

    monkeypatch.setattr("adapters.slack.handlers.build_wait_reply", build_wait_reply)
    _keep_busy(here, monkeypatch)
    assert here.people.press("UBOB", notice, "Yes").ok
    here.core.waits = False
    until(lambda: len(here.slack.ephemerals("T1", "UBOB")) == 2)

    assert languages == ["fr"]


def test_a_command_and_a_form_that_take_long_are_answered_later(
    here: Scene, monkeypatch: pytest.MonkeyPatch
) -> None:
    _open_form(here)
    del here.core.replies["motion"]
    _keep_busy(here, monkeypatch)
    submitted = here.people.submit("UANN", values={"question": "Shall we?", "profile": "Two thirds"})
    assert "Saving, one moment…" in str(submitted.json["view"])
    assert (answer := here.people.command("UANN", "/wg", "help")).ok
    assert answer.body == b""
    here.core.waits = False
    _await_private(here, "UANN")
    until(lambda: "Your vote is in." in here.slack.text_of(here.slack.modals("T1", "UANN")[-1]))


def test_typed_words_that_take_long_are_answered_once(here: Scene, monkeypatch: pytest.MonkeyPatch) -> None:
    _keep_busy(here, monkeypatch)
    assert here.people.say("UANN", "help").ok  # in time, so that Slack does not send it again
    here.core.waits = False
    until(lambda: [m for m in here.slack.dms("T1", "UANN") if m.author != "UANN"])


@pytest.mark.parametrize("fault", [{"status": 429}, {"status": 502}])
def test_an_answer_to_typed_words_is_sent_again_after_a_failure_that_passes(
    here: Scene, fault: dict[str, int]
) -> None:
    here.slack.fail("chat.postEphemeral", **fault)
    here.people.mention("UANN", "C1", "vote 12 yes")
    _await_private(here, "UANN")


def test_whoever_asks_too_often_is_told_to_wait() -> None:
    limits = allow_each_person(2)
    with scene(limits=limits) as here:
        assert [here.people.command("UANN", "/wg", "help").status for _ in range(3)] == [200, 200, 429]
        assert here.people.command("UBOB", "/wg", "help").ok
        assert len(here.core.requests) == 3


def test_an_uninstalled_workspace_is_noted_and_its_people_forgotten(here: Scene) -> None:
    here.people.command("UANN", "/wg", "help")
    assert here.people.event({"type": "app_uninstalled"}).ok
    assert here.people.event({"type": "tokens_revoked", "tokens": {"bot": ["U"]}}).ok
    here.people.command("UANN", "/wg", "help")
    assert len(here.slack.calls_of("users.info")) == 2


def test_two_connections_of_one_workspace_are_a_mistake() -> None:
    twice = [SlackConnection("T1", "A1", "s", "t"), SlackConnection("T1", "A2", "u", "v")]
    with pytest.raises(ValueError, match="same workspace"):
        SlackApp(twice, Core(), now, localizers, None, RateLimits())


def test_a_private_answer_is_tried_again_after_a_failure_that_passes(here: Scene) -> None:
    notice = _notice(here)
    here.slack.fail("response_url", status=503)
    here.people.press("UBOB", notice, "Yes")
    _await_private(here, "UBOB")


def test_shutdown_waits_for_answers_that_are_still_being_sent() -> None:
    with scene() as here:
        notice = _notice(here)
        here.slack.fail("response_url", hang=0.3, accept=True)
        here.people.press("UBOB", notice, "Yes")
    assert here.slack.ephemerals("T1", "UBOB")


def test_bolt_takes_nothing_from_the_environment(monkeypatch: pytest.MonkeyPatch) -> None:
    for name in ("SLACK_BOT_TOKEN", "SLACK_SIGNING_SECRET", "SLACK_CLIENT_ID", "SLACK_CLIENT_SECRET"):
        monkeypatch.setenv(name, "another app's")
    with scene() as here:
        assert here.people.command("UANN", "/wg", "help").ok
        assert here.people.open_home("UANN").ok
        until(lambda: here.slack.home("T1", "UANN"))
        assert {call.outcome for call in here.slack.calls} == {"ok"}


@pytest.mark.parametrize(
    "state",
    [
        {"type": "checkboxes", "selected_options": ["a"]},
        {"type": "checkboxes", "selected_options": [{}]},
        {"type": "checkboxes", "selected_options": [{"value": 7}]},
        {"type": "static_select", "selected_option": {"value": ["1"]}},
    ],
)
def test_options_that_slack_could_not_have_sent_are_refused(here: Scene, state: dict[str, object]) -> None:
    _open_form(here)
    asked = len(here.core.requests)

    def alter(payload: dict[str, Any]) -> None:
        payload["view"]["state"]["values"]["profile"]["profile"] = state

    answers = {"question": "Shall we?", "profile": "Two thirds"}
    assert here.people.submit("UANN", values=answers, alter=alter).status == 400
    assert len(here.core.requests) == asked


def test_a_public_reply_in_a_channel_without_the_bot_explains_how_to_invite_it(here: Scene) -> None:
    here.core.replies["show"] = Reply(VOTE, public=True)
    for channel, private in (("C7", False), ("C8", True)):
        here.slack.add_channel("T1", channel, "elsewhere", ["UANN"], bot=False, private=private)
        here.slack.fail(
            "conversations.history", error="ratelimited"
        )  # distributed apps get one call a minute

        answer = here.people.command("UANN", "/wg", "show", channel=channel)

        assert answer.json["response_type"] == "ephemeral"
        assert "/invite @Plenary" in here.slack.text_of(answer.json)


def test_where_slack_does_not_say_whether_we_are_in_a_channel_nothing_is_claimed(here: Scene) -> None:
    here.slack.fail("conversations.info", error="missing_scope")

    _notice(here)

    assert here.slack.messages("T1", "C1")


def test_a_poll_between_two_colleagues_is_shown_to_both_and_takes_answers(here: Scene) -> None:
    here.slack.add_direct_message("T1", "DTWO", "UANN", "UBOB")
    here.core.replies["poll"] = Reply(VOTE, posted=True)

    here.people.command("UANN", "/wg", "poll Lunch?", channel="DTWO")
    assert not here.core.last.conversation.personal
    (poll,) = here.slack.messages("T1", "DTWO")
    here.people.press("UBOB", poll, "Yes")
    assert (here.core.last.command, here.core.last.conversation.personal) == ("vote", False)

    here.people.command("UANN", "/wg", "votes")
    assert here.core.last.conversation.personal


def test_a_form_between_two_colleagues_says_that_we_cannot_write_there(here: Scene) -> None:
    here.slack.add_direct_message("T1", "DTWO", "UANN", "UBOB")
    here.core.replies |= {"poll": Reply(FORM), "motion": Reply(VOTE, posted=True)}
    here.people.command("UANN", "/wg", "poll", channel="DTWO")
    until(lambda: here.slack.world.stack("T1", "UANN"))

    answer = here.people.submit("UANN", values={"question": "Lunch?", "profile": "Two thirds"})

    assert "between two people" in here.slack.text_of(answer.json["view"])


def test_public_channels_get_the_names_that_slack_leaves_out(here: Scene) -> None:
    here.slack.add_channel("T1", "C9", "hiring", ["UANN"], private=True)

    here.people.command("UANN", "/wg", "update see #coordination")
    assert here.core.last.args.line == "update see #coordination"
    here.people.say("UANN", "update see <#C1|> and <#C9|>")
    assert here.core.last.args.line == "update see #coordination and #…"
