"""Files on their way from a chat message to an update, an announcement or a report."""

from dataclasses import replace

import pytest

from bot.args import FILE_IDS_FIELD, Args
from bot.commands.rich_text import build_update_preview_request
from bot.domain.files import MAX_FILE_BYTES, FileState
from bot.domain.people.people import IdentityKey, Platform
from bot.requests import Reply
from bot.service.messages.live_answers import render_answer
from bot.sources import Edited
from bot.views import Button, Card, Form, Text
from tests.crowd.screens import read_view
from tests.rigs.files import FileClub
from tests.rigs.office import WORDS
from tests.rigs.sample_files import make_jpeg, make_pdf, make_xlsx

PLAN = {"plan.pdf": make_pdf()}
NEWS = "The lathe is repaired and works again."
MEETING = "meeting new Autumn date 2026-10-02 09:00"


def press(club: FileClub, name: str, reply: Reply, label: str) -> Reply:
    return club.clicks(name, next(button for button in reply.view.buttons if button.label == label))


def open_form(club: FileClub, name: str, reply: Reply) -> Form:
    """A typed message cannot open a form, so its answer has a button for that."""
    command, *args = reply.opens
    form = club.clicks(name, Button("", command, tuple(args))).view
    assert isinstance(form, Form)
    return form


def find_notice(club: FileClub, words: str) -> Card:
    club.settle()
    (sent,) = (one for one in club.find_sent(words) if one.user == "C1")
    return club.platform.edited.get(sent.mark, sent).card


def list_kept(club: FileClub, subject: str = "update:1") -> list[str]:
    return [file.name for file in club.list_files(subject) if file.is_kept]


def test_an_update_shows_its_files_and_its_receipt_names_each(club: FileClub) -> None:
    files = {"tents.jpg": make_jpeg(), "participants.xlsx": make_xlsx(), "drone.mp4": b"video"}

    receipt = club.sends("Kim", f"update woodwork: {NEWS}", files).view

    assert receipt.title == "Posted to Woodwork"
    assert (
        "Files saved: tents.jpg, participants.xlsx. drone.mp4 was not saved because Plenary does not "
        "store videos. The file is shared as a link instead."
    ) in read_view(receipt)
    assert [button.label for button in receipt.buttons] == ["Edit", "Add a file", "Withdraw"]
    assert receipt.buttons[1].page == "files/add/update-1"
    photo, table, video = [part for part in find_notice(club, NEWS).body if isinstance(part, Text)][1:]
    assert photo.picture.url.startswith("http://x.test/pictures/")
    assert [span.url for span in (table.spans[1], video.spans[1])] == [
        "http://x.test/files/2",
        "https://files.example/drone.mp4",
    ]
    assert club.read_file(club.list_files()[1]) == files["participants.xlsx"]
    assert club.host.downloaded == ["tents.jpg", "participants.xlsx"]
    assert club.do(lambda tx: tx.updates.get(1)).text == NEWS


@pytest.mark.parametrize(
    ("name", "content", "reason"),
    [
        ("plan.pdf", b"<html><script></script></html>", "its content does not match its file extension"),
        ("plan.pdf", b"", "it is empty"),
        ("plan.pdf", b"%PDF-" + bytes(MAX_FILE_BYTES), "it is larger than 20 MB"),
    ],
    ids=["mislabelled", "empty", "oversize"],
)
def test_the_text_is_posted_although_its_file_is_not_kept(
    club: FileClub, name: str, content: bytes, reason: str
) -> None:
    receipt = club.sends("Kim", f"update woodwork: {NEWS}", {name: content}).view

    assert receipt.title == "Posted to Woodwork"
    assert f"{name} was not saved because {reason}." in read_view(receipt)
    assert club.count_stored_bytes() == 0


def test_a_receipt_still_offers_an_upload_when_it_follows_an_edit(club: FileClub) -> None:
    receipt = club.sends("Kim", f"update woodwork: {NEWS}", {})
    press(club, "Kim", club.sends("Kim", "edit 1 It works.", {}), "Save update")

    redrawn = club.do(lambda tx: render_answer(tx, receipt.slot.key, WORDS, ""))

    assert read_view(redrawn).endswith("[Edit] [Add a file] [Withdraw]")
    assert "It works." in read_view(redrawn)


def test_a_sixth_file_stays_a_link_also_if_it_comes_later(club: FileClub) -> None:
    files = {f"{number}.pdf": make_pdf(str(number)) for number in range(1, 7)}

    first = club.sends("Kim", f"update woodwork: {NEWS}", files)
    later = press(club, "Kim", club.sends("Kim", f"edit 1 {NEWS}", PLAN), "Save update")

    assert (
        "6.pdf was not saved because you can attach no more than 5 files (only one for an output)."
        in read_view(first.view)
    )
    assert (
        "plan.pdf was not saved because you can attach no more than 5 files (only one for an output)."
        in read_view(later.view)
    )
    assert list_kept(club) == club.host.downloaded == [*files][:5]


def test_a_repeated_or_edited_message_stores_each_file_once(club: FileClub) -> None:
    message = club.write_message("Kim", f"update woodwork: {NEWS}", PLAN)
    edit = club.write_message("Kim", "update woodwork: It works.", {**PLAN, "list.xlsx": make_xlsx()})

    replies = [club.replies(message), club.replies(message)]
    edited = club.replies(replace(edit, origin=message.origin, source=Edited()))

    assert all("File saved: plan.pdf." in read_view(reply.view) for reply in replies)
    assert "Files saved: plan.pdf, list.xlsx." in read_view(edited.view)
    assert list_kept(club) == club.host.downloaded == ["plan.pdf", "list.xlsx"]


def test_the_same_words_with_another_photo_are_another_update(club: FileClub) -> None:
    for name in ("one.jpg", "two.jpg"):
        club.sends("Kim", "update woodwork: More photos.", {name: make_jpeg()})

    assert [list_kept(club, f"update:{number}") for number in (1, 2)] == [["one.jpg"], ["two.jpg"]]


def test_a_preview_names_the_file_and_downloads_it_only_when_it_is_posted(club: FileClub) -> None:
    preview = club.sends("Kim", NEWS, PLAN)
    club.jump_to("09-02 09:00")
    club.run_downloads()
    assert "📎 plan.pdf" in read_view(preview.view)
    assert not club.host.downloaded

    assert "File saved: plan.pdf." in read_view(press(club, "Kim", preview, "Post").view)


def test_a_file_whose_url_expires_is_downloaded_before_the_preview(club: FileClub) -> None:
    preview = club.sends("Kim", NEWS, PLAN, expires=True)
    club.host.contents.clear()

    assert "File saved: plan.pdf." in read_view(press(club, "Kim", preview, "Post").view)


def test_a_file_survives_joining(club: FileClub) -> None:
    club.members("Max")

    preview = club.sends("Max", f"update woodwork: {NEWS}", PLAN)

    assert "File saved: plan.pdf." in read_view(press(club, "Max", preview, "Join and post").view)


def test_a_file_survives_the_form_of_its_preview(club: FileClub) -> None:
    form = press(club, "Kim", club.sends("Kim", NEWS, PLAN), "Edit").view

    receipt = club.fills_in("Kim", form, text="It works.")

    assert "📎 plan.pdf" in read_view(form)
    assert "File saved: plan.pdf." in read_view(receipt.view)


def test_a_file_survives_the_form_that_asks_for_the_text(club: FileClub) -> None:
    form = open_form(club, "Kim", club.sends("Kim", "update woodwork", PLAN))

    assert "File saved: plan.pdf." in read_view(club.fills_in("Kim", form, text=NEWS).view)


@pytest.mark.parametrize("caption", ["tents", "Goma, day 2", "agenda for Friday?"])
def test_any_words_next_to_a_file_can_be_posted(club: FileClub, caption: str) -> None:
    preview = club.sends("Kim", caption, PLAN)

    assert "File saved: plan.pdf." in read_view(press(club, "Kim", preview, "Post").view)


def test_a_file_without_words_can_begin_an_update_or_join_the_last_one(club: FileClub) -> None:
    question = club.sends("Kim", "", PLAN)
    assert question.view.title == "Where do you want to share plan.pdf?"
    assert [button.label for button in question.view.buttons] == ["Write an update", "Add a document"]
    club.fills_in("Kim", press(club, "Kim", question, "Write an update").view, text=NEWS)

    added = press(club, "Kim", club.sends("Kim", "", {"list.xlsx": make_xlsx()}), "Add to my update")

    assert added.view.title == "Posted to Woodwork"
    assert "Files saved: plan.pdf, list.xlsx." in read_view(added.view)
    assert "list.xlsx" in read_view(find_notice(club, NEWS))
    assert list_kept(club) == ["plan.pdf", "list.xlsx"]


@pytest.mark.parametrize(
    "text", ["Both lists are attached for your review.", "lists", "update woodwork: Lists"]
)
def test_files_without_words_go_with_the_text_that_follows(club: FileClub, text: str) -> None:
    club.sends("Kim", "", PLAN, expires=True)
    question = club.sends("Kim", "", {"list.xlsx": make_xlsx()}, expires=True)
    assert question.view.title == "Where do you want to share plan.pdf, list.xlsx?"

    answer = club.sends("Kim", text, {})
    receipt = press(club, "Kim", answer, "Post") if answer.is_question else answer

    assert "Files saved: plan.pdf, list.xlsx." in read_view(receipt.view)


def test_a_later_update_does_not_take_along_an_old_file(club: FileClub) -> None:
    club.sends("Kim", "", PLAN)
    club.jump_to("09-03 09:00")

    club.sends("Kim", f"update woodwork: {NEWS}", {})

    assert club.list_files() == []


def test_files_without_words_join_the_preview_before_them(club: FileClub) -> None:
    club.sends("Kim", NEWS, PLAN)

    preview = club.sends("Kim", "", {"list.xlsx": make_xlsx()})

    receipt = read_view(press(club, "Kim", preview, "Post").view)
    assert NEWS in receipt
    assert "Files saved: plan.pdf, list.xlsx." in receipt


def test_several_files_that_stay_links_get_one_warning(club: FileClub) -> None:
    receipt = club.sends("Kim", f"update woodwork: {NEWS}", {"one.mp4": b"1", "two.mov": b"2"})

    assert "does not store videos. The files are shared as links instead." in read_view(receipt.view)
    assert read_view(receipt.view).count("Other people may need permission") == 1


def test_an_announcement_keeps_its_file_through_the_question(club: FileClub) -> None:
    question = club.sends("Sam", "announce The workshop is closed tomorrow", PLAN)
    assert not club.host.downloaded

    receipt = press(club, "Sam", question, "Send")
    club.settle()

    assert "File saved: plan.pdf." in read_view(receipt.view)
    sent = club.find_sent("The workshop is closed tomorrow")
    assert sent
    assert all("plan.pdf" in read_view(one.card) for one in sent)


def test_an_announcement_that_is_sent_in_the_quiet_hours_keeps_its_file(club: FileClub) -> None:
    club.jump_to("09-01 19:05")
    question = club.sends("Sam", "announce The workshop is closed tonight", PLAN)

    receipt = press(club, "Sam", question, "Send to everyone now")
    club.settle()

    assert "File saved: plan.pdf." in read_view(receipt.view)
    sent = club.find_sent("The workshop is closed tonight")
    assert {one.user for one in sent} >= {"Jo", "Kim", "Lee"}
    assert all("plan.pdf" in read_view(one.card) for one in sent)


def test_nothing_is_downloaded_from_somebody_who_may_not_post(club: FileClub) -> None:
    refused = club.sends("Kim", "announce The workshop is closed tomorrow", PLAN, expires=True)
    club.jump_to("09-02 09:00")
    club.run_downloads()

    assert refused.refused
    assert "Your message was not posted, so plan.pdf could not be saved." in read_view(refused.view)
    assert not club.host.downloaded


def test_a_suggested_message_is_downloaded_only_after_its_author_has_agreed(club: FileClub) -> None:
    chosen = club.write_message("Lee", NEWS, PLAN, channel="C1", expires=True)
    kim = IdentityKey(Platform.SLACK, "T1", "Kim")

    club.replies(build_update_preview_request(replace(chosen, author=kim), chosen.written))
    club.jump_to("09-01 12:00")
    club.run_downloads()
    (suggestion,) = club.find_sent("suggests posting your message")
    assert "📎 plan.pdf" in read_view(suggestion.card)
    assert not club.host.downloaded

    assert "File saved: plan.pdf." in read_view(club.clicks("Kim", suggestion.buttons[0]).view)


def test_nobody_posts_the_file_of_another_member(club: FileClub) -> None:
    club.sends("Kim", NEWS, PLAN, expires=True)
    values = {"group": "woodwork", "text": "Mine", FILE_IDS_FIELD: "1"}

    receipt = club.clicks("Lee", Button("", "update", Args.from_names(values).to_button()))

    assert "plan.pdf" not in read_view(receipt.view)
    assert club.list_files() == []


def test_a_file_that_the_platform_does_not_hand_over_stays_a_link(club: FileClub) -> None:
    message = club.write_message("Kim", f"update woodwork: {NEWS}", PLAN)

    receipt = club.replies(replace(message, written=replace(message.written, downloads=())))

    assert "Plenary does not have permission to download the file." in read_view(receipt.view)
    assert "https://files.example/plan.pdf" in club.do(lambda tx: tx.updates.get(1)).text


def test_a_receipt_in_a_teams_channel_says_how_to_add_a_document(club: FileClub) -> None:
    message = club.write_message("Kim", f"update woodwork: {NEWS}", {}, channel="C1")

    receipt = club.replies(replace(message, hides_files=True)).view

    assert "Add them after posting." in read_view(receipt)
    assert "Add a file" in [button.label for button in receipt.buttons]


def test_a_posted_file_is_not_lost_if_another_update_has_no_room_for_it(club: FileClub) -> None:
    club.sends("Kim", "update woodwork: The plan.", PLAN)
    club.sends("Kim", f"update woodwork: {NEWS}", {f"{n}.pdf": make_pdf(str(n)) for n in range(5)})
    adding = Args.from_names({"subject": "update:2", FILE_IDS_FIELD: "1"})

    reply = club.clicks("Kim", Button("", "add-file", adding.to_button()))

    assert reply.view.title == "plan.pdf could not be added because there are too many files"
    assert club.read_file(*club.list_files()) == PLAN["plan.pdf"]


def test_a_typed_report_has_its_file(club: FileClub) -> None:
    club.does("Sam", MEETING)
    receipt = club.sends("Jo", "report woodwork on track: We built a bench.", PLAN)

    assert "File saved: plan.pdf." in read_view(receipt.view)
    assert "plan.pdf" in read_view(find_notice(club, "We built a bench."))


def test_the_draft_of_a_report_keeps_its_file_until_somebody_sends_it(club: FileClub) -> None:
    club.does("Sam", MEETING)
    form = open_form(club, "Jo", club.sends("Jo", "report woodwork We built a bench.", PLAN))
    assert "Files are only visible to members." in read_view(form)
    draft = club.fills_in("Jo", form, keep="yes")
    assert "Files are only visible to members." in read_view(club.chats_form("Sam", "report woodwork"))
    assert "📎 plan.pdf" in read_view(draft.view)

    receipt = club.fills_in("Sam", club.chats_form("Sam", "report woodwork"), state="on-track")

    assert "File saved: plan.pdf." in read_view(receipt.view)


def test_a_file_that_only_the_second_event_has_is_added(club: FileClub) -> None:
    first = club.write_message("Kim", f"update woodwork: {NEWS}", {})
    second = club.write_message("Kim", "", PLAN)
    club.replies(first)

    club.replies(replace(second, origin=first.origin, command="attach-files", args=Args.from_button()))

    assert [file.state for file in club.list_files()] == [FileState.KEPT]
    assert club.do(lambda tx: tx.updates.get(1)).version == 1
