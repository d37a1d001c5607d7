"""Decides what a chat message with attached files means.

Phones often send a file and its text as two messages, in either order. Files without text therefore join the
preview that was just shown, or Plenary asks where they should go. The files of the current message are not in
the resulting `Intent` (a command with its arguments), because the command handler adds them.

A `Question`, such as `ctx.last_question`, describes Plenary's last private message. It `awaits_confirmation`
while that message asks the sender to confirm their own last message. `proposed` is then its main button. Its
`text` is set if it asks for a text.
"""

from dataclasses import replace

from bot.args import FILE_IDS_FIELD, Args
from bot.commands.context import Context
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.domain.files import parse_file_ids
from bot.domain.policy import Action
from bot.domain.spelling import read_number
from bot.facts.questions import Question
from bot.files.attaching import build_file_id_args
from bot.groups.cards.replies import REPLY_COMMAND
from bot.groups.commands.outputs import publish_output_button
from bot.groups.reading import list_reply_offers
from bot.home.commands.files import OFFER_FILES_COMMAND
from bot.reading.intents import Intent
from bot.requests import Reply
from bot.views import Button

_POST_PREVIEW_COMMANDS = ("post-update", "join-and-post")
"""The commands of the buttons that post a previewed update."""
# The positions of such a button's arguments.
_DRAFT_ARGUMENT = 0
_GROUP_ARGUMENT = 1


def list_pending_file_ids(question: Question) -> tuple[int, ...]:
    """Returns the ids of files that came without text, if Plenary has just asked where they should go."""
    if question.text is None or not question.awaits_confirmation:
        return ()
    # The question awaits a text, and holds the hidden values that will go with it, as a form does.
    hidden_values = dict(question.text.args)
    return parse_file_ids(hidden_values.get(FILE_IDS_FIELD, ""))


def read_files_alone(ctx: Context) -> Intent:
    """Adds files without text to the preview that was just shown, or else asks where they should go."""
    draft_id = _find_previewed_draft_id(ctx.last_question)
    draft = None if draft_id is None else ctx.tx.update_drafts.get(draft_id)
    if draft is None or not draft.text:
        return Intent(
            OFFER_FILES_COMMAND, Args(), is_certain=True, alternatives=list_reply_offers(ctx, text="")
        )
    # The objective is the one in the group's mandate that the update is about, if any.
    values = {"text": draft.text, "objective": str(draft.content.objective or "")}
    if highlighted_button := ctx.last_question.proposed:
        values["group"] = highlighted_button.args[_GROUP_ARGUMENT]
    return Intent("update", Args.from_names(values | build_file_id_args(draft.content.file_ids)))


def _find_previewed_draft_id(question: Question) -> int | None:
    """Returns the draft's id if the message is a pending preview, whose first button is *Post*."""
    if not (question.awaits_confirmation and question.buttons):
        return None
    first_button = question.buttons[0]
    if first_button.command not in _POST_PREVIEW_COMMANDS:
        return None
    return read_number(first_button.args[_DRAFT_ARGUMENT])


def read_as_caption(ctx: Context, line: str, meaning: Intent | Reply) -> Intent | Reply:
    """Proposes the text that came with a file as an update, or as an output if the parser has suggested one.

    `meaning` is the parser's result for the text alone: a command, or a reply that asks what is meant. It is
    returned unchanged if there is no file to store, if it is certain, or if its command has a use for files.
    """
    written = ctx.request.written
    # There is a file to store if one can be downloaded, Plenary has a storage, and the sender may post.
    if not (written and written.downloads and ctx.stores_files and ctx.is_allowed(Action.TAKE_PART)):
        return meaning
    if reply_intent := _read_as_reply(ctx, line):
        return reply_intent
    if isinstance(meaning, Intent) and _is_certain_or_keeps_files(ctx, meaning):
        return meaning
    update_intent = Intent("preview-update", Args.from_names({"text": line}))
    suggestions = meaning.view.buttons if isinstance(meaning, Reply) else ()
    if suggestions and suggestions[0].command == "output":
        return _read_as_output(ctx, suggestions[0], update_intent)
    return update_intent


def _read_as_reply(ctx: Context, line: str) -> Intent | None:
    """Proposes “reply 12 My comments” as a reply to update 12.

    Without a file, that line answers a question to the secretariat, and such an answer takes no files.
    """
    verb, number, text = (*line.split(maxsplit=2), "", "", "")[:3]
    if not (ctx.is_word_for("verb", "reply", verb) and ctx.tx.updates.get(read_number(number))):
        return None
    return Intent(REPLY_COMMAND, Args.from_names({"update": str(read_number(number)), "text": text}))


def _is_certain_or_keeps_files(ctx: Context, intent: Intent) -> bool:
    """Whether the intent needs no confirmation, or its command keeps files.

    A command may keep files as attachments or within a text.
    """
    command = ctx.commands.get(intent.command)
    if command is None:
        return False
    keeps_files = command.takes_files or any(param.is_rich_text for param in command.params)
    return intent.is_certain or keeps_files


def _read_as_output(ctx: Context, suggestion: Button, update_intent: Intent) -> Intent:
    """Offers both meanings of a file: an output of a group, and an update.

    It proposes the output, with a button for the update. If the output's group is unknown, it proposes the
    update, with a button that opens the output's form. `suggestion` is the parser's button for the output.
    """
    suggested_values = Args.from_button(*suggestion.args).by_name
    values = {name: suggested_values[name] for name in ("group", "title", "link") if name in suggested_values}
    # This button carries a group only if the sender can publish for exactly one.
    publish_button = publish_output_button(ctx, ctx.tx.groups.all())
    if publish_button and publish_button.args:
        (only_group,) = publish_button.args
        values.setdefault("group", only_group)
    if "group" not in values:
        form_args = Args.from_names({**values, OPEN_FORM_FIELD: "yes"})
        form_button = replace(suggestion, args=form_args.to_button())
        return replace(update_intent, alternatives=(form_button,))
    update_button = ctx.button("Post as update", update_intent.command, *update_intent.args.to_button())
    return Intent("output", Args.from_names(values), alternatives=(update_button,))
