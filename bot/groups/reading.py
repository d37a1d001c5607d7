"""Parser rules that recognise typed text as a reply to an update, or as a schedule of update requests.

The parser calls these functions. Each `read_…` function returns an `Intent`, the command that the text may
mean, or None if its rule does not apply. The sender must confirm an intent unless it `is_certain`, and can
choose one of its `alternatives` instead.

`ctx.last_question` holds the ways in which text can answer Plenary's last message, or the one that is quoted.
Its `text` is a `TextAnswer`: the command that receives free text, the `field` for that text, and further
`args`.
"""

from dataclasses import replace
from datetime import timedelta

from bot.args import Args
from bot.commands.context import Context
from bot.commands.rich_text import convert_to_markdown
from bot.domain.expecting import expect
from bot.domain.groups.updates import Update
from bot.domain.policy import Action
from bot.domain.schedules import split_schedule
from bot.domain.spelling import read_number
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.facts.questions import Question
from bot.groups.announcing import AnnouncementPosted
from bot.groups.cards.replies import REPLY_COMMAND, UpdateReplied
from bot.groups.cards.update_lists import UPDATES_PER_PAGE
from bot.groups.cards.updates import shorten_update
from bot.groups.unposted import ATTENDANCE_COMMANDS, OTHER_USES_FIELD
from bot.reading.intents import Intent
from bot.reading.line import Line
from bot.views import Button

_LABEL_EXCERPT_LENGTH = 24
"""How many characters of an update a button's label quotes."""
ANNOUNCEMENT_REPLY_WINDOW = timedelta(days=3)
"""For this long after an announcement has arrived, its reader's next text is proposed as a reply."""


def read_schedule_line(line: Line) -> Intent | None:
    """Recognises a schedule that names no group, such as “ask for news every Friday 10:00”.

    The ordinary parsing fails on it, because it takes the rhythm for the group's name.
    """
    attempt = line.attempt  # the ordinary parsing, as the command with which the line begins
    if attempt is None or attempt.fits or attempt.command.name != "ask for news":
        return None
    text_after_command = attempt.args.source
    if split_schedule(text_after_command, line.vocabulary) is None:
        return None
    return Intent(attempt.command.name, Args.from_names({"text": text_after_command}), is_certain=True)


def read_reply_to_notice(text: str, ctx: Context) -> Intent | None:
    """Proposes the text as a reply if it quotes a private message such as “Ana replied to your update”.

    This applies to any text, because even “Thanks” is then meant for that person and not for Plenary.
    """
    quoted_reference = ctx.request.answers
    # `is_addressed` means that the text follows `/wg` or a mention.
    if not quoted_reference or ctx.request.is_addressed:
        return None
    text_answer = ctx.last_question.text
    if text_answer is None or text_answer.command != REPLY_COMMAND:
        return None
    if not ctx.tx.messages.find_by_reference(quoted_reference, ctx.member.id):
        return None  # Plenary has not sent the quoted message to this member
    return Intent(REPLY_COMMAND, Args.from_names({**dict(text_answer.args), text_answer.field: text}))


def limit_awaited_reply(question: Question, ctx: Context) -> Question:
    """Stops free text from counting as a reply to an announcement, where that no longer fits.

    `question` holds the ways to answer Plenary's last message. It is returned without its `text` if that
    message is an announcement that is old or withdrawn, or if the sender's text follows `/wg` or a mention.
    Otherwise it is returned unchanged.
    """
    if question.text is None or question.text.command != REPLY_COMMAND:
        return question
    # Both kinds of message accept a typed reply. Find out which came last, because the limits apply only to
    # an announcement.
    kinds = (AnnouncementPosted.name, UpdateReplied.name)
    latest = ctx.tx.messages.list_sent_to(ctx.member.id, limit=1, kinds=kinds)
    if not latest:
        return question
    prompt, sent_at = latest[0]
    if prompt.kind != AnnouncementPosted.name:
        return question
    is_withdrawn = expect(ctx.tx.updates.get(prompt.subject_id)).withdrawn_at is not None
    is_over = is_withdrawn or ctx.now - sent_at > ANNOUNCEMENT_REPLY_WINDOW
    return replace(question, text=None) if is_over or ctx.request.is_addressed else question


def offer_as_reply(intent: Intent, ctx: Context) -> Intent:
    """Adds *Reply to …* buttons to a proposed update, one for each update that the text may answer."""
    if intent.command != "preview-update" or not ctx.is_allowed(Action.SEE):
        return intent
    text = convert_to_markdown(ctx, intent.args.by_name.get("text", ""))
    if not 0 < len(text) <= MAX_BUTTON_ARGUMENT_LENGTH:
        return intent
    return replace(intent, alternatives=(*list_reply_offers(ctx, text), *intent.alternatives))


def list_reply_offers(ctx: Context, text: str) -> tuple[Button, ...]:
    """Returns a *Reply to …* button for each update that the sender's message may answer."""
    updates = _list_answerable_updates(ctx)
    return tuple(
        Button(
            _format_reply_label(ctx, update, updates),
            REPLY_COMMAND,
            Args.from_names({"update": str(update.id), "text": text}).to_button(),
        )
        for update in updates
    )


def note_other_uses(intent: Intent) -> Intent:
    """Tells the preview of an update which attendance commands are offered as alternatives to it.

    These commands say whether the sender attends a meeting or call. If the sender chooses one of them, they
    are not reminded to post the text. Any other intent is returned unchanged.
    """
    commands = ATTENDANCE_COMMANDS.intersection(button.command for button in intent.alternatives)
    if intent.command != "preview-update" or not commands or not intent.args.named:
        return intent
    values = {**intent.args.named, OTHER_USES_FIELD: ",".join(sorted(commands))}
    return replace(intent, args=Args.from_names(values))


def _list_answerable_updates(ctx: Context) -> list[Update]:
    """Returns other members' updates in the message that the text quotes, or else in the latest message."""
    # The message has a reply button for each update, whose first argument is the update's id.
    update_ids = (
        button.args[0]
        for button in ctx.last_question.buttons
        if button.command == REPLY_COMMAND and button.args
    )
    updates = filter(None, (ctx.tx.updates.get(read_number(update_id)) for update_id in update_ids))
    answerable = [
        update for update in updates if update.member_id != ctx.member.id and update.withdrawn_at is None
    ]
    return answerable[:UPDATES_PER_PAGE]


def _format_reply_label(ctx: Context, update: Update, updates: list[Update]) -> str:
    """Returns the label of a reply button: the author's name, or the first words if they wrote several."""
    if sum(other.member_id == update.member_id for other in updates) > 1:
        excerpt = shorten_update(update, _LABEL_EXCERPT_LENGTH, ctx.l10n)
        return ctx.l10n.words("Reply to “{words}”", words=excerpt)
    return ctx.l10n.words("Reply to {person}", person=ctx.tx.people.member(update.member_id).name)
