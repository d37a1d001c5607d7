"""The buttons for what a sentence may mean. The intentions are those of `bot/locales/examples/`."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass

from bot.phrases import marked


@dataclass(frozen=True, slots=True)
class Offer:
    """A button. It never casts a vote, erases anything or ends a role, but may open the question for that."""

    label: str
    command: str
    args: str = ""
    """separated by blanks. It is only offered if the sentence has a value for each placeholder"""


_VOTES = Offer(marked("See votes"), "votes")
_VOTE = (Offer(marked("Show vote {number}"), "vote", "{number}"), _VOTES)
_GROUPS = Offer(marked("See groups"), "groups")
_GROUP = Offer(marked("Show {group}"), "show", "{group}")
_MEETING = Offer(marked("See the meeting"), "meeting")
_SIGN_UP = Offer(marked("Sign up"), "attend")
_ME = Offer(marked("My profile"), "me")
_UPDATES = (
    Offer(marked("Updates: {group}"), "updates", "{group}"),
    Offer(marked("Read updates"), "updates"),
)
_WRITE = Offer(marked("Write an update"), "update")
_FEWER = Offer(marked("Fewer messages"), "unsubscribe")

# Of an intention's offers, the first that fits the sentence is shown.
OFFERS: Mapping[str, tuple[Offer, ...]] = {
    # votes
    "ballot": _VOTE,
    "vote": _VOTE,
    "votes": (_VOTES,),
    "result": (Offer(marked("Result of vote {number}"), "result", "{number}"), _VOTES),
    "comment": (Offer(marked("Comment on vote {number}"), "comment", "{number}"), _VOTES),
    "motion": (
        Offer(marked("Prepare this vote in {group}"), "motion", "{group} {told}"),
        Offer(marked("Prepare a vote"), "motion"),
    ),
    "drafts": (Offer(marked("My drafts"), "drafts"),),
    "poll": (Offer(marked("Make a poll"), "poll"),),
    "extend": (
        Offer(marked("Extend vote {number}"), "extend", "{number}"),
        Offer(marked("Extend a vote"), "extend"),
    ),
    "close": (
        Offer(marked("Close vote {number}"), "close", "{number}"),
        Offer(marked("Close a vote early"), "close"),
    ),
    "void": (
        Offer(marked("Cancel vote {number}"), "void", "{number}"),
        Offer(marked("Cancel a vote"), "void"),
    ),
    "election": (Offer(marked("See the elections"), "election"),),
    # groups
    "groups": (_GROUPS,),
    "group": (_GROUP, _GROUPS),
    "members": (
        Offer(marked("Who is in {group}"), "show", "{group} everything"),
        Offer(marked("People"), "people"),
    ),
    "join": (Offer(marked("Join {group}"), "join", "{group}"), Offer(marked("Join a group"), "join")),
    "leave": (Offer(marked("Leave {group}"), "leave", "{group}"), Offer(marked("Leave a group"), "leave")),
    "mandate": (
        Offer(marked("Mandate: {group}"), "mandate", "{group}"),
        Offer(marked("See a mandate"), "mandate"),
    ),
    "propose": (Offer(marked("Propose a group"), "propose"),),
    "role": (
        Offer(marked("Make {person} {role} in {group}"), "role", "{group} {person} as {role}"),
        Offer(marked("Give a role"), "role"),
    ),
    "outputs": (Offer(marked("See outputs"), "outputs"),),
    "output": (Offer(marked("Publish an output"), "output"),),
    "links": (
        Offer(marked("Links: {group}"), "links", "{group}"),
        Offer(marked("Links of a group"), "links"),
    ),
    # updates, reports and calls
    "news": (Offer(marked("Post this as an update"), "preview-update", "{text}"), _WRITE),
    "tell": (
        Offer(marked("Post this to {group}"), "update", "{group} {told}"),
        Offer(marked("Post this as an update"), "preview-update", "{told}"),
        _WRITE,
    ),
    "no news": (Offer(marked("No news"), "no-news", "{group}"), Offer(marked("No news"), "no-news")),
    "updates": _UPDATES,
    "catch up": (_UPDATES[0], Offer(marked("What is new"), "catch up")),
    "edit": (Offer(marked("Edit my last update"), "edit", "{update}"), *_UPDATES),
    "withdraw": (Offer(marked("Withdraw my last update"), "withdraw", "{update}"), *_UPDATES),
    "report": (
        Offer(marked("Report of {group}"), "report", "{group}"),
        Offer(marked("The group’s report"), "report"),
    ),
    "ask for news": (
        Offer(marked("Ask {group} for news"), "ask for news", "{group}"),
        Offer(marked("Ask for news"), "ask for news"),
    ),
    "calls": (
        Offer(marked("Calls: {group}"), "calls", "{group}"),
        Offer(marked("See the next calls"), "calls"),
    ),
    "call": (
        Offer(marked("Plan a call: {group}"), "call", "{group}"),
        Offer(marked("Plan a call"), "call"),
    ),
    # meetings
    "meeting": (_MEETING,),
    "plan meeting": (Offer(marked("Plan a meeting"), "meeting", "new"),),
    "sign up": (_SIGN_UP,),
    "in the room": (Offer(marked("I will be in the room"), "attend", "{meeting} in"), _SIGN_UP),
    "online": (Offer(marked("I will join online"), "attend", "{meeting} online"), _SIGN_UP),
    "not coming": (Offer(marked("I am not coming"), "attend", "{meeting} no"), _SIGN_UP),
    "agenda": (Offer(marked("See the agenda"), "agenda"),),
    "item": (Offer(marked("Propose an item"), "item"),),
    "paper": (Offer(marked("Hand in a paper"), "paper"),),
    "briefing": (Offer(marked("Read the briefing"), "briefing"),),
    "decisions": (Offer(marked("See the decisions"), "decisions"),),
    "decide": (Offer(marked("Record a decision"), "decide"),),
    "minutes": (Offer(marked("Read the minutes"), "note"),),
    "actions": (Offer(marked("See the actions"), "actions"),),
    "action": (Offer(marked("Give an action"), "action"),),
    "calendar": (Offer(marked("Add to my calendar"), "calendar"),),
    "find": (Offer(marked("Search"), "find"),),
    # people
    "people": (
        Offer(marked("People at {organisation}"), "people", "{organisation}"),
        Offer(marked("People"), "people"),
    ),
    "organisation": (
        Offer(marked("I work for {organisation}"), "organisation", "{organisation}"),
        Offer(marked("My organisation"), "organisation"),
    ),
    "delegates": (Offer(marked("Who votes for {organisation}"), "delegates", "{organisation}"), _ME),
    "delegate": (Offer(marked("Name a delegate"), "delegate"),),
    "alternate": (Offer(marked("Name an alternate"), "delegate", "alternate"),),
    "invite": (Offer(marked("Invite a person"), "invite"),),
    "claims": (Offer(marked("People to confirm"), "claims"),),
    "left": (Offer(marked("I left my job"), "left", "me"),),
    "somebody left": (
        Offer(marked("{person} has left"), "left", "{person}"),
        Offer(marked("Somebody has left"), "left"),
    ),
    "nudge": (Offer(marked("Send reminders"), "nudge"),),
    "desk": (Offer(marked("What is missing"), "desk"),),
    # oneself
    "home": (Offer(marked("My to-do list"), "home"),),
    "help": (Offer(marked("Help"), "help"),),
    "me": (_ME,),
    "name": (Offer(marked("Change my name"), "name"),),
    "mail": (Offer(marked("My mail address"), "mail"),),
    "web": (Offer(marked("Open in the browser"), "web"),),
    "link": (Offer(marked("Link my accounts"), "link"),),
    "language": (
        Offer(marked("Switch to {language}"), "language", "{language}"),
        Offer(marked("Change the language"), "language"),
    ),
    "timezone": (
        Offer(marked("Use the time of {place}"), "timezone", "{place}"),
        Offer(marked("Change the time zone"), "timezone"),
    ),
    "away": (
        Offer(marked("Away from {since} until {until}"), "away", "from {since} until {until}"),
        Offer(marked("Away until {until}"), "away", "until {until}"),
        Offer(marked("Say when I am away"), "away"),
    ),
    "back": (Offer(marked("I am back"), "back"),),
    "snooze": (Offer(marked("No reminders until {date}"), "snooze", "{date}"), _FEWER),
    "quiet": (
        Offer(marked("No messages {hours}"), "quiet", "{hours}"),
        Offer(marked("Quiet hours"), "quiet"),
    ),
    "my data": (Offer(marked("See my data"), "my data"),),
    "forget": (Offer(marked("Forget me"), "forget"),),
    "contact": (),
    "other": (),
}
