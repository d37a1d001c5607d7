"""Lets the sender choose one file when a message that publishes an output has several.

An output is a group's published work, and each of its versions has at most one file. The question comes
before anything is published. Its buttons run the same command again with the chosen file's id.

The "offered" files are those that the sender has supplied: with their message, or as ids in the pressed
button.
"""

from bot.args import Args
from bot.commands.context import Context
from bot.commands.proposals import QUESTION_HASH_LENGTH, QUESTION_ID_FIELD
from bot.domain.files import StoredFile, split_extension
from bot.domain.refusal import Refusal
from bot.domain.spelling import hash_text, read_number
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.domain.votes.endorsements import EndorsementSubject
from bot.files.attaching import attach_files, build_file_id_args, list_offered_files, list_offered_ids
from bot.files.cards import describe_file_problem, format_file_name
from bot.requests import Reply
from bot.views import Button, Spans, Style, Text, join_sentences

CHOSEN_FILE_FIELD = "chosen-file"
"""The name of the button argument that holds the chosen file's id."""


def ask_which_file(ctx: Context, title: str, link: str) -> Reply | None:
    """Returns the question with one button per file, or None if there is nothing to choose."""
    usable_files = list_usable_files(ctx)
    if len(usable_files) <= 1:
        return None
    if len(title) + len(link) > MAX_BUTTON_ARGUMENT_LENGTH:  # a button could not carry them
        raise Refusal(
            "Each version can have only one file.",
            remedy="Send your message again with only the file you want to publish.",
        )
    card = ctx.l10n.card(
        ctx.l10n.words("Which file should {group} publish?", group=ctx.group()),
        ctx.l10n.text("A published version can only have one file. The other files will not be saved."),
        *(_publish_file_button(ctx, file, title, link) for file in usable_files),
    )
    return Reply(card, is_question=True)


def list_usable_files(ctx: Context) -> list[StoredFile]:
    """Returns the request's files that can become the version's file: they are stored or still downloading.

    After a choice, it returns only the chosen one.
    """
    usable_files = [file for file in list_offered_files(ctx) if file.is_kept_or_waiting]
    choice = ctx.request.args.by_name.get(CHOSEN_FILE_FIELD)
    if choice is None:
        return usable_files
    chosen = [file for file in usable_files if file.id == read_number(choice)]
    if not chosen:
        refusal = Refusal("This file is no longer available.", remedy="Send the file again.")
        raise refusal.offer("Outputs", "outputs")
    ctx.pinned_values[CHOSEN_FILE_FIELD] = choice  # a preview may follow
    return chosen


def _publish_file_button(ctx: Context, file: StoredFile, title: str, link: str) -> Button:
    """Returns the button that publishes this file.

    If the message has no title, the output is named after the file.
    """
    message = ctx.request.written
    # If the argument `title` does not appear in the sender's chat message, they have not typed it.
    is_untitled = message is not None and ctx.text("title") not in message.line
    if is_untitled and file.name:
        title, _ = split_extension(file.name)
    values = {
        "group": ctx.group().slug,
        "title": title,
        "link": link,
        CHOSEN_FILE_FIELD: str(file.id),
        # All buttons of the question share this value, so that a second press does nothing more.
        QUESTION_ID_FIELD: hash_text(ctx.request_key)[:QUESTION_HASH_LENGTH],
        **build_file_id_args(list_offered_ids(ctx)),
    }
    return Button(format_file_name(file, ctx.l10n), ctx.command.name, Args.from_names(values).to_button())


def attach_version_file(ctx: Context, subject: EndorsementSubject) -> list[Text]:
    """Attaches the one usable file to the version, and deletes the others unless they are attached elsewhere.

    `subject` identifies the output and its version. Returns a note about the deleted files, or an empty list.
    If no file is usable, all of them are attached, and remain mere links.
    """
    offered_files = list_offered_files(ctx)
    files_to_attach = list_usable_files(ctx) or offered_files
    attach_files(ctx.tx, str(subject), (file.id for file in files_to_attach), max_files=1)
    surplus_files = [
        file
        for file in offered_files
        # A file's subjects are the things to which it is attached.
        if file not in files_to_attach and not ctx.tx.files.list_subjects(file.id)
    ]
    for file in surplus_files:
        ctx.tx.files.delete(file.id)
    note = join_sentences(*(_describe_unsaved_file(ctx, file) for file in surplus_files))
    return [ctx.l10n.paragraph(*note, style=Style.MUTED)] if note else []


def _describe_unsaved_file(ctx: Context, file: StoredFile) -> Spans:
    name = format_file_name(file, ctx.l10n)
    if file.problem:
        return describe_file_problem(file, ctx.l10n)
    return ctx.l10n.say("{name} was not saved because a version can only have one file.", name=name)
