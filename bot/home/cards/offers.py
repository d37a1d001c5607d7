"""Lists the buttons that Plenary offers for each intention that it can guess from a sentence.

A classifier compares a typed sentence with the examples in `bot/locales/examples/`, and returns an
*intention* such as "join". `bot/home/reading/guesses.py` then takes the first of that intention's offers that
the reader may use and whose placeholders the sentence can fill. These placeholders are not obvious:

- `{own}`, `{other}`: a group that is, or is not, one of the sender's.
- `{text}`: the whole sentence. `{marked}`: the part in quotation marks or after a colon.
- `{call}`, `{dated}`, `{series}`: the call or the series of calls that is meant.
- `{soon}`: a call in the near future, if the sentence names no event.
- `{upcoming}`: the meeting, even if the sentence names another day. Its button or form shows the date.
- `{running}`, `{live}`: the meeting, and the call, at which the sender can check in now.
- `{update}`: the sender's latest update. `{address}`: an email address. `{place}`: a time zone.
"""

from collections.abc import Mapping
from dataclasses import dataclass, replace

from bot.commands.command import Command
from bot.domain.policy import Action
from bot.phrases import gettext_noop


@dataclass(frozen=True, slots=True)
class Offer:
    """The template of a button.

    It never casts a vote, erases anything or ends a role, but may open the question that asks whether to do
    so.
    """

    label: str
    command: str
    args: str = ""
    """The command's arguments, separated by spaces.

    The sentence must have a value for each `{placeholder}`.
    """
    is_proposable: bool = False
    """Whether it is a complete command, so that Plenary can ask “Do this?” instead of only showing a button.

    Such an offer is skipped unless the guess is *certain*, the classifier's highest level of confidence.
    """
    needs_probable_guess: bool = False
    """Whether it is skipped if the guess is weak, or the sentence only supposes: “if I come”."""
    action: Action | None = None
    """The permission that the reader needs, if the command does several things."""
    is_companion: bool = False
    """Whether it is shown next to an earlier offer, because people ask for both in the same words."""

    @property
    def placeholders(self) -> set[str]:
        return {word[1:-1] for word in self.args.split() if word[0] == "{"}


def _as_companions(*offers: Offer) -> tuple[Offer, ...]:
    return tuple(replace(offer, is_companion=True) for offer in offers)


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
POST_UPDATE_OFFER = Offer(gettext_noop("Post as update"), "preview-update", "{text}")
_REGULAR_MEETINGS = Offer(gettext_noop("Regular meetings"), "set-meetings")
_WRITE = Offer(gettext_noop("Write an update"), "update")
_REPORT = Offer(gettext_noop("Report from {group}"), "report", "{group}")
_PROXIES = Offer(gettext_noop("Proxies"), "proxies")
_CALLS = Offer(gettext_noop("See calls"), "calls")
_DOCUMENTS = Offer(gettext_noop("Documents"), "documents")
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

# The reader sees an intention's first offer that fits the sentence, and the companions after it that fit too.
OFFERS: Mapping[str, tuple[Offer, ...]] = {
    # votes
    "ballot": (
        *_VOTE,
        *_as_companions(Offer(gettext_noop("Record a vote"), "ballot", "{vote} {organisation}")),
    ),
    "vote": _VOTE,
    "votes": (_VOTES,),
    "result": (
        Offer(gettext_noop("Result of vote {number}"), "result", "{vote}"),
        *_as_companions(_VOTE[0]),
        _VOTES,
    ),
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
        *_as_companions(_VOTE[0]),
        _VOTES,
    ),
    "motion": (
        Offer(gettext_noop("Prepare this vote in {group}"), "motion", "{group} {marked}", is_proposable=True),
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
        *_as_companions(_GROUP),
        Offer(gettext_noop("People"), "people"),
    ),
    "join": (
        Offer(gettext_noop("Join {group}"), "join", "{other}", is_proposable=True),
        _GROUP,
        Offer(gettext_noop("Join a group"), "join"),
    ),
    "observe": (
        Offer(gettext_noop("Follow {group} as an observer"), "join", "{other} as observer"),
        Offer(gettext_noop("Join a group"), "join"),
        *_as_companions(_UPDATES[0]),
    ),
    "leave": (
        Offer(gettext_noop("Leave {group}"), "leave", "{own}", is_proposable=True),
        _GROUP,
        Offer(gettext_noop("Leave a group"), "leave"),
    ),
    "mandate": (
        Offer(gettext_noop("Mandate: {group}"), "mandate", "{group}"),
        Offer(gettext_noop("View mandate"), "mandate"),
    ),
    "propose": (
        Offer(gettext_noop("Create a group"), "new group"),
        *_as_companions(Offer(gettext_noop("Propose a group"), "propose")),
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
            is_proposable=True,
        ),
        Offer(gettext_noop("Assign role"), "role"),
    ),
    "add to group": (
        Offer(gettext_noop("Add somebody to {group}"), "role", "{group}", action=Action.ADMINISTER),
        Offer(gettext_noop("Assign role"), "role", action=Action.ADMINISTER),
    ),
    "hand over": (Offer(gettext_noop("Assign role"), "role", action=Action.ADMINISTER),),
    "end role": (
        Offer(
            gettext_noop("Remove {person}’s role"),
            "end role",
            "{group} {person} as {role}",
            is_proposable=True,
        ),
        Offer(
            gettext_noop("Remove {person} from {group}"), "end role", "{group} {person}", is_proposable=True
        ),
        Offer(gettext_noop("Change a role"), "role", "{group}"),
        Offer(gettext_noop("Change a role"), "role"),
    ),
    "standing": (
        Offer(gettext_noop("Participation"), "standing", "{group}"),
        Offer(gettext_noop("Participation"), "standing"),
    ),
    "outputs": (_OUTPUTS, *_as_companions(_DOCUMENTS)),
    "output": (Offer(gettext_noop("Publish an output"), "output"), *_as_companions(_OUTPUTS)),
    "endorse": (
        Offer(gettext_noop("Outputs: {group}"), "outputs", "{group}"),
        _OUTPUTS,
        *_as_companions(
            Offer(gettext_noop("Publish an output"), "output"), Offer(gettext_noop("Start a vote"), "motion")
        ),
    ),
    "links": (
        Offer(gettext_noop("Links: {group}"), "links", "{group}"),
        Offer(gettext_noop("Group links"), "links"),
        *_as_companions(_DOCUMENTS),
    ),
    # updates, reports and calls
    "news": (POST_UPDATE_OFFER, _WRITE),
    "update": (_WRITE,),
    "tell": (POST_UPDATE_OFFER, _WRITE),
    "late": (
        Offer(gettext_noop("Check in"), "attend", "{running}"),
        *_as_companions(Offer(gettext_noop("I am here"), "in call", "{live}")),
        POST_UPDATE_OFFER,
        _WRITE,
    ),
    "no news": (
        Offer(gettext_noop("Nothing to report"), "no-news", "{own}", is_proposable=True),
        Offer(gettext_noop("Nothing to report"), "no-news", is_proposable=True),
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
    "progress": (
        POST_UPDATE_OFFER,
        *_as_companions(Offer(gettext_noop("View group report"), "report", action=Action.REPORT)),
    ),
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
    "call notes": (*_UPDATES, *_as_companions(_MINUTES)),
    "call": (
        Offer(gettext_noop("Schedule a call: {date}"), "call", "{date}", is_proposable=True),
        Offer(gettext_noop("Schedule a call: {group}"), "call", "{group}"),
        Offer(gettext_noop("Schedule a call"), "call"),
        *_as_companions(_CALLS),
    ),
    "move call": (
        Offer(gettext_noop("Edit call"), "move call"),
        *_as_companions(Offer(gettext_noop("Edit series"), "move calls", "{series}"), _CALLS),
    ),
    "move calls": (
        Offer(gettext_noop("Edit series"), "move calls"),
        *_as_companions(
            Offer(gettext_noop("Edit call"), "move call"),
            Offer(gettext_noop("Schedule a call"), "call"),
            _CALLS,
        ),
    ),
    "cancel call": (
        Offer(gettext_noop("Cancel call"), "cancel call", "{dated}", is_proposable=True),
        Offer(gettext_noop("Cancel call"), "cancel call", "{dated}"),
        Offer(gettext_noop("Cancel call"), "cancel call"),
        *_as_companions(Offer(gettext_noop("Cancel series"), "cancel calls", "{series}"), _CALLS),
    ),
    "cancel calls": (Offer(gettext_noop("Cancel series"), "cancel calls"), *_as_companions(_CALLS)),
    # meetings
    "meeting": (_MEETING,),
    "who comes": (_MEETING,),
    "move meeting": (
        _MEETING,
        *_as_companions(
            Offer(gettext_noop("Change date"), "meeting", "{meeting} date", action=Action.ADMINISTER)
        ),
        *_as_companions(_REGULAR_MEETINGS),
    ),
    "change-meeting": (
        Offer(gettext_noop("Edit meeting details"), "change-meeting", "{meeting}"),
        *_as_companions(_REGULAR_MEETINGS),
        *_as_companions(_MEETING),
    ),
    "cancel-meeting": (
        Offer(gettext_noop("Cancel meeting"), "cancel-meeting", "{meeting}"),
        *_as_companions(_MEETING),
    ),
    "plan meeting": (Offer(gettext_noop("Schedule a meeting"), "plan-meeting"),),
    "sign up": (_SIGN_UP,),
    "in the room": (
        Offer(gettext_noop("Attend {meeting} in person"), "attend", "{meeting} in", is_proposable=True),
        _SIGN_UP,
    ),
    "online": (
        Offer(gettext_noop("Attend {meeting} online"), "attend", "{meeting} online", is_proposable=True),
        _SIGN_UP,
    ),
    "not coming": (
        Offer(gettext_noop("Send apologies for the {group} call"), "miss call", "{call}", is_proposable=True),
        Offer(gettext_noop("Send apologies for the {group} call"), "miss call", "{call}"),
        Offer(gettext_noop("Send apologies for the {group} call"), "miss call", "{soon}"),
        *_as_companions(
            Offer(gettext_noop("Send apologies for {meeting}"), "attend", "{meeting} no", is_proposable=True)
        ),
        Offer(
            gettext_noop("Send apologies for {meeting} on {day_of_meeting}"),
            "attend",
            "{upcoming} no",
            needs_probable_guess=True,
        ),
        Offer(gettext_noop("Sign up for {meeting}"), "attend", "{upcoming}"),
        *_as_companions(_CALLS),
    ),
    "session": (
        Offer(gettext_noop("Edit session"), "change-session"),
        *_as_companions(
            Offer(gettext_noop("Add a session"), "add-session"),
            Offer(gettext_noop("Cancel a session"), "cancel-session"),
        ),
    ),
    "agenda": (Offer(gettext_noop("Agenda"), "agenda"),),
    "item": (Offer(gettext_noop("Propose an item"), "item"),),
    "paper": (Offer(gettext_noop("Submit a paper"), "paper"),),
    "briefing": (_BRIEFING,),
    "brief": (Offer(gettext_noop("Send briefing"), "brief"), *_as_companions(_BRIEFING)),
    "decisions": (Offer(gettext_noop("Decisions"), "decisions"), *_as_companions(_SEARCH)),
    "decide": (Offer(gettext_noop("Record a decision"), "decide"),),
    "minutes": (_MINUTES,),
    "correct": (
        Offer(gettext_noop("Correct minutes"), "edit-minutes"),
        Offer(gettext_noop("Object"), "object"),
        *_as_companions(_MINUTES),
    ),
    "actions": (_ACTIONS,),
    "done": (Offer(gettext_noop("Mark action item as done"), "done"), *_as_companions(_ACTIONS)),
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
        Offer(
            gettext_noop("I work for {organisation}"), "organisation", "{organisation}", is_proposable=True
        ),
        Offer(gettext_noop("My organisation"), "organisation"),
    ),
    "delegates": (_DELEGATES, _ME),
    "delegate": (Offer(gettext_noop("Appoint delegate"), "delegate"), *_as_companions(_DELEGATES)),
    "alternate": (
        Offer(
            gettext_noop("Appoint {person} as alternate"),
            "delegate",
            "{organisation} {person} alternate",
            is_proposable=True,
        ),
        Offer(
            gettext_noop("Appoint {person} as alternate"),
            "delegate",
            "{person} alternate",
            is_proposable=True,
        ),
        Offer(gettext_noop("Appoint alternate"), "delegate", "alternate"),
        _PROXIES,
    ),
    "proxy": (_PROXIES,),
    "invite": (Offer(gettext_noop("Invite a person"), "invite"),),
    "invitations": (Offer(gettext_noop("Invite everyone"), "invitations"),),
    "handover": (Offer(gettext_noop("Handover sheet"), "handover"),),
    "claims": (Offer(gettext_noop("Review pending requests"), "claims"),),
    "left": (Offer(gettext_noop("I have left my job"), "left", "me", is_proposable=True), _FEWER),
    "somebody left": (
        Offer(gettext_noop("{person} has left"), "left", "{person}"),
        Offer(gettext_noop("Record a departure"), "left"),
    ),
    "nudge": (Offer(gettext_noop("Send reminders"), "nudge"),),
    "nudge reports": (Offer(gettext_noop("Remind leads"), "nudge", "for update"), *_ASK_FOR_NEWS),
    "nudge sign-ups": (Offer(gettext_noop("Send sign-up reminder"), "nudge", "for registration"),),
    "desk": (_DESK, Offer(gettext_noop("Reports"), "digest"), *_as_companions(_MEETING)),
    # the sender's own account and settings
    "home": (Offer(gettext_noop("My to-do list"), "home"),),
    "help": (Offer(gettext_noop("Help"), "help"),),
    "me": (_ME,),
    "name": (Offer(gettext_noop("Change my name"), "name"),),
    "mail": (
        Offer(gettext_noop("Use {person} as my email address"), "mail", "{address}", is_proposable=True),
        Offer(gettext_noop("My email address"), "mail"),
    ),
    "web": (Offer(gettext_noop("Open on the web"), "web"),),
    "link": (Offer(gettext_noop("Link an account"), "link"),),
    "language": (
        Offer(gettext_noop("Switch to {language}"), "language", "{language}", is_proposable=True),
        Offer(gettext_noop("Change language"), "language"),
    ),
    "timezone": (
        Offer(gettext_noop("Set time zone to {place}"), "timezone", "{place}", is_proposable=True),
        Offer(gettext_noop("Change time zone"), "timezone"),
    ),
    "away": (
        Offer(
            gettext_noop("Away from {since} to {until}"),
            "away",
            "from {since} until {until}",
            is_proposable=True,
        ),
        Offer(gettext_noop("Away until {until}"), "away", "until {until}", is_proposable=True),
        Offer(gettext_noop("Away on {day}"), "away", "from {day} until {day}", is_proposable=True),
        Offer(gettext_noop("Set away dates"), "away"),
        *_as_companions(Offer(gettext_noop("Send apologies for the {group} call"), "miss call", "{call}")),
    ),
    "back": (Offer(gettext_noop("I am back"), "back", is_proposable=True),),
    "snooze": (
        Offer(gettext_noop("Pause reminders until {date}"), "snooze", "{date}", is_proposable=True),
        _FEWER,
    ),
    "fewer": (_FEWER,),
    "quiet": (
        Offer(gettext_noop("Set quiet hours to {hours}"), "quiet", "{hours}", is_proposable=True),
        _QUIET,
    ),
    "quiet weekends": (
        Offer(gettext_noop("Set quiet hours to {hours}"), "quiet", "{hours} weekends", is_proposable=True),
        Offer(gettext_noop("No reminders at weekends"), "quiet", "weekends", is_proposable=True),
        Offer(gettext_noop("No reminders at weekends"), "quiet", "weekends"),
        *_as_companions(_QUIET),
    ),
    "my data": (_MY_DATA,),
    "why": (Offer(gettext_noop("Why?"), "why", "{vote}"), Offer(gettext_noop("Why?"), "why")),
    "forget": (Offer(gettext_noop("Erase my data"), "forget", is_proposable=True), _MY_DATA),
    "tools": (Offer(gettext_noop("Integrations"), "tools"),),
    "tell all": (
        Offer(gettext_noop("Make an announcement"), "announce", "{text}"),
        Offer(gettext_noop("Make an announcement"), "announce"),
    ),
    # `impossible.py` answers these
    "secrecy": (),
    "own reminder": (),
    "export people": (Offer(gettext_noop("Download list"), "web", "people.xlsx", action=Action.ADMINISTER),),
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
DESTRUCTIVE_INTENTIONS = frozenset({
    "leave", "withdraw", "forget", "left", "somebody left", "end membership", "close", "void",
    "recuse", "discard", "cancel call", "cancel-election", "hide update", "freeze", "signoff", "refuse",
    "unlink", "unfollow", "end role", "close group", "cancel calls", "cancel-meeting",
})  # fmt: skip
"""Intentions that end or remove something.

They get a button only if the guess is at least *sure*, the level of confidence just below certain.
"""
INTENTIONS_WITH_TEXT = frozenset({
    "tell", "tell all", "contact", "report", "decide", "item", "motion", "poll", "comment", "action",
})  # fmt: skip
"""Intentions of requests to Plenary that may continue with any text, as in “tell Training that …”."""
TEXT_INTENTIONS = frozenset({"news", "tell", "report", "progress", "late"})
"""Intentions of lines that are themselves a text for others, such as an update.

Such a line is not a request to Plenary.
"""
WRITING_REQUEST_INTENTIONS = frozenset({"contact", "report"})
"""Intentions whose sentences begin with their command's name, but lack the text that it takes.

For example, “contact the secretariat” is not the command `contact` with the message “the secretariat”.
"""
SEARCH_INTENTIONS = frozenset({"find", "decisions"})
"""Intentions of questions about the past."""


def list_offers(intention: str, commands: Mapping[str, Command]) -> tuple[Offer, ...]:
    """Returns the offers for an intention, and none for the empty string.

    An intention that is not in `OFFERS` is the name of a command. Its button runs that command if it only
    reads or will open a form. Otherwise the button opens the command's help.
    """
    if intention in OFFERS or not intention:
        return OFFERS.get(intention, ())
    command = commands[intention]
    label = command.title or command.summary
    is_harmless = command.reads or command.required_params  # a missing argument opens the form
    if is_harmless:
        return (Offer(label, intention),)
    return (Offer(label, "help", intention, action=command.actions[0]),)
