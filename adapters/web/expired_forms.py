"""Shows a form again that was sent after the session expired, so that its sender can check and resend it.

The form was kept in a cookie during the sign-in (`unsent_forms.py`), or comes from a page that was loaded
before the last sign-in. These of its fields matter here:

- `text`: a typed command.
- `press`: a pressed button. `because` is the reason that was typed next to it.
- `form`: the command of a form with inputs, which are called `field-NAME`.
- `at`: the page that the form was on.
"""

from collections.abc import Mapping

from adapters.web import forms, unsent_forms
from adapters.web.answers import Answer
from adapters.web.form_locations import find_form
from adapters.web.refused_forms import refill_form
from adapters.web.visits import Visit
from bot.args import Args
from bot.domain.text_limits import truncate_refused_line
from bot.domain.votes import stamps
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.requests import Reply
from bot.service.all_commands import all_commands
from bot.service.handler.sizes import truncate_oversized_values
from bot.views import Actions, Button, Code, Style, Text

COMMANDS = all_commands(localizers=()).commands
"""The declarations of all commands, by name."""


def render_truncation_notice(l10n: Localizer) -> Text:
    return l10n.text("Your text was too long, so the end was cut off.", Style.NOTICE)


def build_unsent_answer(tx: Transaction, submitted_form: Mapping[str, str], visit: Visit) -> Answer:
    """Builds an answer that shows what a member wrote before their session ended.

    They can check it and send it again. It appears in the input for typed commands, in the rebuilt form, or
    otherwise as a card with a *Send* button.
    """
    l10n = visit.l10n
    warning = l10n.text("Your session expired, so this form was not submitted. Check it and submit it again.")
    card = l10n.card(l10n.words("Not sent yet"), warning)
    truncated_form = _truncate_unsent(submitted_form)
    # `TRUNCATED_FIELD` says that a text was already cut to fit into the cookie.
    if unsent_forms.TRUNCATED_FIELD in submitted_form or truncated_form != submitted_form:
        card = card.add_notes(render_truncation_notice(l10n))
    if unsent_forms.LOST_FILES_FIELD in submitted_form:
        card = card.add_notes(
            l10n.text("Your files were not saved. You can add them after submitting.", Style.NOTICE)
        )
    if "text" in truncated_form:
        return Answer(Reply(card), typed_line=truncated_form["text"])
    command, args = forms.parse_form(truncated_form)
    if "form" in truncated_form:
        empty_form = find_form(tx, truncated_form.get("at", ""), command, visit)
        if empty_form:
            return Answer(Reply(card), refill_form(empty_form, args.fields))
    command_text, send_button = _render_resend(command, args, l10n)
    other_texts = (
        l10n.paragraph(text) for text in forms.list_texts(truncated_form) if text not in command_text.text
    )
    resend_card = l10n.card(card.title, *card.body, l10n.paragraph(command_text), *other_texts, send_button)
    return Answer(Reply(resend_card))


def _truncate_unsent(form: Mapping[str, str]) -> dict[str, str]:
    """Returns the form with only the beginning of each text that would be refused for its size."""
    inputs = {name.removeprefix("field-"): text for name, text in form.items() if name.startswith("field-")}
    fields = truncate_oversized_values(COMMANDS.get(form.get("form", "")), inputs)
    lines = {name: truncate_refused_line(form[name]) for name in ("text", "because") if name in form}
    return {**form, **lines, **{f"field-{name}": text for name, text in fields.items()}}


def _render_resend(command: str, args: Args, l10n: Localizer) -> tuple[Code, Actions]:
    """Returns the command as somebody would type it, and a button that sends it."""
    params = COMMANDS[command].params if command in COMMANDS else ()
    # The positional arguments, or otherwise the named ones in the order of the command's parameters.
    words = args.tokens or [args.by_name[param.name] for param in params if args.by_name.get(param.name)]
    # `l10n.name` translates the command's name. On buttons, a vote's number has a random suffix, its stamp
    # ("12~9f3a61c0"), which nobody would type.
    command_text = " ".join((l10n.name("verb", command), *map(stamps.drop_stamp, words)))
    button = Button(l10n.words("Send"), command, args.to_button(), Style.PRIMARY)
    return Code(command_text), Actions((button,))
