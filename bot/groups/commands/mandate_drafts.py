"""Commands to draft a new version of a mandate and to put it into force."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from bot.commands.command import Param, StoredValues, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, describe_values, open_form
from bot.commands.params import GROUP_PARAM, find_language, list_language_options
from bot.commands.registry import Router
from bot.commands.seen_values import SEEN_DIGESTS_FIELD
from bot.domain.community import Charter, GroupKind
from bot.domain.groups.groups import Group, GroupState, GroupStep, can_be_amended
from bot.domain.groups.mandate_text import (
    EMPTY_CHARTER,
    revise_charter,
    translate_charter,
    write_charter_fields,
)
from bot.domain.groups.mandates import MandateDraft
from bot.domain.keys import Key
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal, phrase
from bot.domain.votes.endorsements import EndorsementSubject
from bot.groups.cards import mandates as cards
from bot.groups.cards.mandates import MandateAdopted
from bot.groups.commands.mandates import find_expiry_refusal, offer_adoption
from bot.groups.decisions import DECISION, find_named_vote, read_decision
from bot.groups.forms import RUN_GROUP, build_group_form, find_named_group
from bot.groups.lifecycle import take_step
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Element, Form
from bot.votes.version_requests import ask_about_earlier_votes

router = Router()

_LINES = gettext_noop("One per line. If you reword an objective, keep its number.")
PURPOSE = Param("purpose", Takes.TEXT, "Purpose", keyword="purpose")
OBJECTIVES = Param("objectives", Takes.LINES, "Objectives", hint=_LINES)
DELIVERABLES = Param(
    "deliverables",
    Takes.TEXT,
    "Deliverables",
    keyword="deliverables",
    hint="One per line, with the due date at the end. For example: Customs training module 2027-06-30",
)
END = Param("end", Takes.MOMENT, "End date (inclusive)", keyword="until", is_time_optional=True)
_FIELDS = (
    OBJECTIVES,
    PURPOSE,
    DELIVERABLES,
    Param("start", Takes.MOMENT, "From", keyword="from", is_time_optional=True),
    END,
    Param("review", Takes.WORD, "Weeks between reviews", keyword="weeks", is_rare=True),
    Param("units", Takes.WORD, "Minimum number of organisations", keyword="units", is_rare=True),
    Param(
        "pillar",
        Takes.LINE,
        "Strategic pillar",
        keyword="pillar",
        hint="Enter a title and a link",
        is_rare=True,
    ),
    Param("plan", Takes.LINE, "Related plan", keyword="plan", hint="Enter a title and a link", is_rare=True),
)
NAMES = tuple(param.name for param in _FIELDS)
TRANSLATED = ("objectives", "purpose", "deliverables", "pillar", "plan")
LANGUAGE = Param("language", Takes.WORD, "Language", keyword="in", options=list_language_options, key=True)
_NEEDED = frozenset({"objectives", "purpose", "start", "end"})


def _read_saved_mandate(ctx: Context) -> StoredValues:
    group = ctx.group()
    ctx.authorise(Action.RUN_GROUP, Target(group_id=group.id))
    _refuse_unable(group)
    language = _read_language(ctx)
    fields = write_charter_fields(_find_base(ctx, group), language)
    values = {param.name: fields[param.name] for param in _list_fields(ctx, language)}
    draft = ctx.tx.mandates.get_draft(group.id)
    return (
        StoredValues(values, ctx.tx.people.member(draft.member_id).name, draft.at)
        if draft
        else StoredValues(values)
    )


def _list_fields(ctx: Context, language: str) -> list[Param]:
    """The inputs of the form. A translation has only texts, and needs none of them."""
    if language == ctx.tx.community.languages[0]:
        return [replace(param, optional=param.name not in _NEEDED) for param in _FIELDS]
    return [replace(param, optional=True) for param in _FIELDS if param.name in TRANSLATED]


def _build_draft_form(ctx: Context, values: Mapping[str, str]) -> Form:
    group = ctx.optional_group()
    if group is None:
        return build_form(ctx, ctx.command, values)
    language = _read_language(ctx)
    original = ctx.tx.community.languages[0]
    title = ctx.l10n.words("Amend {group}’s mandate", group=group)
    intro: list[Element] = [
        ctx.l10n.text(
            "Changes to the mandate only take effect after a vote by the group or a decision "
            "recorded by the secretariat."
        )
    ]
    if language != original:
        base = _find_base(ctx, group)
        name = ctx.l10n.name("language", language)
        title = ctx.l10n.words("{group}’s mandate: {language}", group=group, language=name)
        intro.append(
            ctx.l10n.text(
                "The original text takes precedence. "
                "If you leave a field blank, readers will see the original."
            )
        )
        intro += cards.render_draft(base, ctx.localizers(original)) if base is not EMPTY_CHARTER else []
    params = (GROUP_PARAM, LANGUAGE, *_list_fields(ctx, language))
    return build_group_form(ctx, group, params, {**values, "language": language}, title=title, intro=intro)


def _require_amendable(ctx: Context) -> None:
    _refuse_unable(ctx.group())


@router.command(
    "amend",
    Action.RUN_GROUP,
    summary="Draft a new version or a translation of a group’s mandate",
    example="amend {group} until 2028-12-31",
    params=(replace(RUN_GROUP, key=True), *(replace(param, optional=True) for param in (*_FIELDS, LANGUAGE))),
    title="Amend a mandate",
    submit="Save draft",
    stored=_read_saved_mandate,
    form=_build_draft_form,
    requires=_require_amendable,
)
def amend(ctx: Context) -> Reply:
    """Saves a draft. It becomes the next version through a decision."""
    group = ctx.group()
    base = _find_base(ctx, group)
    language = _read_language(ctx)
    fields = _read_fields(ctx)
    if not fields:
        return Reply(open_form(ctx, ctx.raw_values))
    original = ctx.tx.community.languages[0]
    earlier = [version.charter for version in ctx.tx.mandates.list_versions(group.id)]
    charter = (
        revise_charter(base, fields, original, earlier)
        if language == original
        else translate_charter(base, write_charter_fields(base, language) | fields, language)
    )
    if earlier and charter == earlier[-1]:
        raise Refusal("This draft is the same as the current mandate, so there is nothing to decide.")
    _confirm_overwriting(ctx, group, charter, language)
    ctx.tx.mandates.save_draft(group.id, charter, ctx.member.id)
    ctx.log("mandate-drafted", Key.GROUP.of(group.id), language=language)
    return _show_draft(ctx, group, charter, earlier)


def _refuse_unable(group: Group) -> None:
    if group.kind is not GroupKind.WORKING:
        raise Refusal("{group} has no mandate.", group=group, remedy="Only working groups have a mandate.")
    if not can_be_amended(group):
        raise Refusal("{group} is closed.", group=group)


def _find_base(ctx: Context, group: Group) -> Charter:
    """The text to change: the draft, otherwise the version in force, otherwise an empty mandate."""
    draft, in_force = ctx.tx.mandates.get_draft(group.id), ctx.tx.mandates.get_current(group.id)
    return draft.charter if draft else in_force.charter if in_force else EMPTY_CHARTER


def _read_language(ctx: Context) -> str:
    languages, word = ctx.tx.community.languages, ctx.text("language").strip()
    if not word:
        return languages[0]
    if code := find_language(ctx, word):
        return code
    raise Refusal(
        "“{language}” is not one of this community’s languages.",
        language=ctx.text("language"),
        remedy=phrase("Choose one of: {codes}.", codes=", ".join(languages)),
    )


def _read_fields(ctx: Context) -> dict[str, str]:
    """The typed values; for a form, also the fields that were left empty."""
    typed = {name: ctx.text(name) for name in NAMES if name in ctx.values}
    sent = ctx.request.args.fields
    return typed | {name: "" for name in NAMES if name in sent and name not in typed}


def _confirm_overwriting(ctx: Context, group: Group, charter: Charter, language: str) -> None:
    """Asks before it overwrites a text that exists only in the draft, unless a form has shown it."""
    draft = ctx.tx.mandates.get_draft(group.id)
    sent = ctx.request.args.fields
    if draft is None or SEEN_DIGESTS_FIELD in sent or (sent and draft.member_id == ctx.member.id):
        return
    in_force = ctx.tx.mandates.get_current(group.id)
    kept = [
        write_charter_fields(one, language)
        for one in (in_force.charter if in_force else EMPTY_CHARTER, charter)
    ]
    drafted = write_charter_fields(draft.charter, language)
    if any(all(drafted[name] not in fields[name] for fields in kept) for name in TRANSLATED):
        person = ctx.tx.people.member(draft.member_id).name
        ctx.confirm(
            ctx.l10n.words("Replace existing text in the draft?"),
            ctx.muted("{person} saved this draft on {at}:", person=person, at=draft.at),
            *cards.render_difference(draft.charter, charter, ctx.l10n),
            yes=ctx.l10n.words("Replace text"),
        )


def _show_draft(ctx: Context, group: Group, charter: Charter, earlier: list[Charter]) -> Reply:
    changed = (
        cards.render_difference(earlier[-1], charter, ctx.l10n)
        if earlier
        else cards.render_draft(charter, ctx.l10n)
    )
    translations = (
        ctx.button("Translate", "amend", group.slug, "in", code) for code in ctx.tx.community.languages[1:]
    )
    return ctx.done(
        "Draft saved",
        *changed,
        ctx.muted(
            "If you changed any text, its translations have been removed and you will need "
            "to translate it again."
        ),
        ctx.button("Edit draft", "amend", group.slug),
        *translations,
        *offer_adoption(ctx, group, charter),
    )


def _build_adoption_form(ctx: Context, values: Mapping[str, str]) -> Form:
    group = find_named_group(ctx, values)
    changes = _render_changes(ctx, _find_adoptable_draft(ctx, group)) if group else []
    title = ctx.l10n.words("Adopt {group}’s mandate", group=group) if group else ""
    return build_group_form(ctx, group, ctx.command.params, values, title=title, intro=changes)


def _render_changes(ctx: Context, draft: MandateDraft) -> list[Element]:
    in_force = ctx.tx.mandates.get_current(draft.group_id)
    if in_force is None:
        return cards.render_draft(draft.charter, ctx.l10n)
    return cards.render_difference(in_force.charter, draft.charter, ctx.l10n)


def _require_adoptable_draft(ctx: Context) -> None:
    _find_adoptable_draft(ctx, ctx.group())


@router.command(
    "adopt",
    Action.ADMINISTER,
    summary="Apply a decision to adopt a group’s draft mandate",
    example="adopt {group} under “Decision 4”",
    params=(GROUP_PARAM, DECISION),
    title="Adopt a mandate",
    submit="Adopt mandate",
    form=_build_adoption_form,
    requires=_require_adoptable_draft,
)
def adopt(ctx: Context) -> Reply:
    """Puts the draft into force. The earlier version stays readable and keeps its endorsement."""
    group = ctx.tx.groups.lock(ctx.group().id)
    draft = _find_adoptable_draft(ctx, group)
    decision = read_decision(ctx, group)
    vote = find_named_vote(ctx, decision)
    if vote and vote.opened_at and draft.at > vote.opened_at:
        raise Refusal(
            "Vote {number} does not apply to this draft. The draft was changed after the vote opened.",
            number=vote.id,
            remedy="Put the draft to a new vote.",
        ).offer("View mandate", "mandate", group.slug)
    ctx.propose(
        ctx.l10n.words("Adopt {group}’s new mandate?", group=group),
        *describe_values(ctx, {"decision": decision}),
        *_render_changes(ctx, draft),
        yes=ctx.l10n.words("Adopt mandate"),
    )
    mandate = ctx.tx.mandates.adopt(group.id, draft.charter, decision)
    ctx.tx.mandates.delete_draft(group.id)
    state = GroupState.APPROVED if group.state is GroupState.APPROVED else GroupState.ACTIVE
    step = GroupStep(state, ctx.now, ctx.member.id, decision)
    take_step(ctx.tx, group.id, step, MandateAdopted(group.id, mandate.version))
    ask_about_earlier_votes(ctx.tx, EndorsementSubject.of_mandate(group, mandate.version), ctx.member.id)
    return ctx.show(
        cards.name_version(group, mandate.version, ctx.l10n),
        ctx.l10n.text("This version of the mandate is now in force. The group’s members will be notified."),
        *cards.render_version(ctx.tx, group, mandate, ctx.l10n, ctx.url, ()),
        ctx.button("View mandate", "mandate", group.slug),
    )


def _find_adoptable_draft(ctx: Context, group: Group) -> MandateDraft:
    _refuse_unable(group)
    if group.state is GroupState.PROPOSED:
        raise Refusal(
            "{group} is still awaiting approval.",
            group=group,
            remedy="The first mandate will take effect when the group is approved.",
        ).offer("Approve group", "group", group.slug, "approve")
    draft = ctx.tx.mandates.get_draft(group.id)
    if draft is None:
        raise Refusal("{group} has no draft mandate.", group=group).offer(
            "Draft a new version", "amend", group.slug
        )
    if expired := find_expiry_refusal(ctx, draft.charter):
        raise expired.offer("Edit draft", "amend", group.slug)
    return draft
