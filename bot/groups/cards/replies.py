"""Renders the replies to an update or a report, and the private messages about them.

A reply is stored as a `Remark`, like a comment on a vote or the reason for a ballot. Members reply with a
form, or in the chat thread under the update's message, from where Plenary shares the reply with all members.

An output is a group's document. A publication is the update that announces a new version of it.
"""

from collections.abc import Sequence
from dataclasses import replace

from bot.domain.expecting import expect
from bot.domain.groups.updates import Update
from bot.domain.keys import Key
from bot.domain.people.people import Member
from bot.domain.policy import Action, Actor
from bot.domain.votes.remarks import MAX_REMARK_LENGTH, Remark, RemarkKind
from bot.facts.groups import list_lead_ids
from bot.facts.people import name_organisation
from bot.facts.privacy import is_hidden
from bot.files.cards import upload_button
from bot.groups.cards.privacy import describe_reply_readers
from bot.notifications.notification import Notification, RenderContext
from bot.notifications.options import Audience, Redraw
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import (
    Asks,
    Button,
    Card,
    Element,
    Form,
    Paragraph,
    Spans,
    Strong,
    Style,
    Text,
    TextAnswer,
    join_facts,
)
from bot.votes.cards.remarks import (
    describe_remark_time,
    render_remark,
    render_remark_buttons,
    render_remark_content,
    render_unavailable_reply,
)

REPLY_COMMAND = "reply update"
"""The name of the command that replies to an update. `reply` alone answers a message to the secretariat."""
QUOTE_LENGTH = 60
"""How many characters of an update are quoted, to remind people which one is meant."""
MAX_REPLIES_PER_MESSAGE = 5


def can_reply(tx: Transaction, update: Update) -> bool:
    """Whether the viewer can reply. Outsiders read a private group's reports and outputs, but cannot."""
    return update.withdrawn_at is None and not is_hidden(tx, tx.groups.get(update.group_id))


def reply_button(update: Update, l10n: Localizer) -> Button:
    return l10n.button("Reply", REPLY_COMMAND, str(update.id), form=True)


def accept_typed_reply(card: Card, update: Update) -> Card:
    """Returns the card, changed so that it accepts a typed reply.

    Text that the reader types after the card goes to the command `reply update`. Plenary then asks the reader
    whether to post that text as a reply.
    """
    typed_answer = TextAnswer(REPLY_COMMAND, field="text", args=(("update", str(update.id)),))
    return replace(card, asks=Asks(text=typed_answer))


def show_replies_button(update: Update, count: int, l10n: Localizer) -> Button:
    """Returns a button such as “2 replies”, which shows the replies."""
    return Button(l10n.count_words("{count} reply", "{count} replies", count), "replies", (str(update.id),))


def render_replies(
    tx: Transaction,
    update: Update,
    replies: Sequence[Remark],
    l10n: Localizer,
    url: str,
    actor: Actor | None = None,
) -> list[tuple[Element, ...]]:
    """Returns the elements of each reply: its author, time, text and files, and any buttons for `actor`."""
    return [
        (
            l10n.paragraph(*join_facts(_format_author(tx, reply), describe_remark_time(reply, l10n))),
            *render_remark_content(tx, reply, l10n, url),
            *(render_remark_buttons(reply, l10n, actor, update.group_id) if actor else ()),
        )
        for reply in replies
    ]


def name_reply(tx: Transaction, reply: Remark, l10n: Localizer) -> str:
    return l10n.words("Reply from {person}", person=tx.people.member(reply.member_id).name)


def _format_author(tx: Transaction, reply: Remark) -> Spans:
    name = Strong(tx.people.member(reply.member_id).name)
    organisation = name_organisation(tx, reply.organisation_id)
    return join_facts((name,), (organisation,) if organisation else ())


def render_about_line(tx: Transaction, update: Update, l10n: Localizer) -> Text:
    """Returns a line such as “About Pia Novak’s update in Training”.

    It quotes nothing, so it is safe in a message that Plenary cannot edit later.
    """
    group = tx.groups.get(update.group_id)
    if update.is_report:
        return l10n.text("About {group}’s report", Style.MUTED, group=group)
    output = tx.outputs.get(update.output_id) if update.output_id else None
    if output:
        version = expect(update.output_version)
        return l10n.text(
            "About “{title}”, version {version}", Style.MUTED, title=output.title, version=version
        )
    person = tx.people.member(update.member_id).name
    if update.is_announcement:
        return l10n.text("About {person}’s announcement", Style.MUTED, person=person)
    return l10n.text("About {person}’s update in {group}", Style.MUTED, person=person, group=group)


def quote_update(tx: Transaction, update: Update, l10n: Localizer) -> Text:
    """Quotes the beginning of an update.

    Returns the line of `render_about_line` instead if the update is withdrawn, is a publication, or has no
    text (as a report may).
    """
    is_quoted = not (update.withdrawn_at or update.is_publication)
    excerpt = l10n.prose(update.markdown).excerpt(QUOTE_LENGTH) if is_quoted else ""
    return l10n.paragraph(excerpt, style=Style.MUTED) if excerpt else render_about_line(tx, update, l10n)


def render_own_remark(
    tx: Transaction, remark: Remark, author: Actor, l10n: Localizer, url: str, *, takes_files: bool
) -> Card:
    """Renders a reply, a comment on a vote or a ballot's reason, for its author's private conversation."""
    update = tx.updates.get(remark.update_id) if remark.update_id else None
    if update and update.withdrawn_at:
        return render_unavailable_reply(l10n)
    card = render_remark(tx, remark, l10n, url)
    if update is None:  # the remark is about a vote
        comments_button = l10n.button("Read comments", "comments", str(remark.vote_id))
        return l10n.card(card.title, *card.body, comments_button)
    buttons = list_reply_buttons(update, remark, author, l10n, takes_files=takes_files)
    return l10n.card(card.title, render_about_line(tx, update, l10n), *card.body, *buttons)


def list_reply_buttons(
    update: Update, reply: Remark, reader: Actor, l10n: Localizer, *, takes_files: bool
) -> list[Button]:
    """Returns the buttons for one reply in a private message. `takes_files` gives its author *Add a file*."""
    rows = render_remark_buttons(reply, l10n, reader, update.group_id) if reply.is_visible else ()
    buttons = [button for row in rows for button in row.buttons]
    if takes_files and reply.is_visible and reply.member_id == reader.member_id:
        buttons.append(upload_button(Key.REMARK.of(reply.id), l10n))
    return [*buttons, l10n.button("Read replies", "replies", str(update.id))]


def build_reply_form(tx: Transaction, update: Update, l10n: Localizer, initial_text: str = "") -> Form:
    hint = describe_reply_readers(tx.groups.get(update.group_id), l10n)
    limit = MAX_REMARK_LENGTH[RemarkKind.COMMENT]
    # `shaped` means that the text is Markdown.
    field = Paragraph("text", l10n.words("Your reply"), initial_text, hint, limit=limit, shaped=True)
    args = (("update", str(update.id)),)
    about_line = render_about_line(tx, update, l10n)
    quote = quote_update(tx, update, l10n)  # the same line again if there is nothing to quote
    intro = (about_line,) if quote == about_line else (about_line, quote)
    submit = l10n.words("Post reply")
    return Form(l10n.words("Reply"), REPLY_COMMAND, (field,), submit, l10n.language, args, intro)


def render_thread_note(tx: Transaction, update: Update, l10n: Localizer) -> Card:
    """Renders the note that Plenary posts once in each thread of an update: whether replies are shared."""
    group = tx.groups.get(update.group_id)
    if update.withdrawn_at is not None or is_hidden(tx, group):
        return l10n.card(
            l10n.words("This thread is closed"),
            l10n.text("New replies in this thread will not be shared outside this channel."),
        )
    if group.is_private:
        return l10n.card(
            l10n.words("Replies in this thread are shared with {group}", group=group),
            l10n.text(
                "Replies from the group’s members are also visible to its members outside this channel."
            ),
        )
    return l10n.card(
        l10n.words("Replies in this thread are shared with all members"),
        l10n.text(
            "Replies from members in this thread are visible to all members, including those "
            "outside this channel."
        ),
    )


class UpdateReplied(Notification):
    """Shows new replies to the authors of an update, and to people who have replied outside a thread."""

    name = "replied"
    reason = gettext_noop("You are receiving this message because you wrote or replied to this update.")

    update_id: int
    first_reply_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        """Shows other people's replies, from `first_reply_id` until the time when the message became due."""
        tx = ctx.tx
        reader = ctx.reader
        l10n = ctx.l10n
        update = tx.updates.get(self.update_id)
        if update is None or update.withdrawn_at is not None:
            return None
        new_replies = (
            r for r in tx.remarks.of_update(update.id) if r.id >= self.first_reply_id and r.at <= ctx.due_at
        )
        replies = [reply for reply in new_replies if reply.is_visible and reply.member_id != reader.id]
        if not replies:
            return None
        author_ids = {reply.member_id for reply in replies}
        body: list[Element] = [quote_update(tx, update, l10n)]
        for reply in replies[:MAX_REPLIES_PER_MESSAGE]:
            if len(author_ids) > 1:
                body.append(l10n.paragraph(*_format_author(tx, reply)))
            body += render_remark_content(tx, reply, l10n, ctx.url)
        left_out_count = len(replies) - MAX_REPLIES_PER_MESSAGE
        card = l10n.card(
            _format_replied_title(tx, update, replies, reader, l10n),
            *body,
            *l10n.count_more(left_out_count),
            reply_button(update, l10n),
            l10n.button("Read replies", "replies", str(update.id)) if left_out_count > 0 else None,
        )
        return accept_typed_reply(card, update)

    def render_expired(self, ctx: RenderContext) -> Card:
        return render_unavailable_reply(ctx.l10n)


def list_author_ids(tx: Transaction, update: Update) -> set[int]:
    """Returns the person who posted the update and, for a report or an output, all leads of the group."""
    if update.is_report or update.is_publication:
        return {update.member_id, *list_lead_ids(tx, update.group_id)}
    return {update.member_id}


def _format_replied_title(
    tx: Transaction, update: Update, replies: Sequence[Remark], reader: Member, l10n: Localizer
) -> str:
    """Returns a title such as “Pia Novak and 2 more replied to your update”.

    The singular and the plural are the same in English, but a translation can tell them apart.
    """
    count = len({reply.member_id for reply in replies})
    names = l10n.join_some([tx.people.member(replies[0].member_id).name], count)
    if update.is_publication or reader.id not in list_author_ids(tx, update):
        group = tx.groups.get(update.group_id)
        return l10n.count_words(
            "{person} replied in {group}", "{person} replied in {group}", count, person=names, group=group
        )
    if update.is_report:
        return l10n.count_words(
            "{person} replied to your report", "{person} replied to your report", count, person=names
        )
    return l10n.count_words(
        "{person} replied to your update", "{person} replied to your update", count, person=names
    )


class ReplyHidden(Notification):
    """Tells an author that their reply was hidden, and why."""

    name = "reply-hidden"
    topic = gettext_noop("Your reply was hidden")

    update_id: int
    reply_id: int

    def render(self, ctx: RenderContext) -> Card | None:
        """The card does not repeat the hidden text. *Edit* shows it to its author."""
        tx = ctx.tx
        l10n = ctx.l10n
        reply = tx.remarks.get(self.reply_id)
        # `hidden` is the reason why the reply was hidden, or "" if it is not hidden.
        if reply is None or not reply.hidden or reply.withdrawn_at:
            return None
        update = expect(tx.updates.get(self.update_id))
        return l10n.card(
            l10n.words("Your reply was hidden"),
            render_about_line(tx, update, l10n),
            l10n.text("Reason: {reason}", reason=reply.hidden),
            None if update.withdrawn_at else l10n.button("Edit", "reword", str(reply.id), form=True),
        )


class ReplyNotShared(Notification):
    """Tells a person that their reply in a thread is not shared outside it.

    They are not confirmed yet, or are not in the private group that the thread belongs to.
    """

    name = "reply-unconfirmed"
    topic = gettext_noop("Your reply is only visible in the thread where you posted it")
    audience = Audience(right=Action.HELP)  # everybody has this right, even before they are confirmed

    update_id: int

    def render(self, ctx: RenderContext) -> Card:
        l10n = ctx.l10n
        explanation = l10n.text(
            "Only replies from confirmed members are shared, and you have not been confirmed yet."
        )
        return l10n.card(
            l10n.words("Your reply is only visible in the thread where you posted it"),
            None if ctx.reader.is_in_community else explanation,
            l10n.button("My to-do list", "home"),
        )


class RemarkCut(Notification):
    """Tells the writer of a long message in a thread that only its beginning was shared.

    With `Redraw.BUTTONS_ONLY`, the notification's text stays as it was sent.
    """

    name = "remark-cut"
    redraw = Redraw.BUTTONS_ONLY

    limit: int
    """How many characters were shared.

    A notification's first field is usually the id of the thing that it is about. This kind stores the limit
    there.
    """

    def render(self, ctx: RenderContext) -> Card:
        return ctx.l10n.card(
            ctx.l10n.words("Only the beginning of your message was shared"),
            ctx.l10n.text(
                "Only the first {limit} characters of a message in a thread are shared. "
                "Post the rest in the thread as a new message.",
                limit=self.limit,
            ),
        )


class RemarkFileNotShared(Notification):
    """Tells the writer of a message in a thread that its file was not shared."""

    name = "remark-file"
    redraw = Redraw.BUTTONS_ONLY

    def render(self, ctx: RenderContext) -> Card:
        return ctx.l10n.card(
            ctx.l10n.words("Your file is only visible in the thread where you posted it"),
            ctx.l10n.text(
                "Your file was not saved, so people outside the channel where you replied will not see it. "
                "Add a link instead."
            ),
        )


class RemarkFileLinked(Notification):
    """Tells the writer of a message in a thread that others get only a link to its file."""

    name = "remark-file-linked"
    redraw = Redraw.BUTTONS_ONLY

    def render(self, ctx: RenderContext) -> Card:
        return ctx.l10n.card(
            ctx.l10n.words("Only a link to your file was shared"),
            ctx.l10n.text(
                "People outside the channel where you replied may need permission to open the file."
            ),
        )
