"""A published version with its file: in the channel, in lists, and until endorsement is asked for."""

from contextlib import suppress
from dataclasses import replace

import pytest

from bot.args import Args
from bot.domain.files import MAX_FILE_BYTES, StoredFile
from bot.domain.groups.outputs import Output
from bot.facts.endorsements import find_version_file
from bot.requests import Reply
from bot.service.handler.service import NotForUs
from bot.sources import Deleted
from bot.views import Button, Card
from tests.crowd.screens import read_view
from tests.rigs.files import FileClub
from tests.rigs.office import read_untouched
from tests.rigs.sample_files import make_pdf

GUIDE = {"lathe-guide.pdf": make_pdf("First text")}
FINAL = {"final.pdf": make_pdf("Final text")}
PUBLISH = "output woodwork “Lathe guide”"
NEWS = "Woodwork has published “Lathe guide”, version 1"
ADD = "add-file output:1:1"
MEETING = "meeting new Autumn date 2026-10-02 09:00"


def press(club: FileClub, reply: Reply, label: str, name: str = "Jo") -> Reply:
    return club.clicks(name, next(button for button in reply.view.buttons if button.label == label))


def list_labels(reply: Reply | Card) -> list[str]:
    return [button.label for button in (reply.view if isinstance(reply, Reply) else reply).buttons]


def get_output(club: FileClub) -> Output:
    (output,) = club.do(lambda tx: tx.outputs.list_latest())
    return output


def get_file(club: FileClub, version: int = 1) -> StoredFile | None:
    return club.do(lambda tx: find_version_file(tx, 1, version))


def ask_for_endorsement(club: FileClub) -> Reply:
    club.does("Sam", MEETING)
    return club.sends("Jo", "motion plenary “Endorse the guide?” as endorsement on 1", {})


def find_notice(club: FileClub) -> Card:
    club.settle()
    (sent,) = (one for one in club.find_sent(NEWS) if one.user == "C1")
    return club.platform.edited.get(sent.mark, sent).card


def test_a_version_reaches_the_channel_with_its_file(club: FileClub) -> None:
    receipt = club.sends("Jo", PUBLISH, GUIDE)

    assert "File saved: lathe-guide.pdf." in read_view(receipt.view)
    assert "Add a file" not in list_labels(receipt)
    assert club.read_file(get_file(club)) == GUIDE["lathe-guide.pdf"]
    notice = find_notice(club)
    assert notice.title == NEWS
    assert "📎 lathe-guide.pdf · 1 KB" in read_view(notice)
    assert list_labels(notice) == ["Reply"]
    assert "endorsed" not in read_view(notice), "The club has never endorsed anything."
    ask_for_endorsement(club)
    assert "Shared, not endorsed · Jo" in read_view(find_notice(club))


def test_the_name_of_the_file_is_the_title_if_there_is_none(club: FileClub) -> None:
    club.sends("Jo", "output woodwork", {"clip.mp4": b"video", **GUIDE})

    assert get_output(club).title == "lathe-guide"
    assert get_file(club).name == "lathe-guide.pdf"


@pytest.mark.parametrize("sentence", ["publish this as an output", "register this as an output of woodwork"])
def test_a_sentence_publishes_its_file_after_a_question(club: FileClub, sentence: str) -> None:
    club.chats("Jo", "output woodwork “lathe-guide”")
    question = club.sends("Jo", sentence, GUIDE)
    assert question.is_question
    assert club.host.downloaded == []

    club.clicks("Jo", question.view.buttons[0])

    assert get_file(club, version=2).is_kept


def test_a_request_to_publish_can_be_posted_as_an_update_with_its_file_instead(club: FileClub) -> None:
    club.chats("Jo", PUBLISH)

    preview = press(club, club.sends("Jo", "publish our white paper", GUIDE), "Post as update")

    assert "File saved: lathe-guide.pdf." in read_view(press(club, preview, "Post").view)


def test_a_secretary_chooses_the_group_in_a_form(club: FileClub) -> None:
    club.chats("Jo", PUBLISH)
    club.does("Sam", "new group Metalwork")

    form = press(club, club.sends("Sam", "publish this as an output", FINAL), "Publish an output", "Sam").view
    club.fills_in("Sam", form, group="woodwork", title="Saw guide")

    assert [file.name for file in club.list_files("output:2:1") if file.is_kept] == ["final.pdf"]


def test_the_button_that_opens_the_form_does_not_publish(club: FileClub) -> None:
    command, *args = club.sends("Jo", "output", GUIDE).opens

    form = club.clicks("Jo", Button("", command, tuple(args))).view

    assert read_untouched(form)["title"] == "lathe-guide"


def test_a_file_without_words_can_become_a_version(club: FileClub) -> None:
    club.chats("Jo", PUBLISH)
    form = press(club, club.sends("Jo", "", GUIDE), "Publish an output").view
    assert read_untouched(form)["title"] == "lathe-guide"

    question = club.fills_in("Jo", form, group="woodwork", title="Lathe guide")
    press(club, question, "Publish new version")

    assert get_file(club, version=2).is_kept


def test_the_lead_chooses_one_of_several_files_before_anything_is_published(club: FileClub) -> None:
    question = club.sends("Jo", PUBLISH, {**GUIDE, "clip.mp4": b"video", **FINAL})
    assert "A published version can only have one file" in read_view(question.view)
    assert list_labels(question) == ["lathe-guide.pdf", "final.pdf"]
    club.sends("Jo", "yes", {})
    assert club.do(lambda tx: tx.outputs.list_latest()) == []

    receipt = read_view(press(club, question, "final.pdf").view)

    assert "File saved: final.pdf." in receipt
    assert "lathe-guide.pdf was not saved because a version can only have one file." in receipt
    assert "clip.mp4 was not saved because Plenary does not store videos." in receipt
    assert "shared as a link" not in receipt
    assert [file.name for file in club.list_files("output:1:1")] == ["final.pdf"]
    assert club.host.downloaded == ["final.pdf"]
    for label in ("final.pdf", "lathe-guide.pdf"):
        press(club, question, label)
    assert (get_output(club).title, get_output(club).latest.number) == ("Lathe guide", 1)


def test_the_chosen_file_gives_the_title_if_there_is_none(club: FileClub) -> None:
    press(club, club.sends("Jo", "output woodwork", GUIDE | FINAL, expires=True), "final.pdf")

    assert get_output(club).title == "final"
    assert club.count_stored_bytes() == len(FINAL["final.pdf"])


def test_several_files_are_refused_if_no_button_can_carry_the_link(club: FileClub) -> None:
    refusal = club.sends("Jo", f"{PUBLISH} https://example.org/{'a' * 1500}", GUIDE | FINAL)

    assert refusal.view.title == "Each version can have only one file"
    assert club.do(lambda tx: tx.outputs.list_latest()) == []


def test_a_form_with_several_files_also_asks_which_one(club: FileClub) -> None:
    club.chats("Jo", PUBLISH)
    form = press(club, club.sends("Jo", "", GUIDE | FINAL), "Publish an output").view
    question = club.fills_in("Jo", form, group="woodwork", title="Lathe guide")

    press(club, press(club, question, "final.pdf"), "Publish new version")

    assert get_file(club, version=2).name == "final.pdf"


@pytest.mark.parametrize("size", [10, MAX_FILE_BYTES + 1])
def test_the_receipt_offers_to_add_a_file_if_its_own_was_not_kept(club: FileClub, size: int) -> None:
    receipt = club.sends("Jo", PUBLISH, {"lathe-guide.pdf": b"x" * size})

    assert "lathe-guide.pdf was not saved" in read_view(receipt.view)
    assert list_labels(receipt).count("Add a file") == 1


def test_the_preview_of_an_endorsement_names_the_file(club: FileClub) -> None:
    club.sends("Jo", PUBLISH, GUIDE)

    preview = ask_for_endorsement(club)

    assert "📎 lathe-guide.pdf" in read_view(preview.view)
    assert "no file attached" not in read_view(preview.view)


@pytest.mark.parametrize(
    ("link", "files"), [("", {}), ("https://example.org/guide", {}), ("", {"guide.pdf": b"no PDF"})]
)
def test_the_preview_says_that_there_is_no_file_and_offers_to_add_one(
    club: FileClub, link: str, files: dict[str, bytes]
) -> None:
    club.sends("Jo", f"{PUBLISH} {link}", files)

    preview = ask_for_endorsement(club)

    assert "Version 1 has no file attached. You will not be able to add one once" in read_view(preview.view)
    assert "Add a file" in list_labels(preview)
    assert "File saved: final.pdf." in read_view(club.sends("Jo", ADD, FINAL).view)


def test_nothing_is_downloaded_from_somebody_who_may_not_publish(club: FileClub) -> None:
    club.chats("Jo", PUBLISH)

    assert club.sends("Kim", PUBLISH, GUIDE).refused
    assert club.sends("Kim", ADD, GUIDE).refused
    assert club.host.downloaded == []
    assert "Add a file" not in list_labels(club.chats("Kim", "outputs"))


def test_a_file_can_be_added_once(club: FileClub) -> None:
    receipt = club.chats("Jo", PUBLISH)
    assert receipt.buttons[0].page == "files/add/output-1-1"
    assert "Add a file" in list_labels(club.chats("Jo", "outputs"))
    find_notice(club)

    club.sends("Jo", ADD, GUIDE)

    assert "lathe-guide.pdf" in read_view(find_notice(club))
    assert "Add a file" not in list_labels(club.chats("Jo", "outputs"))
    assert "already been added" in club.sends("Jo", ADD, FINAL).view.title
    club.confirms("Sam", "remove file 1 It names a person.")
    assert "already been added" in club.sends("Jo", ADD, FINAL).view.title
    assert club.host.downloaded == ["lathe-guide.pdf"]


def test_another_file_can_be_added_if_the_first_was_not_saved(club: FileClub) -> None:
    receipt = club.sends("Jo", PUBLISH, {"lathe-guide.pdf": b"no PDF"})
    assert "lathe-guide.pdf was not saved" in read_view(receipt.view)
    assert "https://files.example/lathe-guide.pdf" in repr(find_notice(club))

    club.sends("Jo", ADD, FINAL)

    assert get_file(club).name == "final.pdf"
    assert "lathe-guide.pdf" not in repr(find_notice(club))


def test_no_file_can_be_added_once_endorsement_is_asked_for(club: FileClub) -> None:
    club.chats("Jo", PUBLISH)
    press(club, ask_for_endorsement(club), "Add vote to agenda")

    refusal = club.sends("Jo", ADD, GUIDE)

    assert "has been requested" in refusal.view.title
    assert "Add a file" not in list_labels(club.chats("Jo", "outputs"))
    assert "Add a file" not in list_labels(club.chats("Jo", "drafts 1"))
    club.clicks("Jo", press(club, refusal, "Discard draft").view.buttons[0])
    assert not club.sends("Jo", ADD, GUIDE).refused


def test_a_request_on_the_agenda_also_stops_the_secretariat(club: FileClub) -> None:
    club.chats("Jo", PUBLISH)
    press(club, ask_for_endorsement(club), "Add vote to agenda")

    assert "has been requested" in club.sends("Sam", ADD, GUIDE).view.title


@pytest.mark.parametrize("subject", ["output:1", "output:1:2", "output:2:1", "output:1:1:1", "output:x:y"])
def test_a_version_that_does_not_exist_gets_no_file(club: FileClub, subject: str) -> None:
    club.chats("Jo", PUBLISH)

    assert club.sends("Jo", f"add-file {subject}", GUIDE).view.title == "You cannot add a file here"


@pytest.mark.parametrize("line", ["edit 1 Never mind.", "hide update 1 It is wrong.", "add-file update:1"])
def test_a_version_cannot_be_edited_or_hidden_like_an_update(club: FileClub, line: str) -> None:
    club.sends("Jo", PUBLISH, GUIDE)

    refusal = club.chats("Jo", line)

    assert refusal.title == "A published version cannot be edited or hidden"
    assert "Withdraw version 1" in list_labels(refusal)
    for command in ("updates", "read-update 1"):
        assert {"Edit", "Hide"}.isdisjoint(list_labels(club.chats("Jo", command)))


def test_neither_undo_nor_a_deleted_message_takes_a_version_back(club: FileClub) -> None:
    message = club.write_message("Jo", PUBLISH, GUIDE)
    club.replies(message)

    undo = club.sends("Jo", "undo", {})
    with suppress(NotForUs):
        club.replies(replace(message, id="deleted", command="", args=Args(), written=None, source=Deleted()))

    assert all(button.command != "withdraw" or not button.args for button in undo.view.buttons)
    assert "lathe-guide.pdf" in read_view(find_notice(club))
    assert get_file(club).is_kept


def test_a_reply_to_a_version_reaches_its_leads(club: FileClub) -> None:
    club.sends("Sam", PUBLISH, GUIDE)

    club.fills_in("Kim", club.clicks("Kim", find_notice(club).buttons[0]).view, text="Add a photo.")

    assert "1 reply" in read_view(find_notice(club))
    club.jump_to("09-02 10:00")
    assert "About “Lathe guide”, version 1" in read_view(club.chats("Kim", "replies 1"))
    assert any("Kim replied in Woodwork" in read_view(one.card) for one in club.find_sent("Add a photo."))


def test_lists_and_search_show_a_version_once(club: FileClub) -> None:
    club.sends("Jo", PUBLISH, GUIDE)

    for command in ("updates", "updates woodwork", "catch up"):
        shown = club.chats("Kim", command)
        assert read_view(shown).count(NEWS) == 1, command
        assert "http://x.test/files/1" in repr(shown), command
    results = club.chats("Kim", "search lathe guide")
    assert results.title == "2 results for “lathe guide”"
    assert {"Lathe guide", "lathe-guide.pdf"} <= set(read_view(results).splitlines())


def test_a_report_counts_a_version_as_an_output_and_links_to_its_file(club: FileClub) -> None:
    club.does("Sam", MEETING)
    club.sends("Jo", PUBLISH, GUIDE)
    club.does("Jo", "report woodwork on track: All is well.")

    whole = club.chats("Kim", "read-update 2")

    assert read_view(whole).count("Lathe guide") == 1
    assert "Published: Lathe guide" in read_view(whole)
    assert "http://x.test/files/1" in repr(whole)
    assert "1 update" not in read_view(club.chats("Kim", "updates"))


def test_the_digest_has_a_version_once(club: FileClub) -> None:
    club.sends("Jo", PUBLISH, GUIDE)

    for day in range(2, 9):
        club.jump_to(f"09-0{day} 12:00")

    digest = club.find_sent("Woodwork this week")[0].card
    assert read_view(digest).count("Lathe guide") == 1
    assert "http://x.test/files/1" in repr(digest)
