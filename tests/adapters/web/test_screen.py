"""The screen in the room, and a show of hands from its opening to its figures."""

from dataclasses import replace
from datetime import timedelta

import segno

from bot.domain.meetings.agenda import Source, SourceKind
from bot.domain.profiles import Secrecy
from bot.domain.tools.tokens import TokenScope
from bot.domain.votes.votes import VoteState
from bot.ports import Transaction
from tests.adapters.web.rig import NUMBER, PAGE, Page, Website

SCREEN = f"{PAGE}/screen"


def ask_room(
    site: Website, secrecy: Secrecy = Secrecy.OPEN, words: str = "“Meet in Nairobi?” as show-of-hands"
) -> tuple[int, list[str]]:
    """Opens a show of hands; returns its number and who votes in it."""
    chair = site.member("Helena Brandt")
    preview = chair.says(f"motion plenary {words}")
    draft = site.run(lambda tx: tx.votes.of_meeting(NUMBER)[-1])
    site.run(lambda tx: tx.votes.set_rule(draft.id, replace(draft.rule, secrecy=secrecy)))
    chair.press(preview, "Open voting")

    def read(tx: Transaction) -> tuple[int, list[str]]:
        vote = tx.votes.of_meeting(NUMBER)[-1]
        voters = (tx.voters.of_unit(vote, unit.id)[0][0] for unit in tx.rolls.of_vote(vote.id))
        return vote.id, [tx.people.member(voter).name for voter in voters]

    return site.run(read)


def test_a_ballot_is_no_check_in_and_the_chair_closes_once_all_have_voted(hall: Website) -> None:
    chair, (number, (*voters, last)) = hall.member("Helena Brandt"), ask_room(hall)
    for name in voters:
        hall.member(name).says(f"vote {number} yes")

    screen = chair.get(SCREEN)
    assert "The quorum has been reached." in screen.text
    assert "Nobody has checked in yet" in screen.text
    assert "needed" not in screen.text
    code = segno.make_qr(f"http://127.0.0.1/votes/{number}", error="m").svg_inline(omitsize=True, border=3)
    assert code in screen.html
    assert "Votes outstanding: 1." in chair.says(f"close {number} Done.").text

    hall.member(last).says(f"vote {number} no")
    question = chair.press(chair.get(PAGE), "Close voting")
    assert f"Close vote {number} now?" in question.text
    chair.press(question, "Close voting")

    assert hall.run(lambda tx: tx.votes.of_meeting(NUMBER)[-1].state) is not VoteState.OPEN
    assert "Meet in Nairobi? Passed Yes 5 No 1 Abstain 0" in chair.get(SCREEN).text


def test_the_screen_opens_with_a_welcome_until_the_room_is_asked(hall: Website) -> None:
    assert "Welcome, everybody Does the global meeting" in hall.member("Helena Brandt").get(SCREEN).text
    ask_room(hall)
    assert "Welcome" not in hall.member("Helena Brandt").get(SCREEN).text


def test_the_screen_names_the_version_and_says_that_a_newer_one_exists(hall: Website) -> None:
    chair = hall.member("Helena Brandt")
    assert "“The first 72 hours”? (version 1)" in chair.get(SCREEN).text.replace(" ?", "?")

    lead = hall.member("Aïssa Moussa")
    lead.press(lead.says("output training “The first 72 hours”"), "Publier la version")

    assert "This vote is on version 1, but version 2 is now available." in chair.get(SCREEN).text
    assert "une version plus récente existe" in hall.member("Aïssa Moussa").get(PAGE).text


def test_the_screen_shows_the_options_of_a_secret_vote(hall: Website) -> None:
    chair = hall.member("Helena Brandt")
    cities = "Dakar, Lima, Oslo, Quito, Rome, Suva, Tunis"
    ask_room(hall, Secrecy.CONFIDENTIAL, f"Where? {cities}")
    assert f"Where? {cities.replace(',', '')} Secret" in chair.get(SCREEN).text


def test_the_desk_offers_to_close_once_everybody_has_voted(hall: Website) -> None:
    chair = hall.member("Helena Brandt")
    number, voters = ask_room(hall)
    for name in voters[:-1]:
        hall.member(name).says(f"vote {number} yes")
    assert "Close voting" not in chair.get(PAGE).text

    hall.member(voters[-1]).says(f"vote {number} no")
    desk = chair.press(chair.press(chair.get(PAGE), "Close voting"), "Close voting")

    assert "Meet in Nairobi? Passed" in desk.text
    assert chair.get(SCREEN).text.count("Passed") == 1


def test_the_screen_announces_the_last_minute_of_a_show_of_hands(hall: Website) -> None:
    chair = hall.member("Helena Brandt")
    ask_room(hall)
    assert "One minute" not in chair.get(SCREEN).text

    desk = chair.press(chair.press(chair.get(PAGE), "Close in one minute"), "Close in one minute")

    assert "Close in one minute" not in desk.text
    assert "One minute left to vote" in chair.get(SCREEN).text


def test_the_desk_names_those_who_have_come_after_a_vote_has_opened(hall: Website) -> None:
    number, _ = ask_room(hall)
    hall.run(lambda tx: tx.organisations.add("Late Aid", "ngo", votes=True))
    secretary = hall.member("Ingrid Solberg")
    secretary.press(secretary.says(f"attendance {NUMBER} “Late Aid” in"), "Save attendance")

    desk = hall.member("Helena Brandt").get(PAGE)

    assert f"Vote {number} has already opened, so the following cannot take part: Late Aid." in desk.text


def test_a_result_appears_under_the_item_to_which_the_chair_has_gone_on(hall: Website) -> None:
    chair = hall.member("Helena Brandt")
    chair.says("item 1 now")
    number, voters = ask_room(hall)
    for name in voters[:4]:
        hall.member(name).says(f"vote {number} yes")
    hall.clock.advance_to(hall.clock.now() + timedelta(minutes=2))
    chair.says("item 2 now")
    assert "Now: Report of Strategic Advisory Group" in chair.get(SCREEN).text
    assert f"/votes/{number}" in chair.get(SCREEN).text

    hall.clock.advance_to(hall.clock.now() + timedelta(minutes=9))
    hall.wait(hall.jobs.tick())

    screen = chair.get(SCREEN).text
    assert "Report of Strategic Advisory Group" in screen
    assert "Meet in Nairobi? Passed Yes 4 · No 0 · Abstain 0" in screen.replace("\xa0", " ")
    assert "The meeting has ended" not in screen
    assert "Meet in Nairobi? Passed" in chair.get(PAGE).text
    hall.clock.advance_to(hall.clock.now() + timedelta(minutes=5))
    assert "Meet in Nairobi?" not in chair.get(SCREEN).text


def test_the_screen_shows_what_the_item_is_about_and_its_time(hall: Website) -> None:
    secretary = hall.member("Ingrid Solberg")
    for line in ("item 1 lasts 20", "background item 1 “Two seats are vacant.”", "item 1 now"):
        secretary.says(line)

    hall.clock.advance_to(hall.clock.now() + timedelta(minutes=12))
    assert "8 minutes left" in secretary.get(SCREEN).text
    assert "Two seats are vacant." in secretary.get(SCREEN).text
    hall.clock.advance_to(hall.clock.now() + timedelta(minutes=8, seconds=30))
    assert "1 minute over time" in secretary.get(SCREEN).text


def test_the_next_day_opens_with_a_welcome_and_without_the_last_item(hall: Website) -> None:
    for line in ("item 1 lasts 20", "item 1 now"):
        hall.member("Ingrid Solberg").says(line)
    now, day, quarter = hall.clock.now(), timedelta(days=1), timedelta(minutes=15)

    def plan_two_days(tx: Transaction) -> None:
        first, *others = tx.sessions.of_meeting(NUMBER)
        tx.sessions.change(first, replace(first.sitting, ends_at=now + quarter))
        for other in others:
            tx.sessions.cancel(other)
        tx.sessions.add(NUMBER, replace(first.sitting, starts_at=now + day, ends_at=now + day + quarter))

    hall.run(plan_two_days)
    assert "20 minutes left" in hall.member("Ingrid Solberg").get(SCREEN).text
    hall.clock.advance_to(now + day)
    screen = hall.member("Ingrid Solberg").get(SCREEN).text

    assert "Session 2" in screen
    assert "minutes left" not in screen
    assert "minutes over" not in screen
    assert "Welcome, everybody" in screen
    assert "Opening" not in screen
    assert "endorse" not in screen  # yesterday's vote is still open
    assert "Next: Report of Strategic Advisory Group" in screen
    chair = hall.member("Helena Brandt")
    assert "Now:" not in chair.says("agenda").text
    assert "Notes for the minutes" not in chair.get(PAGE).text
    chair.press(chair.get(PAGE), "← Opening and adoption of the agenda")
    assert "20 minutes left" in chair.get(SCREEN).text


def test_a_show_of_hands_comes_before_the_vote_of_the_current_item(hall: Website) -> None:
    secretary = hall.member("Ingrid Solberg")
    (motion,) = hall.run(lambda tx: [vote.id for vote in tx.votes.of_meeting(NUMBER)])
    source = Source(SourceKind.VOTE, motion)
    (item,) = hall.run(lambda tx: [item for item in tx.agenda.of_meeting(NUMBER) if item.source == source])
    secretary.says(f"item {item.id} now")
    assert f"/votes/{motion}" in secretary.get(SCREEN).text

    hands, _ = ask_room(hall)

    assert f"/votes/{hands}" in secretary.get(SCREEN).text


def test_a_secret_vote_with_few_ballots_shows_its_outcome_and_no_figures(hall: Website) -> None:
    chair, (number, voters) = hall.member("Helena Brandt"), ask_room(hall, Secrecy.SEALED)
    for name in voters[:4]:
        hall.member(name).says(f"vote {number} yes")
    assert "By name" not in chair.get(PAGE).text.partition("Who is present")[2].partition("Signed up")[0]

    hall.clock.advance_to(hall.clock.now() + timedelta(minutes=11))
    hall.wait(hall.jobs.tick())

    assert "Meet in Nairobi? Passed Vote and follow the meeting" in chair.get(SCREEN).text


def test_a_visitor_can_check_a_show_of_hands_once_it_has_closed(hall: Website) -> None:
    number, voters = ask_room(hall)
    for name in voters[:4]:
        hall.member(name).says(f"vote {number} yes")
    assert "Nairobi" not in hall.visitor().get(f"/votes/{number}").text

    hall.clock.advance_to(hall.clock.now() + timedelta(minutes=11))
    hall.wait(hall.jobs.tick())

    page = hall.visitor().get(f"/votes/{number}").text
    assert "Meet in Nairobi?" in page
    assert not any(name in page for name in voters)


def test_a_public_token_reads_a_show_of_hands_once_it_has_closed(hall: Website) -> None:
    def add_token(tx: Transaction) -> None:
        (secretary,) = tx.people.find_by_name("Ingrid Solberg")
        tx.tokens.add("Website", TokenScope.PUBLIC, "secret", secretary.id, tx.now + timedelta(days=1))

    def get(path: str) -> Page:
        return hall.visitor().get(f"/api/v1/{path}", accept="*/*", authorization="Bearer secret")

    hall.run(add_token)
    number, voters = ask_room(hall)
    for name in voters[:4]:
        hall.member(name).says(f"vote {number} yes")
    assert get(f"results/{number}").status == 403

    hall.clock.advance_to(hall.clock.now() + timedelta(minutes=11))
    hall.wait(hall.jobs.tick())

    for path in (f"results/{number}", f"decisions/vote-{number}"):
        answer = get(path).html
        assert "Meet in Nairobi?" in answer
        assert not any(name in answer for name in voters)
