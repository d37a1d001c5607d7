"""What Plenary offers for each intention in `bot/locales/examples/`."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace

from bot.commands.command import Command
from bot.domain.policy import Action
from bot.phrases import marked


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


_VOTES = Offer(marked("See votes"), "votes")
_VOTE = (Offer(marked("Show vote {number}"), "vote", "{vote}"), _VOTES)
_GROUPS = Offer(marked("See groups"), "groups")
_GROUP = Offer(marked("Show {group}"), "show", "{group}")
_MEETING = Offer(marked("See the meeting"), "meeting")
_SIGN_UP = Offer(marked("Sign up for {meeting}"), "attend")
_ME = Offer(marked("About you"), "me")
_UPDATES = (
    Offer(marked("Updates: {group}"), "updates", "{group}"),
    Offer(marked("Read updates"), "updates"),
)
POST = Offer(marked("Post as update"), "preview-update", "{text}")
_REGULAR_MEETINGS = Offer(marked("Regular meetings"), "set-meetings")
_WRITE = Offer(marked("Write an update"), "update")
_REPORT = Offer(marked("Report of {group}"), "report", "{group}")
_CALLS = Offer(marked("See calls"), "calls")
_OUTPUTS = Offer(marked("Outputs"), "outputs")
_BRIEFING = Offer(marked("Read the briefing"), "briefing")
_MINUTES = Offer(marked("Read the minutes"), "note")
_ACTIONS = Offer(marked("Actions"), "actions")
_DELEGATES = Offer(marked("Who votes for {organisation}"), "delegates", "{organisation}")
_MY_DATA = Offer(marked("What is kept"), "my data")
_SEARCH = Offer(marked("Search for these words"), "find", "{text}")
_ASK_FOR_NEWS = (
    Offer(marked("Ask {group} for news"), "ask for news", "{group}"),
    Offer(marked("Ask for news"), "ask for news"),
)
_DESK = Offer(marked("What is missing"), "desk")
_QUIET = Offer(marked("Quiet hours"), "quiet")
_FEWER = Offer(marked("Fewer messages"), "unsubscribe")

# The reader sees the first offer of an intention that fits the sentence.
OFFERS: Mapping[str, tuple[Offer, ...]] = {
    # votes
    "ballot": (*_VOTE, *_also(Offer(marked("Record a vote"), "ballot", "{vote} {organisation}"))),
    "vote": _VOTE,
    "votes": (_VOTES,),
    "result": (Offer(marked("Result of vote {number}"), "result", "{vote}"), *_also(_VOTE[0]), _VOTES),
    "turnout": (
        Offer(marked("How many have voted"), "result", "{vote} turnout"),
        Offer(marked("How many have voted"), "votes", "turnout"),
    ),
    "who has not voted": (
        Offer(marked("Who has not voted"), "result", "{vote} missing"),
        Offer(marked("Who has not voted"), "votes", "missing"),
    ),
    "comment": (Offer(marked("Comment on vote {number}"), "comment", "{vote}"), *_also(_VOTE[0]), _VOTES),
    "motion": (
        Offer(marked("Prepare this vote in {group}"), "motion", "{group} {marked}", acts=True),
        Offer(marked("Start a vote"), "motion"),
    ),
    "drafts": (Offer(marked("My drafts"), "drafts"),),
    "poll": (Offer(marked("Make a poll"), "poll"),),
    "extend": (
        Offer(marked("Extend vote {number}"), "extend", "{vote}"),
        Offer(marked("Extend a vote"), "extend"),
    ),
    "close": (
        Offer(marked("Close vote {number}"), "close", "{vote}"),
        Offer(marked("Close a vote early"), "close"),
    ),
    "void": (
        Offer(marked("Cancel vote {number}"), "void", "{vote}"),
        Offer(marked("Cancel a vote"), "void"),
    ),
    "election": (Offer(marked("Elections"), "election"),),
    # groups
    "groups": (_GROUPS,),
    "group": (_GROUP, _GROUPS),
    "members": (
        Offer(marked("Who is in {group}"), "show", "{group} everything"),
        *_also(_GROUP),
        Offer(marked("People"), "people"),
    ),
    "join": (
        Offer(marked("Join {group}"), "join", "{other}", acts=True),
        _GROUP,
        Offer(marked("Join a group"), "join"),
    ),
    "observe": (
        Offer(marked("Follow {group} as an observer"), "join", "{other} as observer"),
        Offer(marked("Join a group"), "join"),
        *_also(_UPDATES[0]),
    ),
    "leave": (
        Offer(marked("Leave {group}"), "leave", "{own}", acts=True),
        _GROUP,
        Offer(marked("Leave a group"), "leave"),
    ),
    "mandate": (
        Offer(marked("Mandate: {group}"), "mandate", "{group}"),
        Offer(marked("Show the mandate"), "mandate"),
    ),
    "propose": (
        Offer(marked("Create a group"), "new group"),
        *_also(Offer(marked("Propose a group"), "propose")),
    ),
    "edit group": (Offer(marked("Edit the group"), "edit group"),),
    "pause group": (Offer(marked("Change a group"), "group"),),
    "close group": (
        Offer(marked("Close {group}"), "close group", "{group}", action=Action.ADMINISTER),
        Offer(marked("Close a group"), "close group", action=Action.ADMINISTER),
    ),
    "role": (
        Offer(marked("Make {person} {role} in {group}"), "role", "{group} {person} as {role}", acts=True),
        Offer(marked("Give a role"), "role"),
    ),
    "add to group": (
        Offer(marked("Add somebody to {group}"), "role", "{group}", action=Action.ADMINISTER),
        Offer(marked("Give a role"), "role", action=Action.ADMINISTER),
    ),
    "hand over": (Offer(marked("Give a role"), "role", action=Action.ADMINISTER),),
    "end role": (
        Offer(marked("End {person}’s role"), "end role", "{group} {person} as {role}", acts=True),
        Offer(marked("Remove {person} from {group}"), "end role", "{group} {person}", acts=True),
        Offer(marked("Change a role"), "role", "{group}"),
        Offer(marked("Change a role"), "role"),
    ),
    "standing": (
        Offer(marked("Taking part"), "standing", "{group}"),
        Offer(marked("Taking part"), "standing"),
    ),
    "outputs": (_OUTPUTS,),
    "output": (Offer(marked("Publish an output"), "output"), *_also(_OUTPUTS)),
    "endorse": (
        Offer(marked("Outputs: {group}"), "outputs", "{group}"),
        _OUTPUTS,
        *_also(Offer(marked("Publish an output"), "output"), Offer(marked("Start a vote"), "motion")),
    ),
    "links": (
        Offer(marked("Links: {group}"), "links", "{group}"),
        Offer(marked("Links of a group"), "links"),
    ),
    # updates, reports and calls
    "news": (POST, _WRITE),
    "update": (_WRITE,),
    "tell": (POST, _WRITE),
    "late": (
        Offer(marked("Check in"), "attend", "{running}"),
        *_also(Offer(marked("I am here"), "in call", "{live}")),
        POST,
        _WRITE,
    ),
    "no news": (
        Offer(marked("No news"), "no-news", "{own}", acts=True),
        Offer(marked("No news"), "no-news", acts=True),
    ),
    "updates": _UPDATES,
    "catch up": (_UPDATES[0], Offer(marked("Catch up"), "catch up")),
    "edit": (Offer(marked("Edit my last update"), "edit", "{update}"), *_UPDATES),
    "withdraw": (Offer(marked("Withdraw my last update"), "withdraw", "{update}"), *_UPDATES),
    "report": (
        _REPORT,
        Offer(marked("The group’s report"), "report"),
    ),
    "report due": (Offer(marked("When reports are due"), "digest", "due"),),
    "read report": (_REPORT, _BRIEFING),
    "progress": (POST, *_also(Offer(marked("The group’s report"), "report", action=Action.REPORT))),
    "ask for news": _ASK_FOR_NEWS,
    "who has no news": (
        _DESK,
        Offer(marked("Who has sent no news"), "ask for news", "{group}"),
        Offer(marked("Who has sent no news"), "ask for news"),
        *_UPDATES,
    ),
    "calls": (Offer(marked("Calls: {group}"), "calls", "{group}"), _CALLS),
    "who comes to call": (
        Offer(marked("Who is expected"), "calls", "{group} expected"),
        Offer(marked("Who is expected"), "calls", "expected"),
    ),
    "call notes": (*_UPDATES, *_also(_MINUTES)),
    "call": (
        Offer(marked("Plan a call: {date}"), "call", "{date}", acts=True),
        Offer(marked("Plan a call: {group}"), "call", "{group}"),
        Offer(marked("Plan a call"), "call"),
        *_also(_CALLS),
    ),
    "move call": (
        Offer(marked("Change the call"), "move call"),
        *_also(Offer(marked("Change the series"), "move calls", "{series}"), _CALLS),
    ),
    "move calls": (
        Offer(marked("Change the series"), "move calls"),
        *_also(Offer(marked("Change the call"), "move call"), Offer(marked("Plan a call"), "call"), _CALLS),
    ),
    "cancel call": (
        Offer(marked("Cancel the call"), "cancel call", "{dated}", acts=True),
        Offer(marked("Cancel the call"), "cancel call", "{dated}"),
        Offer(marked("Cancel the call"), "cancel call"),
        *_also(Offer(marked("Cancel the series"), "cancel calls", "{series}"), _CALLS),
    ),
    "cancel calls": (Offer(marked("Cancel the series"), "cancel calls"), *_also(_CALLS)),
    # meetings
    "meeting": (_MEETING,),
    "who comes": (_MEETING,),
    "move meeting": (
        _MEETING,
        *_also(Offer(marked("Change the date"), "meeting", "{meeting} date", action=Action.ADMINISTER)),
        *_also(_REGULAR_MEETINGS),
    ),
    "change-meeting": (
        Offer(marked("Change the details"), "change-meeting", "{meeting}"),
        *_also(_REGULAR_MEETINGS),
        *_also(_MEETING),
    ),
    "cancel-meeting": (Offer(marked("Cancel the meeting"), "cancel-meeting", "{meeting}"), *_also(_MEETING)),
    "plan meeting": (Offer(marked("Plan a meeting"), "plan-meeting"),),
    "sign up": (_SIGN_UP,),
    "in the room": (
        Offer(marked("Attend {meeting} in the room"), "attend", "{meeting} in", acts=True),
        _SIGN_UP,
    ),
    "online": (
        Offer(marked("Attend {meeting} online"), "attend", "{meeting} online", acts=True),
        _SIGN_UP,
    ),
    "not coming": (
        Offer(marked("Not coming to {group}’s call"), "miss call", "{call}", acts=True),
        Offer(marked("Not coming to {group}’s call"), "miss call", "{call}"),
        Offer(marked("Not coming to {group}’s call"), "miss call", "{soon}"),
        *_also(Offer(marked("Not coming to {meeting}"), "attend", "{meeting} no", acts=True)),
        Offer(marked("Sign up for {meeting}"), "attend", "{meeting}"),
        _CALLS,
    ),
    "session": (
        Offer(marked("Change a session"), "change-session"),
        *_also(
            Offer(marked("Add a session"), "add-session"), Offer(marked("Cancel a session"), "cancel-session")
        ),
    ),
    "agenda": (Offer(marked("Agenda"), "agenda"),),
    "item": (Offer(marked("Propose an item"), "item"),),
    "paper": (Offer(marked("Hand in a paper"), "paper"),),
    "briefing": (_BRIEFING,),
    "brief": (Offer(marked("Send the briefing"), "brief"), *_also(_BRIEFING)),
    "decisions": (Offer(marked("Decisions"), "decisions"), *_also(_SEARCH)),
    "decide": (Offer(marked("Record a decision"), "decide"),),
    "minutes": (_MINUTES,),
    "correct": (
        Offer(marked("Correct the minutes"), "edit-minutes"),
        Offer(marked("Object"), "object"),
        *_also(_MINUTES),
    ),
    "actions": (_ACTIONS,),
    "done": (Offer(marked("An action is done"), "done"), *_also(_ACTIONS)),
    "action": (Offer(marked("Give an action"), "action"),),
    "calendar": (Offer(marked("Add to my calendar"), "calendar"),),
    "find": (Offer(marked("Search"), "find"),),
    # people
    "people": (
        Offer(marked("People at {organisation}"), "people", "{organisation}"),
        Offer(marked("People"), "people"),
    ),
    "contact details": (Offer(marked("People"), "people", action=Action.ADMINISTER),),
    "organisations": (Offer(marked("Organisations and their people"), "people"),),
    "organisation": (
        Offer(marked("I work for {organisation}"), "organisation", "{organisation}", acts=True),
        Offer(marked("My organisation"), "organisation"),
    ),
    "delegates": (_DELEGATES, _ME),
    "delegate": (Offer(marked("Name a delegate"), "delegate"), *_also(_DELEGATES)),
    "alternate": (
        Offer(
            marked("Name an alternate: {person}"), "delegate", "{organisation} {person} alternate", acts=True
        ),
        Offer(marked("Name an alternate: {person}"), "delegate", "{person} alternate", acts=True),
        Offer(marked("Name an alternate"), "delegate", "alternate"),
    ),
    "invite": (Offer(marked("Invite a person"), "invite"),),
    "invitations": (Offer(marked("Invite them all"), "invitations"),),
    "handover": (Offer(marked("Hand-over sheet"), "handover"),),
    "claims": (Offer(marked("People to confirm"), "claims"),),
    "left": (Offer(marked("I left my job"), "left", "me", acts=True), _FEWER),
    "somebody left": (
        Offer(marked("{person} has left"), "left", "{person}"),
        Offer(marked("Somebody has left"), "left"),
    ),
    "nudge": (Offer(marked("Send reminders"), "nudge"),),
    "nudge reports": (Offer(marked("Remind the leads"), "nudge", "for update"), *_ASK_FOR_NEWS),
    "nudge sign-ups": (Offer(marked("Remind to sign up"), "nudge", "for registration"),),
    "desk": (_DESK, Offer(marked("Reports"), "digest"), *_also(_MEETING)),
    # oneself
    "home": (Offer(marked("My to-do list"), "home"),),
    "help": (Offer(marked("Help"), "help"),),
    "me": (_ME,),
    "name": (Offer(marked("Change my name"), "name"),),
    "mail": (
        Offer(marked("Send my mail to {person}"), "mail", "{address}", acts=True),
        Offer(marked("My mail address"), "mail"),
    ),
    "web": (Offer(marked("Open on the web"), "web"),),
    "link": (Offer(marked("Link an account"), "link"),),
    "language": (
        Offer(marked("Switch to {language}"), "language", "{language}", acts=True),
        Offer(marked("Change the language"), "language"),
    ),
    "timezone": (
        Offer(marked("Use the time of {place}"), "timezone", "{place}", acts=True),
        Offer(marked("Change the time zone"), "timezone"),
    ),
    "away": (
        Offer(marked("Away from {since} until {until}"), "away", "from {since} until {until}", acts=True),
        Offer(marked("Away until {until}"), "away", "until {until}", acts=True),
        Offer(marked("Away: {day}"), "away", "from {day} until {day}", acts=True),
        Offer(marked("Say when I am away"), "away"),
        *_also(Offer(marked("Not coming to {group}’s call"), "miss call", "{call}")),
    ),
    "back": (Offer(marked("I am back"), "back", acts=True),),
    "snooze": (Offer(marked("No reminders until {date}"), "snooze", "{date}", acts=True), _FEWER),
    "fewer": (_FEWER,),
    "quiet": (
        Offer(marked("No messages {hours}"), "quiet", "{hours}", acts=True),
        _QUIET,
    ),
    "quiet weekends": (
        Offer(marked("No messages {hours}"), "quiet", "{hours} weekends", acts=True),
        Offer(marked("Not at weekends"), "quiet", "weekends", acts=True),
        Offer(marked("Not at weekends"), "quiet", "weekends"),
        *_also(_QUIET),
    ),
    "my data": (_MY_DATA,),
    "why": (Offer(marked("Why?"), "why", "{vote}"), Offer(marked("Why?"), "why")),
    "forget": (Offer(marked("Forget me"), "forget", acts=True), _MY_DATA),
    "tools": (Offer(marked("Other tools"), "tools"),),
    "tell all": (
        Offer(marked("Make an announcement"), "announce", "{text}"),
        Offer(marked("Make an announcement"), "announce"),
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
    label, is_harmless = command.title or command.summary, command.reads or command.required
    return (
        Offer(label, intention)
        if is_harmless
        else Offer(label, "help", intention, action=command.actions[0]),
    )
