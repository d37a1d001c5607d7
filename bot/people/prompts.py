"""The messages to people about their accounts, their organisation and who acts for it."""

from __future__ import annotations

from functools import partial

from bot.domain.people.people import Member
from bot.domain.policy import Action
from bot.domain.prompts.prompts import Prompt
from bot.notifications.audience import INVITATION_KIND
from bot.notifications.legacy import PromptKind
from bot.people.cards import (
    absences,
    claims,
    closed_accounts,
    code_mails,
    corrections,
    delegates,
    enquiries,
    handover,
    leaving,
    offices,
    own_data,
    workspaces,
)
from bot.phrases import Localizer, gettext_noop
from bot.ports import Transaction
from bot.views import Card


def _render_offices(tx: Transaction, _prompt: Prompt, member: Member, l10n: Localizer, _url: str) -> Card:
    return offices.render_offices(tx, member, l10n)


CLAIM = PromptKind(
    "claim",
    claims.render_request,
    afterwards=claims.render_outcome,
    is_to_do=True,
    is_on_desk=True,
    right=Action.CONFIRM_CLAIM,
)
CONFIRMED = PromptKind("confirmed", claims.render_confirmed, is_moment=True)
REFUSED_CLAIM = PromptKind(
    "refused-claim",
    claims.render_refused,
    is_moment=True,
    topic=gettext_noop("Not confirmed"),
    right=Action.HELP,
)

SAME_PERSON = PromptKind(
    "same-person",
    corrections.render_same_person,
    afterwards=corrections.render_same_person_over,
    topic=gettext_noop("Is this one person?"),
    is_to_do=True,
    right=Action.ADMINISTER,
)
LINK = PromptKind(
    "link",
    corrections.render_link_request,
    is_moment=True,
    topic=gettext_noop("Link an account"),
    right=Action.HELP,
)
OFFICE = PromptKind("office", _render_offices, topic=gettext_noop("Offices"), right=Action.HELP)
MAIL_CODE = PromptKind(
    "mail-code",
    topic=gettext_noop("A code for your mail address"),
    why=gettext_noop("If you have not asked for it, do nothing: no mail will come here."),
    has_secret=True,
    awaited=True,
    right=Action.HELP,
)
MAIL_SIGN_IN = PromptKind(
    "mail-sign-in",
    topic=gettext_noop("Your link to sign in"),
    why=gettext_noop("If you have not asked for it, do nothing: nobody is signed in."),
    has_secret=True,
    awaited=True,
    right=Action.HELP,
)
MAIL_INVITATION = PromptKind(
    INVITATION_KIND,
    topic=gettext_noop("Your invitation"),
    why=code_mails.explain_invitation,
    has_secret=True,
    right=Action.HELP,
)
MAIL_WELCOME = PromptKind(
    "mail-welcome",
    topic=gettext_noop("Your link to sign in"),
    why=gettext_noop("You get this because Plenary was set up with your address."),
    has_secret=True,
    right=Action.HELP,
)


def _name_organisation(tx: Transaction, prompt: Prompt, _l10n: Localizer) -> str:
    return tx.organisations.get(prompt.subject_id).name


DELEGATE = PromptKind("delegate", delegates.render_change, topic=_name_organisation)
AWAY = PromptKind("away", absences.render_absence_notice, is_moment=True)


def _name_handover(tx: Transaction, prompt: Prompt, l10n: Localizer) -> str:
    return l10n.words("To start with: {name}", name=tx.organisations.get(prompt.subject_id).name)


HANDOVER_ORGANISATION = PromptKind(
    "handover-organisation",
    handover.render_new_delegate,
    afterwards=handover.render_delegate,
    topic=_name_handover,
)

CONNECTION_CUT = PromptKind(
    "connection-cut",
    workspaces.render_cut,
    topic=gettext_noop("A connection was cut"),
    right=Action.ADMINISTER,
)
SECRET_EXPIRES = PromptKind(
    "secret-expires",
    workspaces.render_expiring_secret,
    topic=gettext_noop("A secret had to be renewed"),
    right=Action.ADMINISTER,
)
WORKSPACE_WAITS = PromptKind(
    "workspace-waits",
    workspaces.render_waiting_workspace,
    topic=gettext_noop("A workspace wanted to take part"),
    right=Action.ADMINISTER,
)
ADMITTED = PromptKind("admitted", workspaces.render_admitted, is_moment=True, right=Action.HELP)

LEFT = PromptKind(
    "left", leaving.render_left, topic=gettext_noop("Somebody has left"), right=Action.HELP, waits=True
)
ACTION_OWNERLESS = PromptKind(
    "action-ownerless",
    leaving.render_ownerless,
    topic=gettext_noop("An action without an owner"),
    waits=True,
    right=Action.ADMINISTER,
)
TO_BE_FORGOTTEN = PromptKind(
    "to-be-forgotten",
    own_data.render_erasure_notice,
    topic=gettext_noop("An erasure of your data was planned"),
    right=Action.HELP,
)
ACCOUNT_ENDED = PromptKind("account-ended", leaving.render_account_ended, is_moment=True, right=Action.HELP)
ACCOUNT_CLOSED = PromptKind(
    "account-closed",
    closed_accounts.render_question,
    without_mail=partial(closed_accounts.render_question, mails=False),
    afterwards=closed_accounts.render_outcome,
    is_to_do=True,
    is_on_desk=True,
    right=Action.ADMINISTER,
)

_ENQUIRY_TOPIC = gettext_noop("A message to the secretariat")
ENQUIRY = PromptKind(
    "enquiry",
    enquiries.render_enquiry,
    afterwards=enquiries.render_enquiry_over,
    topic=_ENQUIRY_TOPIC,
    why=gettext_noop("You get this because you run the secretariat."),
    writer=enquiries.find_writer,
    is_to_do=True,
    right=Action.ADMINISTER,
)
ENQUIRY_REPLY = PromptKind("enquiry-reply", enquiries.render_reply, topic=_ENQUIRY_TOPIC, right=Action.HELP)
