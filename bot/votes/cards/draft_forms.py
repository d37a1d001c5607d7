"""Forms to start a vote or a quick poll, and their inputs."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from datetime import timedelta

from bot.domain.community import choose_name
from bot.domain.counting.motion import NO, YES
from bot.domain.groups.groups import Group
from bot.domain.profiles import Profile
from bot.domain.votes.drafts import LONGEST_QUESTION, Door
from bot.domain.votes.quick_polls import OPEN_FOR
from bot.phrases import Speech, marked
from bot.views import Choice, Form, Input, Line, Paragraph, Several, Style, plain

TITLES = {
    Door.ASK: marked("Ask quickly"),
    Door.DECIDE: marked("Decide formally"),
    Door.CHOOSE: marked("Choose between options"),
}
MEANS = {
    Door.ASK: marked("Learn what people think, within days. It decides nothing."),
    Door.DECIDE: marked("Yes, no or abstain. The result decides."),
    Door.CHOOSE: marked("Two options or more. The result decides."),
}
FOLDED = frozenset({"profile", "seats", "on", "until", "withdrawing", "several", "anonymous"})
"""Inputs that are collapsed at first, because most votes do not need them."""


def build_question_input(value: str, speech: Speech) -> Input:
    return Paragraph("question", speech.words("Question"), value, limit=LONGEST_QUESTION)


def build_options_input(value: str, speech: Speech) -> Input:
    return Paragraph("options", speech.words("Options"), value, speech.words("One per line, at least two"))


def build_closes_input(value: str, windows: Iterable[timedelta], speech: Speech) -> Input:
    """The input for the close. `windows` are the usual voting periods of the rules on offer."""
    usual = set(windows)
    hint = speech.say("Otherwise open for {time}.", time=usual.pop()) if len(usual) == 1 else ()
    return Line("closes", speech.words("Closes"), value, plain(hint), optional=True, holds="moment")


def build_group_input(value: str, offered: Sequence[Group], speech: Speech) -> Input:
    """The input for the group. If there is only one, it is already chosen."""
    pairs = tuple((group.slug, group.title_in(speech.language)) for group in offered)
    default = value if value in {slug for slug, _ in pairs} else ""
    return Choice(
        "group", speech.words("Who is asked"), pairs, default or (pairs[0][0] if len(pairs) == 1 else "")
    )


def build_rules_input(value: str, offered: Iterable[Profile], speech: Speech, first: Profile | None) -> Input:
    """The input for the profile. With `first`, a choice is required and this is the default."""
    pairs = dict.fromkeys((profile.slug, choose_name(profile.names, speech.language)) for profile in offered)
    if first:
        return Choice("profile", speech.words("Rules"), tuple(pairs), value or first.slug)
    hint = speech.words("Otherwise the usual ones of the group")
    return Choice("profile", speech.words("Rules"), tuple(pairs), value, hint, optional=True)


def build_endorsement_inputs(
    fields: Mapping[str, str], subjects: Sequence[tuple[str, str]], speech: Speech
) -> Sequence[Input]:
    on, until, withdrawing = (fields.get(name, "") for name in ("on", "until", "withdrawing"))
    yes, label = (("withdrawing", speech.words("yes")),), speech.words("Endorsement of")
    return (
        Choice("on", label, tuple(subjects), on, optional=True)
        if subjects
        else Line("on", label, on, optional=True),
        Line("until", speech.words("Endorsed until"), until, optional=True, holds="day"),
        Choice("withdrawing", speech.words("Withdraw the endorsement"), yes, withdrawing, optional=True),
    )


def build_vote_form(
    door: Door, command: str, inputs: Sequence[Input], args: Mapping[str, str], speech: Speech
) -> Form:
    return Form(
        speech.words(TITLES[door]),
        command,
        tuple(inputs),
        speech.words("Preview"),
        speech.language,
        tuple(args.items()),
        intro=(speech.text(MEANS[door], Style.MUTED),),
        folded=tuple(
            field.name for field in inputs if field.name in FOLDED and not getattr(field, "value", "")
        ),
    )


def build_poll_form(groups: Sequence[Group], fields: Mapping[str, str], speech: Speech) -> Form:
    """Asks the people of a group at once, without a draft."""
    hint = speech.words("One per line. If you leave this empty: Yes and No.")

    def build_box(name: str, label: str) -> Input:
        ticked = (name,) if fields.get(name) else ()
        return Several(name, label, ((name, speech.words("yes")),), ticked, optional=True)

    return Form(
        speech.words(TITLES[Door.ASK]),
        "askgroup",
        (
            build_group_input(fields.get("group", ""), groups, speech),
            build_question_input(fields.get("question", ""), speech),
            Paragraph("options", speech.words("Options"), fields.get("options", ""), hint, optional=True),
            build_closes_input(fields.get("closes", ""), (OPEN_FOR,), speech),
            build_box("several", speech.words("Several answers allowed")),
            build_box("anonymous", speech.words("Show no names")),
        ),
        speech.words("Ask"),
        speech.language,
        intro=(
            speech.text(
                "The group sees it at once. For a decision, ask the lead or the secretariat.", Style.MUTED
            ),
        ),
        folded=tuple(name for name in ("several", "anonymous") if not fields.get(name)),
    )


def build_message_form(question: str, link: str, ways: Sequence[tuple[str, str]], speech: Speech) -> Form:
    """Asks how to put a message to a vote. The message is the question, and the link leads back to it."""
    room = LONGEST_QUESTION - len(link) - 1
    text = question if len(question) <= room else speech.excerpt(question, room - len(" …"))
    options = "\n".join(speech.name("choice", key).capitalize() for key in (YES, NO))
    return Form(
        speech.words("Put to a vote"),
        "putvote",
        (
            Paragraph("question", speech.words("Question"), text, limit=max(room, len(text))),
            Choice("asked", speech.words("Asked as"), tuple(ways), ways[0][0]),
            Paragraph(
                "options",
                speech.words("Options"),
                options,
                speech.words("One per line, at least two"),
                optional=True,
            ),
        ),
        speech.words("Ask"),
        speech.language,
        (("link", link),) if link else (),
    )
