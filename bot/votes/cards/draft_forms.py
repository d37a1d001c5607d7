"""Forms to start a vote or a quick poll, and their inputs."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bot.domain.counting.motion import NO, YES
from bot.domain.groups.groups import Group
from bot.domain.spelling import fold_text
from bot.domain.votes.drafts import MAX_QUESTION_LENGTH
from bot.domain.votes.quick_polls import DEFAULT_POLL_DURATION
from bot.phrases import Localizer
from bot.views import Choice, Form, Input, Line, Paragraph, Several, Style, plain

Pairs = Sequence[tuple[str, str]]
"""Values with their labels."""
ENDORSING = ("on", "until", "withdrawing")


@dataclass(frozen=True, slots=True)
class Choices:
    """What the rules of a community let the reader choose for a vote."""

    deciders: Pairs
    """empty for a draft, which keeps its group"""
    rules: Pairs
    has_options: bool
    has_secrecy: bool
    has_two_thirds: bool
    subjects: Pairs | None
    """what can be endorsed; None if no rules endorse"""


def build_vote_form(choices: Choices, values: Mapping[str, str], l10n: Localizer) -> Form:
    """The form of a vote. It leaves out what the rules do not have, unless that has a value already."""
    short = [_build_question(values, l10n)]
    if choices.has_options or values.get("options"):
        short.append(_build_options(values, l10n))
    if choices.deciders:
        short.append(_build_group(l10n.words("Who decides?"), choices.deciders, values))
    if choices.has_secrecy or values.get("secret"):
        short.append(_build_box("secret", l10n.words("Secret"), values))
    more = [
        _build_closes(
            l10n.words("Leave blank to use the default deadline for this type of vote."), values, l10n
        ),
        _build_choice("profile", l10n.words("Rules"), choices.rules, values),
    ]
    if choices.has_two_thirds or values.get("two_thirds"):
        more.append(_build_box("two_thirds", l10n.words("Two-thirds majority required"), values))
    if choices.has_options or values.get("seats"):
        more.append(Line("seats", l10n.words("Number of winners"), values.get("seats", ""), optional=True))
    if choices.subjects is not None or any(map(values.get, ENDORSING)):
        more += _build_endorsement(choices.subjects or (), values, l10n)
    return Form(
        l10n.words("Start a vote"),
        "motion",
        (*short, *more),
        l10n.words("Preview"),
        l10n.language,
        folded=tuple(field.name for field in more if not values.get(field.name)),
    )


def build_poll_form(groups: Sequence[Group], values: Mapping[str, str], l10n: Localizer) -> Form:
    """Asks the people of a group, without a draft."""
    asked = [(group.slug, group.title_in(l10n.language)) for group in groups]
    return Form(
        l10n.words("New poll"),
        "askgroup",
        (
            _build_group(l10n.words("Group to ask"), asked, values),
            _build_question(values, l10n),
            _build_options(values, l10n),
            _build_closes(
                plain(
                    l10n.say(
                        "If you leave this blank, the poll will stay open for {time}.",
                        time=DEFAULT_POLL_DURATION,
                    )
                ),
                values,
                l10n,
            ),
            _build_box("several", l10n.words("Allow multiple answers"), values),
            Line("limit", l10n.words("Maximum answers per person"), values.get("limit", ""), optional=True),
            _build_box("anonymous", l10n.words("Hide voters’ names"), values),
            _build_box("additions", l10n.words("Allow anyone to add options"), values),
        ),
        l10n.words("Ask question"),
        l10n.language,
        intro=(
            l10n.text(
                "The group will see the poll in its channels and on the website. You will see a preview "
                "before any private messages are sent. "
                "If you need a formal decision, ask the lead or the secretariat.",
                Style.MUTED,
            ),
        ),
        folded=tuple(name for name in ("several", "limit", "anonymous", "additions") if not values.get(name)),
    )


def _build_question(values: Mapping[str, str], l10n: Localizer) -> Input:
    question = values.get("question", "")
    limit = max(
        MAX_QUESTION_LENGTH, len(question)
    )  # a typed question comes whole, so that it can be shortened
    return Paragraph("question", l10n.words("Question"), question, limit=limit)


def _build_options(values: Mapping[str, str], l10n: Localizer) -> Input:
    hint = l10n.words("Enter one option per line. Leave blank for a yes/no question.")
    return Paragraph("options", l10n.words("Options"), values.get("options", ""), hint, optional=True)


def _build_closes(hint: str, values: Mapping[str, str], l10n: Localizer) -> Input:
    return Line("closes", l10n.words("Closes"), values.get("closes", ""), hint, True, "moment")


def _build_group(label: str, groups: Pairs, values: Mapping[str, str]) -> Input:
    """If there is only one group, it is already chosen."""
    chosen = values.get("group") or (groups[0][0] if len(groups) == 1 else "")
    return Choice("group", label, tuple(groups), chosen if chosen in dict(groups) else "")


def _build_box(name: str, label: str, values: Mapping[str, str]) -> Input:
    ticked = (name,) if values.get(name) else ()
    return Several(name, label, ((name, label),), ticked, optional=True)


def _build_choice(name: str, label: str, options: Pairs, values: Mapping[str, str]) -> Input:
    """An optional choice. Typed words that name no option stay, and the command reads or refuses them."""
    typed = values.get(name, "")
    known = [key for key, words in options if key == typed or fold_text(words) == fold_text(typed)]
    if typed and not known:
        options = ((typed, typed), *options)
    if not options:
        return Line(name, label, optional=True)
    return Choice(name, label, tuple(options), known[0] if known else typed, optional=True)


def _build_endorsement(subjects: Pairs, values: Mapping[str, str], l10n: Localizer) -> Sequence[Input]:
    return (
        _build_choice("on", l10n.words("Document to endorse"), subjects, values),
        Line("until", l10n.words("Endorsed until"), values.get("until", ""), optional=True, holds="day"),
        _build_box("withdrawing", l10n.words("Withdraw endorsement"), values),
    )


def build_message_form(question: str, link: str, ways: Sequence[tuple[str, str]], l10n: Localizer) -> Form:
    """Asks how to put a message to a vote. The message is the question, and the link leads back to it."""
    room = MAX_QUESTION_LENGTH - len(link) - 1
    text = question if len(question) <= room else l10n.excerpt(question, room - len(" …"))
    options = "\n".join(l10n.name("choice", key).capitalize() for key in (YES, NO))
    return Form(
        l10n.words("Put to a vote"),
        "putvote",
        (
            Paragraph("question", l10n.words("Question"), text, limit=max(room, len(text))),
            Choice("asked", l10n.words("Type of vote"), tuple(ways), ways[0][0]),
            Paragraph(
                "options",
                l10n.words("Options"),
                options,
                l10n.words("Enter at least two options, one per line."),
                optional=True,
            ),
        ),
        l10n.words("Ask question"),
        l10n.language,
        (("link", link),) if link else (),
    )
