"""The commands `invite` and `show-code`, which let a person into the community (RULES §2).

An invited person is a member at once, without an account. They get one with the link in the emailed
invitation, or with a code that a secretary passes on. If they have one already, the invitation is only
proposed to them.

An account is *closed* if Slack or Teams has deactivated it. `invite_named_person` also serves a club's
`invite` in `club_members.py`.
"""

from collections.abc import Sequence

from bot.args import Args
from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.params import ORGANISATION_PARAM, PERSON_PARAM, suggest_example
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.commands.registry import Router
from bot.domain.expecting import expect
from bot.domain.groups.groups import find_group
from bot.domain.keys import Key
from bot.domain.people.mail import check_email_address, split_name_and_email
from bot.domain.people.names import is_same_name
from bot.domain.people.organisations import Organisation
from bot.domain.people.people import Member, check_name
from bot.domain.policy import Action
from bot.domain.refusal import Refusal
from bot.domain.spelling import fold_text
from bot.domain.typed_words import split_normalised
from bot.facts.closed_accounts import can_still_sign_in, list_closed_accounts
from bot.facts.lookalikes import has_account, list_namesakes, list_pairs_of
from bot.facts.people import has_workspace, name_own_organisation
from bot.people import identity_rules
from bot.people.cards.account_changes import SHOW_CODE_COMMAND, render_proposal_receipt
from bot.people.cards.closed_accounts import build_address_form_args
from bot.people.cards.lookalikes import render_pair, render_profile
from bot.people.cards.unreachable import invite_next_button
from bot.people.enrolment import enrol
from bot.people.unreachable import list_next_unreachable
from bot.requests import Reply
from bot.views import Button, Code, Element, Strong, Style, Text

router = Router()


@router.command(
    "invite",
    Action.ADMINISTER,
    summary="Invite someone from an organisation",
    example="invite “Blue Ridge Relief” Ana Reyes ana@example.org",
    params=(ORGANISATION_PARAM, Param("name", Takes.LINE, "Name, optionally followed by an email address")),
    title="Invite a person",
    submit="Invite",
    never_asks=True,
)
def invite(ctx: Context) -> Reply:
    return invite_named_person(ctx, expect(ctx.organisation()))


def invite_named_person(ctx: Context, organisation: Organisation | None) -> Reply:
    """Invites the person in the argument `name`, and adds them if they are new. A club passes None."""
    ctx.tx.groups.lock(ctx.tx.groups.plenary.id)  # guards against a double press
    text = ctx.text("name").strip()
    # A button gives a member's id instead of a name: “#12”.
    colleagues = (
        ctx.tx.people.list_confirmed(organisation.id) if organisation else ctx.tx.people.list_all_confirmed()
    )
    person = next((member for member in colleagues if text == f"#{member.id}"), None)
    name, email = (person.name, person.mail) if person else _read_name_and_address(ctx, text)
    if not name:
        raise Refusal("Enter the name of the person you want to invite.", remedy=suggest_example(ctx))
    details = " · ".join(filter(None, (organisation.name if organisation else "", email)))
    ctx.propose(
        ctx.l10n.words("Invite {person}?", person=name),
        ctx.l10n.paragraph(details) if details else None,
        yes=ctx.l10n.words("Invite"),
    )
    if person is None:
        lookalikes = _list_lookalikes(ctx, colleagues, name, email)
        person = _choose_invitee(ctx, lookalikes, name, email)
    if person:
        return invite_member(ctx, person, email, was_listed=True)
    person = _add_person(ctx, organisation, name, email)
    for pair in list_pairs_of(ctx.tx, person):
        if pair.newcomer.id == person.id:  # the secretary has just said that they differ
            person = identity_rules.declare_different(ctx.tx, pair, ctx.member.id)
    return invite_member(ctx, person, email, was_listed=False)


def _list_lookalikes(ctx: Context, colleagues: Sequence[Member], name: str, email: str) -> list[Member]:
    """Returns the colleagues with this address, and then those with this name.

    It refuses if somebody in another organisation has the address.
    """
    holders = (
        [m for m in ctx.tx.people.find_by_email(email) if m.organisation_id is not None] if email else []
    )
    for holder in holders:
        if holder not in colleagues:
            refusal = Refusal(
                "{person} already belongs to {organisation}. "
                "A person can only belong to one organisation at a time.",
                person=holder.name,
                organisation=name_own_organisation(ctx.tx, holder, ctx.l10n),
                remedy=(
                    "If this person has left their current organisation, select “Mark as having left” first."
                ),
            )
            raise refusal.offer("Mark as having left", "left", f"#{holder.id}")
    namesakes = [member for member in list_namesakes(ctx.tx, name) if member in colleagues]
    return [*holders, *(member for member in namesakes if member not in holders)]


def _choose_invitee(ctx: Context, lookalikes: Sequence[Member], name: str, email: str) -> Member | None:
    """Returns the member who is meant, or None for a new person. In doubt it asks the secretary."""
    if not lookalikes:
        return None
    for member in lookalikes:
        has_this_name = (
            is_same_name(member.name, name) or fold_text(name) == fold_text(email) or not member.has_name
        )
        has_this_address = bool(email) and fold_text(member.mail) == fold_text(email)
        is_only_candidate = (
            len(lookalikes) == 1 and not (email and member.mail) and not has_account(ctx.tx, member)
        )
        if has_this_name and (has_this_address or is_only_candidate):
            return member
    ctx.confirm(
        ctx.l10n.words("Is this the same person?"),
        ctx.l10n.text(
            "You are inviting {person}. This member has the same name or email address:",
            person=Strong(" · ".join(filter(None, (name, email)))),
        ),
        render_profile(ctx.tx, lookalikes[0], ctx.l10n),
        yes=ctx.l10n.words("Same person"),
        variant=ctx.l10n.words("Not the same person"),
        erases=True,
    )
    return None if ctx.has_chosen_variant else lookalikes[0]


def _add_person(ctx: Context, organisation: Organisation | None, name: str, email: str) -> Member:
    tx = ctx.tx
    member = tx.people.add(check_name(name), tx.community.languages[0], tx.community.zone)
    # These fields count as set by hand, so that a chat platform's profile does not overwrite them.
    tx.people.override_profile(member.id, name=member.name, **({"mail": email} if email else {}))
    if organisation is None:
        return enrol(tx, tx.people.member(member.id))
    tx.people.set(member.id, organisation_id=organisation.id)
    return tx.people.member(member.id)


def invite_member(ctx: Context, person: Member, email: str, *, was_listed: bool) -> Reply:
    """Emails an invitation, shows its code if there is no email server, or proposes it to the person."""
    tx, l10n = ctx.tx, ctx.l10n
    proposal = identity_rules.propose_invitation(
        tx, person, email, ctx.member, can_send_email=ctx.can_send_email
    )
    if proposal:
        receipt = render_proposal_receipt(tx, [proposal], l10n)
        return ctx.show(receipt.title, *receipt.body, _other_address_button(ctx, person))
    person = tx.people.member(person.id)
    organisation_id = expect(person.organisation_id)
    ctx.log("invited", Key.ORGANISATION.of(organisation_id), organisation=organisation_id)
    lines: list[Element | Button | None]
    if not ctx.can_send_email:
        lines = _render_code(ctx, person)
    elif person.mail:
        lines = [l10n.text("The invitation is being sent to {address}.", address=person.mail)]
    else:
        lines = [l10n.text("{name} needs a code, which you pass on yourself.", name=Strong(person.name))]
    # An account that has waited, or a former member, may be the same person.
    pairs = [pair for pair in list_pairs_of(tx, person) if not pair.newcomer.is_in_community]
    return ctx.done(
        "Invitation",
        *lines,
        ctx.muted("{name} is already on the list and will keep all their roles.", name=person.name)
        if was_listed
        else None,
        *(
            [l10n.text("Is this the same person?", Style.HEADING), *render_pair(tx, pairs[0], l10n)]
            if pairs
            else ()
        ),
        ctx.button("Show code", SHOW_CODE_COMMAND, f"#{person.id}") if ctx.can_send_email else None,
        # Offers to invite the next delegate or office holder who has not joined yet, in order of their ids.
        invite_next_button(tx, list_next_unreachable(tx, after_id=person.id), l10n),
    )


def _require_invited(ctx: Context) -> None:
    person = ctx.person()
    if not identity_rules.may_show_code(ctx.tx, person):
        raise Refusal("No invitation is waiting for {person}.", person=person.name).offer(
            "Invite a person", "invite"
        )


@router.command(
    SHOW_CODE_COMMAND,
    Action.ADMINISTER,
    summary="Show the invitation code of someone who has no account yet",
    example="show-code ana@example.org",
    params=(PERSON_PARAM,),
    title="Show code",
    submit="Show code",
    requires=_require_invited,
    hidden=True,
)
def show_code(ctx: Context) -> Reply:
    person = ctx.person()
    ctx.propose(ctx.l10n.words("Invite {person}?", person=person.name), yes=ctx.l10n.words("Show code"))
    return ctx.done("Invitation", *_render_code(ctx, person))


def _render_code(ctx: Context, person: Member) -> list[Element | Button | None]:
    """Issues a code, which replaces the person's earlier one, and renders it with instructions."""
    ctx.has_secret_reply = True  # the reply contains the code, so it must not be stored
    code, had_code = identity_rules.issue_code(ctx.tx, person, ctx.member)
    l10n = ctx.l10n
    return [
        l10n.text("Share this code privately with {name}: {code}", name=Strong(person.name), code=Code(code)),
        l10n.text("The previous code no longer works.") if had_code else None,
        _explain_code(ctx),
        ctx.muted(
            "The code adds the person to {organisation}. It works only once and expires in 7 days.",
            organisation=name_own_organisation(ctx.tx, person, l10n),
        ),
        ctx.muted(
            "Because you have seen it, it gives no vote in secret votes that are open when it is used."
        ),
    ]


def _explain_code(ctx: Context) -> Text:
    url = ctx.page_link("/sign-in")
    if not has_workspace(ctx.tx):
        return ctx.l10n.text("The person can enter the code in a browser at {url}.", url=url)
    return ctx.l10n.text(
        "The person can send the code to Plenary in Slack or Teams, or enter it in a browser at {url}.",
        url=url,
    )


def _other_address_button(ctx: Context, person: Member) -> Button | None:
    """Returns the button to use another email address, for a person whom a closed account has locked out.

    A mailbox is often closed together with the account.
    """
    if (
        ctx.can_send_email
        and list_closed_accounts(ctx.tx, person.id)
        and not can_still_sign_in(ctx.tx, person.id)
    ):
        return ctx.button(
            "Use another email address", "keep-member", *build_address_form_args(person), form=True
        )
    return None


def _read_name_and_address(ctx: Context, text: str) -> tuple[str, str]:
    """Splits “Ana Reyes ana@example.org” into a name and an email address, which may be empty.

    It refuses a malformed address, and words on both sides of the address.
    """
    name, email = split_name_and_email(text)
    if "@" in name:
        check_email_address(name)  # a malformed address has stayed in the name
    before, _, after = text.partition(email) if email else ("", "", "")
    if split_normalised(before) and split_normalised(after):  # e.g. “Tom Weber tom@example.org as delegate”
        raise Refusal(
            "“{words}” was not recognised.", words=after.strip(" >)],"), remedy=suggest_example(ctx)
        )
    unquoted_name = " ".join(Args.from_text(name).tokens)
    _refuse_sentence(ctx, unquoted_name)
    return unquoted_name, email


def _refuse_sentence(ctx: Context, name: str) -> None:
    """Refuses typed words such as “Kim to the meeting”, which would add a member of that name.

    “Maria de la Cruz” passes, because it ends with a capital letter and not with the name of a group.
    """
    args = ctx.request.args
    if not args.line or name in args.tokens:  # it is one word, or in quotation marks
        return
    words = name.split()
    small_words = ctx.l10n.vocabulary.words("small", "personal")
    start = next((index for index, word in enumerate(words[:-1]) if word in small_words), None)
    if start is not None and (words[-1].islower() or find_group(words[-1:], ctx.tx.groups.all()).group):
        refusal = Refusal("“{words}” was not recognised.", words=" ".join(words[start:]))
        form_args = Args.from_names({**ctx.raw_values, OPEN_FORM_FIELD: "yes"})
        raise refusal.offer("Invite a person", ctx.command.name, *form_args.to_button())
