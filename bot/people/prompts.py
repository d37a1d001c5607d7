"""The messages to people about their accounts, their organisation and who acts for it."""

from __future__ import annotations

from bot.people.cards.absences import AbsenceChanged
from bot.people.cards.claims import ClaimConfirmed, ClaimMade, ClaimRefused
from bot.people.cards.closed_accounts import AccountClosed
from bot.people.cards.code_mails import AddressCodeMail, InvitationMail, SignInMail, WelcomeMail
from bot.people.cards.corrections import AccountLinkRequested, SamePersonSuspected
from bot.people.cards.delegates import DelegateChanged
from bot.people.cards.enquiries import EnquiryAnswered, EnquiryReceived
from bot.people.cards.handover import OrganisationHandover
from bot.people.cards.leaving import AccountDetached, ActionOwnerLeft, PersonLeft
from bot.people.cards.offices import OfficeChanged
from bot.people.cards.own_data import ErasurePlanned
from bot.people.cards.workspaces import (
    ClientSecretExpiring,
    ConnectionCut,
    WorkspaceAdmitted,
    WorkspaceWaiting,
)

AWAY = AbsenceChanged  # alias
CLAIM = ClaimMade  # alias
CONFIRMED = ClaimConfirmed  # alias
REFUSED_CLAIM = ClaimRefused  # alias
ACCOUNT_CLOSED = AccountClosed  # alias
SAME_PERSON = SamePersonSuspected  # alias
LINK = AccountLinkRequested  # alias
ENQUIRY = EnquiryReceived  # alias
ENQUIRY_REPLY = EnquiryAnswered  # alias
OFFICE = OfficeChanged  # alias
LEFT = PersonLeft  # alias
ACCOUNT_ENDED = AccountDetached  # alias
ACTION_OWNERLESS = ActionOwnerLeft  # alias
CONNECTION_CUT = ConnectionCut  # alias
SECRET_EXPIRES = ClientSecretExpiring  # alias
WORKSPACE_WAITS = WorkspaceWaiting  # alias
ADMITTED = WorkspaceAdmitted  # alias
TO_BE_FORGOTTEN = ErasurePlanned  # alias
DELEGATE = DelegateChanged  # alias
HANDOVER_ORGANISATION = OrganisationHandover  # alias
MAIL_CODE = AddressCodeMail  # alias
MAIL_SIGN_IN = SignInMail  # alias
MAIL_WELCOME = WelcomeMail  # alias
MAIL_INVITATION = InvitationMail  # alias
