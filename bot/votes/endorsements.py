"""Reads which output or mandate a motion endorses, and updates the messages about an endorsement."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from difflib import get_close_matches

from bot.commands.command import Command, Param, Takes
from bot.commands.context import Context
from bot.domain.community import Names, choose_name
from bot.domain.groups.groups import Group
from bot.domain.instants import find_end_of_day
from bot.domain.policy import Action, Actor, is_allowed
from bot.domain.profiles import Profile
from bot.domain.refusal import Phrase, Refusal, blame_parameter, phrase
from bot.domain.spelling import fold_text, read_number
from bot.domain.votes.endorsements import EndorsementSubject, is_undecided
from bot.domain.votes.rule import Rule
from bot.domain.votes.votes import Vote, VoteState
from bot.facts.agenda import list_agenda_items
from bot.facts.endorsements import (
    find_endorsement,
    find_mandates_in_force,
    find_subject_file,
    list_endorsed_versions,
    select_offered_profiles,
)
from bot.facts.routine import find_vote_item
from bot.facts.usage import uses_mandates
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.requests import Args
from bot.views import Button, plain
from bot.votes.cards.endorsements import list_own_questions, say_with_number, write_endorsement_question

ALL = 10_000
"""More than the number of updates of any group."""


def refuse_moot(tx: Transaction, rule: Rule, but: int = 0) -> None:
    """Refuses a vote that cannot change an endorsement, or that duplicates another one (except `but`)."""
    if not rule.endorses:
        return
    if not rule.subject:
        raise Refusal(
            "This draft does not specify what is to be endorsed.",
            remedy="Create a new draft vote and choose the output or mandate to be endorsed.",
        )
    subject = EndorsementSubject.parse(rule.subject)
    if refusal := find_moot(tx, subject, withdraws=rule.withdraws, but=but) or find_waiting_file(tx, subject):
        raise refusal


def find_waiting_file(tx: Transaction, subject: EndorsementSubject) -> Refusal | None:
    """A vote needs the hash of the version's file, which is unknown until the download has ended."""
    file = find_subject_file(tx, subject)
    if file is None or not file.is_waiting:
        return None
    return Refusal(
        "The file for version {version} is still being downloaded.",
        version=subject.version,
        remedy="Try again in a minute.",
    )


def find_moot(
    tx: Transaction, subject: EndorsementSubject, *, withdraws: bool, but: int = 0
) -> Refusal | None:
    for other in tx.votes.about_subject(str(subject)):
        if other.id != but and (other.state is VoteState.SCHEDULED or is_undecided(other)):
            refusal = Refusal(
                "There is already a vote on the endorsement of this version (vote {number}).",
                number=other.id,
                remedy="You can start a new vote once the existing one is final or has been cancelled.",
            )
            return _offer_vote(refusal, other)
    endorsement = find_endorsement(tx, subject)
    if withdraws and not endorsement.is_endorsed:
        return Refusal("This version is not endorsed, so there is nothing to withdraw.")
    if endorsement.is_endorsed and endorsement.vote and not (withdraws or endorsement.vote.rule.expires):
        refusal = Refusal(
            "This version was already endorsed in vote {number}.",
            number=endorsement.vote.id,
            remedy="To withdraw the endorsement, add the word “withdrawing” when you prepare the vote.",
        )
        return _offer_vote(refusal, endorsement.vote)
    return None


def _offer_vote(refusal: Refusal, vote: Vote) -> Refusal:
    return refusal.offer("Details", "vote", str(vote.id))


MOST_OFFERED = 8


@dataclass(frozen=True, slots=True)
class Candidate:
    """A version that can be endorsed. `spellings` contains all names that members can type, folded."""

    subject: EndorsementSubject
    label: str
    spellings: frozenset[str]
    latest: bool
    endorsed: bool


def _list_candidates(tx: Transaction, l10n: Localizer) -> list[Candidate]:
    """The latest version of each output and mandate, then earlier versions that are endorsed."""
    outputs = tx.outputs.list_latest()
    names: dict[EndorsementSubject, Iterable[str]] = {
        EndorsementSubject.of_output(o): (str(o.id), o.title) for o in outputs
    }
    groups = {group.id: group for group in tx.groups.all()}
    names |= {s: groups[g].entry.list_names() for g, s in find_mandates_in_force(tx, groups.values()).items()}
    by_subject = {subject.unversioned: spellings for subject, spellings in names.items()}
    endorsed = list_endorsed_versions(tx)
    return [
        Candidate(
            subject,
            plain(say_with_number(tx, subject, l10n)),
            frozenset(map(fold_text, (str(subject), *by_subject[subject.unversioned]))),
            latest=subject in names,
            endorsed=subject in endorsed,
        )
        for subject in dict.fromkeys((*names, *endorsed))
    ]


def list_endorsable(tx: Transaction, l10n: Localizer) -> list[tuple[str, str]]:
    return [(str(candidate.subject), candidate.label) for candidate in _list_candidates(tx, l10n)]


PARAMS = (
    Param(
        "on",
        Takes.LINE,
        "Document to endorse",
        optional=True,
        keyword="on",
        hint="Enter an output’s number or title. To endorse a group’s mandate, enter the group’s name.",
        options=lambda ctx: list_endorsable(ctx.tx, ctx.l10n),
    ),
    Param(
        "until",
        Takes.WORD,
        "Endorsed until",
        optional=True,
        keyword="until",
        hint="Enter a date such as 2028-12-31, or leave empty for no end date.",
    ),
    Param("withdrawing", Takes.FLAG, "Withdraw endorsement", optional=True, keyword="withdrawing"),
)


def drop_endorsement(tx: Transaction, command: Command) -> Command:
    """The command without the parameters for an endorsement, in a community that endorses nothing."""
    if uses_mandates(tx):
        return command
    labels = {param.label for param in PARAMS}
    return replace(command, params=tuple(param for param in command.params if param.label not in labels))


def add_endorsement(ctx: Context, profile: Profile, rule: Rule, closes_at: datetime) -> Rule:
    """Adds the requested endorsement to a draft's rule. Refuses a missing or pointless one."""
    if not profile.endorses:
        _refuse_given(ctx)
        return rule
    withdraws = bool(ctx.text("withdrawing"))
    subject = _read_subject(ctx, withdraws=withdraws)
    endorsing = replace(
        rule,
        question=_translate_own_question(ctx, rule.question, subject),
        subject=str(subject),
        withdraws=withdraws,
        expires=_read_expiry(ctx, closes_at, withdraws=withdraws),
    )
    refuse_moot(ctx.tx, endorsing)
    return endorsing


def _translate_own_question(ctx: Context, question: Names, subject: EndorsementSubject) -> Names:
    """Adds all languages to a question that Plenary has written. Other questions stay as they are."""
    wordings = {
        language: list_own_questions(ctx.tx, subject, ctx.localizers(language))
        for language in ctx.tx.community.languages
    }
    language, original = question[0]
    own = [fold_text(wording) for wording in wordings.pop(language, ())]
    if fold_text(original) not in own:
        return question
    position = own.index(fold_text(original))
    return (question[0], *((other, texts[position]) for other, texts in wordings.items()))


def _refuse_given(ctx: Context) -> None:
    if any(ctx.text(param.name) for param in PARAMS):
        names = [
            choose_name(profile.names, ctx.language)
            for profile in ctx.tx.community.profiles
            if profile.endorses
        ]
        raise Refusal(
            "The selected voting rules cannot be used for an endorsement. "
            "Remove the words “on”, “until” and “withdrawing” from the command.",
            remedy=phrase(
                "To request an endorsement, choose voting rules that allow it ({names}). "
                "If those words are part of your question, put the whole question in quotation marks.",
                names=", ".join(names) or "—",
            ),
        )


@blame_parameter("on")
def _read_subject(ctx: Context, *, withdraws: bool) -> EndorsementSubject:
    """The version that “on” names: to withdraw an endorsement, an endorsed one; otherwise the latest."""
    words = ctx.text("on")
    candidates = _list_candidates(ctx.tx, ctx.l10n)
    possible = [
        candidate for candidate in candidates if (candidate.endorsed if withdraws else candidate.latest)
    ]
    if not words:
        refusal = Refusal(
            "These rules are for endorsing an output or a mandate. "
            "Type the name of the output or group after the word “on”.",
            remedy=_suggest_candidates(possible),
        )
        raise _offer_candidates(ctx, refusal, possible)
    if replaced := _find_replaced(ctx, words, candidates):
        return replaced
    wanted = fold_text(words.lstrip("#"))
    matches = [candidate for candidate in candidates if wanted in candidate.spellings]
    fits = [candidate for candidate in matches if candidate in possible] or matches
    if len(fits) == 1:
        return fits[0].subject
    close = fits or _find_similar(wanted, possible) or possible
    refusal = Refusal(
        gettext_noop("There is more than one match for “{words}”.")
        if fits
        else gettext_noop("“{words}” does not match any output or any group with a mandate."),
        words=words,
        remedy=_suggest_candidates(close),
    )
    raise _offer_candidates(ctx, refusal, close)


def _find_replaced(ctx: Context, words: str, candidates: Sequence[Candidate]) -> EndorsementSubject | None:
    """The earlier version that a draft is about already. An old button for another one is refused."""
    name, _, number = words.rpartition(":")
    latest = next((c.subject for c in candidates if c.latest and c.subject.unversioned == name), None)
    if latest is None or not 0 < read_number(number) < latest.version:
        return None
    subject = replace(latest, version=read_number(number))
    if any(candidate.subject == subject for candidate in candidates):
        return None
    if any(
        str(vote.id) == ctx.pinned_values.get("vote") for vote in ctx.tx.votes.about_subject(str(subject))
    ):
        return subject
    refusal = Refusal(
        "Version {newer} has replaced version {version}.", newer=latest.version, version=subject.version
    )
    for button in build_endorsement_buttons(ctx.tx, ctx.actor, latest, ctx.l10n):
        refusal.offer("Request endorsement", button.command, *button.args)
    raise refusal.offer("Outputs", "outputs")


def _find_similar(wanted: str, candidates: Sequence[Candidate]) -> list[Candidate]:
    alike = {name for candidate in candidates for name in candidate.spellings}
    close = set(get_close_matches(wanted, alike, 5, 0.6))
    return [
        candidate
        for candidate in candidates
        if candidate.spellings & close or any(wanted in name for name in candidate.spellings)
    ]


def _suggest_candidates(offered: Sequence[Candidate]) -> Phrase:
    if not offered:
        return phrase("There are no outputs or mandates to choose from yet.")
    return phrase(
        "Choose one of: {names}.", names="; ".join(candidate.label for candidate in offered[:MOST_OFFERED])
    )


def _offer_candidates(ctx: Context, refusal: Refusal, offered: Sequence[Candidate]) -> Refusal:
    fields = {
        name: value.slug if isinstance(value, Group) else str(value) for name, value in ctx.values.items()
    }
    for candidate in offered[:MOST_OFFERED]:
        args = Args.from_names({**fields, "on": str(candidate.subject)}).to_button()
        refusal.offer(phrase("{name}", name=candidate.label), ctx.command.name, *args)
    return refusal


@blame_parameter("until")
def _read_expiry(ctx: Context, closes_at: datetime, *, withdraws: bool) -> str:
    """The last day of the endorsement as an ISO date, or ""."""
    words = ctx.text("until").strip()
    if not words:
        return ""
    if withdraws:
        raise Refusal(
            "A vote to withdraw an endorsement cannot set an expiry date.",
            remedy="Remove the word “until” and the date from your command.",
        )
    try:
        day = date.fromisoformat(words)
        ends = find_end_of_day(day, ctx.tx.community.zone)
    except (ValueError, OverflowError):
        raise Refusal(
            "“{words}” is not a valid date.", words=words, remedy="Enter the date in this format: 2028-12-31."
        ) from None
    if ends <= closes_at:
        raise Refusal(
            "The endorsement would expire on {day}, before the vote closes.",
            day=day,
            remedy="Choose a later date.",
        )
    return day.isoformat()


def build_endorsement_buttons(
    tx: Transaction, actor: Actor, subject: EndorsementSubject | None, l10n: Localizer
) -> tuple[Button, ...]:
    """*Ask for endorsement*, for members who may ask. Without a subject it opens a form."""
    profile = next((p for p in select_offered_profiles(tx, tx.community.profiles) if p.endorses), None)
    if profile is None or not is_allowed(actor, Action.DRAFT_PLENARY_MOTION):
        return ()
    label = l10n.words("Request endorsement")
    plenary = tx.groups.plenary.slug
    if subject is None:
        return (Button(label, "motion", (plenary, "as", profile.slug)),)
    if find_moot(tx, subject, withdraws=False) or is_handed_in(tx, subject):
        return ()
    question = write_endorsement_question(tx, subject, l10n)
    return (Button(label, "motion", (plenary, question, "as", profile.slug, "on", str(subject))),)


def is_handed_in(tx: Transaction, subject: EndorsementSubject) -> bool:
    """Whether a draft about it waits for a meeting that is still to end."""
    drafts = [vote for vote in tx.votes.about_subject(str(subject)) if vote.state is VoteState.DRAFT]
    agendas = (list_agenda_items(tx, meeting) for meeting in tx.meetings.upcoming()) if drafts else ()
    return any(find_vote_item(items, draft) for items in agendas for draft in drafts)
