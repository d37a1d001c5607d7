"""Reads a chat message that has files. Phones often send a file and its text as two messages."""

from __future__ import annotations

from dataclasses import replace

from bot.commands.context import Context
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.domain.files import read_ids
from bot.domain.policy import Action
from bot.domain.spelling import read_number
from bot.facts.questions import Question
from bot.files.attaching import write_file_ids
from bot.groups.commands.outputs import offer_publishing
from bot.home.commands.files import OFFER_FILES
from bot.reading.intents import Intent
from bot.requests import FILE_IDS_FIELD, Args, Reply
from bot.views import Button

_POSTS_PREVIEW = ("post-update", "join-and-post")


def list_awaiting_files(question: Question) -> tuple[int, ...]:
    """The files that came without words, if Plenary has just asked where they should go."""
    if question.text is None or not question.awaits_confirmation:
        return ()
    return read_ids(dict(question.text.args).get(FILE_IDS_FIELD, ""))


def read_files_alone(ctx: Context) -> Intent:
    """Adds the files to the preview that Plenary has just shown. Otherwise it asks where they should go."""
    posting = [button for button in ctx.last_question.buttons if button.command in _POSTS_PREVIEW]
    is_previewing = (
        ctx.last_question.awaits_confirmation and posting and posting[0] == ctx.last_question.buttons[0]
    )
    draft = ctx.tx.update_drafts.get(read_number(posting[0].args[0])) if is_previewing else None
    if draft is None or not draft.text:
        return Intent(OFFER_FILES, Args(), is_certain=True)
    values = {"text": draft.text, "objective": str(draft.content.objective or "")}
    if ctx.last_question.proposed:
        values["group"] = ctx.last_question.proposed.args[1]
    return Intent("update", Args.from_names(values | write_file_ids(draft.content.file_ids)))


def read_as_caption(ctx: Context, line: str, meaning: Intent | Reply) -> Intent | Reply:
    """Proposes the words next to a file as an update, unless they mean a command that has a use for it."""
    written = ctx.request.written
    if not (written and written.downloads and ctx.stores_files and ctx.is_allowed(Action.TAKE_PART)):
        return meaning
    if isinstance(meaning, Intent) and (command := ctx.commands.get(meaning.command)):
        keeps_files = command.takes_files or any(param.is_rich_text for param in command.params)
        if meaning.is_certain or keeps_files:
            return meaning
    posting = Intent("preview-update", Args.from_names({"text": line}))
    likeliest = next(iter(meaning.view.buttons), None) if isinstance(meaning, Reply) else None
    return (
        _read_as_output(ctx, likeliest, posting) if likeliest and likeliest.command == "output" else posting
    )


def _read_as_output(ctx: Context, suggestion: Button, posting: Intent) -> Intent:
    """Offers both meanings. The output needs its form if the group is unknown, so it then comes second."""
    suggested = Args.from_button(*suggestion.args).by_name
    values = {name: suggested[name] for name in ("group", "title", "link") if name in suggested}
    publishing = offer_publishing(ctx, ctx.tx.groups.all())
    if publishing and publishing.args:
        values.setdefault("group", publishing.args[0])
    if "group" not in values:
        form = replace(suggestion, args=Args.from_names({**values, OPEN_FORM_FIELD: "yes"}).to_button())
        return replace(posting, others=(form,))
    update = ctx.button("Post as update", posting.command, *posting.args.to_button())
    return Intent("output", Args.from_names(values), others=(update,))
