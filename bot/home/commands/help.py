"""The help: what the reader can do, all commands by subject, and how one works."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from datetime import timedelta
from itertools import islice

from bot.commands.command import Command, Effect, Param, Takes
from bot.commands.context import Context
from bot.commands.forms import build_form, open_form
from bot.commands.params import format_one_word_name
from bot.commands.registry import Router
from bot.domain.groups.groups import Group
from bot.domain.instants import to_local
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, command_hint, phrase
from bot.domain.spelling import fold_text
from bot.facts.groups import list_postable_groups
from bot.facts.meetings import list_coming_meetings
from bot.facts.organisations import has_organisations
from bot.facts.people import find_claim, find_represented_organisation
from bot.facts.to_do import list_votes_awaiting_ballot
from bot.facts.usage import uses_outputs
from bot.home.cards.help import render_main_commands, render_noun_help
from bot.home.commands.start import explain_admission
from bot.home.examples import has_subject, write_command_example
from bot.home.grammar import NOUNS
from bot.home.listed_commands import is_in_use, is_listed, list_params
from bot.phrases import Localizer, gettext_noop
from bot.requests import Reply
from bot.views import Actions, Fields, Form, Spans, Text, Typed
from bot.votes.cards.ballots import format_example_command

router = Router()

AT_MOST = 5
"""How many things the short help names."""
_MY_ROLE = "my-role"
_COMMAND = "command"
"""Before a word that is both a noun and a command, it asks for the command."""
SOON = timedelta(days=7)


def _list_topics(ctx: Context) -> list[tuple[str, str]]:
    named = [
        (command.name, word)
        for command in ctx.commands.values()
        if is_in_use(ctx.tx, command)
        for word in ctx.list_spellings("verb", command.name)
    ]
    named += [(noun, word) for noun in NOUNS for word in ctx.list_spellings("noun", noun)]
    return [*named, (_MY_ROLE, _MY_ROLE), *(("all", word) for word in ctx.list_spellings("choice", "all"))]


SEARCHED = Param("about", Takes.LINE, "What are you looking for?")


def _build_search_form(ctx: Context, values: Mapping[str, str]) -> Form:
    return build_form(ctx, replace(ctx.command, params=(SEARCHED,), title=gettext_noop("Search")), values)


@router.command(
    "help",
    Action.HELP,
    effect=Effect.READS,
    summary="See what Plenary can do, or how a command works",
    example="help vote",
    params=(Param("about", Takes.LINE, "Command", optional=True, options=_list_topics),),
    submit="Search",
    form=_build_search_form,
)
def show_help(ctx: Context) -> Reply:
    about = fold_text(ctx.text("about"))
    if not about or ctx.is_word_for("choice", "me", about):  # “help me” does not ask about the command `me`
        return _show_short(ctx)
    if about in ctx.list_spellings("choice", "form"):
        return Reply(open_form(ctx, {}))
    if about == _MY_ROLE:
        return _show_role(ctx) or _show_short(ctx)
    if noun := ctx.find_choice("noun", NOUNS, about):
        return _show_noun(ctx, noun, about)
    if about.startswith(f"{_COMMAND} "):
        return _show_command(ctx, about.removeprefix(_COMMAND).strip())
    everything, _, subject = about.partition(" ")
    if everything in ctx.list_spellings("choice", "all") and (not subject or subject in SUBJECTS):
        return _show_subject(ctx, subject) if subject else _show_all(ctx)
    return _show_command(ctx, ctx.text("about"))


def _show_short(ctx: Context) -> Reply:
    everything = ctx.button("All commands", "help", "all")
    mine = ctx.button("My to-do list", "home")
    if not ctx.is_allowed(Action.BASICS):
        return explain_admission(ctx, everything)
    if not ctx.is_allowed(Action.SEE):
        has_claimed = bool(find_claim(ctx.tx, ctx.member))
        return ctx.done("What you can do", *_advise_newcomer(ctx.l10n)[has_claimed:], mine, everything)
    for_role = ctx.button("Help for my role", "help", _MY_ROLE) if _show_role(ctx) else None
    return ctx.done("What you can do", *render_main_commands(ctx), mine, for_role, everything)


def _show_role(ctx: Context) -> Reply | None:
    """The advice for a secretary, a lead or a voter. None if the reader has no such role."""
    everything = ctx.button("All commands", "help", "all")
    if not ctx.is_allowed(Action.SEE):
        return None
    if ctx.is_allowed(Action.ADMINISTER):
        see = ctx.button("See what is missing", "desk")
        return ctx.done("You are part of the secretariat", *_advise_secretariat(ctx), see, everything)
    if group := next((g for g in list_postable_groups(ctx.tx, ctx.member) if g.id in ctx.actor.leads), None):
        title = ctx.l10n.words("You lead {group}", group=group)
        write = ctx.button("Write an update", "update", group.slug)
        return ctx.show(title, *_advise_lead(ctx, _name_group(ctx, group)), write, everything)
    if voted_for := find_represented_organisation(ctx.tx, ctx.member):
        title = ctx.l10n.words("You vote on behalf of {organisation}", organisation=voted_for.name)
        mine = ctx.button("My to-do list", "home")
        return ctx.show(title, *islice(_advise_voter(ctx), AT_MOST), mine, everything)
    return None


def _show_noun(ctx: Context, noun: str, word: str) -> Reply:
    """If the word is also a command of its own, a button leads to that command's parameters."""
    card = render_noun_help(ctx, noun)
    command = _find_command(ctx, word)
    details = ctx.button("Details", "help", _COMMAND, command.name) if command else None
    return ctx.show(card.title, *card.body, details, ctx.button("All commands", "help", "all"))


def _find_command(ctx: Context, word: str) -> Command | None:
    return next(
        (command for command in ctx.commands.values() if ctx.is_word_for("verb", command.name, word)), None
    )


def _name_group(ctx: Context, group: Group) -> str:
    return format_one_word_name(group.entry, ctx.language)


def _advise_newcomer(l10n: Localizer) -> list[Text]:
    return [
        l10n.text("Choose your organisation: {command}", command=command_hint("organisation")),
        l10n.text("See all groups: {command}", command=command_hint("groups")),
        l10n.text("See the next meeting: {command}", command=command_hint("meetings")),
        l10n.text("Change your language: {command}", command=command_hint("language")),
        l10n.text("See the data stored about you: {command}", command=command_hint("my data")),
    ]


def _advise_voter(ctx: Context) -> Iterator[Text]:
    l10n = ctx.l10n
    for vote in list_votes_awaiting_ballot(ctx.tx, ctx.member)[:1]:
        yield l10n.text("Vote: {command}", command=Typed(format_example_command(vote, l10n)))
    yield l10n.text("See all votes: {command}", command=command_hint("votes"))
    until = (l10n.name("keyword", "until"), to_local(ctx.now + SOON, ctx.member.zone).date().isoformat())
    yield l10n.text(
        "Set your away dates so that your alternate can vote in your place: {command}",
        command=command_hint("away", *until),
    )
    yield l10n.text("Confirm colleagues: {command}", command=command_hint("claims"))
    yield l10n.text("See who votes for your organisation: {command}", command=command_hint("delegates"))
    yield l10n.text("Read updates: {command}", command=command_hint("updates"))


def _advise_lead(ctx: Context, group: str) -> list[Text]:
    l10n = ctx.l10n
    advice = [
        l10n.text("Write the report: {command}", command=command_hint("report", group))
        if list_coming_meetings(ctx.tx)
        else l10n.text("Read updates: {command}", command=command_hint("updates", group)),
        l10n.text("Prepare a vote: {command}", command=command_hint("motion", group)),
    ]
    if uses_outputs(ctx.tx):
        advice.append(l10n.text("Share a link: {command}", command=command_hint("output", group)))
    advice.append(l10n.text("Propose an agenda item: {command}", command=command_hint("item")))
    if has_organisations(ctx.tx):
        advice.append(l10n.text("See participation: {command}", command=command_hint("standing", group)))
    return advice


def _advise_secretariat(ctx: Context) -> list[Text]:
    l10n = ctx.l10n
    advice = [
        l10n.text("See the secretariat’s to-do list: {command}", command=command_hint("desk")),
        l10n.text("Send reminders: {command}", command=command_hint("nudge")),
        l10n.text("Invite a person: {command}", command=command_hint("invite")),
        l10n.text("See the next meeting: {command}", command=command_hint("meetings")),
    ]
    if has_subject(ctx, "certify"):
        advice.append(l10n.text("Make a result final: {command}", command=command_hint("certify")))
    return advice


SUBJECTS = {
    "votes": gettext_noop("Votes"),
    "elections": gettext_noop("Elections"),
    "groups": gettext_noop("Groups"),
    "meetings": gettext_noop("Meetings"),
    "minutes": gettext_noop("Minutes"),
    "people": gettext_noop("People"),
    "prompts": gettext_noop("Secretariat"),
    "tools": gettext_noop("Integrations"),
    "home": gettext_noop("Your account"),
}
"""The folders of the commands, by which the help groups them."""


def _show_all(ctx: Context) -> Reply:
    """The subjects of the commands, because a list of more than a hundred helps nobody."""
    subjects = (ctx.button(SUBJECTS[subject], "help", "all", subject) for subject in SUBJECTS)
    return ctx.done(
        "All commands",
        ctx.l10n.text("See how a command works: {command}", command=command_hint("help", phrase("COMMAND"))),
        Actions(tuple(subjects), ctx.l10n.words("Choose")),
        ctx.button("Search", "help", "form", form=True),
        ctx.button("My to-do list", "home"),
    )


def _show_subject(ctx: Context, subject: str) -> Reply:
    return ctx.show(
        ctx.l10n.words(SUBJECTS[subject]),
        _explain(ctx, _list_commands(ctx, subject)),
        ctx.button("All commands", "help", "all"),
    )


def _list_commands(ctx: Context, subject: str = "") -> list[Command]:
    visible = (command for command in ctx.commands.values() if is_listed(ctx.tx, command))
    return [command for command in visible if subject in ("", command.handler.__module__.split(".")[1])]


def _explain(ctx: Context, commands: Iterable[Command]) -> Fields:
    return ctx.l10n.fields(
        [(_list_verbs(ctx, command)[0], (ctx.l10n.words(command.summary),)) for command in commands]
    )


def _show_command(ctx: Context, about: str) -> Reply:
    command = _find_command(ctx, about)
    if command is None or not command.is_offered(ctx.tx):
        return _search(ctx, about)
    example = Typed(write_command_example(ctx, command))
    fields: list[tuple[str, Spans]] = [(ctx.l10n.words("Example"), (example,))]
    if others := _list_verbs(ctx, command)[1:]:
        fields.append((ctx.l10n.words("Other names for this command"), (", ".join(others),)))
    needs = [
        ctx.muted("{parameter}: optional", parameter=ctx.l10n.words(param.label))
        if param.optional
        else ctx.muted("{parameter}: required", parameter=ctx.l10n.words(param.label))
        for param in list_params(ctx.tx, command)
    ]
    return ctx.done(
        "Help",
        ctx.l10n.text(command.summary),
        ctx.l10n.fields(fields),
        ctx.muted("Replace the values in the example with your own.") if needs else None,
        *needs,
        ctx.button("Try it", command.name) if command.is_open_to(ctx.actor) else None,
    )


def _search(ctx: Context, about: str) -> Reply:
    """The commands with these words in their name or explanation."""
    texts = {
        command.name: fold_text(" ".join((*_list_verbs(ctx, command), ctx.l10n.words(command.summary))))
        for command in _list_commands(ctx)
    }
    wanted = fold_text(about).split()
    commands = [ctx.commands[name] for name, words in texts.items() if all(word in words for word in wanted)]
    if not commands:
        raise Refusal("“{word}” was not recognised.", word=about).offer("All commands", "help", "all")
    title = ctx.l10n.count_words(
        "{count} result for “{text}”", "{count} results for “{text}”", len(commands), text=about
    )
    return ctx.show(title, _explain(ctx, commands), ctx.button("All commands", "help", "all"))


def _list_verbs(ctx: Context, command: Command) -> tuple[str, ...]:
    return tuple(v.casefold() for v in ctx.l10n.names("verb", command.name))
