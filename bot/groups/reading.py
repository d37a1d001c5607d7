"""Reads words for Plenary as a reply to an update, or as a schedule for a group's news."""

from __future__ import annotations

from dataclasses import replace
from datetime import timedelta

from bot.commands.context import Context
from bot.commands.rich_text import convert_to_markdown
from bot.domain.expecting import expect
from bot.domain.groups.news_schedules import split_schedule
from bot.domain.groups.updates import Update
from bot.domain.keys import Key, split_key
from bot.domain.policy import Action
from bot.domain.spelling import read_number
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.facts.questions import Question
from bot.groups.announcing import AnnouncementPosted
from bot.groups.cards.replies import REPLY, UpdateReplied
from bot.groups.cards.update_lists import PAGE
from bot.groups.cards.updates import shorten_update
from bot.groups.unposted import ATTENDING, OTHER_USES
from bot.reading.intents import Intent
from bot.reading.line import Line
from bot.requests import Args
from bot.views import Button
from bot.votes.remarks import find_discussed_subject

_FIRST_WORDS = 24
"""Characters of an update on a button."""
ANSWERED_WITHIN = timedelta(days=3)
"""For this long after an announcement has arrived, its reader's next words are proposed as a reply."""


def read_schedule_line(line: Line) -> Intent | None:
    """“ask for news every Friday 10:00” leaves out the group, whose place the rhythm would take."""
    attempt = line.attempt
    if attempt is None or attempt.fits or attempt.command.name != "ask for news":
        return None
    if split_schedule(attempt.args.source, line.vocabulary) is None:
        return None
    return Intent(attempt.command.name, Args.from_names({"text": attempt.args.source}), is_certain=True)


def read_under_update(typed: str, ctx: Context) -> Intent | None:
    """A reply, if somebody mentions Plenary in the thread of an update and writes no command."""
    kind, number = split_key(find_discussed_subject(ctx))
    return Intent(REPLY, Args.from_button(number, typed), is_certain=True) if kind == Key.UPDATE else None


def read_under_notice(typed: str, ctx: Context) -> Intent | None:
    """Proposes any words that quote the private message about a reply: “Thanks” is then not for Plenary."""
    asked = ctx.last_question.text if ctx.request.answers and not ctx.request.is_addressed else None
    if (
        asked is None
        or asked.command != REPLY
        or not ctx.tx.messages.find_by_reference(ctx.request.answers, ctx.member.id)
    ):
        return None
    return Intent(REPLY, Args.from_names({**dict(asked.args), asked.field: typed}))


def limit_awaited_reply(question: Question, ctx: Context) -> Question:
    """An announcement awaits no reply if it is old or withdrawn, or if the words follow `/wg`."""
    if question.text is None or question.text.command != REPLY:
        return question
    latest = ctx.tx.messages.list_sent_to(ctx.member.id, 1, (AnnouncementPosted.name, UpdateReplied.name))
    if not latest or latest[0][0].kind != AnnouncementPosted.name:
        return question
    ((prompt, sent_at),) = latest
    is_withdrawn = expect(ctx.tx.updates.get(prompt.subject_id)).withdrawn_at is not None
    is_over = is_withdrawn or ctx.now - sent_at > ANSWERED_WITHIN
    return replace(question, text=None) if is_over or ctx.request.is_addressed else question


def offer_as_reply(intent: Intent, ctx: Context) -> Intent:
    """Adds buttons that send a proposed update as a reply to one in the message that it follows."""
    if intent.command != "preview-update" or not ctx.is_allowed(Action.SEE):
        return intent
    text = convert_to_markdown(ctx, intent.args.by_name.get("text", ""))
    if not 0 < len(text) <= MAX_BUTTON_ARGUMENT_LENGTH:
        return intent
    updates = _list_answerable(ctx)
    buttons = (
        Button(
            _name_reply(ctx, update, updates),
            REPLY,
            Args.from_names({"update": str(update.id), "text": text}).to_button(),
        )
        for update in updates
    )
    return replace(intent, alternatives=(*buttons, *intent.alternatives))


def note_other_uses(intent: Intent) -> Intent:
    """Tells the preview of an update that its words may also sign their writer up, or excuse them."""
    uses = ATTENDING.intersection(button.command for button in intent.alternatives)
    if intent.command != "preview-update" or not (uses and intent.args.named):
        return intent
    return replace(intent, args=Args.from_names({**intent.args.named, OTHER_USES: ",".join(sorted(uses))}))


def _list_answerable(ctx: Context) -> list[Update]:
    """Other people's updates in the message that the words reply to, or in the latest one."""
    numbers = (
        button.args[0] for button in ctx.last_question.buttons if button.command == REPLY and button.args
    )
    updates = filter(None, (ctx.tx.updates.get(read_number(number)) for number in numbers))
    return [one for one in updates if one.member_id != ctx.member.id and one.withdrawn_at is None][:PAGE]


def _name_reply(ctx: Context, update: Update, updates: list[Update]) -> str:
    """An update is called by its author, or by its first words if they have written several."""
    if sum(one.member_id == update.member_id for one in updates) > 1:
        return ctx.l10n.words("Reply to “{words}”", words=shorten_update(update, _FIRST_WORDS, ctx.l10n))
    return ctx.l10n.words("Reply to {person}", person=ctx.tx.people.member(update.member_id).name)
