"""What would tell several people shows first who reads what, unless it is typed and can be undone."""

from bot.args import Args, split_command
from bot.requests import Reply
from bot.views import Form
from tests.meetings.planning import now_is
from tests.prompts.prompted import Coming
from tests.rigs.office import Office, as_form
from tests.rigs.reading import lines
from tests.votes.voters import open_home_vote


def _told(office: Office) -> int:
    return office.do(lambda tx: len(tx.deliveries.list_about(["meeting-changed"], 1)))


def _fills(office: Office, field: str, value: str) -> Reply:
    """Opens the meeting's form with the button for this field, fills it in, and returns the answer."""
    form = as_form(office.asks("clerk", "meeting", Args.from_button("1", field)).view)
    return office.asks("clerk", form.command, Args.from_form({**dict(form.args), field: value}))


def test_a_form_changes_nothing_until_its_sender_has_seen_who_is_told_what(signed_up: Office) -> None:
    before = now_is(signed_up)
    reply = _fills(signed_up, "date", "2026-12-01")
    said = lines(reply.view)

    assert "Reschedule Rome?" in said
    assert "Reschedule meeting" in said
    assert "Message to ana (Blue Ridge Relief), ben (Harbour Aid):" in said
    assert "Rome will start on" in said
    assert now_is(signed_up) == before
    assert not _told(signed_up)

    signed_up.agrees("clerk", reply)

    assert f"{now_is(signed_up).starts_at:%m-%d}" == "12-01"
    assert _told(signed_up) == 2


def test_a_button_asks_too(signed_up: Office) -> None:
    reply = signed_up.asks("clerk", "meeting", Args.from_button("1", "date", "2026-12-01"))

    assert reply.is_question
    assert not _told(signed_up)


def test_what_cannot_be_undone_asks_even_if_it_is_typed_in_full(signed_up: Office) -> None:
    typed = "meeting 1 drop The hall burnt down."

    assert "Cancel Rome?" in signed_up.says("clerk", typed)
    assert now_is(signed_up).cancelled_at is None
    assert "has been cancelled" in signed_up.confirms("clerk", typed)
    assert now_is(signed_up).cancelled_at


def test_closing_the_agenda_by_typing_sends_nothing_at_once(coming: Coming) -> None:
    coming.says("clerk", "freeze 1")
    coming.later(days=1)
    assert coming.got("ana", "Briefing") == []

    coming.confirms("clerk", "freeze 1")
    coming.later(days=1)
    assert coming.got("ana", "Briefing")


def test_what_is_typed_in_full_and_can_be_undone_is_done_at_once(signed_up: Office) -> None:
    signed_up.says("clerk", "meeting 1 link https://example.org/room")

    assert _told(signed_up) == 2


def test_a_change_that_notifies_nobody_needs_no_confirmation(signed_up: Office) -> None:
    for name in ("ana", "ben"):
        signed_up.says(name, "attend 1 no")

    reply = _fills(signed_up, "link", "https://example.org/room")

    assert not isinstance(reply.view, Form)
    assert now_is(signed_up).link == "https://example.org/room"


def test_a_long_text_is_an_input_of_the_confirmation_form_not_an_argument(signed_up: Office) -> None:
    reply = _fills(signed_up, "drop", "The hall is closed. " * 60)

    assert [field.name for field in as_form(reply.view).inputs] == ["drop"]
    assert "drop" not in dict(as_form(reply.view).args)


def test_a_vote_in_which_somebody_has_voted_asks_before_it_is_cancelled(office: Office) -> None:
    office.member("clerk", "secretary")
    office.appoints("clerk")
    number = open_home_vote(office)
    office.says("clerk", f"vote {number} yes")
    typed = f"void {number} The question is wrong."

    assert "All votes cast will be discarded" in lines(office.asks("clerk", *split_command(typed)).view)
    assert "has been cancelled" not in office.says("clerk", f"vote {number}")
    assert "This vote has been cancelled" in office.confirms("clerk", typed)
