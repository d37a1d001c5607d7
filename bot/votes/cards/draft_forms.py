"""Builds the forms that start a vote or a poll.

A vote decides something, under one of the community's profiles. A poll is informal, and has no draft. In all
functions, `values` has the initial values of the inputs by name.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from bot.commands.schedules import list_frequency_options, list_weekday_options
from bot.domain.counting.motion import NO, YES
from bot.domain.groups.groups import Group
from bot.domain.rhythm_grammar import NO_REPETITION
from bot.domain.spelling import fold_text
from bot.domain.votes.drafts import MAX_QUESTION_LENGTH
from bot.domain.votes.quick_polls import DEFAULT_POLL_DURATION
from bot.phrases import Localizer
from bot.views import Choice, Form, Input, Line, Paragraph, Several, Style, plain

LabelledValues = Sequence[tuple[str, str]]
"""Pairs of a value and its label."""
ENDORSEMENT_FIELDS = ("on", "until", "withdrawing")
"""The inputs for a vote in which the community endorses a document, or withdraws its endorsement."""


@dataclass(frozen=True, slots=True)
class VoteFormChoices:
    """What the community's profiles let the reader choose when they start a vote."""

    deciders: LabelledValues
    """The groups that can be asked to decide. Empty for an existing draft, which keeps its group."""
    rules: LabelledValues
    """The profiles that the form lists."""
    has_options: bool
    """Whether a vote can have options other than yes and no."""
    has_secrecy: bool
    has_two_thirds: bool
    subjects: LabelledValues | None
    """The documents that can be endorsed, or None if no profile endorses."""


def build_vote_form(choices: VoteFormChoices, values: Mapping[str, str], l10n: Localizer) -> Form:
    """Builds the form for a vote. Inputs that no profile supports are left out, unless they have a value."""
    main_inputs = [_build_question(values, l10n)]
    if choices.has_options or values.get("options"):
        main_inputs.append(_build_options(values, l10n))
    if choices.deciders:
        main_inputs.append(_build_group(l10n.words("Who decides?"), choices.deciders, values))
    if choices.has_secrecy or values.get("secret"):
        main_inputs.append(_build_checkbox("secret", l10n.words("Secret"), values))
    deadline_hint = l10n.words("Leave blank to use the default deadline for this type of vote.")
    extra_inputs = [
        _build_deadline(deadline_hint, values, l10n),
        _build_choice("profile", l10n.words("Rules"), choices.rules, values),
    ]
    if choices.has_two_thirds or values.get("two_thirds"):
        extra_inputs.append(_build_checkbox("two_thirds", l10n.words("Two-thirds majority required"), values))
    if choices.has_options or values.get("seats"):
        extra_inputs.append(
            Line("seats", l10n.words("Number of winners"), values.get("seats", ""), optional=True)
        )
    if choices.subjects is not None or any(map(values.get, ENDORSEMENT_FIELDS)):
        extra_inputs += _build_endorsement_inputs(choices.subjects or (), values, l10n)
    return Form(
        l10n.words("Start a vote"),
        "motion",
        (*main_inputs, *extra_inputs),
        l10n.words("Preview"),
        l10n.language,
        # The extra inputs are collapsed unless they have a value.
        folded=tuple(field.name for field in extra_inputs if not values.get(field.name)),
    )


def build_poll_form(groups: Sequence[Group], values: Mapping[str, str], l10n: Localizer) -> Form:
    """Builds the form for a poll among the people of one of these groups."""
    group_options = [(group.slug, group.label_in(l10n.language)) for group in groups]
    deadline_hint = l10n.say(
        "If you leave this blank, the poll will stay open for {time}.", time=DEFAULT_POLL_DURATION
    )
    places_hint = l10n.words("For rotas and sign-ups. Leave blank for no limit.")
    rare_names = ("several", "limit", "places", "anonymous", "additions", "repeat", "weekday", "hour")
    return Form(
        l10n.words("New poll"),
        "askgroup",
        (
            _build_group(l10n.words("Group to ask"), group_options, values),
            _build_question(values, l10n),
            _build_options(values, l10n),
            _build_deadline(plain(deadline_hint), values, l10n),
            _build_checkbox("several", l10n.words("Allow multiple answers"), values),
            Line("limit", l10n.words("Maximum answers per person"), values.get("limit", ""), optional=True),
            Line(
                "places",
                l10n.words("Places per option"),
                values.get("places", ""),
                places_hint,
                optional=True,
            ),
            _build_checkbox("anonymous", l10n.words("Hide voters’ names"), values),
            _build_checkbox("additions", l10n.words("Allow anyone to add options"), values),
            *_build_repeat_inputs(values, l10n),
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
        folded=tuple(name for name in rare_names if not values.get(name)),
    )


def list_repeat_options(l10n: Localizer) -> LabelledValues:
    return [(NO_REPETITION, l10n.words("Once")), *list_frequency_options(l10n)]


def _build_repeat_inputs(values: Mapping[str, str], l10n: Localizer) -> Sequence[Input]:
    hint = l10n.words("Each round stays open until the next one, unless you say when the first one closes.")
    day_hint = l10n.words("“Every weekday” needs no day.")
    return (
        _build_choice("repeat", l10n.words("Repeat"), list_repeat_options(l10n), values, hint),
        _build_choice(
            "weekday", l10n.words("Day of each round"), list_weekday_options(l10n), values, day_hint
        ),
        Line("hour", l10n.words("Time of each round"), values.get("hour", ""), optional=True),
    )


def _build_question(values: Mapping[str, str], l10n: Localizer) -> Input:
    question = values.get("question", "")
    # A typed question that is too long is shown in full, so that its author can shorten it.
    limit = max(MAX_QUESTION_LENGTH, len(question))
    return Paragraph("question", l10n.words("Question"), question, limit=limit)


def _build_options(values: Mapping[str, str], l10n: Localizer) -> Input:
    hint = l10n.words("Enter one option per line. Leave blank for a yes/no question.")
    return Paragraph("options", l10n.words("Options"), values.get("options", ""), hint, optional=True)


def _build_deadline(hint: str, values: Mapping[str, str], l10n: Localizer) -> Input:
    """Builds the input for the deadline. `holds="moment"` declares that it takes a date and time."""
    return Line("closes", l10n.words("Closes"), values.get("closes", ""), hint, optional=True, holds="moment")


def _build_group(label: str, groups: LabelledValues, values: Mapping[str, str]) -> Input:
    """Builds the choice of a group. If there is only one, it is preselected."""
    slugs = [slug for slug, _ in groups]
    default_slug = slugs[0] if len(slugs) == 1 else ""
    wanted_slug = values.get("group") or default_slug
    selected_slug = wanted_slug if wanted_slug in slugs else ""
    return Choice("group", label, tuple(groups), selected_slug)


def _build_checkbox(name: str, label: str, values: Mapping[str, str]) -> Input:
    ticked = (name,) if values.get(name) else ()
    return Several(name, label, ((name, label),), ticked, optional=True)


def _build_choice(
    name: str, label: str, options: LabelledValues, values: Mapping[str, str], hint: str = ""
) -> Input:
    """Builds an optional choice, or a text input if there are no options.

    A typed value that matches no option is added as one, and the command later accepts or refuses it.
    """
    value = values.get(name, "")
    matching_keys = [
        key for key, option_label in options if key == value or fold_text(option_label) == fold_text(value)
    ]
    if value and not matching_keys:
        options = ((value, value), *options)
    if not options:
        return Line(name, label, optional=True)
    selected_key = matching_keys[0] if matching_keys else value
    return Choice(name, label, tuple(options), selected_key, hint, optional=True)


def _build_endorsement_inputs(
    subjects: LabelledValues, values: Mapping[str, str], l10n: Localizer
) -> Sequence[Input]:
    return (
        _build_choice("on", l10n.words("Document to endorse"), subjects, values),
        Line("until", l10n.words("Endorsed until"), values.get("until", ""), optional=True, holds="day"),
        _build_checkbox("withdrawing", l10n.words("Withdraw endorsement"), values),
    )


def build_put_to_vote_form(
    question: str, link: str, vote_types: Sequence[tuple[str, str]], l10n: Localizer
) -> Form:
    """Builds the form that turns a chat message into a poll or a vote.

    `question` is the message's text, and `link` leads back to it. `vote_types` has the value and label of
    each way to ask: a poll in the conversation, or a formal vote in a group.
    """
    # The command appends a space and the link to the question.
    max_length = MAX_QUESTION_LENGTH - len(link) - 1
    text = question if len(question) <= max_length else l10n.excerpt(question, max_length - len(" …"))
    options = "\n".join(l10n.name("choice", key).capitalize() for key in (YES, NO))
    default_type, _ = vote_types[0]
    return Form(
        l10n.words("Put to a vote"),
        "putvote",
        (
            Paragraph("question", l10n.words("Question"), text, limit=max(max_length, len(text))),
            Choice("asked", l10n.words("Type of vote"), tuple(vote_types), default_type),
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
        args=(("link", link),) if link else (),
    )
