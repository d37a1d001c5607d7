"""Parses edited and deleted chat messages, and messages that people write to each other.

A message is *overheard* if it is not addressed to Plenary. It only counts if it is a ballot, an answer to a
poll, or a *remark*: a comment in the thread of a vote, or a reply in the thread of an update.

The result is an `Intent` (a command with its arguments, which runs without confirmation if it `is_certain`),
or a `Reply` that asks back. `request.origin` identifies the chat message, even after an edit. An argument
`AGREEMENT_FIELD: WARNING_ACCEPTED` skips the command's own “Are you sure?”.
"""

from contextlib import suppress
from dataclasses import replace

from bot.args import Args
from bot.commands.command import Command
from bot.commands.context import Context
from bot.commands.fitting import Fitter
from bot.commands.proposals import AGREEMENT_FIELD, WARNING_ACCEPTED
from bot.commands.registry import Registry
from bot.commands.rich_text import build_edit_refusal
from bot.domain.keys import Key, split_key
from bot.domain.refusal import Refusal
from bot.domain.votes.remarks import accepts_comments
from bot.facts.channels import find_thread_key
from bot.facts.questions import find_question
from bot.groups.cards.call_papers import AGENDA_COMMAND, NOTES_COMMAND
from bot.groups.cards.replies import REPLY_COMMAND
from bot.groups.commands.thread_remarks import SHARE_MESSAGE_COMMAND, SHARE_REPLY_COMMAND
from bot.ports import Transaction
from bot.reading.commands import read_command
from bot.reading.intents import Intent, ParseResult
from bot.reading.line import Line
from bot.requests import Reply, Request
from bot.service.parser.alternatives import POSTING_COMMANDS
from bot.service.parser.typed_lines import read_line
from bot.sources import Deleted
from bot.votes.choices import build_ballot_reader
from bot.votes.reading.replies import find_answered_vote, is_ballot_pending, read_replied_choice
from bot.votes.remarks import find_discussed_subject, find_message_place

_MAX_BALLOT_WORDS = 5
"""A longer overheard line is meant for the other people, and is no ballot."""
_MAX_CHOICE_WORDS = 2
"""A longer line under a vote is a comment, even if it contains a choice."""


def read_edit(typed: str, ctx: Context, registry: Registry) -> Intent:
    """Returns the intent that applies an edited message to its update, preview, remark or ballot.

    Refuses all other edits. For a ballot it returns the command `vote`, which itself refuses the edit unless
    this same message has cast the sender's current ballot.
    """
    meaning = _try_to_read(typed, ctx, registry)
    intent = meaning if isinstance(meaning, Intent) else Intent(command="", args=Args())
    source = ctx.member.id, ctx.request.origin  # the author and the chat message
    if ctx.tx.updates.find_by_origin(*source) or ctx.tx.update_drafts.find_by_origin(*source):
        # The message has become an update or a preview, so its new text is one too.
        intent = _read_as_update(typed, intent, Fitter(ctx, registry))
        return replace(intent, is_certain=True, alternatives=())
    place = find_message_place(ctx)
    remark = ctx.tx.remarks.find_by_message(place) if place else None
    # `unclear` is the remark that flags a vote's question as unclear.
    if intent.command == "vote" or (remark and intent.command in ("comment", "unclear", REPLY_COMMAND)):
        return replace(intent, is_certain=True, alternatives=())
    if remark and not ctx.request.is_addressed:  # it does not begin with `/wg` or a mention
        return _build_share_intent(typed, remark.subject)
    raise build_edit_refusal()


def _read_as_update(typed: str, intent: Intent, fitter: Fitter) -> Intent:
    """Returns the intent that gives an update the text of its edited message.

    `intent` is the parser's result. A command's own words must never become a part of the update. So the
    commands for an update, a call's agenda and its notes give only their text, and all others are refused.
    """
    line = Line(typed, fitter)
    attempt = read_command(line) or line.attempt
    text = typed
    if attempt and attempt.command.name in (AGENDA_COMMAND, NOTES_COMMAND):
        text = attempt.values.get("text", "")
        if not (attempt.fits and text):
            raise build_edit_refusal()
    elif intent.command in POSTING_COMMANDS:
        return intent
    elif attempt and _is_meant_as_command(typed, attempt.command, intent):
        raise build_edit_refusal()
    return Intent("preview-update", Args.from_names({"text": text}))


def _is_meant_as_command(typed: str, command: Command, intent: Intent) -> bool:
    """Whether a line that begins with a command's name is that command, even if it has a mistake.

    With a capital letter, the name may be the first word of a sentence: “Output of the workshop is ready”.
    """
    is_post = command.takes_files and (intent.command == command.name or typed[:1].islower())
    return intent.is_certain or is_post


def read_deletion(ctx: Context) -> Intent | None:
    """Returns the intent that withdraws the update of a deleted message, or drops its preview.

    Returns None if there is neither. A group's report is stored as an update too, but is not withdrawn.
    """
    if not isinstance(ctx.request.source, Deleted):
        return None
    source = ctx.member.id, ctx.request.origin
    update = ctx.tx.updates.find_by_origin(*source)
    if update and update.withdrawn_at is None and not update.is_report:
        confirmed_args = Args.from_names({"update": str(update.id), AGREEMENT_FIELD: WARNING_ACCEPTED})
        return Intent("withdraw", confirmed_args, is_certain=True)
    draft = ctx.tx.update_drafts.find_by_origin(*source)
    if draft and draft.text:
        return Intent("drop-preview", Args.from_button(str(draft.id)), is_certain=True)
    return None


def is_under_update(tx: Transaction, request: Request) -> bool:
    """Whether a message is in the thread of an update."""
    replied_to = request.answers
    if not replied_to:
        return False
    kind, _ = split_key(find_thread_key(tx, request.conversation, replied_to))  # a key such as "update:12"
    return kind == Key.UPDATE


def read_overheard(typed: str, ctx: Context, registry: Registry) -> ParseResult | None:
    """Parses an overheard message as a ballot, a remark or an edit of one. Returns None for anything else."""
    place = find_message_place(ctx)
    remark = ctx.tx.remarks.find_by_message(place) if place else None
    if remark:
        # The message is already stored as a remark. Emptying or deleting it withdraws the remark.
        if _is_empty(typed, ctx):
            confirmed_args = Args.from_names({"remark": str(remark.id), AGREEMENT_FIELD: WARNING_ACCEPTED})
            return Intent("unsay", confirmed_args, is_certain=True)
        return _build_share_intent(typed, remark.subject)
    line = Line(typed, Fitter(ctx, registry))
    if meaning := read_replied_choice(typed, line) or _read_ballot(line):
        return meaning
    if not _is_empty(typed, ctx) and _is_remark(line):
        return _build_share_intent(typed, find_discussed_subject(ctx))
    return None


def _is_empty(typed: str, ctx: Context) -> bool:
    """Whether a message has no words, table or file. A deleted one has none of them."""
    written = ctx.request.written
    return not (typed.strip() or (written and (written.lines or written.files)))


def _build_share_intent(typed: str, subject: str) -> Intent:
    """Returns the intent that stores the message as a remark on `subject`, or changes that remark."""
    command = SHARE_REPLY_COMMAND if split_key(subject)[0] == Key.UPDATE else SHARE_MESSAGE_COMMAND
    return Intent(command, Args.from_names({"text": typed}), is_certain=True)


def _read_ballot(line: Line) -> ParseResult | None:
    """Parses “vote 12 yes” anywhere, or “yes” under a vote from somebody who has not voted yet."""
    # The line replies to the message of a vote in which the sender still has to vote.
    is_answer = not line.numbers and is_ballot_pending(find_answered_vote(line.ctx), line.ctx)
    if len(line.words) > _MAX_BALLOT_WORDS:
        return None
    names_vote = line.mentions_voting and line.vote_number
    if not (is_answer or names_vote):
        return None
    meaning = _try_to_read(line.text, line.ctx, line.fitter.registry)
    if isinstance(meaning, Reply):
        # The reply only counts if it asks for confirmation, with the buttons of a ballot.
        proposes_ballot = meaning.is_question and find_question(meaning).vote
        return meaning if proposes_ballot else None
    # The first argument is the vote's number. Without a choice after it, the line is no ballot.
    return meaning if meaning and meaning.command == "vote" and meaning.args.tokens[1:] else None


def _is_remark(line: Line) -> bool:
    """Whether the line is written under an update, or under a vote that still takes comments.

    Under a vote, a bare choice such as “yes” is no remark, because it may answer anything.
    """
    ctx = line.ctx
    subject_key = find_discussed_subject(ctx) if ctx.request.message else ""  # such as "vote:12"
    kind, number = split_key(subject_key)
    vote = ctx.tx.votes.get(int(number)) if kind == Key.VOTE else None
    if vote is None or not accepts_comments(vote):
        return kind == Key.UPDATE
    choice_reader = build_ballot_reader(ctx, vote.rule)
    if len(line.words) > _MAX_CHOICE_WORDS:
        return True
    return not choice_reader.read(line.ballot_text, correct_typos=False).choice


def _try_to_read(typed: str, ctx: Context, registry: Registry) -> ParseResult | None:
    with suppress(Refusal):
        return read_line(typed, ctx, registry)
    return None
