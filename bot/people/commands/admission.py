"""Invites people to organisations, and admits workspaces and tenants (RULES §2)."""

from __future__ import annotations

import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import replace
from functools import partial
from itertools import chain
from typing import Any

from bot.commands.context import Context, Effect, Param, Takes
from bot.commands.forms import build_form, show_form
from bot.commands.params import ORGANISATION, suggest_example
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.keys import Key
from bot.domain.people.codes import INVITATION
from bot.domain.people.mail import check_address, split_address
from bot.domain.people.organisation_import import COLUMNS, Chosen, OrganisationList
from bot.domain.people.organisations import Organisation
from bot.domain.people.people import IdentityKey, Member, Platform
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase
from bot.domain.spelling import fold_text
from bot.domain.tables import ListRefused
from bot.domain.typed_words import split_texts
from bot.facts.people import find_account_owner
from bot.people.cards import organisation_import as cards
from bot.people.cards.unreachable import invite_next, name_workspace
from bot.people.commands.accounts import is_only_listed, new_code
from bot.people.commands.mail import send_invitation
from bot.people.founding import load_organisations, read_organisations
from bot.people.workspaces import list_next_unreached
from bot.phrases import marked
from bot.requests import Args, Reply
from bot.views import Code, Element, Form, Paragraph, Strong, Style

router = Router()

MOST_NAMED = 5
"""How many people of a workspace to name."""


@router.command(
    "invite",
    Action.ADMINISTER,
    summary="Invite a person of an organisation with a code",
    example="invite “Blue Ridge Relief” Ana Reyes ana@example.org",
    params=(ORGANISATION, Param("name", Takes.LINE, "Name, and mail address if you like")),
    title="Invite somebody",
)
def invite(ctx: Context) -> Reply:
    """Issues a code for one person, which confirms them for the organisation."""
    invited = expect(ctx.organisation())
    name, mail = _read_name(ctx, invited)
    if not name:
        raise Refusal("An invitation needs the person’s name.", remedy=suggest_example(ctx))
    ctx.secret = True
    ctx.tx.organisations.lock(invited.id)  # people press twice
    code, known = new_code(), _find_known(ctx, invited, name, mail)
    listed = known or (_add_to_register(ctx, invited, name, mail) if mail else None)
    payload = {
        "organisation": invited.id,
        "name": name,
        "mail": mail,
        "member": listed.id if listed else None,
    }
    is_again = ctx.tx.codes.revoke("invitation", partial(_is_same_person, payload))
    ctx.tx.codes.issue(code, "invitation", payload, ctx.now + INVITATION)
    ctx.log("invited", Key.ORGANISATION.of(invited.id), organisation=invited.id)
    return ctx.done(
        "Invitation",
        *(_mail_invitation(ctx, listed.id, mail) if listed and mail and ctx.mails else ()),
        ctx.speech.text("Give this code to {name}, privately: {code}", name=Strong(name), code=Code(code)),
        ctx.speech.text("The earlier code no longer works.") if is_again else None,
        ctx.speech.text(
            "They send it to me in Slack or Teams, or enter it in a browser at {url}.",
            url=ctx.page("/sign-in"),
        ),
        ctx.muted("{name} is already on the list and keeps every role.", name=known.name) if known else None,
        ctx.muted(
            "It works once, within 7 days, and adds them to {organisation}.", organisation=invited.name
        ),
        invite_next(ctx.tx, list_next_unreached(ctx.tx, listed.id if listed else 0), ctx.speech),
    )


def _mail_invitation(ctx: Context, member_id: int, address: str) -> list[Element]:
    """Mails an invitation to somebody who has no account yet. Others only get one with the code."""
    member = ctx.tx.people.member(member_id)
    if not is_only_listed(ctx.tx, member):
        return []
    if not member.mail:
        ctx.tx.people.correct(member.id, mail=address)
    send_invitation(ctx.tx, member.id, ctx.member.id)
    return [ctx.speech.text("I am mailing the invitation to {address}.", address=member.mail or address)]


def _is_same_person(first: Mapping[str, Any], second: Mapping[str, Any]) -> bool:
    """Whether two invitations are for the same person. Without an address, only the name tells."""
    if first.get("member") is not None and second.get("member") is not None:
        return bool(first["member"] == second["member"])
    names = fold_text(first["name"]), fold_text(second["name"])
    return first["organisation"] == second["organisation"] and names[0] == names[1]


def _read_name(ctx: Context, organisation: Organisation) -> tuple[str, str]:
    """The name and address of the invited person. A button gives the id of a listed member."""
    words = ctx.text("name").strip()
    for member in ctx.tx.people.list_confirmed(organisation.id):
        if words == f"#{member.id}":
            return member.name, member.mail
    name, mail = split_address(words)
    if "@" in name:
        check_address(name)
    before, _, after = words.partition(mail) if mail else ("", "", "")
    if split_texts(before) and split_texts(after):  # “Tom Weber tom@example.org as delegate”
        raise Refusal(
            "I do not understand “{words}” here.", words=after.strip(" >)],"), remedy=suggest_example(ctx)
        )
    return " ".join(Args.from_text(name).tokens), mail


def _add_to_register(ctx: Context, organisation: Organisation, name: str, mail: str) -> Member:
    """Adds somebody to the register. Their address identifies them wherever they write from."""
    member = ctx.tx.people.add(name, ctx.tx.community.languages[0], ctx.tx.community.zone)
    ctx.tx.people.set(member.id, organisation_id=organisation.id)
    ctx.tx.people.correct(member.id, name=name, mail=mail)
    return member


def _find_known(ctx: Context, organisation: Organisation, name: str, mail: str) -> Member | None:
    """The invited person, if they are registered: by address, otherwise by name.

    The code is passed to them in person. So it proves more than an address, and can give them another
    account.
    """
    people = ctx.tx.people.list_confirmed(organisation.id)
    addressed = (m for m in people if mail and fold_text(m.mail) == fold_text(mail))
    named = (m for m in people if fold_text(m.name) == fold_text(name) and not (mail and m.mail))
    return next(addressed, None) or next(named, None) or _find_former(ctx, organisation, mail)


def _find_former(ctx: Context, organisation: Organisation, mail: str) -> Member | None:
    """Somebody with this address who belongs to no organisation now, such as a delegate who had left.

    Refuses if they belong to another one. Accounts in another organisation's workspace prove nothing.
    """
    for member in ctx.tx.people.find_by_address(mail) if mail else ():
        if member.organisation_id is not None:
            raise Refusal(
                "{person} belongs to {organisation}. One person, one organisation at a time.",
                person=member.name,
                organisation=ctx.tx.organisations.get(member.organisation_id).name,
                remedy="If they have left it, say so first.",
            ).offer("They have left it", "left", f"#{member.id}")
        accounts = ctx.tx.accounts.of_member(member.id)
        if not accounts:  # nobody can act as them before the code is used
            ctx.tx.people.set(member.id, organisation_id=organisation.id)
        if {find_account_owner(ctx.tx, account) for account in accounts} <= {None, organisation.id}:
            return member
    return None


@router.command(
    "workspace",
    Action.ADMINISTER,
    effect=Effect.READS,
    hidden=True,
    summary="Who has written to me from a Slack workspace or Teams tenant",
    example="workspace T012AB3CD",
    params=(Param("tenant", Takes.WORD, "Workspace or tenant"),),
    title="Who is this?",
)
def show_workspace(ctx: Context) -> Reply:
    tenant = next((entry for entry in ctx.tx.tenants.all() if entry.key == ctx.text("tenant")), None)
    if tenant is None:
        raise Refusal("No workspace or tenant “{tenant}” has written to me.", tenant=ctx.text("tenant"))
    accounts = ctx.tx.accounts.list_ids(tenant.platform, tenant.key)
    keys = (IdentityKey(tenant.platform, tenant.key, account) for account in accounts[:MOST_NAMED])
    people = [ctx.tx.people.member(entry.member_id) for entry in map(ctx.tx.accounts.get, keys) if entry]
    names = [f"{entry.name} ({entry.mail})" if entry.mail else entry.name for entry in people]
    return ctx.show(
        name_workspace(tenant, tenant.platform, ctx.speech),
        ctx.speech.text("Nobody has written to me from there yet.")
        if not people
        else ctx.speech.text(
            "Who has written to me from there: {names}.", names=ctx.speech.join_some(names, len(accounts))
        ),
        ctx.button("Admit", "admit", tenant.key, style=Style.PRIMARY) if tenant.admitted_at is None else None,
    )


@router.command(
    "admit",
    Action.ADMINISTER,
    summary="Admit a Slack workspace or Teams tenant to the community",
    example="admit T012AB3CD of “Blue Ridge Relief”",
    params=(
        Param(
            "tenant",
            Takes.WORD,
            "Workspace or tenant",
            options=lambda ctx: [
                (t.key, name_workspace(t, t.platform, ctx.speech)) for t in ctx.tx.tenants.list_waiting()
            ],
        ),
        replace(ORGANISATION, label=marked("Its organisation"), optional=True, after="of"),
    ),
    title="Admit a workspace",
)
def admit(ctx: Context) -> Reply:
    """Admits a tenant, so that its people can do more than read the help."""
    wanted = ctx.text("tenant")
    tenants = [t for t in ctx.tx.tenants.all() if wanted.casefold() in (t.key.casefold(), t.name.casefold())]
    if not tenants:
        waiting = ctx.tx.tenants.list_waiting()
        names = ", ".join(name_workspace(t, t.platform, ctx.speech) for t in waiting) or "—"
        raise Refusal(
            "No workspace or tenant “{tenant}” has written to me.",
            tenant=wanted,
            remedy=phrase("Waiting: {names}", names=names),
        )
    owner = ctx.organisation()
    for tenant in tenants:
        ctx.tx.tenants.admit(tenant.platform, tenant.key, owner.id if owner else None)
        ctx.log("tenant-admitted", Key.TENANT.of(tenant.id), platform=tenant.platform.value, key=tenant.key)
    return ctx.done(
        "Admitted",
        ctx.speech.text(
            "{tenant} can now take part.",
            tenant=Strong(name_workspace(tenants[0], tenants[0].platform, ctx.speech)),
        ),
    )


LONGEST = 3000
"""Longest list in a chat, in code points, because the preview must show all of it."""
LONGEST_ON_A_PAGE = 50_000
_SEEN = "seen"
"""The form field that says which list was shown."""
PAGE = "page"
"""The form field that a page sends with a list. In the demonstration, people from Slack use a browser too."""


LIST = Param(
    "list",
    Takes.TEXT,
    "List",
    hint="The first line: name,class,parent,votes,delegate,alternate,mail,language. Or paste "
    "cells from a spreadsheet.",
)


def _is_seen(ctx: Context) -> bool:
    """Whether a good list is sent unchanged after it was shown.

    It is read here, on a snapshot, because everybody waits for the one writer that loads it.
    """
    text = ctx.text("list").strip()
    seen = _hash_list(text, _read_chosen(ctx))
    if ctx.request.args.fields.get(_SEEN) != seen:
        return False
    try:
        _refuse_too_long(ctx, text)
        read_organisations(ctx.tx, text, ctx.speeches, _read_chosen(ctx))
    except (Refusal, ListRefused):
        return False
    return True


@router.command(
    "load",
    Action.ADMINISTER,
    summary="Load a list",
    example="load",
    params=(replace(LIST, optional=True),),
    writes_if=_is_seen,
)
def load(ctx: Context) -> Reply:
    text = ctx.text("list").strip()
    if not text:
        return show_form(ctx, {}, (LIST,), cards.explain_lists(ctx.tx, ctx.speech))
    _refuse_too_long(ctx, text)
    try:
        listed = read_organisations(ctx.tx, text, ctx.speeches, _read_chosen(ctx))
    except ListRefused as refused:
        form = _form(ctx, text, cards.problems(refused.problems, ctx.speech))
        choices = cards.build_corrections(ctx.tx, refused.problems, ctx.speech)
        return Reply(replace(form, inputs=(*choices, *form.inputs)), refused=True)
    if ctx.request.args.fields.get(_SEEN) != _hash_list(text, _read_chosen(ctx)):
        return Reply(_build_confirmation(ctx, text, listed))
    added, before = load_organisations(ctx.tx, listed.rows)
    return ctx.done(
        "Organisations loaded",
        *cards.render_loaded(added, before, ctx.speech),
        ctx.button("Invite them all", "invitations")
        if ctx.mails
        else ctx.button("Invite a person", "invite"),
        ctx.button("My to-do list", "home"),
    )


def _refuse_too_long(ctx: Context, text: str) -> None:
    on_a_page = ctx.request.identity.platform is Platform.WEB or PAGE in ctx.request.args.fields
    limit = LONGEST_ON_A_PAGE if on_a_page else LONGEST
    if len(text) > limit:
        raise Refusal(
            "The list is too long to check here: {length} characters of {limit}.",
            length=len(text),
            limit=limit,
            remedy=phrase("Load it in parts.")
            if on_a_page
            else phrase("Load it in parts, or in the browser."),
        )


def _form(ctx: Context, text: str, intro: Sequence[Element]) -> Form:
    form = build_form(ctx, replace(ctx.command, params=(LIST,)), {"list": text}, tuple(intro))
    inputs = tuple(
        replace(field, limit=LONGEST_ON_A_PAGE) if isinstance(field, Paragraph) else field
        for field in form.inputs
    )
    here = tuple((name, value) for name, value in ctx.request.args.fields.items() if name == PAGE)
    return replace(form, inputs=inputs, args=(*here, *_read_chosen(ctx)))


def _read_chosen(ctx: Context) -> Chosen:
    columns = tuple(f"{column}_" for column in COLUMNS)
    fields = ctx.request.args.fields.items()
    return tuple(sorted((name, value) for name, value in fields if name.startswith(columns) and value))


def _build_confirmation(ctx: Context, text: str, listed: OrganisationList) -> Form:
    """A preview. Sending it unchanged loads the list; a changed list is shown again."""
    shown = cards.render_preview(ctx.tx, listed, ctx.speech)
    form = _form(ctx, text, shown)
    seen = (_SEEN, _hash_list(text, _read_chosen(ctx)))
    return replace(form, submit=ctx.speech.words("Load them"), args=(*form.args, seen))


def _hash_list(text: str, chosen: Chosen) -> str:
    """Identifies a list with the chosen values, even if a browser changed its line ends."""
    words = (*text.split(), *chain(*chosen))
    return hashlib.sha256("\n".join(words).encode("utf-8", "replace")).hexdigest()[:16]
