"""The commands that settle whether two profiles are one person (RULES §2, Who is who).

A lookalike answers with `that-is-me` or `somebody-else`, and a secretary with `same` or `not-same`.
"""

from dataclasses import replace

from bot.commands.command import Param, Takes
from bot.commands.context import Context
from bot.commands.params import CONFIRM_PARAM, PERSON_PARAM
from bot.commands.registry import Router
from bot.domain.keys import Key
from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, command_hint
from bot.facts.account_changes import list_pending_about
from bot.facts.lookalikes import DIFFERS_EVENT, Pair, list_closest_pairs, list_pairs_of, says_they_differ
from bot.facts.merging import find_merging_obstacle
from bot.facts.people import find_claim
from bot.files.cards import render_file_receipt
from bot.groups.cards import lookalikes as newcomer_cards
from bot.groups.cards.joining import ENTER_CODE_ARGUMENT
from bot.people import identity_rules
from bot.people.cards import lookalikes as cards
from bot.people.cards.account_changes import render_merged, render_proposal_receipt
from bot.people.cards.claims import render_claim
from bot.people.identity_rules import LinkStep
from bot.requests import Reply
from bot.views import Button, Element, Strong

router = Router()

OTHER_PARAM = Param("other", Takes.PERSON, "Merge with", keyword="as")


def _require_lookalike(ctx: Context) -> None:
    if list_closest_pairs(ctx.tx, ctx.member):
        return
    # The member who is asked about another account may answer with these words too.
    if any(change.is_open for change in ctx.tx.account_changes.of_member(ctx.member.id)):
        raise Refusal("A question about your profile is waiting for your answer.").offer(
            "See next step", "link", "pending"
        )
    raise Refusal("This question has been settled.").offer("My to-do list", "home")


@router.command(
    newcomer_cards.THAT_IS_ME_COMMAND,
    Action.BASICS,
    summary="Link this account to the member who has your name or email address",
    example="that-is-me",
    requires=_require_lookalike,
    hidden=True,
    never_asks=True,
)
def claim_profile(ctx: Context) -> Reply:
    l10n = ctx.l10n
    ctx.propose(l10n.words("Are you already a member here?"), yes=l10n.words("That is me"))
    match identity_rules.request_link(ctx.tx, ctx.member, can_send_email=ctx.can_send_email):
        case LinkStep.MEMBER_ASKED:
            return _show_next_step(ctx, newcomer_cards.explain_confirmation(l10n))
        case LinkStep.SECRETARIAT_ASKED:
            text = l10n.text("The secretariat has to confirm that this is you. You will be notified.")
            return _show_next_step(
                ctx, text, ctx.button("I have a code", "link", ENTER_CODE_ARGUMENT, form=True)
            )
        case LinkStep.NEEDS_CODE:
            return _show_next_step(
                ctx,
                l10n.text(
                    "This profile can only be linked with a code. "
                    "Type {command} in your other account, and enter the code here.",
                    command=command_hint("link"),
                ),
                ctx.button("I have a code", "link", ENTER_CODE_ARGUMENT, form=True),
                ctx.button("Contact the secretariat", "contact", form=True),
            )


@router.command(
    newcomer_cards.SOMEBODY_ELSE_COMMAND,
    Action.BASICS,
    summary="Say that you are not the member who has your name or email address",
    example="somebody-else",
    requires=_require_lookalike,
    hidden=True,
    never_asks=True,
)
def deny_profile(ctx: Context) -> Reply:
    """Asks the secretariat. The sender's word is not enough, because it would give them a vote."""
    ctx.propose(ctx.l10n.words("Are you already a member here?"), yes=ctx.l10n.words("I am somebody else"))
    pairs = list_pairs_of(ctx.tx, ctx.member)
    for pair in pairs:
        for change in list_pending_about(ctx.tx, pair.newcomer.id, pair.known.id):
            if change.proposer_id is None:
                identity_rules.withdraw(ctx.tx, change)
    if not says_they_differ(ctx.tx, ctx.member):
        ctx.log(DIFFERS_EVENT, Key.MEMBER.of(ctx.member.id), member=ctx.member.id)
    identity_rules.ask_secretariat(ctx.tx, pairs)
    return _show_next_step(ctx, newcomer_cards.explain_decision(ctx.l10n))


def _show_next_step(ctx: Context, *body: Element | Button) -> Reply:
    """Replies with the next step. It repeats a text that waits, whose card it replaces."""
    l10n = ctx.l10n
    draft = None if ctx.member.is_in_community else ctx.tx.update_drafts.find_latest(ctx.member.id)
    waiting: tuple[Element, ...] = ()
    if draft and draft.text:
        note = ctx.muted(
            "Your latest text has been saved. "
            "Once your membership is confirmed, you will be asked whether you want to post it."
        )
        files = render_file_receipt(ctx.tx.files.list_by_ids(draft.content.file_ids), l10n, is_posted=False)
        waiting = (note, l10n.prose(draft.text), *files)
    return ctx.show(l10n.words("One more step"), *body, *waiting)


@router.command(
    "same",
    Action.ADMINISTER,
    summary="Merge two profiles that belong to the same person",
    example="same ana@example.org as “Ana Reyes”",
    params=(PERSON_PARAM, OTHER_PARAM, CONFIRM_PARAM),
    title="Same person",
    submit="Same person",
    never_asks=True,
)
def merge_entries(ctx: Context) -> Reply:
    """Shows both profiles. After a confirmation it merges them, or asks those who have an account."""
    first = ctx.person()
    other = ctx.person("other")
    if first.id == other.id:
        raise Refusal(
            "Both names already refer to the same profile: {person}.",
            person=first.name,
            remedy="Nothing to do.",
        )
    if obstacle := find_merging_obstacle(ctx.tx, first, other):
        raise obstacle
    ctx.confirm(
        ctx.l10n.words("Is this the same person?"),
        *cards.render_both_profiles(ctx.tx, first, other, ctx.l10n),
        yes=ctx.l10n.words("Same person"),
        erases=True,
    )
    result = identity_rules.propose_merge(ctx.tx, first, other, ctx.member, can_send_email=ctx.can_send_email)
    if isinstance(result, Member):
        return Reply(render_merged(result, ctx.l10n))
    return Reply(render_proposal_receipt(ctx.tx, result, ctx.l10n))


def _require_pairs(ctx: Context) -> list[Pair]:
    """Returns the pair of the two named people, or all pairs of the one."""
    person = ctx.person()
    pairs = list_pairs_of(ctx.tx, person)
    if isinstance(other := ctx.values.get("other"), Member):
        pairs = [pair for pair in pairs if other.id in (pair.newcomer.id, pair.known.id)]
    if not pairs:
        raise Refusal("This question has been settled.").offer("Secretariat", "desk")
    return pairs


@router.command(
    "not-same",
    Action.ADMINISTER,
    summary="Record that two profiles with the same name or email address are different people",
    example="not-same ana@example.org",
    params=(PERSON_PARAM, replace(OTHER_PARAM, optional=True, key=True)),
    title="Not the same person",
    submit="Not the same person",
    requires=_require_pairs,
    hidden=True,
)
def keep_apart(ctx: Context) -> Reply:
    """Ends the secretariat's task, and notifies the newcomer. `same` can still merge the two later."""
    l10n = ctx.l10n
    title = l10n.words("The accounts will stay separate")
    ctx.propose(title, yes=l10n.words("Not the same person"))
    pairs = _require_pairs(ctx)
    *_, person = (identity_rules.declare_different(ctx.tx, pair, ctx.member.id) for pair in pairs)
    claim = find_claim(ctx.tx, person)
    return ctx.show(
        title,
        l10n.text("To tell them apart, the later one is shown as {name}.", name=Strong(person.name))
        if person.name != pairs[-1].newcomer.name
        else None,
        *(render_claim(ctx.tx, claim, l10n) if claim else ()),
        ctx.button("My to-do list", "home"),
    )
