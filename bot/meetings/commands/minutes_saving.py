"""Saves a correction of the minutes, and tells its writer what has changed."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form
from bot.commands.left_out import say_left_out
from bot.commands.params import list_languages
from bot.domain.meetings.decisions import Entry
from bot.domain.meetings.minutes import Minutes, Part
from bot.domain.prose import Run
from bot.domain.refusal import Refusal, phrase
from bot.domain.text_limits import check_length
from bot.domain.titled_links import has_title, spell_out
from bot.facts.meetings import read_meeting
from bot.meetings.cards import minutes_persons
from bot.meetings.cards.decisions import render_continued, render_withdrawn
from bot.meetings.cards.minutes_corrections import tidy_lines, write_part
from bot.meetings.cards.minutes_languages import (
    Corrected,
    build_translation_buttons,
    correct_part,
    render_uncorrected,
)
from bot.meetings.cards.minutes_versions import Content
from bot.meetings.minuted_decisions import DecisionChanges
from bot.meetings.minutes import keep_version
from bot.phrases import marked
from bot.requests import Reply
from bot.views import Card, Element, Prose, Style, Text

LONGEST = 3000
"""Code points of a part's text. A part that is drafted nearly that long, or longer, may grow by `GROWTH`."""
GROWTH = 1000
AS_DRAFTED = "-"
"""Typed to restore the drafted text."""
YES = "yes"
TRANSLATION = Param(
    "translation",
    Takes.WORD,
    "Other languages",
    optional=True,
    hint="Without this, I make the same change there.",
    options=lambda ctx: [(YES, ctx.speech.words("Leave them: this is a translation"))],
)


def find_limit(text: str) -> int:
    return max(LONGEST, len(text) + GROWTH)


def is_marked_as_translation(ctx: Context) -> bool:
    """The mark may come from the question about it, also for a command without this parameter."""
    return ctx.request.args.by_name.get(TRANSLATION.name) == YES


def is_released_form(ctx: Context, part: Part) -> bool:
    """Whether an earlier version has shown the form. It has promised that an emptied box undoes."""
    return f"{part}-was" in ctx.request.args.fields


def save_corrections(
    ctx: Context, minutes: Minutes, content: Content, language: str, changes: Mapping[Part, str]
) -> Reply:
    if not changes:
        raise Refusal("Nothing has changed since version {number}.", number=minutes.latest.number)
    before = content
    is_translation = is_marked_as_translation(ctx)
    texts = {part: _check_text(text, content.find_drafted(part, language)) for part, text in changes.items()}
    meeting = read_meeting(ctx.tx, minutes.meeting_id)
    decisions = DecisionChanges(ctx.tx, meeting, content, language, ctx.member.id)
    if Part.DECISIONS in texts:
        decisions.apply(texts.pop(Part.DECISIONS), is_translation=is_translation)
        _confirm_replacing(ctx, decisions)
        _confirm_restoring(ctx, decisions)
        _confirm_withdrawing(ctx, decisions.withdrawn)
    done = Corrected(decisions.content)
    for part, text in texts.items():
        done = correct_part(done, part, language, text, is_translation=is_translation)
    content = done.content
    corrected = keep_version(ctx.tx, minutes.meeting_id, content, ctx.member.id)
    new_text: list[Element] = []
    if ctx.text("text") and ctx.text("part"):  # a typed correction is shown as it reads now
        card = content.part(next(iter(changes)), language)
        new_text = [
            ctx.speech.paragraph(card.title, style=Style.HEADING),
            *minutes_persons.name_persons(ctx.tx, card.body),
        ]
    others = {code: name for code, name in list_languages(ctx) if code != language}
    touched = ((min(changes), code) for code in done.untranslated | done.left_out)
    number = str(minutes.meeting_id)
    return ctx.done(
        "Corrected",
        ctx.speech.text("This is version {number}.", number=corrected.latest.number),
        *(render_withdrawn(decision, ctx.speech) for decision in decisions.withdrawn),
        *(render_continued(decision, ctx.speech) for decision in decisions.continued),
        *new_text,
        _name_lost_links(ctx, [(before.part(p, language), content.part(p, language)) for p in changes]),
        *_say_other_languages(ctx, before, done, others),
        *render_uncorrected(content, ctx.speech),
        ctx.button("Read it", "note", number),
        *build_translation_buttons(minutes.meeting_id, {*touched, *content.uncorrected}, ctx.speech),
    )


def _check_text(text: str, drafted: Card) -> str | None:
    """The lines of a correction; None for the drafted ones."""
    too_long = phrase("The text is too long: {length} characters of {limit}.")
    checked = check_length(text, find_limit(write_part(drafted)), too_long)
    return None if checked == AS_DRAFTED else tidy_lines(checked)


def _render_decisions(ctx: Context, decisions: Iterable[Entry]) -> list[Text]:
    return [ctx.speech.paragraph(f"{one.reference}. {one.text}") for one in decisions]


def _render_also_withdrawn(ctx: Context, withdrawn: Sequence[Entry]) -> list[Text]:
    """Plenary asks only once, so each question names the decisions that would be withdrawn."""
    if not withdrawn:
        return []
    return [ctx.speech.text("Your text also withdraws:"), *_render_decisions(ctx, withdrawn)]


def _confirm_replacing(ctx: Context, decisions: DecisionChanges) -> None:
    if not decisions.doubtful:
        return
    form = build_form(ctx, replace(ctx.command, params=(TRANSLATION,)), {})
    ctx.confirm(
        ctx.speech.words("Is this a translation?"),
        ctx.speech.text("If so, mark it below. Otherwise your text replaces this in every language:"),
        *_render_decisions(ctx, decisions.doubtful),
        *_render_also_withdrawn(ctx, decisions.withdrawn),
        yes=ctx.speech.words("Save the correction"),
        erases=True,
        inputs=form.inputs,
    )


def _confirm_restoring(ctx: Context, decisions: DecisionChanges) -> None:
    if decisions.restored and not is_released_form(ctx, Part.DECISIONS):
        ctx.confirm(
            ctx.speech.words("Undo everybody’s corrections of the decisions?"),
            ctx.speech.text("In every language, the minutes then say again:"),
            *_render_decisions(ctx, decisions.restored),
            *_render_also_withdrawn(ctx, decisions.withdrawn),
            yes=ctx.speech.words("Restore this text"),
            erases=True,
        )


def _confirm_withdrawing(ctx: Context, withdrawn: Sequence[Entry]) -> None:
    if withdrawn:
        ctx.confirm(
            ctx.speech.words("Withdraw the decisions that your text leaves out?"),
            *_render_decisions(ctx, withdrawn),
            yes=ctx.speech.words("Save the correction"),
            erases=True,
        )


def _say_other_languages(
    ctx: Context, before: Content, done: Corrected, others: Mapping[str, str]
) -> Iterator[Text]:
    names: dict[str, list[str]] = defaultdict(list)
    for code, name in others.items():
        if all(before.part(part, code) == done.content.part(part, code) for part in Part):
            names[marked("It says the same as before in: {languages}.")].append(name)
        elif code in done.untranslated:
            names[marked("I put your words, untranslated, into: {languages}.")].append(name)
        elif code in done.left_out:
            names[marked("I could make only some of your changes in: {languages}.")].append(name)
        else:
            names[marked("I made the same change in: {languages}.")].append(name)
    for sentence, languages in names.items():
        yield ctx.speech.text(sentence, languages=", ".join(languages))


def _name_lost_links(ctx: Context, parts: Iterable[tuple[Card, Card]]) -> Text | None:
    """A corrected part is plain text, so a note that was reworded there loses what is behind its titles."""
    lost = [
        ctx.speech.words("the link {link}", link=spell_out(link))
        for before, after in parts
        for link in _list_titled_links(before)
        if link not in _list_titled_links(after) and link.url not in write_part(after)
    ]
    return say_left_out(ctx, lost) if lost else None


def _list_titled_links(card: Card) -> list[Run]:
    lines = (line for element in card.body if isinstance(element, Prose) for line in element.lines)
    return [run for line in lines for run in line.runs if has_title(run)]
