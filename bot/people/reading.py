"""Recognises a typed sentence that invites somebody, for the sentence parser."""

from __future__ import annotations

from bot.reading.commands import strip_courtesy
from bot.reading.intents import Intent
from bot.reading.line import Line
from bot.requests import Args


def read_invitation(line: Line) -> Intent | None:
    """Recognises an invitation that does not begin with the organisation: “invite Ana Reyes from Harbour
    Aid”.

    The person's name and email address are the words before and after the organisation. Returns None for any
    other line.
    """
    attempt = line.fitter.try_command(strip_courtesy(line))
    if attempt is None or attempt.command.name != "invite" or len(line.organisations) != 1:
        return None
    organisation = line.organisations[0]
    organisation_span = organisation.indexes
    small_words = line.vocabulary.words("small")
    verb_index = next(index for index, word in enumerate(line.plain_words) if word)
    words = ((index, word) for index, word in enumerate(line.plain_words) if word)
    # Small words such as “from” are no part of the name, unless they directly follow a dot.
    name_indexes = [
        index for index, word in words if word not in small_words or line.text_before(index).endswith(".")
    ]
    sides = (
        [index for index in name_indexes if verb_index < index < organisation_span.start],
        [index for index in name_indexes if index >= organisation_span.stop],
    )
    parts = [line.text_between(side) for side in sides if side]
    # With text on both sides of the organisation, one side must be just an email address.
    if not parts or (len(parts) > 1 and all(" " in part or "@" not in part for part in parts)):
        return None  # “Ana from Harbour Aid, her address is …”
    values = {"organisation": organisation.value, "name": " ".join(parts)}
    return Intent("invite", Args.from_names(values), line.is_addressed)
