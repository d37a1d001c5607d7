"""The list of all reminders and other private messages. Add a new kind here."""

from bot.elections.cards.notices import (
    CandidateNominated,
    CandidateNotSeconded,
    CandidateOutcome,
    ElectionCalled,
    ElectionCancelled,
    ElectionDrafted,
    ElectionSettled,
    NomineeAnswered,
    SeatOffered,
)
from bot.elections.cards.seats import SeatTermEnded, SeatTermEnding, SeatVacated
from bot.files.notices import FileNotStored, FileRemoved
from bot.groups.announcement_corrections import AnnouncementCorrected
from bot.groups.announcing import AnnouncementPosted
from bot.groups.apologies import CallDeclined, CallRejoined
from bot.groups.call_reminders import CallBegins, CallFollowUp, CallReminder
from bot.groups.cards.call_notifications import CallChanged, CallPlanned, CallSeriesChanged
from bot.groups.cards.joining import GroupJoined
from bot.groups.cards.lifecycle import NOTICE_BY_STATE, GroupDormancyProposed
from bot.groups.cards.mandates import MandateAdopted
from bot.groups.cards.news_requests import UpdateReminder, UpdateRequested
from bot.groups.cards.news_schedules import ScheduledUpdateRequest
from bot.groups.cards.replies import (
    RemarkCut,
    RemarkFileLinked,
    RemarkFileNotShared,
    ReplyHidden,
    ReplyNotShared,
    UpdateReplied,
)
from bot.groups.cards.report_messages import ReportReminder, TroubleReported, UpdateCopied
from bot.groups.cards.reviews import MandateRenewalReminder, MandateReviewReminder
from bot.groups.cards.role_changes import GroupRoleChanged
from bot.groups.cards.roles import GroupHandedOver, OrganisationUnrepresented, VacantRoleReminder
from bot.groups.cards.standing import StandingAtRisk, StandingDecided, StandingLost
from bot.groups.cards.updates import UpdateHidden
from bot.groups.cards.voting_rights import VotingRightChanged
from bot.groups.channel_requests import ChannelAllowed, ChannelRequested
from bot.groups.chat_updates import UpdateDeleted, UpdateSuggested
from bot.groups.unposted import UpdateUnposted
from bot.meetings.announcements import (
    MeetingOutcome,
    MeetingStartReminder,
    MinutesPublished,
    SessionStartReminder,
)
from bot.meetings.briefing import BriefingCopy, LateBriefing, ScheduledBriefing
from bot.meetings.calendar_invitations import CalendarInvitation
from bot.meetings.cards.check_ins import CheckInAsked, CheckInOverruled
from bot.meetings.cards.declined_items import ItemDeclined
from bot.meetings.cards.missing import MissingItemsReminder
from bot.meetings.cards.notices import MeetingNotice, NoticeSent
from bot.meetings.cards.proxies import ProxyEnded, ProxyGiven, ProxyHolderAbsent
from bot.meetings.cards.rescheduling import MeetingMovedWithOpenVotes
from bot.meetings.cards.routine import FinalResultsNotice, PublishMinutesNotice
from bot.meetings.changes import (
    MeetingCancelled,
    MeetingChanged,
    MeetingLinkChanged,
    MeetingMoved,
    SessionChanged,
)
from bot.meetings.sign_up_reminders import AnswerEntered, SignUpLastCall, SignUpReminder, SignUpWithdrawn
from bot.minutes.cards.actions import ActionAssigned, ActionReminder, ActionUnassigned
from bot.minutes.cards.minutes import MinutesCorrected
from bot.minutes.cards.steps import MinutesStepDue
from bot.notifications.notification import MessageEdit, Notification
from bot.notifications.reminder import Reminder
from bot.people.cards.absences import AbsenceChanged
from bot.people.cards.account_changes import ChangeAsked, ChangeEnded, ChangeUndelivered
from bot.people.cards.announcements import AccountsJoined, NameKept, ProfileChanged, ProfileChangedMail
from bot.people.cards.backups import BackupTrouble
from bot.people.cards.claims import ClaimConfirmed, ClaimMade, ClaimRefused
from bot.people.cards.closed_accounts import AccountClosed
from bot.people.cards.code_mails import AddressCodeMail, InvitationMail, SignInMail, WelcomeMail
from bot.people.cards.delegates import DelegateChanged
from bot.people.cards.enquiries import EnquiryAnswered, EnquiryReceived
from bot.people.cards.handover import OrganisationHandover
from bot.people.cards.leaving import AccountDetached, ActionOwnerLeft, PersonLeft
from bot.people.cards.lookalikes import AccountsKeptApart, SamePersonSuspected
from bot.people.cards.name_reviews import NameLeftBehind
from bot.people.cards.offices import OfficeChanged
from bot.people.cards.own_data import ErasurePlanned
from bot.people.cards.own_files import FilesLeftBehind
from bot.people.cards.workspaces import (
    ClientSecretExpiring,
    ConnectionCut,
    WorkspaceAdmitted,
    WorkspaceWaiting,
)
from bot.people.new_rules import CommunityRulesChanged, SettingsOverruled
from bot.privacy.access import AccessGranted
from bot.privacy.channels import ChannelHasOutsiders, ChannelUnlinked, PrivacyAsked
from bot.prompts.weekly_news import WeeklyDigest
from bot.votes.cards.consensus_notices import ConsensusCallOpened, ObjectionRaised, ObjectionWithdrawn
from bot.votes.cards.entered_ballots import BallotEntered
from bot.votes.cards.minutes_news import MinutesCommented
from bot.votes.cards.notices import (
    AlternateVoted,
    BallotRecorded,
    ChallengeDecided,
    VoteCancelled,
    VoteClosedInOutage,
    VoteExtended,
    VoteQuestionUnclear,
    VoteRemarkHidden,
    VoteResumed,
)
from bot.votes.cards.objection_notices import ObjectionStands, ObjectorAsked, ObjectorReminded
from bot.votes.cards.officers import (
    QuorumReminder,
    ResultChallenged,
    ResultToCertify,
    VoteKeyLost,
    VoteNeedsRandomDraw,
    VoteNotOpened,
    VoteSuggested,
    VoteSuspended,
    VoteTied,
    VoteWithoutResult,
)
from bot.votes.cards.poll_schedules import PollScheduleStopped
from bot.votes.cards.result_notices import OwnVoteResult, VoteResult
from bot.votes.cards.room import VoteAwaitsQuorum
from bot.votes.cards.version_choice import NewerVersionPublished
from bot.votes.group_notices import GroupVoteOpened
from bot.votes.poll_notices import DatePollClosed, PollCorrected, PollOpened, PollReminder, PollRound
from bot.votes.reminders import VoteOpened, VoteReminder

REMINDER_KINDS: tuple[type[Reminder], ...] = (
    ActionReminder,
    CallFollowUp,
    CallReminder,
    GroupVoteOpened,
    MandateRenewalReminder,
    MandateReviewReminder,
    MeetingOutcome,
    MeetingStartReminder,
    MinutesPublished,
    MissingItemsReminder,
    UpdateReminder,
    QuorumReminder,
    ReportReminder,
    ScheduledBriefing,
    SessionStartReminder,
    SignUpLastCall,
    SignUpReminder,
    VacantRoleReminder,
    VoteReminder,
    WeeklyDigest,
)
"""The planner sends these at the times in the community file."""

MESSAGE_KINDS: tuple[type[Notification], ...] = (
    AbsenceChanged,
    AccessGranted,
    AccountClosed,
    AccountDetached,
    ChangeAsked,
    ChangeUndelivered,
    ChangeEnded,
    AccountsJoined,
    AccountsKeptApart,
    ActionAssigned,
    ActionOwnerLeft,
    ActionUnassigned,
    AddressCodeMail,
    AlternateVoted,
    AnnouncementPosted,
    AnnouncementCorrected,
    BackupTrouble,
    BallotEntered,
    BallotRecorded,
    BriefingCopy,
    CalendarInvitation,
    CallBegins,
    CallChanged,
    CallDeclined,
    CallPlanned,
    CallRejoined,
    CallSeriesChanged,
    CandidateNominated,
    CandidateNotSeconded,
    CandidateOutcome,
    ChallengeDecided,
    ChannelAllowed,
    ChannelHasOutsiders,
    ChannelRequested,
    ChannelUnlinked,
    CheckInAsked,
    CheckInOverruled,
    ClaimConfirmed,
    ClaimMade,
    ClaimRefused,
    ClientSecretExpiring,
    CommunityRulesChanged,
    ConnectionCut,
    ConsensusCallOpened,
    DatePollClosed,
    DelegateChanged,
    ElectionCalled,
    ElectionCancelled,
    ElectionDrafted,
    ElectionSettled,
    EnquiryAnswered,
    EnquiryReceived,
    ErasurePlanned,
    FileNotStored,
    FileRemoved,
    FilesLeftBehind,
    FinalResultsNotice,
    GroupHandedOver,
    GroupJoined,
    GroupDormancyProposed,
    GroupRoleChanged,
    InvitationMail,
    LateBriefing,
    MandateAdopted,
    MeetingCancelled,
    ItemDeclined,
    MeetingChanged,
    MeetingLinkChanged,
    MeetingMoved,
    MeetingNotice,
    MeetingMovedWithOpenVotes,
    MessageEdit,
    MinutesCommented,
    MinutesCorrected,
    MinutesStepDue,
    NameLeftBehind,
    NewerVersionPublished,
    UpdateRequested,
    NomineeAnswered,
    NoticeSent,
    ProxyEnded,
    ProxyHolderAbsent,
    ProxyGiven,
    ObjectionRaised,
    ObjectionStands,
    ObjectionWithdrawn,
    ObjectorAsked,
    ObjectorReminded,
    OfficeChanged,
    OrganisationHandover,
    OrganisationUnrepresented,
    OwnVoteResult,
    PersonLeft,
    PollCorrected,
    PollOpened,
    PollReminder,
    PollRound,
    PollScheduleStopped,
    PrivacyAsked,
    PublishMinutesNotice,
    RemarkCut,
    RemarkFileNotShared,
    RemarkFileLinked,
    ReplyHidden,
    ReplyNotShared,
    ResultChallenged,
    ResultToCertify,
    SamePersonSuspected,
    ScheduledUpdateRequest,
    SeatOffered,
    SeatTermEnded,
    ProfileChanged,
    ProfileChangedMail,
    NameKept,
    SeatTermEnding,
    SeatVacated,
    SessionChanged,
    SettingsOverruled,
    SignInMail,
    SignUpWithdrawn,
    AnswerEntered,
    StandingAtRisk,
    StandingDecided,
    StandingLost,
    TroubleReported,
    UpdateCopied,
    UpdateDeleted,
    UpdateHidden,
    UpdateReplied,
    UpdateSuggested,
    UpdateUnposted,
    VoteAwaitsQuorum,
    VoteCancelled,
    VoteClosedInOutage,
    VoteExtended,
    VoteKeyLost,
    VoteNeedsRandomDraw,
    VoteNotOpened,
    VoteOpened,
    VoteQuestionUnclear,
    VoteRemarkHidden,
    VoteResult,
    VoteResumed,
    VoteSuggested,
    VoteSuspended,
    VoteTied,
    VoteWithoutResult,
    VotingRightChanged,
    WelcomeMail,
    WorkspaceAdmitted,
    WorkspaceWaiting,
    *NOTICE_BY_STATE.values(),
)
"""These are sent when something happens, usually with `Notification.send`."""
