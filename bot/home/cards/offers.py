"""What Plenary offers for each intention in `bot/locales/examples/`."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace

from bot.commands.command import Command
from bot.domain.policy import Action
from bot.phrases import gettext_noop


@dataclass(frozen=True, slots=True)
class Offer:
    """A button. It never casts a vote, erases anything or ends a role, but may open the question for that."""

    label: str
    command: str
    args: str = ""
    """separated by blanks. It is only offered if the sentence has a value for each placeholder"""
    acts: bool = False
    """whether it is a whole command, which Plenary can propose. It needs a certain guess"""
    action: Action | None = None
    """what the reader must be allowed to do, if the command does several things"""
    accompanies: bool = False
    """whether it is shown next to an earlier offer, because people ask for both in the same words"""

    @property
    def placeholders(self) -> set[str]:
        return {word[1:-1] for word in self.args.split() if word[0] == "{"}


def _also(*offers: Offer) -> tuple[Offer, ...]:
    return tuple(replace(offer, accompanies=True) for offer in offers)


_VOTES = Offer(gettext_noop("See votes"), "votes")
_VOTE = (Offer(gettext_noop("View vote {number}"), "vote", "{vote}"), _VOTES)
_GROUPS = Offer(gettext_noop("See groups"), "groups")
_GROUP = Offer(gettext_noop("View {group}"), "show", "{group}")
_MEETING = Offer(gettext_noop("View meeting"), "meeting")
_SIGN_UP = Offer(gettext_noop("Sign up for {meeting}"), "attend")
_ME = Offer(gettext_noop("About you"), "me")
_UPDATES = (
    Offer(gettext_noop("Updates: {group}"), "updates", "{group}"),
    Offer(gettext_noop("Read updates"), "updates"),
)
POST = Offer(gettext_noop("Post as update"), "preview-update", "{text}")
_REGULAR_MEETINGS = Offer(gettext_noop("Regular meetings"), "set-meetings")
_WRITE = Offer(gettext_noop("Write an update"), "update")
_REPORT = Offer(gettext_noop("Report from {group}"), "report", "{group}")
_CALLS = Offer(gettext_noop("See calls"), "calls")
_OUTPUTS = Offer(gettext_noop("Outputs"), "outputs")
_BRIEFING = Offer(gettext_noop("Read the briefing"), "briefing")
_MINUTES = Offer(gettext_noop("Read the minutes"), "note")
_ACTIONS = Offer(gettext_noop("Action items"), "actions")
_DELEGATES = Offer(gettext_noop("Who votes for {organisation}"), "delegates", "{organisation}")
_MY_DATA = Offer(gettext_noop("View my data"), "my data")
_SEARCH = Offer(gettext_noop("Search for these words"), "find", "{text}")
_ASK_FOR_NEWS = (
    Offer(gettext_noop("Request updates from {group}"), "ask for news", "{group}"),
    Offer(gettext_noop("Request updates"), "ask for news"),
)
_DESK = Offer(gettext_noop("See what is missing"), "desk")
_QUIET = Offer(gettext_noop("Quiet hours"), "quiet")
_FEWER = Offer(gettext_noop("Fewer messages"), "unsubscribe")

# The reader sees the first offer of an intention that fits the sentence.
OFFERS: Mapping[str, tuple[Offer, ...]] = {
    # votes
    "ballot": (*_VOTE, *_also(Offer(gettext_noop("Record a vote"), "ballot", "{vote} {organisation}"))),
    "vote": _VOTE,
    "votes": (_VOTES,),
    "result": (Offer(gettext_noop("Result of vote {number}"), "result", "{vote}"), *_also(_VOTE[0]), _VOTES),
    "turnout": (
        Offer(gettext_noop("Turnout"), "result", "{vote} turnout"),
        Offer(gettext_noop("Turnout"), "votes", "turnout"),
    ),
    "who has not voted": (
        Offer(gettext_noop("Who has not voted"), "result", "{vote} missing"),
        Offer(gettext_noop("Who has not voted"), "votes", "missing"),
    ),
    "comment": (
        Offer(gettext_noop("Comment on vote {number}"), "comment", "{vote}"),
        *_also(_VOTE[0]),
        _VOTES,
    ),
    "motion": (
        Offer(gettext_noop("Prepare this vote in {group}"), "motion", "{group} {marked}", acts=True),
        Offer(gettext_noop("Start a vote"), "motion"),
    ),
    "drafts": (Offer(gettext_noop("My drafts"), "drafts"),),
    "poll": (Offer(gettext_noop("Create poll"), "poll"),),
    "extend": (
        Offer(gettext_noop("Extend vote {number}"), "extend", "{vote}"),
        Offer(gettext_noop("Extend a vote"), "extend"),
    ),
    "close": (
        Offer(gettext_noop("Close vote {number}"), "close", "{vote}"),
        Offer(gettext_noop("Close a vote early"), "close"),
    ),
    "void": (
        Offer(gettext_noop("Cancel vote {number}"), "void", "{vote}"),
        Offer(gettext_noop("Cancel a vote"), "void"),
    ),
    "election": (Offer(gettext_noop("Elections"), "election"),),
    # groups
    "groups": (_GROUPS,),
    "group": (_GROUP, _GROUPS),
    "members": (
        Offer(gettext_noop("View members of {group}"), "show", "{group} everything"),
        *_also(_GROUP),
        Offer(gettext_noop("People"), "people"),
    ),
    "join": (
        Offer(gettext_noop("Join {group}"), "join", "{other}", acts=True),
        _GROUP,
        Offer(gettext_noop("Join a group"), "join"),
    ),
    "observe": (
        Offer(gettext_noop("Follow {group} as an observer"), "join", "{other} as observer"),
        Offer(gettext_noop("Join a group"), "join"),
        *_also(_UPDATES[0]),
    ),
    "leave": (
        Offer(gettext_noop("Leave {group}"), "leave", "{own}", acts=True),
        _GROUP,
        Offer(gettext_noop("Leave a group"), "leave"),
    ),
    "mandate": (
        Offer(gettext_noop("Mandate: {group}"), "mandate", "{group}"),
        Offer(gettext_noop("View mandate"), "mandate"),
    ),
    "propose": (
        Offer(gettext_noop("Create a group"), "new group"),
        *_also(Offer(gettext_noop("Propose a group"), "propose")),
    ),
    "edit group": (Offer(gettext_noop("Edit group"), "edit group"),),
    "pause group": (Offer(gettext_noop("Change group status"), "group"),),
    "close group": (
        Offer(gettext_noop("Close {group}"), "close group", "{group}", action=Action.ADMINISTER),
        Offer(gettext_noop("Close a group"), "close group", action=Action.ADMINISTER),
    ),
    "role": (
        Offer(
            gettext_noop("Appoint {person} as {role} in {group}"),
            "role",
            "{group} {person} as {role}",
            acts=True,
        ),
        Offer(gettext_noop("Assign role"), "role"),
    ),
    "add to group": (
        Offer(gettext_noop("Add somebody to {group}"), "role", "{group}", action=Action.ADMINISTER),
        Offer(gettext_noop("Assign role"), "role", action=Action.ADMINISTER),
    ),
    "hand over": (Offer(gettext_noop("Assign role"), "role", action=Action.ADMINISTER),),
    "end role": (
        Offer(gettext_noop("Remove {person}’s role"), "end role", "{group} {person} as {role}", acts=True),
        Offer(gettext_noop("Remove {person} from {group}"), "end role", "{group} {person}", acts=True),
        Offer(gettext_noop("Change a role"), "role", "{group}"),
        Offer(gettext_noop("Change a role"), "role"),
    ),
    "standing": (
        Offer(gettext_noop("Participation"), "standing", "{group}"),
        Offer(gettext_noop("Participation"), "standing"),
    ),
    "outputs": (_OUTPUTS,),
    "output": (Offer(gettext_noop("Publish an output"), "output"), *_also(_OUTPUTS)),
    "endorse": (
        Offer(gettext_noop("Outputs: {group}"), "outputs", "{group}"),
        _OUTPUTS,
        *_also(
            Offer(gettext_noop("Publish an output"), "output"), Offer(gettext_noop("Start a vote"), "motion")
        ),
    ),
    "links": (
        Offer(gettext_noop("Links: {group}"), "links", "{group}"),
        Offer(gettext_noop("Group links"), "links"),
    ),
    # updates, reports and calls
    "news": (POST, _WRITE),
    "update": (_WRITE,),
    "tell": (POST, _WRITE),
    "late": (
        Offer(gettext_noop("Check in"), "attend", "{running}"),
        *_also(Offer(gettext_noop("I am here"), "in call", "{live}")),
        POST,
        _WRITE,
    ),
    "no news": (
        Offer(gettext_noop("Nothing to report"), "no-news", "{own}", acts=True),
        Offer(gettext_noop("Nothing to report"), "no-news", acts=True),
    ),
    "updates": _UPDATES,
    "catch up": (_UPDATES[0], Offer(gettext_noop("Catch up"), "catch up")),
    "edit": (Offer(gettext_noop("Edit my last update"), "edit", "{update}"), *_UPDATES),
    "withdraw": (Offer(gettext_noop("Withdraw my last update"), "withdraw", "{update}"), *_UPDATES),
    "report": (
        _REPORT,
        Offer(gettext_noop("View group report"), "report"),
    ),
    "report due": (Offer(gettext_noop("See report deadline"), "digest", "due"),),
    "read report": (_REPORT, _BRIEFING),
    "progress": (POST, *_also(Offer(gettext_noop("View group report"), "report", action=Action.REPORT))),
    "ask for news": _ASK_FOR_NEWS,
    "who has no news": (
        _DESK,
        Offer(gettext_noop("See who has not posted an update"), "ask for news", "{group}"),
        Offer(gettext_noop("See who has not posted an update"), "ask for news"),
        *_UPDATES,
    ),
    "calls": (Offer(gettext_noop("Calls: {group}"), "calls", "{group}"), _CALLS),
    "who comes to call": (
        Offer(gettext_noop("Expected attendees"), "calls", "{group} expected"),
        Offer(gettext_noop("Expected attendees"), "calls", "expected"),
    ),
    "call notes": (*_UPDATES, *_also(_MINUTES)),
    "call": (
        Offer(gettext_noop("Schedule a call: {date}"), "call", "{date}", acts=True),
        Offer(gettext_noop("Schedule a call: {group}"), "call", "{group}"),
        Offer(gettext_noop("Schedule a call"), "call"),
        *_also(_CALLS),
    ),
    "move call": (
        Offer(gettext_noop("Edit call"), "move call"),
        *_also(Offer(gettext_noop("Edit series"), "move calls", "{series}"), _CALLS),
    ),
    "move calls": (
        Offer(gettext_noop("Edit series"), "move calls"),
        *_also(
            Offer(gettext_noop("Edit call"), "move call"),
            Offer(gettext_noop("Schedule a call"), "call"),
            _CALLS,
        ),
    ),
    "cancel call": (
        Offer(gettext_noop("Cancel call"), "cancel call", "{dated}", acts=True),
        Offer(gettext_noop("Cancel call"), "cancel call", "{dated}"),
        Offer(gettext_noop("Cancel call"), "cancel call"),
        *_also(Offer(gettext_noop("Cancel series"), "cancel calls", "{series}"), _CALLS),
    ),
    "cancel calls": (Offer(gettext_noop("Cancel series"), "cancel calls"), *_also(_CALLS)),
    # meetings
    "meeting": (_MEETING,),
    "who comes": (_MEETING,),
    "move meeting": (
        _MEETING,
        *_also(Offer(gettext_noop("Change date"), "meeting", "{meeting} date", action=Action.ADMINISTER)),
        *_also(_REGULAR_MEETINGS),
    ),
    "change-meeting": (
        Offer(gettext_noop("Edit meeting details"), "change-meeting", "{meeting}"),
        *_also(_REGULAR_MEETINGS),
        *_also(_MEETING),
    ),
    "cancel-meeting": (
        Offer(gettext_noop("Cancel meeting"), "cancel-meeting", "{meeting}"),
        *_also(_MEETING),
    ),
    "plan meeting": (Offer(gettext_noop("Schedule a meeting"), "plan-meeting"),),
    "sign up": (_SIGN_UP,),
    "in the room": (
        Offer(gettext_noop("Attend {meeting} in person"), "attend", "{meeting} in", acts=True),
        _SIGN_UP,
    ),
    "online": (
        Offer(gettext_noop("Attend {meeting} online"), "attend", "{meeting} online", acts=True),
        _SIGN_UP,
    ),
    "not coming": (
        Offer(gettext_noop("Send apologies for the {group} call"), "miss call", "{call}", acts=True),
        Offer(gettext_noop("Send apologies for the {group} call"), "miss call", "{call}"),
        Offer(gettext_noop("Send apologies for the {group} call"), "miss call", "{soon}"),
        *_also(Offer(gettext_noop("Send apologies for {meeting}"), "attend", "{meeting} no", acts=True)),
        Offer(gettext_noop("Sign up for {meeting}"), "attend", "{meeting}"),
        _CALLS,
    ),
    "session": (
        Offer(gettext_noop("Edit session"), "change-session"),
        *_also(
            Offer(gettext_noop("Add a session"), "add-session"),
            Offer(gettext_noop("Cancel a session"), "cancel-session"),
        ),
    ),
    "agenda": (Offer(gettext_noop("Agenda"), "agenda"),),
    "item": (Offer(gettext_noop("Propose an item"), "item"),),
    "paper": (Offer(gettext_noop("Submit a paper"), "paper"),),
    "briefing": (_BRIEFING,),
    "brief": (Offer(gettext_noop("Send briefing"), "brief"), *_also(_BRIEFING)),
    "decisions": (Offer(gettext_noop("Decisions"), "decisions"), *_also(_SEARCH)),
    "decide": (Offer(gettext_noop("Record a decision"), "decide"),),
    "minutes": (_MINUTES,),
    "correct": (
        Offer(gettext_noop("Correct minutes"), "edit-minutes"),
        Offer(gettext_noop("Object"), "object"),
        *_also(_MINUTES),
    ),
    "actions": (_ACTIONS,),
    "done": (Offer(gettext_noop("Mark action item as done"), "done"), *_also(_ACTIONS)),
    "action": (Offer(gettext_noop("Assign action item"), "action"),),
    "calendar": (Offer(gettext_noop("Add to my calendar"), "calendar"),),
    "find": (Offer(gettext_noop("Search"), "find"),),
    # people
    "people": (
        Offer(gettext_noop("People at {organisation}"), "people", "{organisation}"),
        Offer(gettext_noop("People"), "people"),
    ),
    "contact details": (Offer(gettext_noop("People"), "people", action=Action.ADMINISTER),),
    "organisations": (Offer(gettext_noop("Organisations and people"), "people"),),
    "organisation": (
        Offer(gettext_noop("I work for {organisation}"), "organisation", "{organisation}", acts=True),
        Offer(gettext_noop("My organisation"), "organisation"),
    ),
    "delegates": (_DELEGATES, _ME),
    "delegate": (Offer(gettext_noop("Appoint delegate"), "delegate"), *_also(_DELEGATES)),
    "alternate": (
        Offer(
            gettext_noop("Appoint {person} as alternate"),
            "delegate",
            "{organisation} {person} alternate",
            acts=True,
        ),
        Offer(gettext_noop("Appoint {person} as alternate"), "delegate", "{person} alternate", acts=True),
        Offer(gettext_noop("Appoint alternate"), "delegate", "alternate"),
    ),
    "invite": (Offer(gettext_noop("Invite a person"), "invite"),),
    "invitations": (Offer(gettext_noop("Invite everyone"), "invitations"),),
    "handover": (Offer(gettext_noop("Handover sheet"), "handover"),),
    "claims": (Offer(gettext_noop("Review pending requests"), "claims"),),
    "left": (Offer(gettext_noop("I have left my job"), "left", "me", acts=True), _FEWER),
    "somebody left": (
        Offer(gettext_noop("{person} has left"), "left", "{person}"),
        Offer(gettext_noop("Record a departure"), "left"),
    ),
    "nudge": (Offer(gettext_noop("Send reminders"), "nudge"),),
    "nudge reports": (Offer(gettext_noop("Remind leads"), "nudge", "for update"), *_ASK_FOR_NEWS),
    "nudge sign-ups": (Offer(gettext_noop("Send sign-up reminder"), "nudge", "for registration"),),
    "desk": (_DESK, Offer(gettext_noop("Reports"), "digest"), *_also(_MEETING)),
    # oneself
    "home": (Offer(gettext_noop("My to-do list"), "home"),),
    "help": (Offer(gettext_noop("Help"), "help"),),
    "me": (_ME,),
    "name": (Offer(gettext_noop("Change my name"), "name"),),
    "mail": (
        Offer(gettext_noop("Use {person} as my email address"), "mail", "{address}", acts=True),
        Offer(gettext_noop("My email address"), "mail"),
    ),
    "web": (Offer(gettext_noop("Open on the web"), "web"),),
    "link": (Offer(gettext_noop("Link an account"), "link"),),
    "language": (
        Offer(gettext_noop("Switch to {language}"), "language", "{language}", acts=True),
        Offer(gettext_noop("Change language"), "language"),
    ),
    "timezone": (
        Offer(gettext_noop("Set time zone to {place}"), "timezone", "{place}", acts=True),
        Offer(gettext_noop("Change time zone"), "timezone"),
    ),
    "away": (
        Offer(gettext_noop("Away from {since} to {until}"), "away", "from {since} until {until}", acts=True),
        Offer(gettext_noop("Away until {until}"), "away", "until {until}", acts=True),
        Offer(gettext_noop("Away on {day}"), "away", "from {day} until {day}", acts=True),
        Offer(gettext_noop("Set away dates"), "away"),
        *_also(Offer(gettext_noop("Send apologies for the {group} call"), "miss call", "{call}")),
    ),
    "back": (Offer(gettext_noop("I am back"), "back", acts=True),),
    "snooze": (Offer(gettext_noop("Pause reminders until {date}"), "snooze", "{date}", acts=True), _FEWER),
    "fewer": (_FEWER,),
    "quiet": (
        Offer(gettext_noop("Set quiet hours to {hours}"), "quiet", "{hours}", acts=True),
        _QUIET,
    ),
    "quiet weekends": (
        Offer(gettext_noop("Set quiet hours to {hours}"), "quiet", "{hours} weekends", acts=True),
        Offer(gettext_noop("No reminders at weekends"), "quiet", "weekends", acts=True),
        Offer(gettext_noop("No reminders at weekends"), "quiet", "weekends"),
        *_also(_QUIET),
    ),
    "my data": (_MY_DATA,),
    "why": (Offer(gettext_noop("Why?"), "why", "{vote}"), Offer(gettext_noop("Why?"), "why")),
    "forget": (Offer(gettext_noop("Erase my data"), "forget", acts=True), _MY_DATA),
    "tools": (Offer(gettext_noop("Integrations"), "tools"),),
    "tell all": (
        Offer(gettext_noop("Make an announcement"), "announce", "{text}"),
        Offer(gettext_noop("Make an announcement"), "announce"),
    ),
    # `impossible.py` answers these
    "proxy": (),
    "secrecy": (),
    "own reminder": (),
    "export people": (),
    "change vote": (),
    "private message": (),
    "translate text": (),
    "errand": (),
    # no button
    "ask colleagues": (),
    "arrangements": (),
    "contact": (),
    "other": (),
}
ENDING = frozenset({
    "leave", "withdraw", "forget", "left", "somebody left", "end membership", "close", "void",
    "recuse", "discard", "cancel call", "cancel-election", "hide update", "freeze", "signoff", "refuse",
    "unlink", "unfollow", "end role", "close group", "cancel calls", "cancel-meeting",
})  # fmt: skip
"""Intentions that end or remove something. They get a button only if the guess is sure."""
TELLING = frozenset({
    "tell", "tell all", "contact", "report", "decide", "item", "motion", "poll", "comment", "action",
})  # fmt: skip
"""Intentions whose sentences may go on with any text."""
TEXTS = frozenset({"news", "tell", "report", "progress", "late"})
"""Intentions of lines that are themselves the text."""
ASKING_TO_WRITE = frozenset({"contact", "report"})
"""Intentions whose sentences begin with their command's word, and have no text: “contact the secretariat”."""
SEARCHES = frozenset({"find", "decisions"})
"""Intentions of questions about the past."""


def list_offers(intention: str, commands: Mapping[str, Command]) -> tuple[Offer, ...]:
    """An intention that is not in the table is a command. Its button opens the form, or else the help."""
    if intention in OFFERS or not intention:
        return OFFERS.get(intention, ())
    command = commands[intention]
    label, is_harmless = command.title or command.summary, command.reads or command.required_params
    return (
        Offer(label, intention)
        if is_harmless
        else Offer(label, "help", intention, action=command.actions[0]),
    )
