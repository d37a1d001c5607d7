"""Commands to list a group's documents, to add one, and to pin one."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from itertools import islice

from bot.args import Args
from bot.commands.command import Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, format_form_title, format_submit_label
from bot.commands.params import GROUP_PARAM
from bot.commands.proposals import AGREEMENT_FIELD, OPEN_FORM_FIELD, MustAsk, Proposal
from bot.commands.registry import Router
from bot.domain.community import GroupKind
from bot.domain.groups.groups import Group
from bot.domain.groups.updates import Update, UpdateContent
from bot.domain.policy import Action, Target
from bot.domain.refusal import NotAllowed, Refusal, phrase
from bot.domain.spelling import fold_text
from bot.domain.text_limits import check_text
from bot.facts.privacy import is_hidden, refuse_outsider
from bot.files.attaching import list_offered_files, list_offered_ids, require_file_storage
from bot.groups import publishing
from bot.groups.announcing import add_announcement, deliver_announcement
from bot.groups.cards.privacy import render_outsider_note
from bot.groups.commands.announcing import confirm_announcement, require_can_announce
from bot.groups.commands.new_update import show_posted_update
from bot.groups.destinations import find_usual_group, list_sender_groups, require_postable_group
from bot.home.cards import documents as cards
from bot.home.documents import Document, list_documents
from bot.requests import Reply
from bot.views import Button, Form, Style

router = Router()

ADD_DOCUMENT_COMMAND = "add document"
PIN_COMMAND = "pin file"
UNPIN_COMMAND = "unpin file"
MAX_LINES_IN_CHAT = 6
MAX_OTHER_LISTS = 3
"""How many of the sender's other lists get a button."""
MAX_FILES_IN_MENU = 50


@router.command(
    "documents",
    Action.SEE,
    effect=Effect.READS,
    summary="See the documents of a group or of the community",
    example="documents {group}",
    params=(replace(GROUP_PARAM, optional=True, takes_everybody=True),),
    admits_outsiders=True,
)
def show_documents(ctx: Context) -> Reply:
    """Without a group it shows the sender's usual one, or else the community's list."""
    tx = ctx.tx
    l10n = ctx.l10n
    group = ctx.optional_group() or find_usual_group(ctx) or tx.groups.plenary
    entries = cards.list_entries(tx, ctx.actor, group, l10n)
    shown = entries[:MAX_LINES_IN_CHAT]
    all_label = l10n.count_words("All {count} document", "All {count} documents", len(entries))
    can_add = ctx.stores_files and group in list_groups_for_documents(ctx)
    can_pin = ctx.may_run_group(group.id) and any(
        isinstance(entry, Document) and not entry.is_pinned for entry in entries
    )
    form_args = Args.from_names({OPEN_FORM_FIELD: "yes"}).to_button()  # even if only one file can be pinned
    return ctx.show(
        cards.name_list(tx, group, l10n),
        *(cards.render_entry(tx, entry, l10n, ctx.url, ctx.member.zone) for entry in shown),
        None if entries or is_hidden(tx, group) else l10n.text("There are no documents yet."),
        render_outsider_note(tx, group, l10n) if is_hidden(tx, group) else None,
        cards.page_button(all_label, group) if len(entries) > len(shown) else None,
        cards.page_button(l10n.words("Add a document"), group) if can_add else None,
        ctx.button("Pin a file", PIN_COMMAND, *form_args, form=True) if can_pin else None,
        *(() if ctx.optional_group() else _offer_other_lists(ctx, group)),
    )


def _offer_other_lists(ctx: Context, shown_group: Group) -> Iterator[Button]:
    """Yields a button for each other list that is not empty: the community's, and the sender's groups'."""
    groups = (group for group in (ctx.tx.groups.plenary, *list_sender_groups(ctx)) if group != shown_group)
    filled = (group for group in groups if cards.list_entries(ctx.tx, ctx.actor, group, ctx.l10n))
    for group in islice(filled, MAX_OTHER_LISTS):
        yield Button(cards.name_owner(ctx.tx, group, ctx.l10n), "documents", (group.slug,))


def _documents_button(ctx: Context, group: Group) -> Button:
    button = ctx.button("Documents", "documents", group.slug)
    return button if ctx.in_chat else cards.page_button(button.label, group)


def list_groups_for_documents(ctx: Context) -> list[Group]:
    """Returns the groups to whose documents the sender can add."""
    plenary = ctx.tx.groups.plenary
    return [*([plenary] if ctx.may_run_group(plenary.id) else []), *list_sender_groups(ctx)]


def _list_group_options(ctx: Context) -> list[tuple[str, str]]:
    return [
        (group.slug, cards.name_owner(ctx.tx, group, ctx.l10n)) for group in list_groups_for_documents(ctx)
    ]


_NOTIFY_PARAM = Param(
    "notify",
    Takes.FLAG,
    "Notify all members",
    optional=True,
    keyword="notify",
    hint="Only for the community’s documents",
    is_common_word=True,
    is_unlisted=True,
)


def _build_form(ctx: Context, values: Mapping[str, str]) -> Form:
    can_notify = ctx.may_run_group(ctx.tx.groups.plenary.id)
    params = tuple(param for param in ctx.command.params if can_notify or param is not _NOTIFY_PARAM)
    return build_form(ctx, replace(ctx.command, params=params), values)


def _require_can_add(ctx: Context) -> None:
    group = ctx.group()
    if group.kind is not GroupKind.PLENARY:
        ctx.authorise(Action.TAKE_PART)
        require_postable_group(ctx, group)
    elif ctx.may_run_group(group.id):
        require_can_announce(ctx, group)
    else:
        raise NotAllowed("Only the secretariat can add to the community’s documents.")
    require_file_storage(ctx)


@router.command(
    ADD_DOCUMENT_COMMAND,
    Action.TAKE_PART,
    Action.RUN_GROUP,
    summary="Add a file to the documents of a group or of the community",
    example="add document {group}",
    params=(
        replace(GROUP_PARAM, options=_list_group_options, takes_everybody=True),
        _NOTIFY_PARAM,
        Param("text", Takes.TEXT, "Description", optional=True, is_rich_text=True),
    ),
    title="Add a document",
    submit="Add document",
    form=_build_form,
    never_asks=True,
    requires=_require_can_add,
    takes_files=True,
)
def add_document(ctx: Context) -> Reply:
    """Posts an update with the request's files. For the community it posts an announcement."""
    group = ctx.group()
    l10n = ctx.l10n
    files = list_offered_files(ctx)
    if not files:
        upload = replace(cards.page_button(l10n.words("Add a document"), group), style=Style.PRIMARY)
        return ctx.show(l10n.words("Now upload your file"), upload)
    if all(file.problem for file in files):
        raise Refusal("No file was added.")  # a note gives the reasons
    # The text does not name the files, because a file's name is erased when it is removed.
    text = check_text(ctx.text("text") or l10n.count_words("New document", "New documents", len(files)))
    documents_button = _documents_button(ctx, group)
    if group.kind is GroupKind.PLENARY:
        return show_posted_update(ctx, _announce(ctx, group, text), documents_button)
    content = UpdateContent(text, file_ids=list_offered_ids(ctx))
    ctx.propose(
        l10n.words("Post this to {group}?", group=group), l10n.prose(text), yes=l10n.words("Add document")
    )
    update = publishing.post_update(ctx, group, content, publishing.find_origin(ctx))
    return show_posted_update(ctx, update, documents_button)


def _announce(ctx: Context, plenary: Group, text: str) -> Update:
    """Posts the announcement for a document. Only if the sender has chosen so does anybody get a message."""
    l10n = ctx.l10n
    if ctx.text(_NOTIFY_PARAM.name):
        confirm_announcement(ctx, plenary, text)
        announcement = add_announcement(ctx, plenary, text)
        deliver_announcement(ctx.tx, announcement, is_urgent=ctx.has_chosen_variant)
        return announcement
    args = ctx.request.args
    if not (args.fields or AGREEMENT_FIELD in args.by_name):  # a form has a checkbox for this
        answers = {
            l10n.words("Add without notifying"): {},
            l10n.words("Notify all members"): {_NOTIFY_PARAM.name: "yes"},
        }
        title = l10n.words("Add this to the community’s documents?")
        raise MustAsk(Proposal(title, (l10n.prose(text),), yes="", answers=answers))
    return ctx.tx.updates.mark_quiet(add_announcement(ctx, plenary, text).id)


def _list_pin_options(ctx: Context) -> list[tuple[str, str]]:
    """Returns the latest files that the command would change, in the groups that the sender runs."""
    is_pinned = ctx.command.name == UNPIN_COMMAND
    documents = (
        document
        for document in list_documents(ctx.tx, ctx.actor)
        if document.is_pinned == is_pinned and ctx.may_run_group(document.group_id)
    )
    labels = {
        str(document.file.id): _label_document(ctx, document)
        for document in islice(documents, MAX_FILES_IN_MENU)
    }
    return list(labels.items())


def _label_document(ctx: Context, document: Document) -> str:
    owner = cards.name_owner(ctx.tx, ctx.tx.groups.get(document.group_id), ctx.l10n)
    return f"{document.file.name} · {owner}"


def _find_by_name(documents: Sequence[Document], text: str) -> list[Document]:
    """Returns the documents that have this name, or else those whose name contains it."""
    names = [(document, fold_text(document.file.name)) for document in documents]
    wanted = fold_text(text)
    exact = [document for document, name in names if name == wanted]
    return exact or [document for document, name in names if wanted and wanted in name]


def _require_document(ctx: Context) -> list[Document]:
    """Returns the named file as a document of each group that has it, and that the sender runs."""
    word = ctx.text("file")
    group = ctx.optional_group()
    group_id = group.id if group else None
    if word.isdecimal():
        documents = list_documents(ctx.tx, ctx.actor, group_id, [ctx.number("file")])
    else:
        documents = _find_by_name(list_documents(ctx.tx, ctx.actor, group_id), word)
    if not documents:
        raise Refusal("File {word} was not found.", word=word).offer("Documents", "documents")
    own_documents = [document for document in documents if ctx.may_run_group(document.group_id)] or documents[
        :1
    ]
    _authorise_pinning(ctx, ctx.tx.groups.get(own_documents[0].group_id))
    if len({document.file.id for document in own_documents}) > 1:
        refusal = Refusal("Several files match “{word}”.", word=word)
        for document in own_documents[:MAX_LINES_IN_CHAT]:
            author = ctx.tx.people.member(document.file.member_id).name
            label = phrase("{name}", name=f"{document.file.id} · {author} · {document.file.name}")
            refusal.offer(label, ctx.command.name, str(document.file.id))
        raise refusal
    return own_documents


def _authorise_pinning(ctx: Context, group: Group) -> None:
    if group.kind is GroupKind.PLENARY and not ctx.may_run_group(group.id):
        raise NotAllowed("Only the secretariat can pin the community’s documents.")
    ctx.authorise(Action.RUN_GROUP, Target(group_id=group.id))
    refuse_outsider(ctx.tx, group)


_PIN_PARAMS = (
    Param("file", Takes.LINE, "File", options=_list_pin_options, comes_from="documents"),
    replace(
        GROUP_PARAM, optional=True, keyword="in", is_preposition=True, typed_only=True, takes_everybody=True
    ),
)


@router.command(
    PIN_COMMAND,
    Action.RUN_GROUP,
    summary="Show a file at the top of your group’s documents",
    example="pin file terms-of-reference.pdf",
    params=_PIN_PARAMS,
    title="Pin a file",
    submit="Pin",
    requires=_require_document,
)
@router.command(
    UNPIN_COMMAND,
    Action.RUN_GROUP,
    summary="Stop showing a file at the top of your group’s documents",
    example="unpin file terms-of-reference.pdf",
    params=_PIN_PARAMS,
    title="Unpin a file",
    submit="Unpin",
    requires=_require_document,
)
def pin_file(ctx: Context) -> Reply:
    """Pins or unpins, depending on the command's name."""
    is_pinned = ctx.command.name == PIN_COMMAND
    documents = _require_document(ctx)
    for document in documents:
        ctx.tx.files.set_pinned(document.subject, document.file.id, is_pinned=is_pinned)
    labels = [ctx.l10n.paragraph(_label_document(ctx, document)) for document in documents]
    question = ctx.l10n.words("{act}?", act=format_form_title(ctx.command, ctx.l10n))
    ctx.propose(question, *labels, yes=format_submit_label(ctx.command, ctx.l10n))
    title = ctx.l10n.words("File pinned") if is_pinned else ctx.l10n.words("File unpinned")
    return ctx.show(
        title,
        *labels,
        _documents_button(ctx, ctx.tx.groups.get(documents[0].group_id)),
    )
