"""Reads which output or mandate a motion endorses, and refuses an endorsement vote that is pointless.

An endorsement is the whole community's approval of one version of a group's output (a document that it has
published) or mandate. That version is the vote's subject, written like "output:3:2" or "mandate:training:1",
with the version's number last. `subject.unversioned` is the same without that number.

Members name the subject after the word “on” when they draft a motion (a yes-or-no vote). The versions that
they can name are called candidates here.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime
from difflib import get_close_matches

from bot.args import Args
from bot.commands.command import Command, Param, Takes
from bot.commands.context import Context
from bot.domain.community import Names, choose_name
from bot.domain.groups.groups import Group
from bot.domain.instants import find_end_of_day
from bot.domain.policy import Action, Actor, is_allowed
from bot.domain.profiles import Profile
from bot.domain.refusal import Phrase, Refusal, blame_parameter, phrase
from bot.domain.spelling import fold_text, read_number
from bot.domain.votes.endorsements import EndorsementSubject, SubjectKind, is_undecided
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
from bot.facts.versions import list_votes_awaiting_choice
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Button, plain
from bot.votes.cards.endorsements import (
    describe_numbered_subject,
    format_endorsement_question,
    list_generated_questions,
)
from bot.votes.lookup import is_private_draft


def check_endorsement_vote(tx: Transaction, rule: Rule, ignored_vote_id: int = 0) -> None:
    """Refuses an endorsement vote if it would change nothing or duplicates another.

    It also refuses the vote if its file is still downloading, or its version is withdrawn.

    `ignored_vote_id` is the vote that is being checked, which is not its own duplicate.
    """
    if not rule.endorses:
        return
    if not rule.subject:
        raise Refusal(
            "This draft does not specify what is to be endorsed.",
            remedy="Create a new draft vote and choose the output or mandate to be endorsed.",
        )
    subject = EndorsementSubject.parse(rule.subject)
    refusal = find_redundant_vote_refusal(
        tx, subject, withdraws=rule.withdraws, ignored_vote_id=ignored_vote_id
    )
    if refusal:
        raise refusal
    if refusal := find_pending_file_refusal(tx, subject):
        raise refusal
    refuse_withdrawn_version(tx, subject)


def refuse_withdrawn_version(tx: Transaction, subject: EndorsementSubject) -> None:
    """A private draft does not keep its version from being withdrawn."""
    output = tx.outputs.get(int(subject.key)) if subject.kind is SubjectKind.OUTPUT else None
    if output and not output.has_version(subject.version):
        refusal = Refusal("Version {version} has been withdrawn.", version=subject.version)
        raise refusal.offer("Outputs", "outputs")


def find_pending_file_refusal(tx: Transaction, subject: EndorsementSubject) -> Refusal | None:
    """Returns a refusal while the version's file is being downloaded, otherwise None.

    A vote needs the file's hash, which is unknown until the download has ended.
    """
    file = find_subject_file(tx, subject)
    if file is None or not file.is_waiting:
        return None
    return Refusal(
        "The file for version {version} is still being downloaded.",
        version=subject.version,
        remedy="Try again in a minute.",
    )


def find_redundant_vote_refusal(
    tx: Transaction, subject: EndorsementSubject, *, withdraws: bool, ignored_vote_id: int = 0
) -> Refusal | None:
    """Returns a refusal if another vote on this version is pending, or if a vote would change nothing.

    `withdraws` is whether the new vote would withdraw the endorsement. An endorsement with an expiry date can
    be voted on again.
    """
    for other in tx.votes.about_subject(str(subject)):
        if other.id != ignored_vote_id and (other.state is VoteState.SCHEDULED or is_undecided(other)):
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


MAX_OFFERED_CANDIDATES = 8


@dataclass(frozen=True, slots=True)
class EndorsableVersion:
    """A version of an output or a mandate that members can name in an endorsement vote."""

    subject: EndorsementSubject
    label: str
    spellings: frozenset[str]
    """All names that members can type for it, normalised with `fold_text`."""
    latest: bool
    """Whether it is the newest version of its output, or the version of the mandate that is in force."""
    endorsed: bool


def _list_candidates(tx: Transaction, l10n: Localizer) -> list[EndorsableVersion]:
    """Returns the latest version of each output and mandate, then the earlier ones that are endorsed."""
    outputs = tx.outputs.list_latest()
    names_of_latest: dict[EndorsementSubject, Iterable[str]] = {
        EndorsementSubject.of_output(output): (str(output.id), output.title) for output in outputs
    }
    groups = {group.id: group for group in tx.groups.all()}
    for group_id, mandate in find_mandates_in_force(tx, groups.values()).items():
        names_of_latest[mandate] = groups[group_id].entry.list_names()
    # An earlier version has the same names as the latest one.
    names_by_document = {subject.unversioned: spellings for subject, spellings in names_of_latest.items()}
    endorsed_versions = list_endorsed_versions(tx)
    return [
        EndorsableVersion(
            subject,
            plain(describe_numbered_subject(tx, subject, l10n)),
            frozenset(map(fold_text, (str(subject), *names_by_document[subject.unversioned]))),
            latest=subject in names_of_latest,
            endorsed=subject in endorsed_versions,
        )
        for subject in dict.fromkeys((*names_of_latest, *endorsed_versions))
    ]


def list_endorsable(tx: Transaction, l10n: Localizer) -> list[tuple[str, str]]:
    """Returns the versions that a form offers for endorsement, as (value, label) pairs."""
    return [(str(candidate.subject), candidate.label) for candidate in _list_candidates(tx, l10n)]


ENDORSEMENT_PARAMS = (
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


def drop_endorsement_params(tx: Transaction, command: Command) -> Command:
    """Returns the command without its endorsement parameters, if the community does not use them."""
    if uses_mandates(tx):
        return command
    labels = {param.label for param in ENDORSEMENT_PARAMS}
    return replace(command, params=tuple(param for param in command.params if param.label not in labels))


def add_endorsement(ctx: Context, profile: Profile, rule: Rule, closes_at: datetime) -> Rule:
    """Adds the requested endorsement to a draft's rule. Refuses a missing or pointless one."""
    if not profile.endorses:
        _refuse_endorsement_params(ctx)
        return rule
    withdraws = bool(ctx.text("withdrawing"))
    subject = _read_subject(ctx, withdraws=withdraws)
    endorsing = replace(
        rule,
        question=_translate_standard_question(ctx, rule.question, subject),
        subject=str(subject),
        withdraws=withdraws,
        expires=_read_expiry(ctx, closes_at, withdraws=withdraws),
    )
    check_endorsement_vote(ctx.tx, endorsing)
    return endorsing


def _translate_standard_question(ctx: Context, question: Names, subject: EndorsementSubject) -> Names:
    """Adds translations to a question that Plenary has worded. Other questions stay as they are.

    `question` has (language, text) pairs, of which the first is the original.
    """
    # Every language lists the same wordings in the same order.
    wordings = {
        language: list_generated_questions(ctx.tx, subject, ctx.localizers(language))
        for language in ctx.tx.community.languages
    }
    original_language, original = question[0]
    standard_wordings = [fold_text(wording) for wording in wordings.get(original_language, ())]
    if fold_text(original) not in standard_wordings:
        return question
    position = standard_wordings.index(fold_text(original))
    translations = [
        (language, texts[position]) for language, texts in wordings.items() if language != original_language
    ]
    return ((original_language, original), *translations)


def _refuse_endorsement_params(ctx: Context) -> None:
    """Refuses if the request has an endorsement parameter. It is called for rules that cannot endorse."""
    if any(ctx.text(param.name) for param in ENDORSEMENT_PARAMS):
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
    """Returns the version that the parameter `on` names. Refuses unless there is exactly one.

    A name means an endorsed version if the vote withdraws an endorsement, and otherwise the latest.
    """
    text = ctx.text("on")
    candidates = _list_candidates(ctx.tx, ctx.l10n)
    if withdraws:
        preferred = [candidate for candidate in candidates if candidate.endorsed]
    else:
        preferred = [candidate for candidate in candidates if candidate.latest]
    if not text:
        refusal = Refusal(
            "These rules are for endorsing an output or a mandate. "
            "Type the name of the output or group after the word “on”.",
            remedy=_suggest_candidates(preferred),
        )
        raise _offer_candidates(ctx, refusal, preferred)
    if outdated_subject := _find_outdated_subject(ctx, text, candidates):
        return outdated_subject
    folded_text = fold_text(text.lstrip("#"))
    matches = [candidate for candidate in candidates if folded_text in candidate.spellings]
    best_matches = [candidate for candidate in matches if candidate in preferred] or matches
    if len(best_matches) == 1:
        return best_matches[0].subject
    suggestions = best_matches or _find_similar(folded_text, preferred) or preferred
    refusal = Refusal(
        gettext_noop("There is more than one match for “{words}”.")
        if best_matches
        else gettext_noop("“{words}” does not match any output or any group with a mandate."),
        words=text,
        remedy=_suggest_candidates(suggestions),
    )
    raise _offer_candidates(ctx, refusal, suggestions)


def _find_outdated_subject(
    ctx: Context, text: str, candidates: Sequence[EndorsableVersion]
) -> EndorsementSubject | None:
    """Handles a text such as "output:3:1" that names a replaced version, which is no longer a candidate.

    If the request is about an existing draft that already has this version, the version is returned.
    Otherwise the text comes from an old button, and is refused. Returns None if the text names no such
    version.
    """
    unversioned_subject, _, version_text = text.rpartition(":")
    latest = next(
        (c.subject for c in candidates if c.latest and c.subject.unversioned == unversioned_subject), None
    )
    if latest is None or not 0 < read_number(version_text) < latest.version:
        return None
    subject = replace(latest, version=read_number(version_text))
    if any(candidate.subject == subject for candidate in candidates):
        return None
    draft_number = ctx.pinned_values.get("vote")  # `require_vote` sets it if the request is about a draft
    if any(str(vote.id) == draft_number for vote in ctx.tx.votes.about_subject(str(subject))):
        return subject
    refusal = Refusal(
        "Version {newer} has replaced version {version}.", newer=latest.version, version=subject.version
    )
    for button in build_endorsement_buttons(ctx.tx, ctx.actor, latest, ctx.l10n):
        refusal.offer("Request endorsement", button.command, *button.args)
    raise refusal.offer("Outputs", "outputs")


def _find_similar(folded_text: str, candidates: Sequence[EndorsableVersion]) -> list[EndorsableVersion]:
    all_spellings = {name for candidate in candidates for name in candidate.spellings}
    close_spellings = set(get_close_matches(folded_text, all_spellings, n=5, cutoff=0.6))
    return [
        candidate
        for candidate in candidates
        if candidate.spellings & close_spellings or any(folded_text in name for name in candidate.spellings)
    ]


def _suggest_candidates(offered: Sequence[EndorsableVersion]) -> Phrase:
    if not offered:
        return phrase("There are no outputs or mandates to choose from yet.")
    return phrase(
        "Choose one of: {names}.",
        names="; ".join(candidate.label for candidate in offered[:MAX_OFFERED_CANDIDATES]),
    )


def _offer_candidates(ctx: Context, refusal: Refusal, offered: Sequence[EndorsableVersion]) -> Refusal:
    """Adds a button for each candidate, which repeats the command with that version."""
    fields = {
        name: value.slug if isinstance(value, Group) else str(value) for name, value in ctx.values.items()
    }
    for candidate in offered[:MAX_OFFERED_CANDIDATES]:
        args = Args.from_names({**fields, "on": str(candidate.subject)}).to_button()
        refusal.offer(phrase("{name}", name=candidate.label), ctx.command.name, *args)
    return refusal


@blame_parameter("until")
def _read_expiry(ctx: Context, closes_at: datetime, *, withdraws: bool) -> str:
    """Returns the last day of the endorsement as an ISO date, or "" if it does not expire."""
    text = ctx.text("until").strip()
    if not text:
        return ""
    if withdraws:
        raise Refusal(
            "A vote to withdraw an endorsement cannot set an expiry date.",
            remedy="Remove the word “until” and the date from your command.",
        )
    try:
        day = date.fromisoformat(text)
        ends_at = find_end_of_day(day, ctx.tx.community.zone)
    except ValueError, OverflowError:
        raise Refusal(
            "“{words}” is not a valid date.", words=text, remedy="Enter the date in this format: 2028-12-31."
        ) from None
    if ends_at <= closes_at:
        raise Refusal(
            "The endorsement would expire on {day}, before the vote closes.",
            day=day,
            remedy="Choose a later date.",
        )
    return day.isoformat()


def build_endorsement_buttons(
    tx: Transaction, actor: Actor, subject: EndorsementSubject | None, l10n: Localizer
) -> tuple[Button, ...]:
    """Returns the button *Request endorsement*, or nothing if the actor cannot request it now.

    Without a subject, the button opens a form.
    """
    profile = next((p for p in select_offered_profiles(tx, tx.community.profiles) if p.endorses), None)
    if profile is None or not is_allowed(actor, Action.DRAFT_PLENARY_MOTION):
        return ()
    label = l10n.words("Request endorsement")
    plenary = tx.groups.plenary.slug
    if subject is None:
        return (Button(label, "motion", (plenary, "as", profile.slug)),)
    if find_redundant_vote_refusal(tx, subject, withdraws=False) or has_draft_on_agenda(tx, subject):
        return ()
    if any(not is_private_draft(tx, vote) for vote in list_votes_awaiting_choice(tx, subject)):
        return ()  # that vote can be switched to this version
    question = format_endorsement_question(tx, subject, l10n)
    return (Button(label, "motion", (plenary, question, "as", profile.slug, "on", str(subject))),)


def has_draft_on_agenda(tx: Transaction, subject: EndorsementSubject) -> bool:
    """Whether a draft about this version is on the agenda of a meeting that has not ended."""
    drafts = [vote for vote in tx.votes.about_subject(str(subject)) if vote.state is VoteState.DRAFT]
    if not drafts:
        return False
    agendas = (list_agenda_items(tx, meeting) for meeting in tx.meetings.upcoming())
    return any(find_vote_item(items, draft) for items in agendas for draft in drafts)
