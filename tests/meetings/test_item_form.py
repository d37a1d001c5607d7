"""The form that proposes an item offers only meetings whose agenda is open."""

from bot.args import Args
from tests.rigs.office import Office, as_form, read_untouched


def test_the_form_opens_only_for_an_open_agenda(staffed: Office) -> None:
    staffed.member("ana")
    staffed.does("clerk", "meeting new “Autumn meeting” date 2026-11-02 09:00")
    staffed.does("clerk", "freeze 1")
    assert "too late to change the agenda for Autumn meeting" in staffed.says("ana", "item")

    staffed.does("clerk", "meeting new “Spring meeting” date 2027-03-02 09:00")

    form = as_form(staffed.asks("ana", "item", Args.from_button()).view)
    assert read_untouched(form)["meeting"] == "2"
