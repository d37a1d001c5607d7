"""`find` reads replies, the names of files and action items, as they are now."""

import pytest

from bot.domain.meetings.search import parse_terms
from bot.domain.people.retention import ERASURE_DELAY
from tests.crowd.screens import read_view
from tests.rigs.files import FileClub
from tests.rigs.sample_files import make_pdf
from tests.rigs.stored_files import list_links

REPLY = "Fumigation every week is not realistic."
ACTION = "action “Sharpen the chisels” Kim 2026-10-01"


@pytest.fixture(autouse=True)
def update(club: FileClub) -> None:
    club.chats("Jo", "update woodwork: Please comment on the draft.")


def find(club: FileClub, words: str) -> str:
    return read_view(club.chats("Lee", f"find {words}"))


def is_found(club: FileClub, word: str) -> bool:
    return club.chats("Lee", f"find {word}").title != f"No results for “{word}”"


def post_file(club: FileClub, name: str) -> None:
    """Kim posts update 2 with file 1."""
    club.sends("Kim", "update woodwork: As promised.", {name: make_pdf("Forklifts")})


def test_a_reply_is_found_with_its_author_and_leads_to_its_update(club: FileClub) -> None:
    club.chats("Kim", f"reply update 1 “{REPLY}”")

    card = club.chats("Lee", "find fumigation")

    assert REPLY in read_view(card)
    assert "Reply from Kim, Woodwork" in read_view(card)
    assert list_links(card)[0] == "http://x.test/updates/1"


def test_an_edited_reply_is_found_only_by_its_new_words(club: FileClub) -> None:
    club.chats("Kim", f"reply update 1 “{REPLY}”")

    club.does("Kim", "reword 1 Ventilation is enough.")

    assert (is_found(club, "fumigation"), is_found(club, "ventilation")) == (False, True)


@pytest.mark.parametrize(
    ("name", "line"),
    [
        ("Kim", "unsay 1"),
        ("Jo", "hide 1 It is rude."),
        ("Jo", "withdraw 1"),
        ("Sam", "hide update 1 It is secret."),
    ],
)
def test_a_reply_and_its_file_are_not_found_once_it_or_its_update_is_gone(
    club: FileClub, name: str, line: str
) -> None:
    club.sends("Kim", f"reply update 1 “{REPLY}”", {"remarks.pdf": make_pdf()})
    assert (is_found(club, "fumigation"), is_found(club, "remarks")) == (True, True)

    club.confirms(name, line)

    assert (is_found(club, "fumigation"), is_found(club, "remarks")) == (False, False)


def test_a_comment_on_a_vote_is_no_reply(club: FileClub) -> None:
    number = club.open_motion("Jo", "woodwork “Buy a lathe?”")

    club.does("Kim", f"comment {number} {REPLY}")

    assert REPLY in read_view(club.chats("Lee", f"comments {number}"))
    assert not is_found(club, "fumigation")


@pytest.mark.parametrize(
    ("name", "queries"),
    [
        (
            "StorageStandard2027.pdf",
            ("storage", "standard", "2027", "storagestandard", "StorageStandard2027.pdf"),
        ),
        ("pilot_budget-v2.pdf", ("pilot", "budget", "budg", "pilot_budget-v2.pdf", "budget pilot")),
        ("Guía de almacén.pdf", ("guia", "ALMACÉN")),
    ],
)
def test_a_file_is_found_by_each_word_of_its_name(
    club: FileClub, name: str, queries: tuple[str, ...]
) -> None:
    post_file(club, name)

    for query in queries:
        card = club.chats("Lee", f"find {query}")
        assert name in read_view(card), query
        assert "File from Kim, Woodwork" in read_view(card), query
        assert list_links(card)[:2] == ["http://x.test/files/1", "http://x.test/updates/2"], query


def test_the_content_of_a_file_is_not_read(club: FileClub) -> None:
    post_file(club, "checklist.pdf")

    assert (is_found(club, "checklist"), is_found(club, "forklifts")) == (True, False)


@pytest.mark.parametrize(
    ("name", "line"),
    [("Kim", "delete-file 1"), ("Sam", "remove file 1 It is secret."), ("Kim", "withdraw 2")],
)
def test_a_removed_file_is_not_found(club: FileClub, name: str, line: str) -> None:
    post_file(club, "checklist.pdf")

    club.confirms(name, line)

    assert not is_found(club, "checklist")
    assert club.do(lambda tx: tx.archive.list_file_ids(parse_terms("checklist"))) == []


def test_a_file_is_not_found_before_it_is_posted(club: FileClub) -> None:
    preview = club.sends(
        "Lee", "The lathe is repaired and works again.", {"checklist.pdf": make_pdf()}, expires=True
    )
    assert club.count_stored_bytes() > 0
    assert not is_found(club, "checklist")

    club.clicks("Lee", preview.view.buttons[0])

    assert is_found(club, "checklist")


def test_a_shortened_search_does_not_reveal_the_file_of_a_private_draft(club: FileClub) -> None:
    club.chats("Jo", "motion woodwork “Buy a lathe?”")
    club.sends("Jo", "background vote 1", {"secret-offer.pdf": make_pdf()})

    assert "secret-offer.pdf" in read_view(club.chats("Jo", "find secret offer zebra"))
    assert club.chats("Lee", "find secret offer zebra").title == "No results for “secret offer zebra”"


def test_an_action_item_is_found_with_its_state(club: FileClub) -> None:
    club.does("Jo", ACTION)
    for words in ("Sharpen the chisels", "Action item 1", "Assigned to Kim, due"):
        assert words in find(club, "chisels")

    club.does("Kim", "done 1")

    assert "Assigned to Kim, and done." in find(club, "chisels")


def test_an_action_item_is_found_by_its_new_words_until_it_is_withdrawn(club: FileClub) -> None:
    club.does("Sam", ACTION)

    club.does("Sam", "change-action 1 “Oil the planes” Kim 2026-10-01")
    assert (is_found(club, "chisels"), is_found(club, "planes")) == (False, True)
    club.does("Sam", "withdraw-action 1")
    assert not is_found(club, "planes")


def test_an_erased_name_leaves_the_replies_files_and_action_items_of_others(club: FileClub) -> None:
    club.member("Olga Petrova")
    club.chats("Kim", "reply update 1 “Olga Petrova has the fumigation plan.”")
    post_file(club, "Checklist of Olga Petrova.pdf")
    club.does("Sam", "action “Give Olga Petrova the chisels” Kim 2026-10-01")
    assert find(club, "petrova").count("Olga Petrova") == 3

    club.says("Olga Petrova", "forget me yes")
    club.now += ERASURE_DELAY
    club.forget()

    assert not is_found(club, "petrova")
    for word in ("fumigation", "checklist", "chisels"):
        assert is_found(club, word), word
        assert "Olga" not in find(club, word)


def test_a_file_whose_name_has_changed_by_an_erasure_is_still_found_by_its_other_words(
    club: FileClub,
) -> None:
    club.member("Olga Petrova")
    post_file(club, "StorageStandard2027 Olga Petrova.pdf")
    assert is_found(club, "standard")

    club.says("Olga Petrova", "forget me yes")
    club.now += ERASURE_DELAY
    club.forget()

    assert (is_found(club, "petrova"), is_found(club, "standard")) == (False, True)
