"""Commands to draft a new version of a group's mandate, and to adopt that draft.

A mandate says what a working group is to do, and until when. A `Charter` is the content of one version or
draft. `write_charter_fields` stores nothing: it returns a charter's *fields*, the strings that a form shows,
such as `{"purpose": "…", "end": "2028-12-31"}`.

A group has at most one draft, which `amend` saves. A secretary makes the draft the next version with `adopt`,
and must name the *decision* for that: a vote (“vote 12”) or a decision in the minutes.

The original text is in the community's first language. In any other language, `amend` edits a translation.
"""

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
from bot.groups.commands.mandates import find_expiry_refusal, render_adoption_buttons
from bot.groups.decisions import DECISION_PARAM, find_named_vote, read_decision
from bot.groups.forms import MANAGED_GROUP_PARAM, build_group_form, find_named_group
from bot.groups.lifecycle import change_group_state
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Element, Form
from bot.votes.version_requests import ask_about_earlier_votes

router = Router()

_OBJECTIVES_HINT = gettext_noop("One per line. If you reword an objective, keep its number.")
PURPOSE_PARAM = Param("purpose", Takes.TEXT, "Purpose", keyword="purpose")
OBJECTIVES_PARAM = Param("objectives", Takes.LINES, "Objectives", hint=_OBJECTIVES_HINT)
DELIVERABLES_PARAM = Param(
    "deliverables",
    Takes.TEXT,
    "Deliverables",
    keyword="deliverables",
    hint="One per line, with the due date at the end. For example: Customs training module 2027-06-30",
)
END_DATE_PARAM = Param("end", Takes.MOMENT, "End date (inclusive)", keyword="until", is_time_optional=True)
# People type a `keyword` before the value: “until 2028-12-31”. If a parameter `is_rare`, a form
# collapses its input.
_CHARTER_PARAMS = (
    OBJECTIVES_PARAM,
    PURPOSE_PARAM,
    DELIVERABLES_PARAM,
    Param("start", Takes.MOMENT, "From", keyword="from", is_time_optional=True),
    END_DATE_PARAM,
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
CHARTER_FIELDS = tuple(param.name for param in _CHARTER_PARAMS)
TRANSLATABLE_FIELDS = ("objectives", "purpose", "deliverables", "pillar", "plan")
# `key=True` has nothing to do with `keyword`. It marks the parameters that say what is edited, here the
# language and the group. Once their values are known, the form carries them as hidden fields.
LANGUAGE_PARAM = Param(
    "language", Takes.WORD, "Language", keyword="in", options=list_language_options, key=True
)
_REQUIRED_FIELDS = frozenset({"objectives", "purpose", "start", "end"})


def _read_saved_mandate(ctx: Context) -> StoredValues:
    """Returns the form's initial values in the requested language, and who saved the draft when."""
    group = ctx.group()
    ctx.authorise(Action.RUN_GROUP, Target(group_id=group.id))
    _check_can_be_amended(group)
    language = _read_language(ctx)
    fields = write_charter_fields(_get_base_charter(ctx, group), language)
    shown_fields = {param.name: fields[param.name] for param in _list_form_params(ctx, language)}
    draft = ctx.tx.mandates.get_draft(group.id)
    if draft is None:
        return StoredValues(shown_fields)
    return StoredValues(shown_fields, by=ctx.tx.people.member(draft.member_id).name, at=draft.at)


def _list_form_params(ctx: Context, language: str) -> list[Param]:
    """Returns the form's inputs for a language. A translation has only the texts, and all are optional."""
    if language == ctx.tx.community.languages[0]:
        return [replace(param, optional=param.name not in _REQUIRED_FIELDS) for param in _CHARTER_PARAMS]
    return [replace(param, optional=True) for param in _CHARTER_PARAMS if param.name in TRANSLATABLE_FIELDS]


def _build_draft_form(ctx: Context, values: Mapping[str, str]) -> Form:
    group = ctx.optional_group()
    if group is None:
        return build_form(ctx, ctx.command, values)
    language = _read_language(ctx)
    original_language = ctx.tx.community.languages[0]
    title = ctx.l10n.words("Amend {group}’s mandate", group=group)
    intro: list[Element] = [
        ctx.l10n.text(
            "Changes to the mandate only take effect after a vote by the group or a decision "
            "recorded by the secretariat."
        )
    ]
    if language != original_language:
        base_charter = _get_base_charter(ctx, group)
        language_name = ctx.l10n.name("language", language)
        title = ctx.l10n.words("{group}’s mandate: {language}", group=group, language=language_name)
        intro.append(
            ctx.l10n.text(
                "The original text takes precedence. "
                "If you leave a field blank, readers will see the original."
            )
        )
        if base_charter is not EMPTY_CHARTER:
            intro += cards.render_draft(base_charter, ctx.localizers(original_language))
    params = (GROUP_PARAM, LANGUAGE_PARAM, *_list_form_params(ctx, language))
    return build_group_form(ctx, group, params, {**values, "language": language}, title=title, intro=intro)


def _require_amendable(ctx: Context) -> None:
    """The precondition of `amend`, which checks the group that the request names."""
    _check_can_be_amended(ctx.group())


@router.command(
    "amend",
    Action.RUN_GROUP,
    summary="Draft a new version or a translation of a group’s mandate",
    example="amend {group} until 2028-12-31",
    params=(
        replace(MANAGED_GROUP_PARAM, key=True),
        *(replace(param, optional=True) for param in (*_CHARTER_PARAMS, LANGUAGE_PARAM)),
    ),
    title="Amend a mandate",
    submit="Save draft",
    # The form begins with these values. When it is submitted, the command handler compares them with what is
    # stored then, so that it does not overwrite a newer edit.
    stored=_read_saved_mandate,
    form=_build_draft_form,
    requires=_require_amendable,
    admits_outsiders=True,
)
def amend_mandate(ctx: Context) -> Reply:
    """Saves a draft of the mandate, or a translation in that draft.

    It takes effect only when it is adopted.
    """
    group = ctx.group()
    base_charter = _get_base_charter(ctx, group)
    language = _read_language(ctx)
    fields = _read_fields(ctx)
    if not fields:
        # `raw_values` are the arguments as they were typed, so the form keeps the group and the language.
        return Reply(open_form(ctx, ctx.raw_values))
    original_language = ctx.tx.community.languages[0]
    adopted_charters = [version.charter for version in ctx.tx.mandates.list_versions(group.id)]
    if language == original_language:
        # The adopted versions are needed so that no number of an objective or a deliverable is used again.
        charter = revise_charter(base_charter, fields, original_language, adopted_charters)
    else:
        # `translate_charter` replaces the whole translation, so include the texts that do not change.
        translated_fields = write_charter_fields(base_charter, language) | fields
        charter = translate_charter(base_charter, translated_fields, language)
    if adopted_charters and charter == adopted_charters[-1]:
        raise Refusal("This draft is the same as the current mandate, so there is nothing to decide.")
    _confirm_overwriting(ctx, group, charter, language)
    ctx.tx.mandates.save_draft(group.id, charter, ctx.member.id)
    ctx.log("mandate-drafted", Key.GROUP.of(group.id), language=language)
    return _show_draft(ctx, group, charter, adopted_charters)


def _check_can_be_amended(group: Group) -> None:
    """Refuses with the reason unless the group is a working group that has not ended."""
    if group.kind is not GroupKind.WORKING:
        raise Refusal("{group} has no mandate.", group=group, remedy="Only working groups have a mandate.")
    if not can_be_amended(group):
        raise Refusal("{group} is closed.", group=group)


def _get_base_charter(ctx: Context, group: Group) -> Charter:
    """Returns the text to change: the draft, otherwise the current version, otherwise an empty mandate."""
    draft = ctx.tx.mandates.get_draft(group.id)
    current_mandate = ctx.tx.mandates.get_current(group.id)
    if draft:
        return draft.charter
    return current_mandate.charter if current_mandate else EMPTY_CHARTER


def _read_language(ctx: Context) -> str:
    """Returns the code of the requested language; by default the community's first."""
    languages = ctx.tx.community.languages
    word = ctx.text("language").strip()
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
    """Returns the mandate's fields that the request sets. An input that was left empty in a form is ""."""
    # `ctx.values` has the parsed arguments, typed or from a form, but leaves out a form's empty inputs.
    filled_fields = {name: ctx.text(name) for name in CHARTER_FIELDS if name in ctx.values}
    submitted_form = ctx.request.args.fields  # all inputs, even empty ones; nothing for a typed command
    empty_fields = {
        name: "" for name in CHARTER_FIELDS if name in submitted_form and name not in filled_fields
    }
    return filled_fields | empty_fields


def _confirm_overwriting(ctx: Context, group: Group, charter: Charter, language: str) -> None:
    """Asks for confirmation if saving `charter` would lose a text that exists only in the draft.

    It does not ask if the request comes from a form that showed the draft. Nor does it ask if the sender
    replaces their own draft through any form.
    """
    draft = ctx.tx.mandates.get_draft(group.id)
    if draft is None:
        return
    submitted_form = ctx.request.args.fields  # empty for a typed command
    # A form that showed the draft has this hidden field, with a hash of each value that it showed.
    has_seen_draft = SEEN_DIGESTS_FIELD in submitted_form
    if has_seen_draft or (submitted_form and draft.member_id == ctx.member.id):
        return
    if _would_lose_text(ctx, draft, charter, language):
        author_name = ctx.tx.people.member(draft.member_id).name
        ctx.confirm(
            ctx.l10n.words("Replace existing text in the draft?"),
            ctx.muted("{person} saved this draft on {at}:", person=author_name, at=draft.at),
            *cards.render_difference(draft.charter, charter, ctx.l10n),
            yes=ctx.l10n.words("Replace text"),
        )


def _would_lose_text(ctx: Context, draft: MandateDraft, new_charter: Charter, language: str) -> bool:
    """Whether the draft has a text that neither the current mandate nor `new_charter` contains."""
    current_mandate = ctx.tx.mandates.get_current(draft.group_id)
    current_charter = current_mandate.charter if current_mandate else EMPTY_CHARTER
    current_fields = write_charter_fields(current_charter, language)
    new_fields = write_charter_fields(new_charter, language)
    draft_fields = write_charter_fields(draft.charter, language)
    # Each field is a string, so `not in` looks for a substring: a text that is only extended is not lost.
    return any(
        draft_fields[name] not in current_fields[name] and draft_fields[name] not in new_fields[name]
        for name in TRANSLATABLE_FIELDS
    )


def _show_draft(ctx: Context, group: Group, charter: Charter, adopted_charters: list[Charter]) -> Reply:
    if adopted_charters:
        changes = cards.render_difference(adopted_charters[-1], charter, ctx.l10n)
    else:
        changes = cards.render_draft(charter, ctx.l10n)
    translate_buttons = (
        ctx.button("Translate", "amend", group.slug, "in", code) for code in ctx.tx.community.languages[1:]
    )
    return ctx.done(
        "Draft saved",
        *changes,
        ctx.muted(
            "If you changed any text, its translations have been removed and you will need "
            "to translate it again."
        ),
        ctx.button("Edit draft", "amend", group.slug),
        *translate_buttons,
        *render_adoption_buttons(ctx, group, charter),
    )


def _build_adoption_form(ctx: Context, values: Mapping[str, str]) -> Form:
    group = find_named_group(ctx, values)
    changes = _render_changes(ctx, _require_draft_to_adopt(ctx, group)) if group else []
    title = ctx.l10n.words("Adopt {group}’s mandate", group=group) if group else ""
    return build_group_form(ctx, group, ctx.command.params, values, title=title, intro=changes)


def _render_changes(ctx: Context, draft: MandateDraft) -> list[Element]:
    current_mandate = ctx.tx.mandates.get_current(draft.group_id)
    if current_mandate is None:
        return cards.render_draft(draft.charter, ctx.l10n)
    return cards.render_difference(current_mandate.charter, draft.charter, ctx.l10n)


def _require_adoptable_draft(ctx: Context) -> None:
    """The precondition of `adopt`, which checks the group that the request names."""
    _require_draft_to_adopt(ctx, ctx.group())


@router.command(
    "adopt",
    Action.ADMINISTER,
    summary="Apply a decision to adopt a group’s draft mandate",
    example="adopt {group} under “Decision 4”",
    params=(GROUP_PARAM, DECISION_PARAM),
    title="Adopt a mandate",
    submit="Adopt mandate",
    form=_build_adoption_form,
    requires=_require_adoptable_draft,
    admits_outsiders=True,
)
def adopt_mandate(ctx: Context) -> Reply:
    """Makes the draft the current mandate. The earlier version stays readable, and keeps its endorsement."""
    group = ctx.tx.groups.lock(ctx.group().id)
    draft = _require_draft_to_adopt(ctx, group)
    decision = read_decision(ctx, group)
    vote = find_named_vote(ctx, decision)
    if vote and vote.opened_at and draft.at > vote.opened_at:
        raise Refusal(
            "Vote {number} does not apply to this draft. The draft was changed after the vote opened.",
            number=vote.id,
            remedy="Put the draft to a new vote.",
        ).offer("View mandate", "mandate", group.slug)
    # The sender sees this question if the command was guessed or would notify many people.
    ctx.propose(
        ctx.l10n.words("Adopt {group}’s new mandate?", group=group),
        *describe_values(ctx, {"decision": decision}),
        *_render_changes(ctx, draft),
        yes=ctx.l10n.words("Adopt mandate"),
    )
    mandate = ctx.tx.mandates.adopt(group.id, draft.charter, decision)
    ctx.tx.mandates.delete_draft(group.id)
    # An approved group stays approved. Any other, such as a dormant one, becomes active. The step is the
    # entry in the group's history, and `MandateAdopted` the notification for its members.
    state = GroupState.APPROVED if group.state is GroupState.APPROVED else GroupState.ACTIVE
    step = GroupStep(state, ctx.now, ctx.member.id, decision)
    change_group_state(ctx.tx, group.id, step, MandateAdopted(group.id, mandate.version))
    # If a vote to endorse an earlier version is pending, ask which version it should be about.
    ask_about_earlier_votes(ctx.tx, EndorsementSubject.of_mandate(group, mandate.version), ctx.member.id)
    return ctx.show(
        cards.name_version(group, mandate.version, ctx.l10n),
        ctx.l10n.text("This version of the mandate is now in force. The group’s members will be notified."),
        *cards.render_mandate_version(ctx.tx, group, mandate, ctx.l10n, ctx.url, updates=()),
        ctx.button("View mandate", "mandate", group.slug),
    )


def _require_draft_to_adopt(ctx: Context, group: Group) -> MandateDraft:
    """Returns the group's draft, and refuses if there is none or it cannot be adopted now."""
    _check_can_be_amended(group)
    if group.state is GroupState.PROPOSED:
        raise Refusal(
            "{group} is still awaiting approval.",
            group=group,
            remedy="The first mandate will take effect when the group is approved.",
        ).offer("Approve group", "group", group.slug, "approve")
    draft = ctx.tx.mandates.get_draft(group.id)
    if draft is None:
        refusal = Refusal("{group} has no draft mandate.", group=group)
        raise refusal.offer("Draft a new version", "amend", group.slug)
    if expiry_refusal := find_expiry_refusal(ctx, draft.charter):
        raise expiry_refusal.offer("Edit draft", "amend", group.slug)
    return draft
