"""Attaches files to a paper or a report, where a second file of the same name is usually a correction.

The new file gets a number, as in “Budget (2).pdf”, and the reply asks whether it replaces the first. Nothing
is lost until the sender has answered, even if the new file cannot be stored.
"""

from collections.abc import Collection, Iterable
from dataclasses import replace
from itertools import count

from bot.args import Args
from bot.commands.context import Context
from bot.domain.files import PICTURE_EXTENSIONS, StoredFile, clean_file_name, split_extension
from bot.files.attaching import attach_files
from bot.views import Actions, Button, Card, Element, Style

REPLACE_FILE_COMMAND = "replace-file"
KEEP_BOTH_FIELD = "keep"
_MAX_NUMBERED_STEM_LENGTH = 100
"""It leaves room for the number within `MAX_FILE_NAME_LENGTH`."""


def attach_as_correction(ctx: Context, subject: str, file_ids: Iterable[int]) -> None:
    """Attaches the files, and asks about each whose name the subject already has."""
    earlier_files = ctx.tx.files.list_attached(subject)
    attach_files(ctx.tx, subject, file_ids)
    earlier_by_name = {_fold_name(file.name): file for file in earlier_files if file.is_kept_or_waiting}
    earlier_ids = {file.id for file in earlier_files}
    taken_names = set(earlier_by_name)
    for file in ctx.tx.files.list_attached(subject):
        if file.id in earlier_ids or not (file.is_kept_or_waiting and file.name):
            continue
        name = _find_free_name(file.name, taken_names)
        taken_names.add(_fold_name(name))
        if name != file.name:
            ctx.tx.files.rename(file.id, name)
        if earlier := earlier_by_name.get(_fold_name(file.name)):
            ctx.further_questions.extend(_ask_about_replacing(ctx, subject, file.id, name, earlier))


def _fold_name(name: str) -> tuple[str, str]:
    """Returns what two names must share to look the same. Storing a picture may change its extension."""
    stem, extension = split_extension(name)
    return stem.casefold(), "picture" if extension in PICTURE_EXTENSIONS else extension


def _find_free_name(name: str, taken_names: set[tuple[str, str]]) -> str:
    if _fold_name(name) not in taken_names:
        return name
    stem, _ = split_extension(name)
    ending = name.removeprefix(stem)
    numbered = (clean_file_name(f"{stem[:_MAX_NUMBERED_STEM_LENGTH]} ({n}){ending}") for n in count(2))
    return next(candidate for candidate in numbered if _fold_name(candidate) not in taken_names)


def _ask_about_replacing(
    ctx: Context, subject: str, file_id: int, name: str, earlier: StoredFile
) -> tuple[Element, ...]:
    question = ctx.l10n.text(
        "There is already a file called {earlier}, so the new one is called {name}. "
        "Should it replace the earlier file?",
        Style.NOTICE,
        earlier=earlier.name,
        name=name,
    )
    values = {"subject": subject, "file": str(file_id), "earlier": str(earlier.id)}
    replacing = Args.from_names(values).to_button()
    keeping = Args.from_names({**values, KEEP_BOTH_FIELD: "yes"}).to_button()
    buttons = (
        ctx.button("Replace earlier file", REPLACE_FILE_COMMAND, *replacing),
        ctx.button("Keep both files", REPLACE_FILE_COMMAND, *keeping),
    )
    return question, Actions(buttons)


def drop_questions_about(card: Card, unsaved_ids: Collection[int]) -> Card:
    """Returns a receipt without the questions about files whose download has failed since they were asked."""
    body: list[Element] = []
    for part in card.body:
        button = part.buttons[0] if isinstance(part, Actions) and part.buttons else None
        if button and _is_answer_about(button, unsaved_ids):
            body.pop()  # the question is right above its buttons
        else:
            body.append(part)
    return replace(card, body=tuple(body))


def _is_answer_about(button: Button, file_ids: Collection[int]) -> bool:
    is_answer = button.command == REPLACE_FILE_COMMAND
    return is_answer and int(Args.from_button(*button.args).by_name["file"]) in file_ids
