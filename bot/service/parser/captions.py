"""Decides what a chat message with attached files means.

Phones often send a file and its text as two messages, in either order. Files without text therefore join the
preview that was just shown, or Plenary asks where they should go.
"""

from __future__ import annotations

from dataclasses import replace

from bot.commands.context import Context
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.domain.files import parse_file_ids
from bot.domain.policy import Action
from bot.domain.spelling import read_number
from bot.facts.questions import Question
from bot.files.attaching import build_file_id_args
from bot.groups.commands.outputs import publish_output_button
from bot.home.commands.files import OFFER_FILES_COMMAND
from bot.reading.intents import Intent
from bot.requests import FILE_IDS_FIELD, Args, Reply
from bot.views import Button

_POST_PREVIEW_COMMANDS = ("post-update", "join-and-post")
"""The commands of the buttons that post a previewed update."""


def list_pending_file_ids(question: Question) -> tuple[int, ...]:
    """Returns the ids of files that came without text, if Plenary has just asked where they should go."""
    if question.text is None or not question.awaits_confirmation:
        return ()
    return parse_file_ids(dict(question.text.args).get(FILE_IDS_FIELD, ""))


def read_files_alone(ctx: Context) -> Intent:
    """Adds files without text to the preview that was just shown, or else asks where they should go."""
    post_buttons = [
        button for button in ctx.last_question.buttons if button.command in _POST_PREVIEW_COMMANDS
    ]
    is_previewing = (
        ctx.last_question.awaits_confirmation
        and post_buttons
        and post_buttons[0] == ctx.last_question.buttons[0]
    )
    # A *Post* button carries the draft's number and then the group.
    draft = ctx.tx.update_drafts.get(read_number(post_buttons[0].args[0])) if is_previewing else None
    if draft is None or not draft.text:
        return Intent(OFFER_FILES_COMMAND, Args(), is_certain=True)
    values = {"text": draft.text, "objective": str(draft.content.objective or "")}
    if ctx.last_question.proposed:
        values["group"] = ctx.last_question.proposed.args[1]
    return Intent("update", Args.from_names(values | build_file_id_args(draft.content.file_ids)))


def read_as_caption(ctx: Context, line: str, meaning: Intent | Reply) -> Intent | Reply:
    """Proposes the text that came with a file as an update.

    `meaning` is the parser's result for the text alone. It is returned unchanged if there is no file to
    store, if it is certain, or if its command has a use for files.
    """
    written = ctx.request.written
    if not (written and written.downloads and ctx.stores_files and ctx.is_allowed(Action.TAKE_PART)):
        return meaning
    if isinstance(meaning, Intent) and (command := ctx.commands.get(meaning.command)):
        keeps_files = command.takes_files or any(param.is_rich_text for param in command.params)
        if meaning.is_certain or keeps_files:
            return meaning
    update_intent = Intent("preview-update", Args.from_names({"text": line}))
    first_button = next(iter(meaning.view.buttons), None) if isinstance(meaning, Reply) else None
    return (
        _read_as_output(ctx, first_button, update_intent)
        if first_button and first_button.command == "output"
        else update_intent
    )


def _read_as_output(ctx: Context, suggestion: Button, update_intent: Intent) -> Intent:
    """Offers both meanings of a file: an output of a group, and an update.

    The output comes first, unless its group is unknown and it therefore needs its form.
    """
    suggested_values = Args.from_button(*suggestion.args).by_name
    values = {name: suggested_values[name] for name in ("group", "title", "link") if name in suggested_values}
    publish_button = publish_output_button(ctx, ctx.tx.groups.all())
    if publish_button and publish_button.args:
        values.setdefault("group", publish_button.args[0])
    if "group" not in values:
        form_button = replace(
            suggestion, args=Args.from_names({**values, OPEN_FORM_FIELD: "yes"}).to_button()
        )
        return replace(update_intent, alternatives=(form_button,))
    update_button = ctx.button("Post as update", update_intent.command, *update_intent.args.to_button())
    return Intent("output", Args.from_names(values), alternatives=(update_button,))
