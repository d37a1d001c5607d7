"""Members find their polls on Home, on a group's page, and on the page of all polls."""

import re
from collections.abc import Iterable
from datetime import timedelta

from adapters.web.pages.poll import POLLS_PER_PAGE
from adapters.web.parts.polls import MAX_LINKED_POLLS
from bot.ports import Transaction
from tests.adapters.web.rig import SECRETARY, Page, Website
from tests.adapters.web.story import BY_NAME
from tests.rigs.office import find_group

AUTHOR = "Omar Haddad"
READER = "Ana Reyes"
OUTSIDER = "Mamadou Sarr"
"""He is not in Preparedness, and `READER` is."""


def add_polls(
    site: Website, names: Iterable[object], group: str = "training", *, is_closed: bool = False
) -> list[int]:
    """Adds one poll for each name, such as “Topic 3?”. Without a group, they ask a conversation."""

    def add(tx: Transaction, name: object) -> int:
        conversation = tx.conversations.get(BY_NAME[AUTHOR].session.conversation)
        assert conversation
        poll = tx.quick_polls.add(
            tx.people.find_by_name(AUTHOR)[0].id,
            f"Topic {name}?",
            ("Rice", "Beans"),
            tx.now + timedelta(days=3),
            conversation_id=conversation.id,
            group_id=find_group(tx, group).id if group else None,
        )
        if is_closed:
            tx.quick_polls.close(poll.id)
        return poll.id

    return site.run(lambda tx: [add(tx, name) for name in names])


def list_topics(page: Page) -> list[str]:
    assert page.status == 200
    return re.findall(r"Topic (\w+)\?", page.text)


def test_newer_closed_polls_do_not_push_an_open_one_from_home(site: Website) -> None:
    add_polls(site, ["open"])
    add_polls(site, range(6), is_closed=True)

    page = site.member(READER).get("/chat")

    assert list_topics(page) == ["open", "5", "4", "3", "2"]
    assert 'href="/polls">All polls' in page.html


def test_home_links_to_the_open_polls_that_it_cannot_show_whole(site: Website) -> None:
    oldest, *_ = add_polls(site, range(7))
    add_polls(site, ["closed"], is_closed=True)

    page = site.member(READER).get("/chat")

    assert list_topics(page) == list("6543210")
    assert f'href="/polls/{oldest}">Topic 0?' in page.html


def test_home_shows_only_the_latest_result_of_a_repeated_question(site: Website) -> None:
    add_polls(site, ["other", *["daily"] * 6], is_closed=True)
    add_polls(site, ["daily"])

    assert list_topics(site.member(READER).get("/chat")) == ["daily", "daily", "other"]


def test_a_page_says_so_if_it_leaves_out_open_polls(site: Website) -> None:
    ana = site.member(READER)
    add_polls(site, range(MAX_LINKED_POLLS))
    assert "More open polls" not in ana.get("/groups/training").text

    add_polls(site, range(MAX_LINKED_POLLS, MAX_LINKED_POLLS + 5))
    assert "More open polls" not in ana.get("/chat").text
    assert 'href="/polls?group=training">More open polls' in ana.get("/groups/training").html

    add_polls(site, ["last"])
    assert 'href="/polls">More open polls' in ana.get("/chat").html


def test_a_groups_page_shows_its_open_polls_and_then_the_latest_closed_ones(site: Website) -> None:
    ana = site.member(READER)
    assert "All polls" not in ana.get("/groups/training").text + ana.get("/chat").text
    (number,) = add_polls(site, ["open"])
    add_polls(site, range(4), is_closed=True)
    add_polls(site, ["elsewhere"], "preparedness")

    page = ana.get("/groups/training")

    assert list_topics(page) == ["open", "3", "2"]
    assert f'href="/polls/{number}">Topic open?' in page.html
    assert 'href="/polls?group=training">All polls' in page.html
    assert list_topics(ana.get("/polls?group=training")) == ["open", "3", "2", "1", "0"]


def test_an_old_poll_can_be_reached_from_home_and_from_its_group(site: Website) -> None:
    add_polls(site, ["old"])
    site.clock.advance_to(site.clock.now() + timedelta(days=11))
    ana = site.member(READER)

    home = ana.get("/chat")

    assert not list_topics(home)
    assert 'href="/polls">All polls' in home.html
    assert list_topics(ana.get("/polls")) == list_topics(ana.get("/groups/training")) == ["old"]


def test_the_pages_of_all_polls_lead_through_the_open_and_then_the_closed_ones(site: Website) -> None:
    add_polls(site, ["open"])
    (long_poll,) = add_polls(site, ["long"])
    add_polls(site, range(POLLS_PER_PAGE), is_closed=True)
    add_polls(site, ["elsewhere"], "preparedness", is_closed=True)
    site.clock.advance_to(site.clock.now() + timedelta(hours=1))
    site.run(lambda tx: tx.quick_polls.close(long_poll))
    ana = site.member(READER)

    pages = [ana.get("/polls?group=training")]
    while older := re.search(r'href="([^"]*)">Older polls', pages[-1].html):
        pages.append(ana.get(older[1].replace("&amp;", "&")))

    assert len(pages) == 2
    topics = [topic for page in pages for topic in list_topics(page)]
    assert topics == ["open", "long", *map(str, reversed(range(POLLS_PER_PAGE)))]
    assert "Open polls" in ana.press(pages[0], "Recurring polls").text
    assert ana.get("/polls?group=nothing").status == 404
    for page_number in ("0", "-1", "x", "999999999", "9" * 30):
        assert ana.get(f"/polls?page={page_number}").status == 200


def test_the_lists_have_exactly_the_polls_whose_pages_the_reader_can_open(site: Website) -> None:
    groups = {"all": "global-meeting", "group": "preparedness", "private": "service-provision", "chat": ""}
    numbers = {name: add_polls(site, [name], group)[0] for name, group in groups.items()}
    (deleted,) = add_polls(site, ["deleted"])
    site.run(lambda tx: tx.quick_polls.withdraw(deleted))
    site.run(lambda tx: tx.groups.set_private(find_group(tx, groups["private"]).id, is_private=True))
    expected = {
        AUTHOR: {"all", "group", "private"},  # he is not in Preparedness, but has asked it
        READER: {"all", "group"},
        SECRETARY: {"all", "group"},
        OUTSIDER: {"all"},
    }

    for name, topics in expected.items():
        member = site.member(name)
        readable = {topic for topic, n in numbers.items() if member.get(f"/polls/{n}").status == 200}
        listed = member.get("/polls")
        assert readable == set(list_topics(listed)) == set(list_topics(member.get("/chat"))) == topics
        assert f'/polls/{deleted}"' not in listed.html
        for topic in ("group", "private"):
            for path in (f"/groups/{groups[topic]}", f"/polls?group={groups[topic]}"):
                assert set(list_topics(member.get(path))) == topics & {topic}, (name, path)


def test_an_author_who_has_left_a_private_group_no_longer_finds_their_poll(site: Website) -> None:
    add_polls(site, ["private"])
    site.run(lambda tx: tx.groups.set_private(find_group(tx).id, is_private=True))
    site.run(lambda tx: tx.memberships.leave(find_group(tx).id, tx.people.find_by_name(AUTHOR)[0].id))
    author = site.member(AUTHOR)

    for path in ("/chat", "/polls", "/groups/training"):
        assert not list_topics(author.get(path))
