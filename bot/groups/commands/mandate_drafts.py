"""Commands to draft a new version of a mandate and to put it into force."""

from __future__ import annotations

from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import show_form
from bot.commands.params import GROUP, find_language, list_languages
from bot.commands.registry import Router
from bot.domain.community import Charter, GroupKind
from bot.domain.groups.groups import ENDED_STATES, Group, GroupState, GroupStep, require_active
from bot.domain.groups.mandate_text import EMPTY, revise_charter, translate_charter, write_charter_fields
from bot.domain.groups.mandates import MandateDraft, find_mandate_end
from bot.domain.keys import Key
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase
from bot.facts.groups import find_group_life
from bot.groups.cards import mandates as cards
from bot.groups.cards.lifecycle import render_last_step
from bot.groups.commands.mandates import offer_adoption
from bot.groups.decisions import DECISION, find_named_vote, read_decision, read_long_text
from bot.groups.lifecycle import take_step
from bot.groups.prompts import MANDATE_ADOPTED
from bot.phrases import marked
from bot.requests import Reply
from bot.views import Element, Style
from bot.votes.endorsements import refresh_mandate

router = Router()

_LINES = marked("One per line. If you reword a text, keep its number.")
PURPOSE = Param("purpose", Takes.TEXT, "Purpose", after="purpose")
OBJECTIVES = Param("objectives", Takes.LINES, "Objectives", hint=_LINES)
DELIVERABLES = Param(
    "deliverables",
    Takes.TEXT,
    "Deliverables",
    after="deliverables",
    hint="One per line, with its due date at the end: A module on customs 2027-06-30",
)
END = Param("end", Takes.WORD, "Until the end of", after="until", hint="A date such as 2028-12-31")
_FIELDS = (
    OBJECTIVES,
    PURPOSE,
    DELIVERABLES,
    Param("start", Takes.WORD, "From", after="from", hint="A date such as 2028-12-31"),
    END,
    Param("review", Takes.WORD, "Weeks between two reviews", after="weeks"),
    Param("units", Takes.WORD, "Minimum number of organisations", after="units"),
    Param("pillar", Takes.LINE, "Pillar", after="pillar", hint="Its title and its link"),
    Param("plan", Takes.LINE, "Plan", after="plan", hint="Its title and its link"),
)
NAMES = tuple(param.name for param in _FIELDS)
TRANSLATED = ("objectives", "purpose", "deliverables", "pillar", "plan")
LANGUAGE = Param("language", Takes.WORD, "Language", after="in", options=list_languages)
_NEEDED = frozenset({"objectives", "purpose", "start", "end"})


@router.command(
    "amend",
    Action.RUN_GROUP,
    summary="Draft a new version of a group’s mandate, or its translation",
    example="amend {group} until 2028-12-31",
    params=(GROUP, *(replace(param, optional=True) for param in (*_FIELDS, LANGUAGE))),
    title="Amend a mandate",
)
def amend(ctx: Context) -> Reply:
    """Saves a draft. It becomes the next version through a decision."""
    group = ctx.group()
    _refuse_unable(group)
    base, language = _find_base(ctx, group), _read_language(ctx)
    fields = _read_fields(ctx)
    if not fields:
        return _show_draft_form(ctx, group, base, language)
    original = ctx.tx.community.languages[0]
    earlier = [version.charter for version in ctx.tx.mandates.versions(group.id)]
    charter = (
        revise_charter(base, fields, original, earlier)
        if language == original
        else translate_charter(base, fields, language)
    )
    if earlier and charter == earlier[-1]:
        raise Refusal("This is the mandate already in force, so there is nothing to decide.")
    ctx.tx.mandates.save_draft(group.id, charter, ctx.member.id)
    ctx.log("mandate-drafted", Key.GROUP.of(group.id), language=language)
    return _confirm_draft(ctx, group, charter, earlier)


def _refuse_unable(group: Group) -> None:
    if group.kind is not GroupKind.WORKING:
        raise Refusal("{group} has no mandate.", group=group, remedy="Working groups have one.")
    if group.state in ENDED_STATES:
        raise Refusal("{group} is closed.", group=group)


def _find_base(ctx: Context, group: Group) -> Charter:
    """The text to change: the draft, otherwise the version in force, otherwise an empty mandate."""
    draft, in_force = ctx.tx.mandates.get_draft(group.id), ctx.tx.mandates.get_current(group.id)
    return draft.charter if draft else in_force.charter if in_force else EMPTY


def _read_language(ctx: Context) -> str:
    languages, word = ctx.tx.community.languages, ctx.text("language").strip()
    if not word:
        return languages[0]
    if code := find_language(ctx, word):
        return code
    raise Refusal(
        "“{language}” is not a language of this community.",
        language=ctx.text("language"),
        remedy=phrase("Choose one of: {codes}.", codes=", ".join(languages)),
    )


def _read_fields(ctx: Context) -> dict[str, str]:
    """The typed values; for a form, also the fields that were left empty."""
    typed = {name: ctx.text(name) for name in NAMES if name in ctx.values}
    sent = ctx.request.args.fields
    return typed | {name: "" for name in NAMES if name in sent and name not in typed}


def _show_draft_form(ctx: Context, group: Group, base: Charter, language: str) -> Reply:
    original = ctx.tx.community.languages[0]
    fields = [param for param in _FIELDS if language == original or param.name in TRANSLATED]
    needed = _NEEDED if language == original else frozenset()
    asked = tuple(replace(param, optional=param.name not in needed) for param in fields)
    given = {"group": group.slug, "language": language, **write_charter_fields(base, language)}
    intro: list[Element] = [
        ctx.speech.text(
            "The mandate changes only with a decision: a vote of the group, or one that the "
            "secretariat names."
        )
    ]
    if language != original:
        intro.append(
            ctx.speech.text("The original prevails. If you leave a text empty, readers see the original.")
        )
        intro += cards.render_draft(base, ctx.speeches(original)) if base is not EMPTY else []
    return show_form(ctx, given, (GROUP, LANGUAGE, *asked), intro)


def _confirm_draft(ctx: Context, group: Group, charter: Charter, earlier: list[Charter]) -> Reply:
    changed = (
        cards.render_difference(earlier[-1], charter, ctx.speech)
        if earlier
        else cards.render_draft(charter, ctx.speech)
    )
    translations = (
        ctx.button("Translate it", "amend", group.slug, "in", code) for code in ctx.tx.community.languages[1:]
    )
    return ctx.done(
        "Draft saved",
        *changed,
        ctx.muted("If you changed a text, its translations are gone. Translate it again."),
        ctx.button("Edit the draft", "amend", group.slug),
        *translations,
        *(offer_adoption(ctx, group) if group.state is not GroupState.PROPOSED else ()),
    )


@router.command(
    "adopt",
    Action.ADMINISTER,
    summary="Put the drafted version of a group’s mandate into force, under a decision",
    example="adopt {group} under “Decision 4”",
    params=(GROUP, DECISION),
    title="A decided mandate",
)
def adopt(ctx: Context) -> Reply:
    """Puts the draft into force. The earlier version stays readable and keeps its endorsement."""
    group = ctx.tx.groups.lock(ctx.group().id)
    draft = _find_adoptable_draft(ctx, group)
    decision = read_decision(ctx, group)
    vote = find_named_vote(ctx, decision)
    if vote and vote.opened_at and draft.at > vote.opened_at:
        raise Refusal(
            "Vote {number} did not decide this. The draft was changed after the vote had opened.",
            number=vote.id,
            remedy="Put it to another vote.",
        ).offer("Show the mandate", "mandate", group.slug)
    mandate = ctx.tx.mandates.adopt(group.id, draft.charter, decision)
    ctx.tx.mandates.delete_draft(group.id)
    state = GroupState.APPROVED if group.state is GroupState.APPROVED else GroupState.ACTIVE
    step = GroupStep(state, ctx.now, ctx.member.id, decision)
    take_step(ctx.tx, group.id, step, MANDATE_ADOPTED, str(mandate.version))
    refresh_mandate(ctx.tx, group)
    return ctx.show(
        cards.name_version(group, mandate.version, ctx.speech),
        ctx.speech.text("It is in force from now on. Its members get a message."),
        *cards.render_version(ctx.tx, group, mandate, ctx.speech, ctx.url),
        ctx.button("Show the mandate", "mandate", group.slug),
    )


def _find_adoptable_draft(ctx: Context, group: Group) -> MandateDraft:
    _refuse_unable(group)
    if group.state is GroupState.PROPOSED:
        raise Refusal(
            "{group} is only proposed.", group=group, remedy="Its approval puts its first mandate into force."
        ).offer("Approve it", "group", group.slug, "approve")
    draft = ctx.tx.mandates.get_draft(group.id)
    if draft is None:
        raise Refusal("{group} has no draft of a mandate.", group=group).offer(
            "Draft a new version", "amend", group.slug
        )
    if find_mandate_end(draft.charter, ctx.tx.community.zone) <= ctx.now:
        raise Refusal(
            "The mandate in this draft would have ended already, on {day}.",
            day=draft.charter.end,
            remedy="Choose a later last day.",
        ).offer("Edit the draft", "amend", group.slug)
    return draft


@router.command(
    "review",
    Action.RUN_GROUP,
    summary="Start the review of a group’s mandate, or record its outcome",
    example="review {group} Two modules are done; the third waits for a trainer.",
    params=(
        GROUP,
        Param(
            "outcome",
            Takes.TEXT,
            "Outcome",
            optional=True,
            hint="What is done, what is left, whether the mandate is still right",
        ),
    ),
    title="A review",
)
def review(ctx: Context) -> Reply:
    """Starts a review; with an outcome, ends it."""
    group = ctx.tx.groups.lock(ctx.group().id)
    require_active(group, ctx.language)
    if ctx.tx.mandates.get_current(group.id) is None:
        raise Refusal("{group} has no mandate to review.", group=group)
    outcome, under_way = read_long_text(ctx, "outcome"), group.state is GroupState.UNDER_REVIEW
    if under_way and not outcome:
        raise Refusal(
            "{group} is under review already.",
            group=group,
            remedy="Write the outcome after the group’s name, and the review ends with it.",
        ).offer("Show the mandate", "mandate", group.slug)
    state = find_group_life(ctx.tx, group).state_after_review(ctx.now) if outcome else GroupState.UNDER_REVIEW
    take_step(ctx.tx, group.id, GroupStep(state, ctx.now, ctx.member.id, report=outcome))
    changed = ctx.tx.groups.get(group.id)
    return ctx.show(
        changed.name_in(ctx.language),
        *render_last_step(ctx.tx, changed, ctx.speech),
        ctx.speech.text("Its members get a message."),
        ctx.button("Show the mandate", "mandate", changed.slug, style=Style.PRIMARY),
        ctx.button("Draft a new version", "amend", changed.slug),
    )
