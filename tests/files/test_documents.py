"""A group's documents in chat: what is listed for whom, and how files are added and pinned."""

from dataclasses import replace
from datetime import timedelta
from functools import partial

import pytest

from bot.args import Args
from bot.commands.access import MemberActor
from bot.domain.expecting import expect
from bot.home.documents import list_documents
from bot.home.file_rights import may_read_file
from bot.minutes.versions import draft_minutes
from bot.ports import Transaction
from bot.ports.viewed_store import viewed_by
from bot.ports.viewers import MemberViewer
from bot.requests import Reply
from bot.sources import Deleted, Edited
from bot.views import Card, Text, plain
from tests.crowd.screens import read_view
from tests.rigs.files import FileClub
from tests.rigs.office import WORDS, as_form
from tests.rigs.sample_files import make_pdf
from tests.rigs.stored_files import list_links

MEETING = "meeting new Autumn date 2026-10-02 09:00"
EMPTY = "There are no documents yet."


def make_files(*names: str) -> dict[str, bytes]:
    return {name: make_pdf(name) for name in names}


def send(club: FileClub, name: str, line: str, file_name: str) -> Reply:
    """Sends a message with one file, and says yes if Plenary asks first."""
    reply = club.sends(name, line, make_files(file_name))
    reply = club.clicks(name, reply.view.buttons[0]) if reply.is_question else reply
    assert f"File saved: {file_name}." in read_view(reply.view)
    return reply


def post(club: FileClub, author: str, *names: str, group: str = "woodwork") -> None:
    """Posts an update with these files, and lets a day pass."""
    receipt = club.sends(author, f"update {group}: News of {club.now:%d %B}.", make_files(*names))
    assert "saved" in read_view(receipt.view)
    club.now += timedelta(days=1)


def press(club: FileClub, name: str, reply: Reply, label: str) -> Reply:
    return club.clicks(name, next(button for button in reply.view.buttons if button.label == label))


def list_lines(club: FileClub, name: str = "Lee", line: str = "documents woodwork") -> list[str]:
    return [plain(part.spans) for part in club.chats(name, line).body if isinstance(part, Text)]


def list_labels(card: Card) -> list[str]:
    return [button.label for button in card.buttons]


@pytest.mark.parametrize("command", ["documents", "files", "documents woodwork", "files woodwork"])
def test_pinned_files_come_first_then_outputs_then_the_newest_files(club: FileClub, command: str) -> None:
    post(club, "Jo", "terms-of-reference.pdf")
    club.sends("Jo", "output woodwork “Storage standard”", make_files("standard.pdf"))
    send(club, "Jo", "add translation “Storage standard” French", "norme.pdf")
    post(club, "Kim", "pilot-budget.pdf")
    send(club, "Lee", "reply update 1 My comments.", "comments-lee.pdf")
    club.chats("Jo", "pin file terms-of-reference.pdf")

    card = club.chats("Lee", command)

    assert card.title == "Documents of Woodwork"
    assert list_lines(club, line=command) == [
        "📌 terms-of-reference.pdf · 1 Sept",
        "Storage standard: version 1 · French translation",
        "📎 comments-lee.pdf · Lee, 3 Sept",
        "📎 pilot-budget.pdf · Kim, 2 Sept",
    ]
    assert list_links(card) == [f"http://x.test/files/{number}" for number in (1, 2, 3, 5, 4)]
    assert list_labels(card) == ["Add a document"]


def test_an_output_shows_its_current_and_its_endorsed_version(club: FileClub) -> None:
    club.does("Sam", MEETING)
    club.sends("Jo", "output woodwork “Storage standard”", make_files("first.pdf"))
    club.does("Sam", "motion meeting “Endorse the standard?” as endorsement on “Storage standard”")
    club.jump_to("10-02 09:05")
    club.does("Sam", "open 1")
    for name in ("Sam", "Jo", "Kim", "Lee"):
        club.does(name, "vote 1 yes")
    for day in (3, 10, 20):
        club.jump_to(f"10-{day:02} 10:00")
    club.does("Sam", "make final 1")
    assert list_lines(club) == ["Storage standard: version 1, endorsed"]

    preview = club.sends("Jo", "output woodwork “Storage standard”", make_files("second.pdf"))
    press(club, "Jo", preview, "Publish new version")

    assert list_lines(club) == ["Storage standard: version 2, not endorsed · version 1, endorsed"]
    paths = ("files/2", "files/1", "votes/1")
    assert list_links(club.chats("Lee", "documents")) == [f"http://x.test/{path}" for path in paths]


def test_chat_shows_six_lines_and_leads_to_the_page_for_more(club: FileClub) -> None:
    post(club, "Kim", "a.pdf", "b.pdf", "c.pdf")
    post(club, "Kim", "d.pdf", "e.pdf", "f.pdf")
    assert len(list_lines(club)) == 6
    assert list_labels(club.chats("Lee", "documents")) == ["Add a document"]

    post(club, "Kim", "g.pdf")

    card = club.chats("Lee", "documents")
    assert [line.split()[1] for line in list_lines(club)] == [f"{letter}.pdf" for letter in "gfedcb"]
    assert list_labels(card) == ["All 7 documents", "Add a document"]
    assert card.buttons[0].args == ("groups/woodwork/documents",)


def test_a_file_of_an_earlier_year_has_its_year(club: FileClub) -> None:
    post(club, "Kim", "plan.pdf")
    club.now += timedelta(days=200)

    (line,) = list_lines(club)

    assert line.endswith("2026")


def test_a_file_that_was_not_saved_or_was_removed_is_no_document(club: FileClub) -> None:
    club.sends("Kim", "update woodwork: Two files.", {"plan.pdf": make_pdf(), "clip.mp4": b"video"})
    assert list_lines(club) == ["📎 plan.pdf · Kim, 1 Sept"]

    club.confirms("Sam", "remove file 1 It names a person.")

    assert list_lines(club) == [EMPTY]


@pytest.mark.parametrize("name", ["Jo", "Sam"])
def test_a_lead_or_a_secretary_pins_and_unpins_a_file(club: FileClub, name: str) -> None:
    post(club, "Kim", "old.pdf")
    post(club, "Kim", "new.pdf")

    assert club.chats(name, "pin file OLD.pdf").title == "File pinned"
    assert list_lines(club) == ["📌 old.pdf · 1 Sept", "📎 new.pdf · Kim, 2 Sept"]
    assert club.chats(name, "unpin file 1").title == "File unpinned"
    assert list_lines(club) == ["📎 new.pdf · Kim, 2 Sept", "📎 old.pdf · Kim, 1 Sept"]


def test_a_lead_pins_a_file_with_the_button_of_the_list(club: FileClub) -> None:
    post(club, "Kim", "plan.pdf", "list.pdf")

    form = as_form(club.presses("Jo", club.chats("Jo", "documents"), "Pin a file"))
    club.fills_in("Jo", form, file="1")

    assert list_lines(club) == ["📌 plan.pdf · 1 Sept", "📎 list.pdf · Kim, 1 Sept"]


def test_neither_its_author_nor_another_groups_lead_pins_or_unpins_a_file(club: FileClub) -> None:
    club.does("Sam", "new group Textiles with Lee")
    post(club, "Kim", "old.pdf")
    post(club, "Kim", "new.pdf")
    club.chats("Jo", "pin file old.pdf")

    for name in ("Kim", "Lee"):
        assert club.sends(name, "pin file new.pdf", {}).refused
        assert club.sends(name, "unpin file old.pdf", {}).refused
        assert "Pin a file" not in list_labels(club.chats(name, "documents woodwork"))
    assert list_lines(club) == ["📌 old.pdf · 1 Sept", "📎 new.pdf · Kim, 2 Sept"]


def test_the_lead_chooses_between_two_files_of_the_same_name(club: FileClub) -> None:
    post(club, "Kim", "plan.pdf")
    post(club, "Lee", "plan.pdf")

    refusal = club.sends("Jo", "pin file plan.pdf", {})
    press(club, "Jo", refusal, "1 · Kim · plan.pdf")

    assert refusal.view.title == "Several files match “plan.pdf”"
    assert list_lines(club) == ["📌 plan.pdf · 1 Sept", "📎 plan.pdf · Lee, 2 Sept"]


def test_a_pinned_file_goes_with_its_update(club: FileClub) -> None:
    post(club, "Kim", "plan.pdf")
    club.chats("Jo", "pin file plan.pdf")

    club.confirms("Kim", "withdraw 1")

    assert list_lines(club) == [EMPTY]


def test_adding_a_document_posts_an_update_with_it(club: FileClub) -> None:
    receipt = club.sends("Kim", "add document woodwork", make_files("terms.pdf"))
    club.settle()

    assert receipt.view.title == "Posted to Woodwork"
    assert "File saved: terms.pdf." in read_view(receipt.view)
    assert [file.name for file in club.list_files()] == ["terms.pdf"]
    assert [one.user for one in club.find_sent("New document")] == ["C1"]
    assert list_lines(club) == ["📎 terms.pdf · Kim, 1 Sept"]


def test_without_a_usable_file_no_update_is_posted(club: FileClub) -> None:
    without_file = club.sends("Kim", "add document woodwork", {})
    with_video = club.sends("Kim", "add document woodwork", {"clip.mp4": b"video"})

    assert without_file.view.title == "Now upload your file"
    assert with_video.refused
    assert "clip.mp4 was not saved because Plenary does not store videos." in read_view(with_video.view)
    assert "shared as a link" not in read_view(with_video.view)
    assert club.do(lambda tx: tx.updates.get(1)) is None


def test_a_document_of_the_community_notifies_nobody(club: FileClub) -> None:
    club.chats("Sam", "follow meeting", channel="C2")
    club.settle()
    sent_before = len(club.platform.sent)

    question = club.sends("Sam", "add document everybody Our bylaws", make_files("bylaws.pdf"))
    receipt = press(club, "Sam", question, "Add without notifying")
    club.jump_to("09-01 12:00")

    assert receipt.view.title == "Posted for all members, without a notification"
    assert expect(club.do(lambda tx: tx.updates.get(1))).is_announcement
    assert [one.text for one in club.platform.sent[sent_before:]] == []
    assert club.chats("Lee", "documents everybody").title == "Documents of Riverside Makers"
    assert list_lines(club, line="documents everybody") == ["📎 bylaws.pdf · Sam, 1 Sept"]
    assert list_lines(club) == [EMPTY]


def test_the_secretary_can_notify_all_members_after_a_preview(club: FileClub) -> None:
    preview = club.sends("Sam", "add document everybody “Our bylaws” notify", make_files("bylaws.pdf"))
    club.settle()
    assert preview.is_question
    assert club.find_sent("Our bylaws") == []

    press(club, "Sam", preview, "Send")
    club.jump_to("09-01 12:00")

    assert {"Jo", "Kim", "Lee"} <= {one.user for one in club.find_sent("Our bylaws")}
    assert "bylaws.pdf" in club.read_all()
    assert list_lines(club, line="documents everybody") == ["📎 bylaws.pdf · Sam, 1 Sept"]


def test_the_secretary_is_asked_whether_to_notify_all_members(club: FileClub) -> None:
    question = club.sends("Sam", "add document everybody Our bylaws", make_files("bylaws.pdf"))

    preview = press(club, "Sam", question, "Notify all members")
    assert club.do(lambda tx: tx.updates.get(1)) is None
    press(club, "Sam", preview, "Send")
    club.jump_to("09-01 12:00")

    assert {"Jo", "Kim", "Lee"} <= {one.user for one in club.find_sent("bylaws.pdf")}


def test_only_a_secretary_adds_and_pins_the_communitys_documents(club: FileClub) -> None:
    refusal = club.sends("Jo", "add document everybody", make_files("mine.pdf"))
    send(club, "Sam", "add document everybody", "bylaws.pdf")

    assert refusal.view.title == "Only the secretariat can add to the community’s documents"
    assert club.host.downloaded == ["bylaws.pdf"]
    assert list_labels(club.chats("Jo", "documents everybody")) == []
    assert club.sends("Jo", "pin file bylaws.pdf", {}).refused
    club.chats("Sam", "pin file bylaws.pdf")
    assert list_lines(club, line="documents everybody") == ["📌 bylaws.pdf · 1 Sept"]


def test_the_communitys_list_has_papers_and_published_minutes(club: FileClub) -> None:
    club.does("Sam", MEETING)
    club.sends("Kim", "paper “Budget”", make_files("budget.pdf"))
    club.jump_to("10-04 10:00")
    club.do(lambda tx: draft_minutes(tx, expect(tx.meetings.get(1)), WORDS, None))
    assert list_lines(club, line="documents everybody") == ["📎 budget.pdf · Kim, 1 Sept"]

    club.do(lambda tx: tx.minutes.publish(1, tx.now.year))

    assert list_lines(club, line="documents everybody") == [
        "📄 Minutes: Autumn · 4 Oct",
        "📎 budget.pdf · Kim, 1 Sept",
    ]
    assert list_links(club.chats("Lee", "documents everybody"))[0] == "http://x.test/notes/1"
    assert list_lines(club) == [EMPTY]


def test_the_papers_of_a_private_draft_are_listed_only_for_its_mover(club: FileClub) -> None:
    club.chats("Jo", "motion woodwork “Buy a lathe?”")
    club.sends("Jo", "background vote 1", make_files("offer.pdf"))

    assert list_lines(club, "Jo") == ["📎 offer.pdf · Jo, 1 Sept"]
    assert list_lines(club, "Lee") == list_lines(club, "Sam") == [EMPTY]
    assert club.chats("Sam", "pin file 1").title == "File 1 was not found"
    club.does("Jo", "open 1")
    assert list_lines(club, "Lee") == ["📎 offer.pdf · Jo, 1 Sept"]


def test_an_outsider_sees_only_the_outputs_of_a_private_group(club: FileClub) -> None:
    club.does("Sam", MEETING)
    club.member("Max")
    club.confirms("Jo", "make private woodwork")
    post(club, "Kim", "arrears.pdf")
    club.chats("Jo", "pin file arrears.pdf")
    send(club, "Jo", "output woodwork “Guide”", "guide.pdf")

    for name in ("Max", "Sam"):
        shown = read_view(club.chats(name, "documents woodwork"))
        assert "Guide: version 1" in shown
        assert "arrears" not in shown
        assert "Add a document" not in shown
    assert club.sends("Sam", "unpin file 1", {}).refused
    assert "📌 arrears.pdf · 1 Sept" in list_lines(club, "Lee")


def post_files_everywhere(club: FileClub) -> None:
    """Kim and Lee are in Woodwork, and only Kim and Max are in Textiles, which is private."""
    club.member("Max")
    club.does("Sam", MEETING)
    club.does("Sam", "new group Textiles with Max")
    club.chats("Kim", "join textiles")
    club.confirms("Max", "make private textiles")
    send(club, "Kim", "update woodwork: The lathe works.", "update.pdf")
    send(club, "Lee", "reply update 1 Good.", "reply.pdf")
    send(club, "Kim", "update textiles: The loom is broken.", "private-update.pdf")
    send(club, "Max", "reply update 2 Bad.", "private-reply.pdf")
    send(club, "Max", "report textiles on track: All is well.", "report.pdf")
    send(club, "Kim", "reply update 3 Not quite.", "private-reply-to-report.pdf")
    send(club, "Max", "output textiles “Loom guide”", "output.pdf")
    send(club, "Max", "add translation “Loom guide” French", "translation.pdf")
    send(club, "Sam", "add document everybody", "bylaws.pdf")
    send(club, "Lee", "paper “Budget”", "paper.pdf")
    for number, (name, group) in enumerate((("Jo", "woodwork"), ("Max", "textiles")) * 2, 1):
        club.chats(name, f"motion {group} “Buy machine {number}?”")
        send(club, name, f"background vote {number}", f"{group}-{'draft' if number < 3 else 'vote'}.pdf")
        if number >= 3:
            club.does(name, f"open {number}")
    club.chats("Jo", "motion meeting “Sell the shed?”")
    send(club, "Jo", "background vote 5", "handed-in.pdf")
    club.does("Jo", "hand in 5")
    club.chats("Jo", "motion meeting “Sell the hall?”")
    send(club, "Jo", "background vote 6", "discarded.pdf")
    club.does("Jo", "discard 6")
    message = club.write_message("Lee", "update woodwork: By mistake.", make_files("deleted.pdf"))
    club.replies(message)
    club.replies(replace(message, id="deleted", command="", args=Args(), written=None, source=Deleted()))


COMMON = {
    "update",
    "reply",
    "report",
    "output",
    "translation",
    "bylaws",
    "paper",
    "woodwork-vote",
    "handed-in",
}
PRIVATE = {"private-update", "private-reply", "private-reply-to-report", "textiles-vote"}


def test_the_lists_have_exactly_the_files_that_the_reader_may_download(club: FileClub) -> None:
    post_files_everywhere(club)

    def compare(name: str, tx: Transaction) -> set[str]:
        reader = MemberActor(tx, *tx.people.find_by_name(name), admitted=True)
        files = filter(None, map(tx.files.get, range(1, 30)))
        readable = {file.name for file in files if file.is_kept and may_read_file(tx, reader, file)}
        listed = {one.file.name for group in tx.groups.all() for one in list_documents(tx, reader, group.id)}
        assert listed == {one.file.name for one in list_documents(tx, reader)} == readable, name
        return {file_name.removesuffix(".pdf") for file_name in listed}

    def list_names(name: str) -> set[str]:
        (member,) = club.do(lambda tx: tx.people.find_by_name(name))
        return club.run(club.store.read(viewed_by(MemberViewer(member.id), partial(compare, name))))

    assert list_names("Lee") == list_names("Sam") == COMMON
    assert list_names("Jo") == COMMON | {"woodwork-draft"}
    assert list_names("Kim") == COMMON | PRIVATE
    assert list_names("Max") == COMMON | PRIVATE | {"textiles-draft"}


def test_the_files_of_an_earlier_version_say_what_they_are(club: FileClub) -> None:
    club.sends("Jo", "output woodwork “Lathe guide”", make_files("guide.pdf"))
    send(club, "Jo", "add translation “Lathe guide” French", "guide-fr.pdf")
    send(club, "Jo", "output woodwork “Lathe guide”", "final.pdf")

    assert list_lines(club) == [
        "Lathe guide: version 2",
        "📎 guide-fr.pdf · Lathe guide, version 1 (French translation) · Jo, 1 Sept",
        "📎 guide.pdf · Lathe guide, version 1 · Jo, 1 Sept",
    ]


@pytest.mark.parametrize("line", ["reply 1", "reply 1 My tracked changes"])
def test_a_file_with_the_number_of_an_update_is_proposed_as_a_reply(club: FileClub, line: str) -> None:
    post(club, "Jo", "draft.pdf")

    question = club.sends("Kim", line, make_files("comments.pdf"))
    press(club, "Kim", question, "Post reply")

    assert [file.name for file in club.list_files("remark:1")] == ["comments.pdf"]


def test_a_file_without_words_can_become_a_document(club: FileClub) -> None:
    question = club.sends("Kim", "", make_files("rota.pdf"))

    form = as_form(press(club, "Kim", question, "Add a document").view)
    club.fills_in("Kim", form, group="woodwork")

    assert list_lines(club) == ["📎 rota.pdf · Kim, 1 Sept"]


def test_editing_its_message_does_not_put_the_command_into_a_documents_text(club: FileClub) -> None:
    message = club.write_message("Kim", "add document woodwork “Rota”", make_files("rota.pdf"))
    club.replies(message)
    before = club.do(lambda tx: expect(tx.updates.get(1)).text)
    edit = club.write_message("Kim", "add document woodwork “New rota”", make_files("rota.pdf"))

    answer = club.replies(replace(edit, origin=message.origin, source=Edited()))

    assert club.do(lambda tx: expect(tx.updates.get(1)).text) == before
    assert answer.view.title == "Editing your message had no effect"
