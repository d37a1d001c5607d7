"""Recognises a typed sentence that invites somebody, for the sentence parser.

A `Line` is the typed text. Its `organisations` are those that it names in full, each with its name (`value`)
and the positions of its words (`indexes`). An `Intent` is the command that the line means, with its
arguments.
"""

from bot.args import Args
from bot.reading.commands import strip_courtesy
from bot.reading.intents import Intent
from bot.reading.line import Line


def read_invitation(line: Line) -> Intent | None:
    """Recognises an invitation such as “invite Ana Reyes from Harbour Aid”, or returns None.

    The command `invite` expects the organisation first, but here it comes later. The person's name and email
    address are the words before and after it. The result is certain if the line follows `/wg` or a mention of
    Plenary, and otherwise a guess.
    """
    # Find the command with which the line begins, after any polite words such as “please”.
    attempt = line.fitter.try_command(strip_courtesy(line))
    if attempt is None or attempt.command.name != "invite" or len(line.organisations) != 1:
        return None
    organisation = line.organisations[0]
    parts = _list_name_parts(line, organisation.indexes)
    if not parts:
        return None
    # With text on both sides of the organisation, one side must be just an email address.
    has_lone_address = any("@" in part and " " not in part for part in parts)
    if len(parts) > 1 and not has_lone_address:
        return None  # “Ana from Harbour Aid, her address is …”
    values = {"organisation": organisation.value, "name": " ".join(parts)}
    return Intent("invite", Args.from_names(values), is_certain=line.is_addressed)


def _list_name_parts(line: Line, organisation_indexes: range) -> list[str]:
    """Returns the text between the verb and the organisation, and the text after it, if there is any."""
    small_words = line.vocabulary.words("small")
    # `plain_words` has None in place of polite words and emoji.
    verb_index = next(index for index, word in enumerate(line.plain_words) if word)
    words = ((index, word) for index, word in enumerate(line.plain_words) if word)
    # Small words such as “from” are no part of the name, unless they directly follow a dot.
    name_indexes = [
        index for index, word in words if word not in small_words or line.text_before(index).endswith(".")
    ]
    before = [index for index in name_indexes if verb_index < index < organisation_indexes.start]
    after = [index for index in name_indexes if index >= organisation_indexes.stop]
    return [line.text_between(side) for side in (before, after) if side]
