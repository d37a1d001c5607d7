"""Stores the people whom a club's secretary has picked in a form, before the form's command runs.

This has a transaction of its own, because a confirmation needs their ids after the command is rolled back.

A picked person who looks like a member without an account forms a *pair* with them, and the secretary is
asked whether to link the two. Any other lookalike has to wait, and the secretary gets the form back.
"""

from dataclasses import replace

from bot.commands.command import Command
from bot.commands.context import Context
from bot.commands.proposals import Proposal
from bot.domain.refusal import Refusal, phrase
from bot.facts.channel_people import Addition, plan_additions
from bot.facts.lookalikes import Pair, list_closest_pairs
from bot.people.picked import add_person, list_picked_newcomers, register_person
from bot.ports import Transaction
from bot.requests import Reply, Request
from bot.service.handler.confirmation import ask_before_command
from bot.service.handler.runner import explain_refusal
from bot.service.handler.service import Service
from bot.service.handler.special_cases import COMMANDS_TAKING_LOOKALIKES
from bot.votes.cards.channel_people import PAIRS_FIELD, build_pairs_input

_SHOWN_PAIRS_FIELD = "shown-pairs"
"""The hidden field with the codes of the pairs that the secretary was asked about."""


def add_picked_people(
    service: Service, tx: Transaction, request: Request, command: Command
) -> Request | Reply:
    """Returns the request with which the command can run, or the reply if a lookalike prevents that."""
    fields = dict(request.args.fields)
    shown_codes = fields.pop(_SHOWN_PAIRS_FIELD, "").split(",")
    selected_codes = fields.pop(PAIRS_FIELD, "").split(",")
    request = replace(request, args=replace(request.args, fields=fields))
    people = list_picked_newcomers(tx, request, service.localizers)
    if not people:
        return request
    ctx = service.build_context(tx, request, command)
    if command.name in COMMANDS_TAKING_LOOKALIKES:
        for person in people:
            register_person(ctx, person, request.conversation)
        return request

    tx.groups.lock(tx.groups.plenary.id)  # the form may be sent twice at once
    additions = plan_additions(tx, people)
    pairs = [addition for addition in additions if addition.listed]
    if any(pair.code not in shown_codes for pair in pairs):
        return _ask_about_pairs(ctx, pairs)
    for addition in additions:
        member = add_person(ctx, addition, request.conversation, is_same=addition.code in selected_codes)
        if not member.is_in_community and (unsettled := list_closest_pairs(tx, member)):
            return explain_refusal(ctx, _build_refusal(unsettled[0]))
    return request


def _ask_about_pairs(ctx: Context, pairs: list[Addition]) -> Reply:
    l10n = ctx.l10n
    inputs = (build_pairs_input(pairs, l10n),)
    question = Proposal(l10n.words("Is this the same person?"), (), l10n.words("Continue"), inputs=inputs)
    return ask_before_command(ctx, question, {_SHOWN_PAIRS_FIELD: ",".join(pair.code for pair in pairs)})


def _build_refusal(pair: Pair) -> Refusal:
    return Refusal(
        "{person} has the name or email address of the member {member}, and cannot be added yet.",
        person=pair.newcomer.name,
        member=pair.known.name,
        remedy=phrase(
            "To choose that member, type {reference} instead. "
            "Otherwise, first say on the secretariat’s to-do list that they are two people.",
            reference=f"#{pair.known.id}",
        ),
    )
