"""A version has one file. If a message has several, its sender chooses one before anything is published."""

from __future__ import annotations

from bot.commands.context import Context
from bot.commands.proposals import QUESTION_HASH_LENGTH, QUESTION_ID_FIELD
from bot.domain.files import StoredFile, split_extension
from bot.domain.refusal import Refusal
from bot.domain.spelling import hash_text, read_number
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.domain.votes.endorsements import EndorsementSubject
from bot.files.attaching import attach_files, build_file_id_args, list_offered_files, list_offered_ids
from bot.files.cards import describe_file_problem, format_file_name
from bot.requests import Args, Reply
from bot.views import Button, Spans, Style, Text, join_sentences

CHOSEN_FILE = "chosen-file"


def ask_which_file(ctx: Context, title: str, link: str) -> Reply | None:
    """The question with one button per file; None if there is nothing to choose."""
    usable = _list_usable(ctx)
    if len(usable) <= 1:
        return None
    if len(title) + len(link) > MAX_BUTTON_ARGUMENT_LENGTH:  # a button could not carry them
        raise Refusal(
            "Each version can have only one file.",
            remedy="Send your message again with only the file you want to publish.",
        )
    card = ctx.l10n.card(
        ctx.l10n.words("Which file should {group} publish?", group=ctx.group()),
        ctx.l10n.text(
            "A published version can only have one file and cannot be withdrawn. "
            "The other files will not be saved."
        ),
        *(_offer_file(ctx, file, title, link) for file in usable),
    )
    return Reply(card, is_question=True)


def _list_usable(ctx: Context) -> list[StoredFile]:
    """The files that can become the version's file. After a choice, that is only the chosen one."""
    usable = [file for file in list_offered_files(ctx) if file.is_kept_or_waiting]
    choice = ctx.request.args.by_name.get(CHOSEN_FILE)
    if choice is None:
        return usable
    chosen = [file for file in usable if file.id == read_number(choice)]
    if not chosen:
        raise Refusal("This file is no longer available.", remedy="Send the file again.").offer(
            "Outputs", "outputs"
        )
    return chosen


def _offer_file(ctx: Context, file: StoredFile, title: str, link: str) -> Button:
    """If the message has no title, the output is named after the chosen file."""
    written = ctx.request.written
    is_untitled = written is not None and ctx.text("title") not in written.line
    values = {
        "group": ctx.group().slug,
        "title": split_extension(file.name)[0] if is_untitled and file.name else title,
        "link": link,
        CHOSEN_FILE: str(file.id),
        QUESTION_ID_FIELD: hash_text(ctx.request_key)[:QUESTION_HASH_LENGTH],
        **build_file_id_args(list_offered_ids(ctx)),
    }
    return Button(format_file_name(file, ctx.l10n), ctx.command.name, Args.from_names(values).to_button())


def attach_version_file(ctx: Context, subject: EndorsementSubject) -> list[Text]:
    """Attaches the one usable file, and returns the note about the others. Without one, all stay links."""
    offered = list_offered_files(ctx)
    attached = _list_usable(ctx) or offered
    attach_files(ctx.tx, str(subject), (file.id for file in attached), max_files=1)
    others = [file for file in offered if file not in attached and not ctx.tx.files.list_subjects(file.id)]
    for file in others:
        ctx.tx.files.delete(file.id)
    note = join_sentences(*(_say_not_kept(ctx, file) for file in others))
    return [ctx.l10n.paragraph(*note, style=Style.MUTED)] if note else []


def _say_not_kept(ctx: Context, file: StoredFile) -> Spans:
    name = format_file_name(file, ctx.l10n)
    if file.problem:
        return describe_file_problem(name, file.problem, ctx.l10n)
    return ctx.l10n.say("{name} was not saved because a version can only have one file.", name=name)
