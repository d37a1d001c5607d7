"""Reads an invitation in plain words."""

from __future__ import annotations

from bot.reading.commands import strip_courtesy
from bot.reading.intents import Intent
from bot.reading.line import Line
from bot.requests import Args


def read_invitation(line: Line) -> Intent | None:
    """An invitation in which the organisation does not come first: “invite Ana Reyes from Harbour Aid”."""
    attempt = line.fitter.try_command(strip_courtesy(line))
    if attempt is None or attempt.command.name != "invite" or len(line.organisations) != 1:
        return None
    organisation = line.organisations[0]
    named = organisation.indexes
    small = line.vocabulary.words("small")
    verb = next(at for at, word in enumerate(line.plain_words) if word)
    words = ((at, word) for at, word in enumerate(line.plain_words) if word)
    in_name = [at for at, word in words if word not in small or line.text_before(at).endswith(".")]
    sides = ([at for at in in_name if verb < at < named.start], [at for at in in_name if at >= named.stop])
    parts = [line.text_between(side) for side in sides if side]
    if not parts or (len(parts) > 1 and all(" " in part or "@" not in part for part in parts)):
        return None  # “Ana from Harbour Aid, her address is …”
    values = {"organisation": organisation.value, "name": " ".join(parts)}
    return Intent("invite", Args.from_names(values), line.is_addressed)
