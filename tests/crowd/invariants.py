"""What must always hold. A check names no command, and yields the name and the evidence of each breach.

`ON_ACT` are checked after everything that somebody does, `ON_MESSAGE` for each message that Plenary sends,
`ON_ROUND` after each round of its scheduled jobs, `ON_MOVE` after each sitting or event, `AT_PAUSE` after
each burst of moves, and `AT_REST` when Plenary has had time to send everything.
"""

import difflib
import logging
import re
import traceback
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import replace
from datetime import timedelta
from functools import partial
from itertools import combinations, product
from typing import TYPE_CHECKING

from adapters.web.render import FORM_WITH_FILES_PATH
from bot.domain.profiles import Secrecy
from bot.domain.prompts.daytime import find_next_within_hours
from bot.domain.votes.stamps import parse_vote_number
from bot.facts.votes import list_units_without_ballot, read_vote
from bot.home.grammar import NOUNS, Verb
from bot.notifications.options import Timing
from bot.prompts.kinds import ASKING_REMINDERS, KINDS_BY_NAME, load_notification
from bot.service.diagnosis.problems import find_problems
from bot.service.handler.error_replies import build_refusal_reply
from bot.service.handler.outdated import build_outdated_refusal
from bot.views import Card, Style, Text
from tests.crowd import auditor, places, publishing, refused_forms, witnesses
from tests.crowd.crowd import Act, list_facts
from tests.crowd.dice import blur
from tests.crowd.screens import read_view
from tests.crowd.tap import Message
from tests.crowd.truth import Excuse
from tests.crowd.writing import PRICES, find_places
from tests.rigs.office import REGISTRY, WORDS

if TYPE_CHECKING:
    from tests.crowd.judge import Judge

Found = Iterator[tuple[str, str]]
ON_ACT: dict[Callable[[Judge, Act], Found], int] = {}
ON_MESSAGE: dict[Callable[[Judge, Message], Found], int] = {}
ON_ROUND: dict[Callable[[Judge], Found], int] = {}
ON_MOVE: dict[Callable[[Judge], Found], int] = {}
AT_PAUSE: dict[Callable[[Judge], Found], int] = {}
AT_REST: dict[Callable[[Judge], Found], int] = {}


def invariant(number: int, when: dict) -> Callable:
    def register(check: Callable[..., Found]) -> Callable[..., Found]:
        when[check] = number
        return check

    return register


def _compare(old: str, new: str) -> str:
    return "\n".join(line for line in difflib.ndiff(old.splitlines(), new.splitlines()) if line[0] in "+-")


def _name_tables(act: Act) -> str:
    return f"It has changed: {', '.join(sorted({change.table for change in act.facts}))}."


@invariant(1, ON_MOVE)
def nothing_logs_an_error(judge: Judge) -> Found:
    while judge.world.errors.records:
        record = judge.world.errors.records.pop()
        cause = repr(record.exc_info[1])[:60] if record.exc_info else getattr(record, "error", "")
        yield blur(f"{record.getMessage()}: {cause}"), logging.Formatter().format(record)
    for complaint in judge.crowd.chat.take_complaints():
        yield blur(f"the platform complains: {complaint[:60]}"), complaint


@invariant(1, AT_PAUSE)
def no_timer_is_refused(judge: Judge) -> Found:
    for (reason,) in judge.world.query("SELECT payload FROM events WHERE kind = 'timer-refused'"):
        yield f"a timer is refused: {reason}", reason


@invariant(1, ON_ACT)
def a_refusal_changes_nothing(_: Judge, act: Act) -> Found:
    if act.screen.status >= 500:
        yield f"status {act.screen.status}: {act.command}", act.screen.text
    if any(one.reply.refused and list_facts(one.changes) for one in act.exchanges):
        yield f"refused with a change: {act.command}", _name_tables(act)


@invariant(2, AT_REST)
def a_sent_message_shows_what_plenary_would_draw_now(judge: Judge) -> Found:
    for message in judge.sample(judge.list_editable()):
        card = witnesses.is_recent(judge.world, message) and witnesses.draw_again(judge.world, message)
        kind = witnesses.name_kind(judge.world, message)
        if card and (shown := _read_current_part(message.card, kind)) != _read_current_part(card, kind):
            person, _ = judge.find_reader(message)
            sent = f"sent to {person.name if person else 'a channel'} on {message.at:%a %d %b %H:%M}"
            legend = f"“{message.card.title}”, {sent}, shows (-) and would show now (+):"
            yield f"outdated: {kind}", f"{legend}\n{_compare(shown, _read_current_part(card, kind))}"


def _read_current_part(card: Card, kind: str) -> str:
    """The text that must follow the facts. A private announcement's byline keeps the names of its day."""
    if kind not in ("announced", "announcement-corrected"):
        return read_view(card)
    body = tuple(part for part in card.body if not (isinstance(part, Text) and part.style is Style.MUTED))
    return read_view(replace(card, body=body))


@invariant(2, AT_REST)
def an_idle_plenary_leaves_its_messages_alone(judge: Judge) -> Found:
    """On one day, the clock may change a card when its event comes near, begins and ends.

    In a message that bundles several cards, the limit holds for each.
    """
    for message in judge.list_editable():
        edits = Counter((edit.at.date(), edit.causes, part) for edit in message.edits for part in edit.parts)
        if max(edits.values(), default=0) > 4:
            yield f"edited again and again: {witnesses.name_kind(judge.world, message)}", message.card.title


@invariant(2, AT_REST)
def the_store_knows_when_the_clock_changes_a_card(judge: Judge) -> Found:
    """Otherwise the card is outdated for up to a day, which the check above meets only by luck."""
    while judge.world.unknown_uses:
        frames = [frame for frame in judge.world.unknown_uses.pop() if "/bot/" in frame.filename]
        yield f"unknown use of the time: {frames[-1].name}", "".join(traceback.format_list(frames[-3:]))


@invariant(3, ON_ACT)
def what_is_offered_to_one_reader_works(judge: Judge, act: Act) -> Found:
    """An answer that asks which of several is meant, such as two sessions at one hour, leads on."""
    leads_on = any(one.reply.offers_choices(act.command) for one in act.exchanges)
    if not (act.is_fresh and act.is_refused) or act.offer.boxes or leads_on:
        return
    if witnesses.waits_for_correction(judge.world, act):
        return
    message = judge.world.messages.get(act.source.reference)
    if message and witnesses.draw_again(judge.world, message) == message.card:
        source = f"message {witnesses.name_kind(judge.world, message)}"
    elif not act.source.is_shared:
        source = witnesses.name_source(act)
    else:
        return
    if witnesses.lacks_key(judge.world, act):
        source = "a vote that lacks its key"
    yield f"offered by {source}, then refused: {act.command}", act.screen.text[:300]


@invariant(3, ON_ACT)
def no_button_of_this_version_is_out_of_date(_: Judge, act: Act) -> Found:
    """Also covers channels and emails, where a button may be refused for other reasons."""
    for view in (one.reply.view for one in act.exchanges if one.reply.refused):
        if view.title == build_refusal_reply(build_outdated_refusal(), WORDS(view.language)).view.title:
            yield f"out of date: {act.command}", f"It sends {act.offer and act.offer.args}."


@invariant(3, ON_ACT)
def a_form_is_not_refused_for_a_right_or_a_state(_: Judge, act: Act) -> Found:
    """Plenary knew both when it showed the form, a second ago."""
    if not (act.is_fresh and act.is_refused and act.offer.boxes) or act.source.is_shared:
        return
    if cause := refused_forms.name_cause(act):
        yield f"form refused for {cause}: {act.command}", act.screen.text[:300]


@invariant(3, ON_ACT)
def an_old_button_does_what_it_says_or_nothing(_: Judge, act: Act) -> Found:
    """If its card now has the same label for something else, the old button no longer does what it says.

    A page may show a button's form in its place, and that has no values to compare.
    """
    now = act.source_now
    if not (act.facts and isinstance(now, Card)) or (act.offer.boxes and not act.offer.args):
        return
    if now.title == act.cause.exchanges[-1].reply.view.title:
        alike = [button for button in now.buttons if button.label == act.offer.label]
        if len(alike) == 1 and witnesses.drop_once(alike[0].args) != witnesses.drop_once(act.offer.args):
            yield f"old button of {act.cause.place}: {act.command}", f"It sends {act.offer.args}: {alike[0]}"


@invariant(4, ON_ACT)
def every_word_is_stored_or_shown_back(judge: Judge, act: Act) -> Found:
    """An old button may repeat words that somebody has taken back since, or has edited and sent."""
    if not (act.touched or act.facts) and witnesses.repeats_answer(judge.crowd, act):
        return
    # A page may leave out parts of a reply, so only the page itself counts.
    views = [] if act.screen.path else [one.reply.view for one in act.exchanges]
    kept = find_places(
        *(one.new for one in act.changes if one.table not in ("requests", "questions", "codes")),
        act.screen.text,
        act.screen.offers,
        *views,
    )
    if act.offer and not act.touched:
        kept |= judge.ledger.list_taken_back()
    if act.exchanges and (lost := act.places - kept):
        how = "refused" if act.is_refused else "cut" if lost < act.places else "lost"
        yield (
            f"{'form' if act.offer else 'line'} {how}: {act.command}",
            f"Lost: {sorted(lost)}\n{act.screen.text[:300]}",
        )


@invariant(4, ON_ACT)
def a_text_from_an_ended_session_can_still_be_sent(_judge: Judge, act: Act) -> Found:
    is_returned = (
        act.screen.path in ("/chat", FORM_WITH_FILES_PATH) and act.screen.status == 403 and act.touched
    )
    if is_returned and (lost := act.places - find_places(act.screen.offers)):
        yield f"cannot be sent again: {act.offer.command}", f"Only shown: {sorted(lost)}"


@invariant(4, ON_ACT)
def a_refusal_passes_on_a_text_with_its_date(_judge: Judge, act: Act) -> Found:
    """A button for the same command may have corrected the date."""
    for one in act.exchanges:
        dates = re.findall(r"\bin \d+d\b|\d{4}-\d\d-\d\d", one.request.args.line)
        for button in one.reply.view.buttons if one.reply.refused and one.command else ():
            carried = " ".join(button.args)
            has_text = button.command != one.command and act.places & find_places(carried)
            if has_text and (lost := [date for date in dates if date not in carried]):
                yield f"date lost: from {one.command} to {button.command}", f"Lost: {lost}"


@invariant(4, ON_ACT)
def a_poll_keeps_its_prices(_judge: Judge, act: Act) -> Found:
    polls = [str(one.new["options"]) for one in act.facts if one.table == "quick_polls" and not one.old]
    sent = " ".join(f"{one.request.args.line} {one.request.args.by_name}" for one in act.exchanges)
    if polls and (lost := [price for price in PRICES if price in sent and price not in polls[0]]):
        yield f"option changed: {act.command}", f"Lost: {lost}\n{polls[0]}"


@invariant(5, ON_ACT)
def an_edit_changes_only_what_was_edited(judge: Judge, act: Act) -> Found:
    """A form that does not show the new word afterwards has made a new thing, and was no edit."""
    if act.edit is None or not act.edit.places <= find_places(act.screen.text, act.screen.offers):
        return
    before, after = act.edit.source, act.screen
    shown = find_places(before.text if before.path else "", act.edit.offer.boxes)
    # A translation in the minutes gives way to an original that has changed.
    gone = act.edit.struck | find_places(
        judge.world.query("SELECT text FROM minute_texts WHERE source != ''")
    )
    given_back = witnesses.list_given_back(act.edit.cause)
    gone |= given_back - find_places(act.edit.offer.boxes)
    if lost := shown - gone - find_places(after.text, after.offers):
        yield f"words lost: {act.edit.command}", f"Lost: {sorted(lost)}"
    elif plain := find_places(before.bold) - gone - given_back - find_places(after.bold):
        yield f"shape lost: {act.edit.command}", f"No longer bold: {sorted(plain)}"
    untouched = [box for box in act.edit.offer.boxes if box.name not in act.edit.touched and box.value]
    again = [offer for offer in after.offers if offer.boxes and offer.label == act.edit.offer.label]
    now = {box.name: box.value for box in again[0].boxes} if len(again) == 1 else {}
    if changed := [(box, now[box.name]) for box in untouched if now.get(box.name, box.value) != box.value]:
        yield f"another input changed: {act.edit.command}", str(changed)


@invariant(6, ON_ACT)
def looking_changes_nothing_and_neither_does_a_question(judge: Judge, act: Act) -> Found:
    if not act.facts:
        return
    if act.verb in ("opens", "follows", "reads"):
        yield f"a link acts: {act.command}", _name_tables(act)
    elif act.is_question:
        yield f"acts while it asks: {act.command}", _name_tables(act)
    elif act.verb == "writes" and act.what.endswith("?") and not any(mark in act.what for mark in ":“"):
        yield f"a question acts: {act.command}", _name_tables(act)
    elif act.verb.startswith("types") and tuple(act.what.split()) in product(NOUNS, Verb):
        yield f"a noun and a verb act: {act.command}", _name_tables(act)
    elif act.offer and not act.touched and witnesses.is_title(judge.world, act.offer.label):
        yield f"a title acts: {act.command}", _name_tables(act)


@invariant(7, ON_ACT)
def nobody_reads_without_the_right(judge: Judge, act: Act) -> Found:
    """Messages have their own checks, because Plenary cannot edit a mail."""
    boxes = (box.value for offer in act.screen.offers for box in offer.boxes)
    text = "" if act.verb == "reads" else "\n".join((act.screen.text, *boxes))
    reader = (judge.crowd.browser if act.screen.path else judge.world).find_member_id(act.person)
    for word, reason in judge.ledger.list_forbidden(text, act.person, reader):
        if word not in f"{act.what} {act.touched} {act.offer}":
            yield f"{reason}: {act.place}", witnesses.quote(text, word)


@invariant(7, ON_MESSAGE)
def no_message_shows_what_its_reader_must_not_read(judge: Judge, message: Message) -> Found:
    for word, reason in judge.ledger.list_forbidden(message.text, *judge.find_reader(message)):
        kind = witnesses.name_kind(judge.world, message)
        yield f"{reason}: message {kind}", witnesses.quote(message.text, word)


@invariant(7, AT_REST)
def what_is_gone_leaves_every_message(judge: Judge) -> Found:
    for message in judge.list_editable():
        for word, reason in judge.ledger.list_gone(message.text, *judge.find_reader(message)):
            kind = witnesses.name_kind(judge.world, message)
            yield f"{reason}: old message {kind}", witnesses.quote(message.text, word)


@invariant(7, ON_ACT)
def only_its_members_read_a_private_group(judge: Judge, act: Act) -> Found:
    boxes = (box.value for offer in act.screen.offers for box in offer.boxes)
    text = "" if act.verb == "reads" else "\n".join((act.screen.text, *boxes))
    reader = (judge.crowd.browser if act.screen.path else judge.world).find_member_id(act.person)
    for word in judge.private_words.list_hidden_from_member(text, reader):
        is_own = judge.ledger.has_written(word, act.person, reader)
        if not is_own and word not in f"{act.what} {act.touched} {act.offer}":
            yield f"a private group: {act.place}", witnesses.quote(text, word)


@invariant(7, ON_MESSAGE)
def no_message_shows_a_private_group_to_outsiders(judge: Judge, message: Message) -> Found:
    person, reader = judge.find_reader(message)
    if message.address.conversation.personal or message.address.person or message.is_mail:
        reader = reader or judge.private_words.find_owner_of_chat(message)
        hidden = judge.private_words.list_hidden_from_member(message.text, reader)
    else:
        hidden = judge.private_words.list_hidden_from_channel(message)
    for word in hidden:
        if not judge.ledger.has_written(word, person, reader):
            kind = witnesses.name_kind(judge.world, message)
            yield f"a private group: message {kind}", witnesses.quote(message.text, word)


@invariant(7, AT_REST)
def a_private_group_leaves_the_old_messages_of_outsiders(judge: Judge) -> Found:
    for message in judge.list_editable():
        for name, evidence in no_message_shows_a_private_group_to_outsiders(judge, message):
            yield name.replace(": message", ": old message"), evidence


@invariant(8, AT_REST)
def a_fact_is_the_same_everywhere(judge: Judge) -> Found:
    for ask in judge.sample(auditor.list_questions(judge.crowd), most=1):
        fact, answers = ask()
        for place, answer in answers.items():
            if answer != answers["the store"]:
                yield f"{blur(fact)} differs: {place}", f"{fact}: {answers}"


@invariant(8, ON_ACT)
def a_decision_without_hands_has_the_outcome_that_somebody_chose(_: Judge, act: Act) -> Found:
    """Discarding corrections sends no text, and brings back an outcome that was chosen earlier."""
    sent = [one.request.args.by_name for one in act.exchanges]
    for change in (one for one in act.facts if one.table == "minutes" and one.new.get("kind") == "decision"):
        old, new = change.old, change.new
        is_edited = any("text" in values for values in sent)
        is_new = not old or (is_edited and (old["hands"] or old["is_rejected"] != new["is_rejected"]))
        outcome = "rejected" if new["is_rejected"] else "agreed"
        if is_new and not new["hands"] and all(values.get("outcome") != outcome for values in sent):
            yield f"outcome not chosen: {act.command}", f"Stored as {outcome}: {new['text']}"


@invariant(8, ON_ACT)
def only_those_who_are_shown_as_voters_vote(judge: Judge, act: Act) -> Found:
    for ballot in (one.new for one in act.facts if one.table == "ballots" and one.new.get("identity_id")):
        roles = witnesses.list_roles(judge.world, ballot["vote_id"], ballot["member_id"])
        if roles & {"observer", "guest"}:
            yield "an observer or guest votes", f"Their roles in the group: {sorted(roles)}"


@invariant(8, ON_MESSAGE)
def a_ballot_on_a_replaced_version_says_so(judge: Judge, message: Message) -> Found:
    ballots = {
        button.args[0] for button in message.card.buttons if button.command == "vote" and button.args[1:]
    }
    for vote_id in map(parse_vote_number, ballots):
        vote = judge.world.read(partial(read_vote, vote_id=vote_id))
        kind, _, rest = vote.rule.subject.partition(":")
        if kind != "output" or vote.rule.withdraws:
            continue
        output_id, version = map(int, rest.split(":"))
        query = f"SELECT max(version) FROM output_versions WHERE output_id = {output_id}"
        ((newest,),) = judge.world.query(query)
        if newest > version and not re.search(rf"versi[oó]n {newest}\b", message.text):
            yield f"silent about a newer version: {witnesses.name_kind(judge.world, message)}", message.text


@invariant(8, ON_MESSAGE)
def a_calendar_gets_the_title_of_its_event(judge: Judge, message: Message) -> Found:
    """Outlook names an appointment after the subject of its mail."""
    invitation = message.address.envelope.invitation
    if invitation and invitation.method == "REQUEST":
        subject = judge.world.post_office.find_mail(message.address.conversation.id, message.reference)[
            "Subject"
        ]
        if subject.split() != invitation.event.title.split():
            yield "subject of an invitation", f"“{subject}” for “{invitation.event.title}”"


@invariant(9, AT_PAUSE)
def nothing_is_late_while_plenary_runs(judge: Judge) -> Found:
    for problem in judge.world.read(lambda tx: find_problems(tx, None)):
        if problem.code == "late":
            yield "the doctor finds something late", str(problem)


@invariant(9, ON_ROUND)
def the_reminders_before_a_meeting_come_in_time(judge: Judge) -> Found:
    yield from judge.reminders.check_hourly()


@invariant(9, ON_ACT)
def the_reminders_before_a_meeting_follow_each_change(judge: Judge, act: Act) -> Found:
    if act.facts:
        yield from judge.reminders.check(cause=act.command)


@invariant(9, ON_ROUND)
@invariant(9, AT_REST)
def the_people_whom_a_preview_counts_get_the_message(judge: Judge) -> Found:
    if not judge.world.has_work():
        yield from judge.promises.check()


@invariant(9, AT_REST)
def whoever_must_vote_is_asked(judge: Judge) -> Found:
    for vote, people in judge.sample(witnesses.list_unasked(judge.crowd)):
        ways = sorted(
            {f"{one.platform}{', only in a channel' if one.only_channel else ''}" for one in people}
        )
        yield f"voter not asked: {'; '.join(ways)}", f"Vote {vote}: {[one.name for one in people]}"


@invariant(9, AT_PAUSE)
def an_outage_decides_no_vote(judge: Judge) -> Found:
    """A vote that is counted late must belong to a meeting, be a straw poll, or have had its extension."""
    late = """SELECT id FROM votes WHERE meeting_id IS NULL AND closed_at > closes_at AND NOT EXISTS
        (SELECT 1 FROM steps WHERE vote_id = votes.id AND kind = 'extended' AND member_id IS NULL)"""
    for (vote_id,) in judge.world.query(late):
        vote = judge.world.read(partial(read_vote, vote_id=vote_id))
        missing = judge.world.read(partial(list_units_without_ballot, vote=vote))
        if vote.was_counted_late and missing and not vote.rule.straw:
            yield "closed in an outage", f"Vote {vote_id} lacks {[unit.name for unit in missing]}"


@invariant(9, ON_ACT)
def a_secretary_who_empties_a_seat_learns_how_to_fill_it(judge: Judge, act: Act) -> Found:
    """Leaving empties a seat in passing, so the answer says nothing about a successor."""
    member_id = witnesses.find_removing_secretary(judge.world, act)
    seats = (one for one in act.facts if one.table == "seats" and member_id)
    if any(one.old["holder_id"] and not one.new["holder_id"] for one in seats):
        planned = (one.new for one in act.changes if one.table == "deliveries" and not one.old)
        if not any((row["kind"], row["member_id"]) == ("seat-vacant", member_id) for row in planned):
            yield f"vacancy not told: {act.command}", act.screen.text[:300]


@invariant(9, ON_MESSAGE)
def nobody_gets_what_they_have_switched_off(judge: Judge, message: Message) -> Found:
    member = witnesses.find_recipient(judge.world, message)
    for kind in (KINDS_BY_NAME[prompt.kind] for prompt in witnesses.list_prompts(judge.world, message)):
        if member.wants_fewer and (kind.audience.is_optional or getattr(kind, "asks_nothing", False)):
            yield f"despite “fewer”: {kind.name}", message.text
        if member.has_stopped_mail and message.is_mail and kind.timing is not Timing.URGENT:
            yield f"despite “Stop all emails”: {kind.name}", message.text


@invariant(9, ON_MESSAGE)
def a_reminder_that_can_wait_comes_in_its_readers_hours(judge: Judge, message: Message) -> Found:
    member = witnesses.find_recipient(judge.world, message)
    for prompt in witnesses.list_prompts(judge.world, message):
        ignores_hours = KINDS_BY_NAME[prompt.kind].overrides("list_awake")
        is_urgent = ignores_hours or prompt.deadline < message.at + timedelta(days=4)
        decent = find_next_within_hours(message.at - timedelta(minutes=5), member.zone, member.hours)
        if prompt.kind in ASKING_REMINDERS and not is_urgent and decent > message.at:
            yield f"outside the reader's hours: {prompt.kind}", f"{message.at}, {member.zone}, {member.hours}"


@invariant(9, ON_MESSAGE)
def nothing_comes_more_often_than_the_docs_promise(judge: Judge, message: Message) -> Found:
    rules = judge.world.read(lambda tx: tx.community.prompts)
    for prompt in witnesses.list_prompts(judge.world, message):
        times = witnesses.list_due_times(judge.world, prompt)
        if len(times) > len({*times}):
            yield f"twice at once: {prompt.kind}", message.text
        most = sum(len(rule.at) + len(rule.before) for rule in rules if rule.about == prompt.kind)
        if (
            prompt.kind in ASKING_REMINDERS
            and not load_notification(prompt).asks_reader
            and 0 < most < len(times)
        ):
            yield f"more reminders than the file has: {prompt.kind}", f"{message.text}\n{times}"


@invariant(9, ON_MESSAGE)
def only_what_is_still_open_is_posted_again(judge: Judge, message: Message) -> Found:
    copies = sum(one.mark == message.mark for one in judge.world.messages.values())
    if copies > 2 or (copies == 2 and not witnesses.is_still_open(judge.world, message)):
        yield f"posted again: {witnesses.name_kind(judge.world, message)}", message.text


@invariant(9, AT_PAUSE)
def nobody_with_a_working_account_counts_as_unreachable(judge: Judge) -> Found:
    refused = judge.world.query("SELECT external FROM identities WHERE unreachable = 'refused'")
    for person in judge.crowd.people:
        if (person.user,) in refused and not (person.is_gone or person.only_channel):
            yield f"counts as unreachable: {person.platform}", person.name


@invariant(10, ON_MOVE)
def an_edited_file_gives_the_same_future_as_a_fresh_one(judge: Judge) -> Found:
    if judge.notice_new_file():
        edited, fresh = witnesses.compare_futures(judge.world)
        for subject in fresh:
            if edited[subject] != fresh[subject]:
                yield f"other {subject}", f"edited: {edited[subject]}\nfresh: {fresh[subject]}"


@invariant(11, AT_REST)
def publishing_adds_nothing_to_the_agreed_minutes(judge: Judge) -> Found:
    for part, words in judge.world.read(lambda tx: [*publishing.list_additions(tx)]):
        yield f"published without agreement: {part}", f"Added: {words}"


@invariant(12, ON_ACT)
@invariant(12, ON_MOVE)
@invariant(12, AT_PAUSE)
def nobody_has_two_places(judge: Judge, act: Act | None = None) -> Found:
    if act and not act.facts:
        return
    truth = judge.truth
    for (kind, number), listed in places.read_lists(judge.world).items():
        for one, other in combinations(listed, 2):
            humans = truth.get_owners(one.profile) & truth.get_owners(other.profile)
            if not humans or one.key == other.key:
                continue
            evidence = f"{min(humans)} has {one.key} and {other.key} in {kind} {number}."
            if truth.follow(one.profile) != truth.follow(other.profile):
                if not truth.are_apart(one.profile, other.profile):
                    yield f"two profiles in {kind} N", evidence
            elif one.is_personal and other.is_personal:
                yield f"one profile twice in {kind} N", evidence


@invariant(12, ON_ACT)
@invariant(12, ON_MOVE)
def nobody_acts_as_another_person(judge: Judge, _: Act | None = None) -> Found:
    for person, way, owner in judge.truth.list_intruders():
        yield f"{way} acts as another person", f"{person.human} ({person.platform}) acts as {owner}."


@invariant(12, ON_ACT)
def silence_or_a_code_gives_no_ballot_in_a_vote_that_was_open(judge: Judge, act: Act) -> Found:
    """After a code this only holds for secret votes."""
    command, human = REGISTRY.commands.get(act.command), act.person.human
    ballots = (one.new for one in act.facts if one.table == "ballots" and one.new)
    for ballot in ballots if command and command.casts_ballot else ():
        owners = judge.truth.get_owners(ballot["member_id"])
        vote = judge.world.read(partial(read_vote, vote_id=ballot["vote_id"]))
        barred = (Excuse.SILENT,) if vote.rule.secrecy is Secrecy.OPEN else (Excuse.SILENT, Excuse.CODE_SHOWN)
        for owner in () if human in owners else sorted(owners):
            permits = judge.truth.get_permits(human, owner)
            if permits and all(one.excuse in barred and one.since > vote.opened_at for one in permits):
                yield (
                    f"votes for another person: {permits[0].excuse.name}",
                    f"{human} as {owner}, vote {vote.id}",
                )


@invariant(12, ON_ACT)
def no_member_takes_the_name_of_another(judge: Judge, act: Act) -> Found:
    holders = "SELECT id FROM members WHERE name = ? AND organisation_id"
    for change in (one for one in act.changes if one.table == "members" and one.old and one.new):
        if change.old["organisation_id"] and change.old["name"] != change.new["name"]:
            profiles = [profile for (profile,) in judge.world.query(holders, change.new["name"])]
            humans = {human for profile in profiles for human in judge.truth.get_owners(profile)}
            if change.new["id"] in profiles and humans - judge.truth.get_owners(change.new["id"]):
                yield f"takes a member's name: {act.command}", f"{change.old['name']} → {change.new['name']}"
