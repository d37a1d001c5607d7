"""The start page, and commands that help members to find their way."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import replace
from datetime import datetime, timedelta
from itertools import islice

from bot.commands.context import Command, Context, Effect, Param, Takes
from bot.commands.forms import build_form
from bot.commands.params import EVERYTHING, find_language, list_own_groups, shorten_name, write_example
from bot.commands.registry import Router
from bot.domain.community import choose_name
from bot.domain.groups.groups import LEADING, Group, can_be_joined
from bot.domain.policy import Action
from bot.domain.refusal import Refusal, phrase, to_type
from bot.domain.spelling import fold_text
from bot.domain.when import wall
from bot.facts.meetings import list_coming_meetings
from bot.facts.parts import render_part
from bot.facts.people import find_claim, find_last_visit, find_voted_for, list_waiting_votes
from bot.home.cards import start as notice
from bot.home.commands.settings import LANGUAGE, language
from bot.phrases import Speech, marked
from bot.prompts.cards import news
from bot.prompts.commands.desk import build_desk
from bot.prompts.kinds import OF_OFFICE, list_duties
from bot.requests import Reply
from bot.views import Actions, Button, Card, Fields, Spans, Style, Text, Typed, plain
from bot.votes.cards.votes import typed_ballot

router = Router()


@router.command(
    "home",
    Action.HELP,
    Action.BASICS,
    effect=Effect.READS,
    summary="The start: what waits for you, your groups, the next meeting",
    example="home",
    params=(Param("task", Takes.NUMBER, "Task", optional=True), EVERYTHING),
)
def start(ctx: Context) -> Reply:
    """The to-do list. A greeting leads here too, and the first one is answered with an introduction."""
    args = ctx.request.args
    is_greeting = not (args or args.line or args.pressed)
    return _introduce(ctx) if is_greeting and _is_first_message(ctx) else _show_start(ctx)


def _is_first_message(ctx: Context) -> bool:
    return ctx.in_chat and ctx.request.conversation.personal and not ctx.tx.questions.get(ctx.identity)


def _show_start(ctx: Context) -> Reply:
    """People from a workspace that is not admitted learn how to get admitted."""
    if not ctx.is_allowed(Action.BASICS):
        return explain_admission(ctx, ctx.button("Help", "help"))
    ctx.authorise(Action.BASICS)
    asked = list_duties(ctx.tx, ctx.member, ctx.speech, ctx.url)
    is_known = ctx.member.organisation_id is not None or ctx.member.community_roles
    if "everything" in ctx.values or not is_known:
        cards = [card for _, card in asked]
        return Reply(notice.render_start(ctx.tx, ctx.member, ctx.speeches, ctx.speech, ctx.url, cards))
    runs = ctx.is_allowed(Action.ADMINISTER)
    lines = render_part(lambda: build_desk(ctx.tx, ctx.speech, mails=ctx.mails).lines, ()) if runs else ()
    own = list_duties(ctx.tx, ctx.member, ctx.speech, ctx.url, besides=OF_OFFICE) if lines else asked
    return Reply(notice.build_to_do(ctx.tx, ctx.member, ctx.speech, own, lines, ctx.number("task")))


@router.command(
    "welcome",
    Action.HELP,
    Action.BASICS,
    effect=Effect.REPEATS,
    hidden=True,
    summary="The first message in a conversation",
    example="welcome",
)
def welcome(ctx: Context) -> Reply:
    """The first message in a conversation. In a group it introduces the bot to everybody."""
    if ctx.request.conversation.personal:
        return _introduce(ctx)
    ctx.authorise(Action.HELP)
    conversation = ctx.tx.people.conversation(ctx.request.conversation)
    if conversation and conversation.languages:
        return Reply(_greeting(ctx, ctx.speeches(conversation.languages[0])), public=True)
    if conversation:
        ctx.tx.people.follow(conversation.id, conversation.follows, (ctx.language,))
    return Reply(_greeting(ctx, ctx.speech), public=True)


def _introduce(ctx: Context) -> Reply:
    reply = _show_start(ctx)
    if not isinstance(reply.view, Card) or not ctx.is_allowed(Action.SEE):
        return reply
    has_tasks = reply.view.title != ctx.speech.words("Nothing to do")
    return Reply(notice.introduce(ctx.tx, ctx.member, ctx.speech, reply.view if has_tasks else None))


def _greeting(ctx: Context, speech: Speech) -> Card:
    question = speech.words("Lunch? Pizza, salad")
    others = [
        Button(ctx.speeches(code).name("language", code).capitalize(), "speak", (code,))
        for code in ctx.tx.community.languages
        if code != speech.language
    ]
    buttons = (
        speech.button("Show a group’s votes", "follow"),
        *others[:1],
        speech.button("Help", "help"),
        *(replace(other, style=Style.MUTED) for other in others[1:]),
    )
    example = speech.text(
        "Ask this channel something: {command}", command=speech.write_command("poll", question)
    )
    return speech.card(speech.words("Plenary is here."), example, *buttons)


def _name_spoken(ctx: Context) -> str:
    """The language of this conversation."""
    conversation = ctx.tx.people.conversation(ctx.request.conversation)
    return conversation.languages[0] if conversation and conversation.languages else ctx.language


@router.command(
    "speak",
    Action.BASICS,
    effect=Effect.REPEATS,
    hidden=True,
    summary="Choose the language of this channel",
    example="speak fr",
    params=(replace(LANGUAGE, stored=_name_spoken),),
    title="Language",
)
def speak(ctx: Context) -> Reply:
    """Sets the one language in which the bot writes to everybody in this conversation."""
    if ctx.request.conversation.personal:
        return language(ctx)
    code = find_language(ctx, ctx.text("language"))
    conversation = ctx.tx.people.conversation(ctx.request.conversation)
    if code is None or conversation is None:
        raise Refusal("I do not speak “{language}” yet.", language=ctx.text("language"))
    ctx.tx.people.follow(conversation.id, conversation.follows, (code,))
    return Reply(_greeting(ctx, ctx.speeches(code)), public=True, replaces=True)


@router.command(
    "thanks",
    Action.HELP,
    Action.BASICS,
    effect=Effect.READS,
    hidden=True,
    summary="A short answer to thanks or a greeting",
    example="thanks",
    title="Thanks",
)
def thanks(ctx: Context) -> Reply:
    """One line for people who only say thanks or hello. Newcomers get their first step."""
    is_new = ctx.member.organisation_id is None and not ctx.member.community_roles
    if (is_new and find_claim(ctx.tx, ctx.member) is None) or _is_first_message(ctx):
        return _introduce(ctx)
    ctx.authorise(Action.HELP)
    return ctx.done("I am here if you need me.")


@router.command(
    "unsubscribe",
    Action.BASICS,
    effect=Effect.READS,
    hidden=True,
    summary="Get fewer messages, or leave",
    example="unsubscribe",
    title="Fewer messages",
)
def unsubscribe(ctx: Context) -> Reply:
    """Asks whether somebody wants fewer messages or wants to leave, and says what a lead would lose."""
    groups = [(ctx.tx.groups.get(m.group_id), m.role) for m in ctx.tx.groups.of_member(ctx.member.id)]
    led = [group.name_in(ctx.language) for group, role in groups if role in LEADING]
    lost = ctx.speech.text(
        "You lead {groups}. If you leave, somebody else has to lead.", groups=", ".join(led)
    )
    buttons = [ctx.button("Pause 3 days", "snooze", "3d"), ctx.button("Pause 4 weeks", "snooze", "28d")]
    buttons.append(ctx.button("Only what needs me", "fewer"))
    for group in dict.fromkeys(group for group, _ in groups):
        label = ctx.speech.words("Leave {group}", group=group)
        buttons.append(Button(label, "leave", (group.slug,), Style.MUTED))
    if ctx.member.organisation_id is not None:
        buttons.append(ctx.button("I left my job", "left", "me", style=Style.MUTED))
    return ctx.done("Fewer messages, or do you want to leave?", lost if led else None, *buttons)


def explain_admission(ctx: Context, button: Button) -> Reply:
    ctx.authorise(Action.HELP)
    return ctx.done(
        "Not admitted yet",
        ctx.speech.text(
            "Your workspace is not admitted to {community} yet.",
            community=choose_name(ctx.tx.community.names, ctx.language),
        ),
        ctx.speech.text("The secretariat admits it. Until then you can only read the help."),
        button,
    )


AT_MOST = 5
"""How many things the short help names."""
SOON = timedelta(days=7)


def _commands(ctx: Context) -> list[tuple[str, str]]:
    named = [
        (command.name, word)
        for command in ctx.commands.values()
        for word in ctx.list_spellings("verb", command.name)
    ]
    return [*named, *(("all", word) for word in ctx.list_spellings("choice", "all"))]


SEARCHED = Param("about", Takes.LINE, "What are you looking for?")


@router.command(
    "help",
    Action.HELP,
    effect=Effect.READS,
    summary="What I can do, or how a command works",
    example="help vote",
    params=(Param("about", Takes.LINE, "Command", optional=True, options=_commands),),
)
def help_(ctx: Context) -> Reply:
    about = fold_text(ctx.text("about"))
    if not about or about in ctx.list_spellings(
        "choice", "me"
    ):  # “help me” does not ask about the command `me`
        return _show_short(ctx)
    if about in ctx.list_spellings("choice", "form"):
        return Reply(build_form(ctx, replace(ctx.command, title="Search", params=(SEARCHED,)), {}))
    everything, _, subject = about.partition(" ")
    if everything in ctx.list_spellings("choice", "all") and (not subject or subject in SUBJECTS):
        return _show_subject(ctx, subject) if subject else _show_all(ctx)
    return _show_command(ctx, ctx.text("about"))


def _show_short(ctx: Context) -> Reply:
    everything = ctx.button("All commands", "help", "all")
    mine = ctx.button("My to-do list", "home")
    if not ctx.is_allowed(Action.BASICS):
        return explain_admission(ctx, everything)
    if ctx.is_allowed(Action.ADMINISTER):
        see = ctx.button("See what is missing", "desk")
        return ctx.done("You run the secretariat", *_secretariat(ctx.speech), see, everything)
    groups = ctx.tx.groups.of_member(ctx.member.id)
    if led := next((m.group_id for m in groups if m.role in LEADING), None):
        group = ctx.tx.groups.get(led)
        title = ctx.speech.words("You lead {group}", group=group)
        write = ctx.button("Write an update", "update", group.slug)
        return ctx.show(title, *_lead(ctx, _name_group(ctx, group)), write, everything)
    if voted_for := find_voted_for(ctx.tx, ctx.member):
        title = ctx.speech.words("You vote for {organisation}", organisation=voted_for.name)
        return ctx.show(title, *islice(_voter(ctx), AT_MOST), mine, everything)
    if ctx.is_allowed(Action.TAKE_PART):
        return ctx.done("What you can do", *islice(_member(ctx), AT_MOST), mine, everything)
    return ctx.done(
        "What you can do", *_newcomer(ctx.speech)[bool(find_claim(ctx.tx, ctx.member)) :], mine, everything
    )


def _name_group(ctx: Context, group: Group) -> str:
    return shorten_name(group.entry, ctx.language)


def _newcomer(speech: Speech) -> list[Text]:
    return [
        speech.text("Say who you work for: {command}", command=to_type("organisation")),
        speech.text("See the groups: {command}", command=to_type("groups")),
        speech.text("See the next meeting: {command}", command=to_type("meetings")),
        speech.text("Change the language: {command}", command=to_type("language")),
        speech.text("See what is kept about you: {command}", command=to_type("my data")),
    ]


def _member(ctx: Context) -> Iterator[Text]:
    speech, mine = ctx.speech, list_own_groups(ctx)
    groups = ctx.tx.groups.all()
    yield speech.text("Read updates: {command}", command=to_type("updates"))
    for group in [g for g in groups if g.id in mine][:1]:
        yield speech.text("Write one: {command}", command=to_type("update", _name_group(ctx, group)))
    for group in [g for g in groups if g.id not in mine and can_be_joined(g)][:1]:
        yield speech.text("Join a group: {command}", command=to_type("join", _name_group(ctx, group)))
    yield speech.text("See the next meeting: {command}", command=to_type("meetings"))
    yield speech.text("See all votes: {command}", command=to_type("votes"))
    yield speech.text("Find a decision: {command}", command=to_type("find"))


def _voter(ctx: Context) -> Iterator[Text]:
    speech = ctx.speech
    for vote in list_waiting_votes(ctx.tx, ctx.member)[:1]:
        yield speech.text("Vote: {command}", command=Typed(typed_ballot(vote, speech)))
    yield speech.text("See all votes: {command}", command=to_type("votes"))
    until = (speech.name("keyword", "until"), wall(ctx.now + SOON, ctx.member.zone).date().isoformat())
    yield speech.text(
        "Say that you are away, so that your alternate votes: {command}", command=to_type("away", *until)
    )
    yield speech.text("Confirm colleagues: {command}", command=to_type("claims"))
    yield speech.text("See who votes for you: {command}", command=to_type("delegates"))
    yield speech.text("Read updates: {command}", command=to_type("updates"))


def _lead(ctx: Context, group: str) -> list[Text]:
    speech = ctx.speech
    return [
        speech.text("Write the report: {command}", command=to_type("report", group))
        if list_coming_meetings(ctx.tx)
        else speech.text("Read updates: {command}", command=to_type("updates", group)),
        speech.text("Prepare a vote: {command}", command=to_type("motion", group)),
        speech.text("Share a link: {command}", command=to_type("output", group)),
        speech.text("Propose an agenda item: {command}", command=to_type("item")),
        speech.text("See who takes part: {command}", command=to_type("standing", group)),
    ]


def _secretariat(speech: Speech) -> list[Text]:
    return [
        speech.text("See what is missing: {command}", command=to_type("desk")),
        speech.text("Remind those concerned: {command}", command=to_type("nudge")),
        speech.text("Invite a person: {command}", command=to_type("invite")),
        speech.text("See the next meeting: {command}", command=to_type("meetings")),
        speech.text("Make a result final: {command}", command=to_type("certify")),
    ]


SUBJECTS = {
    "votes": marked("Votes"),
    "elections": marked("Elections"),
    "groups": marked("Groups"),
    "meetings": marked("Meetings"),
    "people": marked("People"),
    "prompts": marked("Secretariat"),
    "tools": marked("Other tools"),
    "home": marked("You"),
}
"""The folders of the commands, by which the help groups them."""


def _show_all(ctx: Context) -> Reply:
    """The subjects of the commands, because a list of more than a hundred helps nobody."""
    subjects = (ctx.button(SUBJECTS[subject], "help", "all", subject) for subject in SUBJECTS)
    return ctx.done(
        "All commands",
        ctx.speech.text("See how one works: {command}", command=to_type("help", phrase("COMMAND"))),
        Actions(tuple(subjects), ctx.speech.words("Choose")),
        ctx.button("Search", "help", "form", form=True),
        ctx.button("My to-do list", "home"),
    )


def _show_subject(ctx: Context, subject: str) -> Reply:
    return ctx.show(
        ctx.speech.words(SUBJECTS[subject]),
        _explain(ctx, _list_commands(ctx, subject)),
        ctx.button("All commands", "help", "all"),
    )


def _list_commands(ctx: Context, subject: str = "") -> list[Command]:
    shown = (command for command in ctx.commands.values() if not command.hidden)
    return [command for command in shown if subject in ("", command.handler.__module__.split(".")[1])]


def _explain(ctx: Context, commands: Iterable[Command]) -> Fields:
    return ctx.speech.fields(
        [(_list_verbs(ctx, command)[0], (ctx.speech.words(command.summary),)) for command in commands]
    )


def _show_command(ctx: Context, about: str) -> Reply:
    command = next(
        (c for c in ctx.commands.values() if fold_text(about) in ctx.list_spellings("verb", c.name)), None
    )
    if command is None:
        return _search(ctx, about)
    example = Typed(write_example(ctx.speech, command, ctx.tx.community))
    shown: list[tuple[str, Spans]] = [(ctx.speech.words("Example"), (example,))]
    if others := _list_verbs(ctx, command)[1:]:
        shown.append((ctx.speech.words("Also called"), (", ".join(others),)))
    needs = [
        ctx.muted("{parameter}: optional", parameter=ctx.speech.words(param.label))
        if param.optional
        else ctx.muted("{parameter}: needed", parameter=ctx.speech.words(param.label))
        for param in command.params
    ]
    return ctx.done(
        "Help",
        ctx.speech.text(command.summary),
        ctx.speech.fields(shown),
        *needs,
        ctx.button("Try it", command.name),
    )


def _search(ctx: Context, about: str) -> Reply:
    """The commands with these words in their name or explanation."""
    said = {
        command.name: fold_text(" ".join((*_list_verbs(ctx, command), ctx.speech.words(command.summary))))
        for command in _list_commands(ctx)
    }
    wanted = fold_text(about).split()
    found = [ctx.commands[name] for name, words in said.items() if all(word in words for word in wanted)]
    if not found:
        raise Refusal("I do not know “{word}”.", word=about).offer("All commands", "help", "all")
    title = ctx.speech.count(
        "{count} found for “{text}”", "{count} found for “{text}”", len(found), text=about
    )
    return ctx.show(plain(title), _explain(ctx, found), ctx.button("All commands", "help", "all"))


def _list_verbs(ctx: Context, command: Command) -> tuple[str, ...]:
    return tuple(v.casefold() for v in ctx.speech.names("verb", command.name))


LONGEST = 366
"""Most days to look back."""


@router.command(
    "catch up",
    Action.SEE,
    summary="What is new since your last visit",
    example="catch up",
    params=(
        Param(
            "days",
            Takes.WORD,
            "Days",
            optional=True,
            hint="How many days to look back. Without a number, since your last visit",
        ),
    ),
)
def catch_up(ctx: Context) -> Reply:
    """Shows the news. Afterwards only later events are new."""
    shown = news.render_news(ctx.tx, ctx.member, _since(ctx), ctx.speech)
    ctx.tx.looks.set_now(ctx.member.id)
    return Reply(shown)


def _since(ctx: Context) -> datetime:
    word = ctx.text("days").strip()
    if not word:
        return find_last_visit(ctx.tx, ctx.member)
    days = word.rstrip("dDjJ")
    if not (days.isascii() and days.isdecimal() and len(days) < 5 and 1 <= int(days) <= LONGEST):
        raise Refusal(
            "“{word}” is not a number of days.",
            word=word,
            remedy=phrase("Write a number from 1 to {limit}.", limit=LONGEST),
        )
    return ctx.now - timedelta(days=int(days))
