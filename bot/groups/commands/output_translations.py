"""The command that adds a translation to a version of an output.

A translation is one file. It can be added at any time, also after a vote, because only the original is
endorsed.
"""

from collections.abc import Iterator
from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.registry import Router
from bot.domain.groups.outputs import Output, Translation
from bot.domain.policy import Action, Target
from bot.domain.refusal import Refusal, blame_parameter
from bot.domain.spelling import fold_text
from bot.domain.votes.endorsements import EndorsementSubject
from bot.facts.endorsements import find_translation_file, list_endorsements
from bot.facts.privacy import refuse_outsider
from bot.files.attaching import attach_files, list_offered_ids, require_file_storage
from bot.files.cards import upload_button
from bot.groups.cards.privacy import render_common_note
from bot.groups.cards.versions import ADD_TRANSLATION_COMMAND, name_translated_version
from bot.groups.file_choice import list_usable_files
from bot.requests import Reply
from bot.views import Style
from bot.votes.cards.endorsements import name_version

router = Router()


def _list_versions(ctx: Context) -> Iterator[tuple[Output, EndorsementSubject]]:
    """Yields the latest version of each output, followed by its earlier ones that are endorsed."""
    for output in ctx.tx.outputs.list_latest():
        for subject in list_endorsements(ctx.tx, output):
            yield output, subject


def _list_options(ctx: Context) -> list[tuple[str, str]]:
    subjects = (subject for output, subject in _list_versions(ctx) if ctx.may_run_group(output.group_id))
    return [(str(subject), name_version(ctx.tx, subject, ctx.l10n)) for subject in subjects]


def _require_version(ctx: Context) -> tuple[Output, EndorsementSubject]:
    """Returns the named version. An output's number or title means its latest version."""
    text = fold_text(ctx.text("output"))
    matches = [
        (output, subject)
        for output, subject in _list_versions(ctx)
        if text == fold_text(str(subject))
        or (subject.version == output.latest.number and text in (str(output.id), fold_text(output.title)))
    ]
    # Several groups can have an output with the same title.
    own_matches = [(output, subject) for output, subject in matches if ctx.may_run_group(output.group_id)]
    if len(own_matches or matches) != 1:
        raise Refusal(
            "“{word}” does not identify an output.",
            word=ctx.text("output"),
            remedy="Enter the output’s number, or its title in quotation marks.",
        ).offer("Outputs", "outputs")
    ((output, subject),) = own_matches or matches
    _authorise(ctx, output)
    require_file_storage(ctx)
    return output, subject


def _authorise(ctx: Context, output: Output) -> None:
    ctx.authorise(Action.RUN_GROUP, Target(group_id=output.group_id))
    refuse_outsider(ctx.tx, ctx.tx.groups.lock(output.group_id))


@blame_parameter("language")
def _read_language(ctx: Context) -> str:
    """Returns the code of the language, which people can name in any of the community's languages."""
    text = fold_text(ctx.text("language"))
    for own_language in (ctx.language, *ctx.tx.community.languages):
        for code, name in ctx.localizers(own_language).list_languages().items():
            if text == fold_text(name):
                return code
    if text in ctx.l10n.list_languages():
        return text
    raise Refusal(
        "“{word}” was not recognised as a language.",
        word=ctx.text("language"),
        remedy="Enter a name such as French, Arabic or Swahili.",
    )


def require_missing_translation(ctx: Context, translation: Translation) -> str:
    """Returns the translation's title. Refuses unless the sender can add its file now."""
    output = ctx.tx.outputs.get(translation.output_id)
    is_known = translation.language in ctx.l10n.list_languages()
    if output is None or not (is_known and output.has_version(translation.version)):
        raise Refusal("You cannot add a file here.").offer("Outputs", "outputs")
    _authorise(ctx, output)
    if file := find_translation_file(ctx.tx, translation):
        raise Refusal(
            "This version already has a translation in this language.",
            remedy="To replace the translation, remove its file first.",
        ).offer("Remove file", "delete-file", str(file.id))
    return name_translated_version(ctx.tx, translation, ctx.l10n)


def attach_translation(ctx: Context, translation: Translation) -> None:
    """Attaches the request's one file. Files that cannot be stored are attached too, for the receipt."""
    if len(list_usable_files(ctx)) > 1:
        raise Refusal("Each translation can have only one file.", remedy="Send one file at a time.")
    attach_files(ctx.tx, translation.key, list_offered_ids(ctx), max_files=1)
    ctx.tx.outputs.add_language(translation)


@router.command(
    ADD_TRANSLATION_COMMAND,
    Action.RUN_GROUP,
    summary="Add a translation of one of your group’s outputs",
    example="add translation “The first 72 hours” French",
    params=(
        Param("output", Takes.WORD, "Output", options=_list_options, comes_from="output"),
        Param("language", Takes.LINE, "Language", hint="For example French, Arabic or Swahili"),
    ),
    title="Add a translation",
    submit="Add translation",
    requires=_require_version,
    takes_files=True,
)
def add_translation(ctx: Context) -> Reply:
    """Adds the file of the sender's message. Without one, it leads to the upload page."""
    output, subject = _require_version(ctx)
    translation = Translation(output.id, subject.version, _read_language(ctx))
    title = require_missing_translation(ctx, translation)
    l10n = ctx.l10n
    common_note = render_common_note(ctx.tx.groups.get(output.group_id), l10n)
    upload = upload_button(translation.key, l10n)
    if not list_usable_files(ctx):
        primary_upload = replace(upload, style=Style.PRIMARY)
        return ctx.show(
            l10n.words("Now upload your file"), l10n.paragraph(title), common_note, primary_upload
        )
    ctx.propose(l10n.words("Add this translation?"), l10n.paragraph(title), yes=l10n.words("Add translation"))
    if common_note:
        ctx.confirm(
            l10n.words("Publish “{title}” for all members?", title=title),
            common_note,
            yes=l10n.words("Add translation"),
        )
    attach_translation(ctx, translation)
    documents_button = ctx.button("Documents", "documents", ctx.tx.groups.get(output.group_id).slug)
    return ctx.show(l10n.words("Translation added"), l10n.paragraph(title), documents_button)
