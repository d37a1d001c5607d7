"""Explains that Plenary cannot do what a sentence asks for, and offers the nearest alternatives.

An *intention* is what the classifier takes a sentence to mean, such as "proxy" for a request to vote by
proxy. An `Offer` is the template of a button: its label, its command, its arguments with `{placeholders}`,
and perhaps a permission (`action`) that the reader needs.

`OFFERS` has the buttons that would do what each intention asks for. Some intentions have none, and are
impossible for everybody. Others are only impossible for readers who lack the permission for those buttons.
"""

from collections.abc import Mapping

from bot.args import Args
from bot.commands.context import Context
from bot.commands.proposals import OPEN_FORM_FIELD
from bot.commands.rich_text import convert_to_markdown
from bot.domain.policy import Action
from bot.domain.text_limits import MAX_BUTTON_ARGUMENT_LENGTH
from bot.facts.groups import list_postable_groups
from bot.home.cards.guesses import can_use_offer, contact_secretariat_button
from bot.home.cards.offers import OFFERS, Offer
from bot.phrases import gettext_noop
from bot.requests import Reply
from bot.views import Button


def _format_form_args(**values: str) -> str:
    """Returns the `args` of an offer that opens its command's form with these values."""
    return " ".join(Args.from_names({**values, OPEN_FORM_FIELD: "yes"}).to_button())


_POST = Offer(gettext_noop("Post as update"), "preview-update", "{news}")
_PEOPLE = Offer(gettext_noop("People"), "people")
_NO_PROXY = (
    gettext_noop("Proxy voting is not available"),
    (
        Offer(gettext_noop("Appoint alternate"), "delegate", "alternate"),
        Offer(gettext_noop("See votes"), "votes"),
        Offer(gettext_noop("Set away dates"), "away"),
    ),
)
_NO_CLOSING = (
    gettext_noop("Only the secretariat can pause, close or reopen a group"),
    (Offer(gettext_noop("Review a mandate"), "review"),),
)
EXPLANATIONS: Mapping[str, tuple[str, tuple[Offer, ...]]] = {
    "proxy": _NO_PROXY,
    "alternate": _NO_PROXY,
    "tell all": (gettext_noop("Only the secretariat can send a message to all members"), (_POST,)),
    "own reminder": (
        gettext_noop("Personal reminders are not available"),
        (
            Offer(gettext_noop("Assign action item"), "action", _format_form_args(text="{text}")),
            Offer(gettext_noop("My to-do list"), "home"),
        ),
    ),
    "export people": (
        gettext_noop("Lists of people cannot be exported"),
        (Offer(gettext_noop("View meeting"), "meeting"), _PEOPLE),
    ),
    "add to group": (
        gettext_noop(
            "Members can join an open group themselves. "
            "The secretariat can add them, and so can the leads of a private group"
        ),
        (
            Offer(gettext_noop("Assign role"), "role", action=Action.RUN_GROUP),
            Offer(gettext_noop("Join a group"), "join"),
        ),
    ),
    "hand over": (
        gettext_noop("Only the secretariat can appoint a new lead"),
        (Offer(gettext_noop("Handover sheet"), "handover"),),
    ),
    "close group": _NO_CLOSING,
    "pause group": _NO_CLOSING,
    "edit group": (gettext_noop("Only the secretariat can change a group’s name or purpose"), ()),
    "change vote": (
        gettext_noop("You can change your vote until voting closes"),
        (Offer(gettext_noop("See votes"), "votes"),),
    ),
    "secrecy": (
        gettext_noop(
            "Each vote tells you who can see your choice. "
            "In a public vote, your choice is shown after voting closes"
        ),
        (Offer(gettext_noop("See votes"), "votes"),),
    ),
    "nudge": (
        gettext_noop("Voters are reminded automatically before a vote closes"),
        (Offer(gettext_noop("Who has not voted"), "votes", "missing"), _POST),
    ),
    "nudge sign-ups": (
        gettext_noop("People are automatically reminded to sign up for the meeting"),
        (Offer(gettext_noop("View meeting"), "meeting"), _POST),
    ),
    "invite": (gettext_noop("Only the secretariat can invite people"), ()),
    "propose": (gettext_noop("Only the secretariat can create a group"), ()),
    "contact details": (gettext_noop("I cannot give out contact details"), (_PEOPLE,)),
    "private message": (gettext_noop("I cannot forward a message to an individual member"), (_POST, _PEOPLE)),
    "translate text": (
        gettext_noop("I cannot translate texts or files"),
        (_POST, Offer(gettext_noop("Change language"), "language")),
    ),
    "errand": (gettext_noop("I cannot book, order or pay for anything"), ()),
}
"""For each intention, the explanation and the alternatives for a reader who can use none of its `OFFERS`."""


def explain_impossible(intention: str, typed_text: str, ctx: Context) -> Reply | None:
    """Returns the explanation, or None if the intention has none or Plenary can do what the reader wants."""
    if intention not in EXPLANATIONS or any(can_use_offer(offer, ctx) for offer in OFFERS[intention]):
        return None
    explanation, offers = EXPLANATIONS[intention]
    l10n = ctx.l10n
    text = convert_to_markdown(ctx, typed_text)
    values = _collect_values(text, ctx)
    buttons = (
        Button(
            l10n.words(offer.label),
            offer.command,
            tuple(word.format_map(values) for word in offer.args.split()),
            form=OPEN_FORM_FIELD in offer.args,
        )
        for offer in offers
        if values.keys() >= offer.placeholders and can_use_offer(offer, ctx)
    )
    contact = None if ctx.is_allowed(Action.ADMINISTER) else contact_secretariat_button(typed_text, l10n)
    return Reply(l10n.card(l10n.words(explanation), l10n.prose(text), *buttons, contact), refused=True)


def _collect_values(text: str, ctx: Context) -> dict[str, str]:
    """Returns the values for the offers' placeholders, unless the text is too long for a button.

    "news" is only set if the reader can post an update, so that others are not offered that button.
    """
    values = {"text": text}
    if list_postable_groups(ctx.tx, ctx.member):
        values["news"] = text
    return {name: value for name, value in values.items() if len(value) <= MAX_BUTTON_ARGUMENT_LENGTH}
