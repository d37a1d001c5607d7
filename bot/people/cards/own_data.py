"""Cards about a member's own data and its erasure."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import timedelta

from bot.commands.access import find_actor
from bot.domain.people.people import Member
from bot.domain.people.retention import YEAR, Kept
from bot.domain.prompts.prompts import Prompt
from bot.facts.people import name_organisation
from bot.phrases import Speech, marked
from bot.ports import Transaction
from bot.ports.people import StoredRow
from bot.views import Card, Element, Fields, Moment, Spans, Style

_TITLES: Mapping[Kept, str] = {
    Kept.PEOPLE: marked("Who you are"),
    Kept.ROLES: marked("For whom you act"),
    Kept.VOTES: marked("Your votes"),
    Kept.WORDS: marked("Your comments and reasons"),
    Kept.WORK: marked("What you did for others"),
    Kept.MESSAGES: marked("What was sent to you"),
    Kept.WORDINGS: marked("Earlier wordings"),
    Kept.ABSENCES: marked("Your absences"),
    Kept.READS: marked("What you have exported"),
}
_WHY: Mapping[Kept, str] = {
    Kept.PEOPLE: marked("To know you again, and to write to you"),
    Kept.ROLES: marked("So that others know who acts for an organisation or group"),
    Kept.VOTES: marked("They count for your organisation, and the result can be checked"),
    Kept.WORDS: marked("Others answer to them"),
    Kept.WORK: marked("It is the community’s record"),
    Kept.MESSAGES: marked("So that nothing is asked twice"),
    Kept.WORDINGS: marked("So that everybody sees what was changed"),
    Kept.ABSENCES: marked("So that they do not count against your organisation"),
    Kept.READS: marked("So that those whom it concerns can see it"),
}


def name_kind(kept: Kept, speech: Speech) -> str:
    return speech.words(_TITLES[kept])


def explain_kind(kept: Kept, speech: Speech) -> str:
    return speech.words(_WHY[kept])


def describe_period(tx: Transaction, kept: Kept, speech: Speech) -> Spans:
    period = tx.community.keep.get(kept)
    if period is None:
        return (speech.words("for good, without your name once you are forgotten"),)
    if kept is Kept.PEOPLE:
        return speech.say("until {time} after you were last here", time=write_period(period, speech))
    return speech.say("for {time}", time=write_period(period, speech))


def write_period(period: timedelta, speech: Speech) -> str:
    years, days = divmod(period, YEAR)
    if days:
        return speech.count_words("{count} day", "{count} days", period.days)
    return speech.count_words("{count} year", "{count} years", years)


def summarise_data(
    tx: Transaction, member: Member, stored: Mapping[Kept, Sequence[StoredRow]], speech: Speech
) -> Fields:
    organisation = name_organisation(tx, member.organisation_id)
    known = ", ".join(filter(None, (member.name, organisation, member.mail)))
    pairs = (
        (
            name_kind(kept, speech),
            (
                *speech.count("{count} entry", "{count} entries", len(rows)),
                ", ",
                *describe_period(tx, kept, speech),
            ),
        )
        for kept, rows in stored.items()
    )
    return speech.fields(((speech.words("You"), known), *pairs))


def render_exports(tx: Transaction, member: Member, speech: Speech) -> Element:
    reads = tx.vote_exports.of_member(member.id)
    if not reads:
        return speech.text("Nobody has exported votes of yours.", Style.MUTED)
    rows = tuple((Moment(read.at), tx.people.member(read.member_id).name, read.subject) for read in reads)
    header = (speech.words("When"), speech.words("Who"), speech.words("What"))
    return speech.table(header, rows)


def render_consequences(speech: Speech) -> Fields:
    pairs = (
        (
            speech.words("Goes"),
            speech.words(
                "names, accounts, addresses, comments, reasons, statements; mandates, seats and offices end"
            ),
        ),
        (
            speech.words("Stays, without the name"),
            speech.words("votes of the organisation, and what was done for groups and meetings"),
        ),
        (
            speech.words("Cannot be erased"),
            speech.words("mails, files others saved, answers in private chats, and backups until they end"),
        ),
    )
    return speech.fields(pairs)


def render_erasure_notice(
    tx: Transaction, prompt: Prompt, member: Member, speech: Speech, _url: str
) -> Card | None:
    """Warns somebody of an erasure that they did not ask for. None once it is cancelled."""
    erasure = tx.erasures.get(member.id)
    if erasure is None or erasure.done_at or erasure.due_at != prompt.deadline:
        return None
    why = (
        speech.text(
            "You have not been here for {time}.", time=write_period(tx.community.keep[Kept.PEOPLE], speech)
        )
        if erasure.asked_by is None
        else speech.text("{person} asked for it.", person=tx.people.member(erasure.asked_by).name)
    )
    buttons = (
        speech.button("Keep me", "keep", style=Style.PRIMARY),
        speech.button("What is kept", "my data"),
    )
    headline = speech.text("I erase your name, accounts and addresses {at}.", at=erasure.due_at)
    offered = () if _is_shut_out(tx, member) else buttons
    return speech.card(speech.words("You will be forgotten here"), headline, why, *offered)


def _is_shut_out(tx: Transaction, member: Member) -> bool:
    """Whether all of somebody's accounts are in workspaces that are not admitted."""
    actors = [find_actor(tx, account.key, member) for account in tx.accounts.of_member(member.id)]
    return bool(actors) and not any(actor.admitted for actor in actors)
