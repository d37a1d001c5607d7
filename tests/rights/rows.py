"""Who may use each command, and on what."""

from collections.abc import Mapping
from dataclasses import dataclass, field

from bot.args import Args
from bot.domain.meetings.minutes import MinutesStep
from tests.rights.world import GROUPS, World

ROLES = (
    "stranger", "person", "delegate", "alternate", "lead", "secretary", "chair", "body-chair",
    "other-delegate", "other-lead", "child-delegate",
)  # fmt: skip

CONFIRMED = frozenset(ROLES) - {"stranger", "secretary", "chair"}
"""In these tests the secretary and the chair do not belong to an organisation."""
SEEING = CONFIRMED | {"secretary", "chair"}
EVERYONE = frozenset(ROLES)


@dataclass(frozen=True)
class Row:
    """A command's arguments for an object, and who may use it."""

    args: tuple[str, ...]
    who: frozenset[str]
    form: Mapping[str, str] = field(default_factory=dict)
    """sent instead of the arguments"""

    def said(self) -> Args:
        """The arguments for the command."""
        return Args.from_form(self.form) if self.form else Args.from_button(*self.args)


def rows(world: World) -> dict[str, dict[str, Row]]:
    """The objects of each command, and who may use them."""
    leads = {
        "training": frozenset({"lead", "secretary"}),
        "procurement": frozenset({"other-lead", "secretary"}),
    }
    own, other = world.own.name, world.other.name
    drafts, votes, election = world.drafts, world.votes, str(world.election)
    plenary_drafters = frozenset({"lead", "other-lead", "chair", "secretary"})

    def reports(*args: str) -> dict[str, Row]:
        focal_points = {"training": {"body-chair"}, "procurement": set()}
        return {g: Row((g, *args), leads[g] | focal_points[g]) for g in GROUPS}

    return {
        "home": {"-": Row((), EVERYONE)},
        "welcome": {"-": Row((), EVERYONE)},
        "start-code": {"-": Row(("7CK5-4CZY-NHCP",), EVERYONE)},  # the code decides
        "help": {"-": Row((), EVERYONE), "one": Row(("vote",), EVERYONE)},
        "me": {"-": Row((), EVERYONE)},
        "settings": {"-": Row((), EVERYONE)},
        "reminders": {"-": Row((), SEEING)},
        "set-meetings": {"-": Row(("months:", "1", "2"), frozenset({"secretary"}))},
        "set-reminders": {"-": Row(("30",), frozenset({"secretary"}))},
        "set-votes": {"-": Row(("none",), frozenset({"secretary"}))},
        "set-proxies": {"-": Row(("2",), frozenset({"secretary"}))},
        "proxy": {"-": Row((f"#{world.members['lead']}",), CONFIRMED)},
        "proxies": {"-": Row((), SEEING)},
        "enter-proxy": {
            "-": Row(
                (f"#{world.members['lead']}", "to", f"#{world.members['person']}"), frozenset({"secretary"})
            )
        },
        "confirm-proxy": {"-": Row(("1",), CONFIRMED | {"secretary"})},
        "end-proxy": {"-": Row(("1",), CONFIRMED | {"secretary"})},
        "fill-proxies": {"-": Row((str(votes["training"]),), SEEING)},
        "cast-proxies": {"-": Row((str(votes["training"]),), frozenset({"delegate", "alternate"}))},
        "elect-by-all": {"-": Row((election,), frozenset({"chair", "secretary"}))},
        "read-notice": {"-": Row((str(world.meeting),), frozenset({"secretary"}))},
        "give-up-vote": {"-": Row((), CONFIRMED)},
        "speak": {"-": Row(("fr",), EVERYONE)},
        "contact": {"-": Row(("Hello",), EVERYONE)},
        "reply": {"-": Row(("1", "Hello"), frozenset({"secretary"}))},
        "enrol-channel": {"-": Row((), frozenset({"secretary"}))},
        "pong": {"-": Row(("7f3a9c01",), frozenset({"secretary"}))},
        "thanks": {"-": Row((), EVERYONE)},
        "never mind": {"-": Row((), EVERYONE)},
        "unsubscribe": {"-": Row((), EVERYONE)},
        "answer": {"-": Row((str(world.poll), "1"), EVERYONE)},
        **{
            command: {"-": Row((str(world.poll),), EVERYONE)}
            for command in (
                "unanswer",
                "answers",
                "editpoll",
                "endpoll",
                "deletepoll",
                "repoll",
                "remindpoll",
                "correctpoll",
                "widenpoll",
            )
        },
        "edit-recurring-poll": {"-": Row(("1",), EVERYONE)},
        "stop-recurring-poll": {"-": Row(("1",), EVERYONE)},
        "mute-poll": {"-": Row(("1",), SEEING)},
        "unmute-poll": {"-": Row(("1",), SEEING)},
        "addoption": {"-": Row((str(world.poll), "White"), EVERYONE)},
        "reopenpoll": {"-": Row((str(world.poll), "closes", "in 2d"), EVERYONE)},
        "polls": {"-": Row((), EVERYONE)},
        "language": {"-": Row(("fr",), EVERYONE)},
        "web": {"-": Row((), EVERYONE)},
        "link": {"-": Row((), EVERYONE)},
        "unlink": {"-": Row((), EVERYONE)},
        "left": {
            "own": Row((f"#{world.members['person']}",), frozenset({"person", "delegate", "secretary"})),
            "other": Row(
                (f"#{world.members['other-lead']}", "yes"),
                frozenset({"other-lead", "other-delegate", "secretary"}),
            ),
        },
        "my data": {"-": Row((), EVERYONE)},
        "who read": {"-": Row((), EVERYONE)},
        **{
            name: {"-": Row((str(world.members["person"]), *more), frozenset({"secretary"}))}
            for name, *more in (
                ("left-files",),
                ("left-names",),
                ("keep-names",),
                ("remove-name", "5d41402a"),
            )
        },
        **{
            verb: {
                "own": Row((), EVERYONE),
                "other": Row((f"#{world.members['person']}",), frozenset({"person", "secretary"})),
            }
            for verb in ("forget", "keep")
        },
        "receipt": {"-": Row(("3NP5-P4NY-E5MJ",), SEEING)},
        "export": {"-": Row((), SEEING)},
        "organisation": {"other": Row((world.third.name,), EVERYONE)},
        "groups": {"-": Row((), EVERYONE)},
        "show": {g: Row((g,), EVERYONE) for g in GROUPS},
        "group": {
            **{
                g: Row((g, "close", "under", "Decision 4", "report", "Done"), frozenset({"secretary"}))
                for g in GROUPS
            },
            "approve": Row(("training", "approve", "under", "Decision 4"), frozenset({"secretary"})),
            "rest": Row(
                ("training", "dormant", "under", "Decision 4"), frozenset({"body-chair", "secretary"})
            ),
            "rest of another": Row(("procurement", "dormant"), frozenset({"secretary"})),
        },
        "prolong": {"all": Row(("until", "2028-12-31"), frozenset({"secretary"}))},
        "standing": {
            "own": Row((), SEEING),
            **{g: Row((g,), SEEING) for g in GROUPS},
            **{f"said in {g}": Row((g, own, "active", "because", "They told me."), leads[g]) for g in GROUPS},
        },
        "propose": {
            "-": Row(("Cash",), frozenset({"delegate", "other-delegate", "child-delegate", "secretary"}))
        },
        "new group": {"-": Row(("Cash", "with", "me"), frozenset({"secretary"}))},
        "edit group": {g: Row((g, "purpose", "Work"), frozenset({"secretary"})) for g in GROUPS},
        "mandate": {g: Row((g,), EVERYONE) for g in GROUPS},
        "amend": {g: Row((g, "until", "2028-12-31"), leads[g]) for g in GROUPS},
        "adopt": {g: Row((g, "under", "Decision 4"), frozenset({"secretary"})) for g in GROUPS},
        "deliverable": {g: Row((g, "1"), leads[g]) for g in GROUPS},
        "review": {g: Row((g,), leads[g]) for g in GROUPS},
        "updates": {"-": Row((), SEEING)},
        "edit": {"own": Row((str(world.update), "Done twice."), frozenset({"person"}))},
        "withdraw": {"own": Row((str(world.update),), frozenset({"person"}))},
        "hide update": {"-": Row((str(world.update), "It names a person."), leads["training"])},
        "preview-update": {g: Row((g, "Done."), EVERYONE) for g in GROUPS},
        **{
            command: {"-": Row(("1", "training"), CONFIRMED)}
            for command in ("post-update", "join-and-post", "edit-preview")
        },
        "drop-preview": {"-": Row(("1",), CONFIRMED)},
        "no-news": {g: Row((g,), CONFIRMED) for g in GROUPS},
        "report": {"read": Row(("training",), SEEING), **reports("Nothing to report")},
        "send-report": reports(),
        "preview-report": reports("Done."),
        "report-from": reports("update", str(world.update)),
        "ask for news": reports(),
        "announce": {
            **{g: Row((g, "We are closed."), leads[g]) for g in GROUPS},
            "everybody": Row(("global-meeting", "We are closed."), frozenset({"secretary"})),
        },
        "send-correction": {"-": Row((str(world.announcement),), leads["training"])},
        "end-news": reports(),
        "news-answers": reports(),
        "mute-news": {g: Row((g,), SEEING) for g in GROUPS},
        "unmute-news": {g: Row((g,), SEEING) for g in GROUPS},
        "history": {"-": Row((str(world.update),), SEEING)},
        "read-update": {"-": Row((str(world.update),), SEEING)},
        "digest": {"-": Row((), SEEING)},
        "catch up": {"-": Row((), SEEING)},
        "agenda": {"-": Row((), SEEING)},
        "freeze": {"-": Row((str(world.meeting),), frozenset({"secretary"}))},
        "item": {
            "new": Row(("Fleet",), CONFIRMED | {"secretary"}),
            "of a group": Row((str(world.items["Fleet"]), "accept"), leads["training"]),
            "of none": Row((str(world.items["Weather"]), "order", "1"), frozenset({"secretary"})),
            "begun": Row((str(world.items["Weather"]), "now"), frozenset({"chair", "secretary"})),
        },
        "decide": {
            "new": Row((str(world.meeting), "We meet in Rome."), frozenset({"chair", "secretary"})),
            "correct": Row((f"{world.meeting}.1", "We meet in Dakar."), frozenset({"chair", "secretary"})),
        },
        "decisions": {"-": Row((), SEEING)},
        "find": {"-": Row(("Rome",), SEEING)},
        "discussion": {
            "-": Row((str(world.items["Fleet"]), "Costs differ."), frozenset({"chair", "secretary"})),
        },
        "action": {
            "-": Row(
                ("Share the list", f"#{world.members['lead']}", "2026-10-01"),
                frozenset({"chair", "secretary", "lead", "other-lead"}),
            )
        },
        "call": {g: Row((g, "2027-05-14 15:00", "https://meet.example.org/1"), leads[g]) for g in GROUPS},
        "calls": {"-": Row((), SEEING)},
        "show-call": {"-": Row(("1",), SEEING)},
        **{f"call-{part}": {"-": Row(("1", "Fuel"), leads["training"])} for part in ("agenda", "notes")},
        "call-action": {"-": Row(("1", "Count", f"#{world.members['lead']}", "in 5d"), leads["training"])},
        **{f"{verb} call": {"-": Row(("1",), leads["training"])} for verb in ("move", "cancel", "repeat")},
        **{f"{verb} calls": {"-": Row(("1",), leads["training"])} for verb in ("move", "cancel")},
        "miss call": {"-": Row(("1",), CONFIRMED)},
        "rejoin call": {"-": Row(("1",), CONFIRMED)},
        "in call": {"-": Row(("1",), CONFIRMED)},
        **{f"call-reminders-{word}": {"-": Row(("training",), CONFIRMED)} for word in ("on", "off")},
        "actions": {"-": Row((), SEEING)},
        "done": {"own": Row((str(world.action),), frozenset({"person", "secretary"}))},
        "outputs": {"-": Row((), SEEING), "of a group": Row(("training",), SEEING)},
        "output": {g: Row((g, "Glossary", "https://example.org/g"), leads[g]) for g in GROUPS},
        "add translation": {"-": Row((str(world.output), "French"), leads["training"])},
        "documents": {"-": Row((), SEEING), "of a group": Row(("training",), SEEING)},
        "add document": {
            "in a group": Row(("training",), CONFIRMED),  # the membership decides
            "for everybody": Row(("global-meeting",), frozenset({"secretary"})),
        },
        "pin file": {"-": Row((str(world.file),), leads["training"])},
        "unpin file": {"-": Row((str(world.file),), leads["training"])},
        "replace-file": {"-": Row((f"meeting:{world.meeting}", "1"), frozenset({"secretary"}))},
        "meetings": {"-": Row((), EVERYONE)},
        "note": {
            "see": Row((str(world.meeting),), SEEING),
            **{s: Row((str(world.meeting), s), frozenset({"secretary"})) for s in map(str, MinutesStep)},
        },
        "correct": {
            "a part": Row((str(world.meeting), "agenda", "en", "Words"), frozenset({"secretary"})),
        },
        "meeting": {
            "look": Row((str(world.meeting),), EVERYONE),
            "move": Row((str(world.meeting), "date", "2027-05-14"), frozenset({"secretary"})),
            "plan": Row(("new", "Extra", "date", "2027-05-14"), frozenset({"secretary"})),
            "phase": Row((str(world.meeting), "phase", "record", "2027-05-14"), frozenset({"secretary"})),
            "link": Row((str(world.meeting), "link", "https://example.org/"), frozenset({"secretary"})),
            "drop": Row((str(world.meeting), "drop", "Nobody comes."), frozenset({"secretary"})),
        },
        "session": {
            "look": Row((str(world.meeting), "1"), EVERYONE),
            "add": Row((str(world.meeting), "Opening", "date", "2027-05-14"), frozenset({"secretary"})),
            "drop": Row((str(world.meeting), "1", "drop"), frozenset({"secretary"})),
        },
        **{
            command: {"-": Row(args, frozenset({"secretary"}))}
            for command, args in {
                "plan-meeting": ("Extra", "date", "2027-05-14"),
                "move-meeting": (str(world.meeting), "date", "2027-05-14"),
                "set-phase": (str(world.meeting), "phase", "record", "by", "2027-05-14"),
                "change-meeting": (str(world.meeting), "link", "https://example.org/"),
                "cancel-meeting": (str(world.meeting), "drop", "Nobody comes."),
                "add-session": (str(world.meeting), "date", "2027-05-14"),
                "change-session": (str(world.meeting), "1", "date", "2027-05-14"),
                "cancel-session": ("1",),
                "add-site": (str(world.meeting), "Lima"),
                "change-site": (str(world.meeting), "Rome", "zone", "Europe/Rome"),
                "correct-attendance": (str(world.meeting),),
                "correct-hours": (str(world.meeting), "09:05", "16:40"),
                "correct-parts": (str(world.meeting),),
                "discard-corrections": (str(world.meeting),),
                "minute-action": (str(world.meeting), "Count", f"#{world.members['lead']}", "in 5d"),
                "edit-minutes": (str(world.meeting),),
                "translate-minutes": (str(world.meeting),),
            }.items()
        },
        "correct-decision": {"-": Row((f"{world.meeting}.1", "Dakar."), frozenset({"chair", "secretary"}))},
        **{
            name: {"-": Row(args, frozenset({"chair", "secretary"}))}
            for name, args in {
                "correct-discussion": (f"{world.meeting}.1", "Costs differ."),
                "withdraw-decision": (f"{world.meeting}.1",),
                "withdraw-action": (str(world.action),),
                "save-notes": (str(world.items["Fleet"]), "Costs differ."),
                "item-decision": (str(world.items["Fleet"]), "We meet in Dakar."),
                "item-action": (str(world.items["Fleet"]), "Count", f"#{world.members['lead']}", "in 5d"),
                "change-action": (str(world.action), "Count", f"#{world.members['lead']}", "in 5d"),
                "ask-room": (str(world.items["Fleet"]), "Take a break?"),
                "end-meeting": (str(world.meeting),),
                "ask-check-ins": (str(world.meeting),),
            }.items()
        },
        "show-item": {"-": Row((str(world.items["Fleet"]),), SEEING)},
        "item-step": {"-": Row((str(world.items["Fleet"]), "accept"), leads["training"])},
        "save-agenda": {"-": Row((str(world.meeting),), frozenset({"secretary"}))},
        "stop-repeating": {"-": Row((str(world.items["Fleet"]),), frozenset({"secretary"}))},
        "time-item": {"-": Row((str(world.items["Fleet"]), "lasts", "20"), leads["training"])},
        "site": {"-": Row((str(world.meeting), "Rome"), frozenset({"secretary"}))},
        "calendar": {"-": Row((), SEEING), "new": Row(("new",), SEEING)},
        "add-to-calendar": {"-": Row((f"meetings/{world.meeting}",), SEEING)},
        "calendar-mails": {"off": Row(("off",), SEEING)},
        "attendance": {
            "look": Row((str(world.meeting),), frozenset({"secretary"})),
            "mark": Row((str(world.meeting), f"{own} in"), frozenset({"secretary"})),
        },
        "timezone": {"-": Row(("Europe/Rome",), SEEING)},
        "away": {"-": Row(("until", "2027-05-14"), SEEING), "back": Row(("back",), SEEING)},
        "back": {"-": Row((), SEEING)},
        "mail": {"-": Row((), SEEING), "off": Row(("off",), SEEING)},
        "quiet": {"-": Row(("19:00-08:00",), SEEING)},
        "snooze": {"-": Row(("3d",), SEEING), "end": Row(("back",), SEEING)},
        "fewer": {"-": Row((), SEEING)},
        "votes": {"-": Row((), SEEING)},
        "result": {"closed": Row((str(world.closed),), SEEING)},
        "own": {"vote": Row((str(votes["training"]),), SEEING)},
        "why": {
            "vote": Row((str(votes["training"]),), SEEING),
            "message": Row(("message",), SEEING),
            "-": Row((), EVERYONE),
        },
        "join": {g: Row((g,), EVERYONE) for g in GROUPS},  # the wish of a newcomer is only kept
        "edit links": {
            **{g: Row((g,), leads[g]) for g in GROUPS},
            "form": Row((), leads["training"], {"group": "training", "links": ""}),
        },
        "links": {
            **{g: Row((g, "Folder https://example.org/f"), leads[g]) for g in GROUPS},
            "-": Row(("training",), SEEING),
        },
        "people": {"-": Row((), SEEING), "one": Row((other,), SEEING)},
        "add organisation": {"-": Row(("Atlas Aid", "as", "ngo"), frozenset({"secretary"}))},
        "rename": {"-": Row((own, "to", "Atlas Aid"), frozenset({"secretary"}))},
        "end membership": {"-": Row((world.third.name,), frozenset({"secretary"}))},
        "reassign": {
            "-": Row((str(world.action), f"#{world.members['lead']}"), frozenset({"chair", "secretary"}))
        },
        "leave": {g: Row((g,), CONFIRMED) for g in GROUPS},
        "update": {g: Row((g, "Nothing to report"), CONFIRMED) for g in GROUPS},
        "cancel-check-in": {"-": Row((str(world.meeting),), CONFIRMED)},
        "participants": {"-": Row((str(world.meeting),), SEEING)},
        **{
            name: {"-": Row((str(world.meeting), f"#{world.members['lead']}"), frozenset({"secretary"}))}
            for name in ("enter-sign-up", "enter-apology", "withdraw-apology")
        },
        **{
            name: {"-": Row((str(world.meeting), "Omar Said"), frozenset({"secretary"}))}
            for name in ("add-guests", "erase-guests")
        },
        "signoff": {
            "-": Row((str(world.meeting), world.own.name), frozenset({"delegate", "alternate", "secretary"}))
        },
        "attend": {
            "-": Row((str(world.meeting), "in"), CONFIRMED),
            "naming who votes": Row(
                (str(world.meeting), "in", "delegate", f"#{world.members['person']}"),
                frozenset({"delegate", "other-delegate", "child-delegate"}),  # only these people can find it
            ),
        },
        "vote": {
            "ballot": Row((str(votes["training"]), "1"), frozenset({"delegate", "alternate"})),
            "plenary ballot": Row(
                (str(votes["plenary"]), "1"), frozenset({"delegate", "alternate", "other-delegate"})
            ),
            "look": Row((str(votes["training"]),), SEEING),
        },
        "change": {"-": Row((str(votes["training"]),), SEEING)},
        "nextvote": {"-": Row((), SEEING)},
        "fill": {
            "all": Row((), SEEING),
            "ballot": Row((str(votes["training"]),), frozenset({"delegate", "alternate"})),
        },
        "cast": {
            "nothing": Row((), SEEING),
            "ballot": Row((), frozenset({"delegate", "alternate"}), {f"vote{votes['training']}": "yes"}),
        },
        "object": {
            "call": Row(
                (str(world.calls["quiet"]), "Too early"), frozenset({"person", "delegate", "alternate"})
            ),
        },
        **{
            command: {
                "group": Row(
                    (str(votes["training"]), "Who pays?"),
                    frozenset(
                        {"person", "delegate", "alternate", "lead", "body-chair", "secretary", "chair"}
                    ),
                ),
                "plenary": Row((str(votes["plenary"]), "Who pays?"), SEEING),
            }
            for command in ("comment", "unclear")
        },
        "comments": {"-": Row((str(votes["training"]),), SEEING)},
        "reason": {
            "ballot": Row((str(votes["training"]), "It helps."), frozenset({"delegate", "alternate"})),
        },
        "reply update": {"-": Row((str(world.update), "Well done."), SEEING)},
        "replies": {"-": Row((str(world.update),), SEEING)},
        "share-reply": {"-": Row(("Well done.",), EVERYONE)},
        "share-message": {"-": Row(("Well done.",), EVERYONE)},  # the thread decides
        "restore-message": {"-": Row((), EVERYONE)},  # the message decides
        "attach-files": {"-": Row((), EVERYONE)},
        "detach-files": {"-": Row((), EVERYONE)},
        "offer-files": {"-": Row((), EVERYONE)},
        "add-file": {"own": Row((f"update:{world.update}",), frozenset({"person"}))},
        "delete-file": {"own": Row((str(world.file),), frozenset({"person"}))},
        "remove file": {"-": Row((str(world.file), "It shows a person."), frozenset({"secretary"}))},
        "reword": {"own": Row((str(world.remark), "Who pays for it?"), frozenset({"person"}))},
        "unsay": {"own": Row((str(world.remark),), frozenset({"person"}))},
        "hide": {
            "comment": Row((str(world.remark), "A private matter."), frozenset({"secretary"})),
            "reply": Row((str(world.reply), "A private matter."), leads["training"]),
        },
        "retract": {"call": Row((str(world.calls["objected"]),), frozenset({"person", "delegate"}))},
        "keep-objection": {"call": Row((str(world.calls["objected"]),), frozenset({"person", "delegate"}))},
        "move": {"call": Row((str(world.calls["objected"]),), leads["training"])},
        "poll": {
            "of this chat": Row((), EVERYONE, {"question": "Tea?", "options": "Green\nBlack"}),
            # The command itself refuses people outside the group, as `askgroup` does.
            **{g: Row((g, "Tea?", "Green", "Black"), EVERYONE) for g in GROUPS},
        },
        "askgroup": {g: Row((g, "Tea?", "Green", "Black"), SEEING) for g in GROUPS},
        "putvote": {"-": Row(("Tea?",), EVERYONE)},
        "findvote": {"-": Row((), SEEING)},
        "suggest": {g: Row((g, "Shall we?"), CONFIRMED) for g in GROUPS},
        "motion": {
            **{g: Row((g, "Shall we?"), leads[g]) for g in GROUPS},
            "plenary": Row(("plenary", "Shall we?"), plenary_drafters),
            "endorsement": Row(
                ("plenary", "Shall we?", "as", "endorsement", "on", "training"), plenary_drafters
            ),
            "sag": Row(("sag", "Shall we?"), frozenset({"body-chair", "secretary"})),
        },
        "translate": {
            **{g: Row((str(drafts[g]), "fr", "Allons-nous ?"), leads[g]) for g in GROUPS},
            "plenary": Row(
                (str(drafts["plenary"]), "fr", "Allons-nous ?"), frozenset({"chair", "secretary"})
            ),
            "sag": Row((str(drafts["sag"]), "fr", "Allons-nous ?"), frozenset({"body-chair", "secretary"})),
        },
        "drafts": {
            "-": Row((), SEEING),
            **{g: Row((str(drafts[g]),), leads[g]) for g in GROUPS},
            "plenary": Row((str(drafts["plenary"]),), frozenset({"chair", "secretary"})),
        },
        **{
            command: {
                "private": Row((str(world.private_draft), *text), frozenset({"secretary"})),
                **{g: Row((str(drafts[g]), *text), leads[g]) for g in GROUPS},
                "plenary": Row((str(drafts["plenary"]), *text), frozenset({"chair", "secretary"})),
                "sag": Row((str(drafts["sag"]), *text), frozenset({"body-chair"})),
            }
            for command, text in (("redraft", ("Shall we now?",)), ("discard", ()))
        },
        "briefing": {"-": Row((), SEEING)},
        "read-briefing": {"-": Row((str(world.meeting),), SEEING)},
        "read-minutes": {"-": Row((str(world.meeting),), SEEING)},
        "background": {
            "meeting": Row(("meeting", str(world.meeting), "Welcome."), frozenset({"secretary"})),
            "item": Row(("item", str(world.items["Fleet"]), "Costs differ."), leads["training"] | {"person"}),
            "vote": Row(("vote", str(drafts["training"]), "Costs differ."), leads["training"]),
        },
        "paper": {"-": Row(("https://example.org/fleet.pdf", "Trucks"), CONFIRMED | {"secretary"})},
        "hand in": {"plenary": Row((str(drafts["plenary"]),), frozenset({"chair", "secretary"}))},
        **{
            command: {"-": Row((str(world.endorsement),), leads["training"])}
            for command in ("switch-version", "keep-version")
        },
        "reuse": {
            "group": Row((str(world.closed),), leads["training"]),
            "plenary": Row((str(votes["plenary"]),), plenary_drafters),
        },
        "ask-all-members": {
            **{g: Row((str(drafts[g]),), leads[g]) for g in GROUPS},
            "plenary": Row((str(drafts["plenary"]),), frozenset({"chair", "secretary"})),
        },
        "open": {
            "private": Row((str(world.private_draft),), frozenset({"secretary"})),
            **{g: Row((str(drafts[g]),), leads[g]) for g in GROUPS},
            "plenary": Row((str(drafts["plenary"]),), frozenset({"chair", "secretary"})),
            "sag": Row((str(drafts["sag"]),), frozenset({"body-chair"})),
        },
        **{
            command: {
                "group": Row((str(votes["training"]), *why), leads["training"]),
                "plenary": Row((str(votes["plenary"]), *why), frozenset({"chair", "secretary"})),
                "sag": Row((str(drafts["sag"]), *why), frozenset({"body-chair"})),
            }
            for command, why in (
                ("close", ("All voted.",)),
                ("extend", ("2 days", "because", "Two travel.")),
                ("void", ("Wrong version.",)),
                ("rerun", ("No quorum.",)),
                ("resume", ()),
            )
        },
        "tiebreak": {
            "group": Row((str(votes["training"]), "yes"), frozenset()),
            "sag": Row((str(drafts["sag"]), "yes"), frozenset({"body-chair"})),
        },
        "lot": {
            "group": Row((str(votes["training"]), "7"), frozenset({"chair"})),
            "sag": Row((str(drafts["sag"]), "7"), frozenset({"body-chair"})),
        },
        "challenge": {
            "own": Row((str(world.closed), "The roll is wrong."), frozenset({"delegate"})),
            "plenary": Row(
                (str(votes["plenary"]), "The roll is wrong."), frozenset({"delegate", "other-delegate"})
            ),
        },
        "ruling": {
            "-": Row((str(votes["plenary"]), "upheld", "The roll is wrong."), frozenset({"body-chair"}))
        },
        "desk": {"-": Row((), frozenset({"secretary"}))},
        "remindvote": {
            "group": Row((str(votes["training"]),), leads["training"]),
            "plenary": Row((str(votes["plenary"]),), frozenset({"secretary"})),
        },
        "nudge": {"-": Row((), frozenset({"secretary"}))},
        "brief": {"-": Row(("1",), frozenset({"secretary"}))},
        "tools": {"-": Row((), frozenset({"secretary"}))},
        "token": {"-": Row(("Our website",), frozenset({"secretary"}))},
        "webhook": {"-": Row(("https://tools.example.org/",), frozenset({"secretary"}))},
        "load": {"-": Row(("name,class\nHeron,ngo",), frozenset({"secretary"}))},
        "hold-step": {"-": Row(("final", str(votes["plenary"])), frozenset({"secretary"}))},
        "certify": {"-": Row((str(votes["plenary"]),), frozenset({"secretary"}))},
        "recuse": {
            "group": Row((str(votes["training"]),), frozenset({"delegate", "alternate"})),
            "plenary": Row((str(votes["plenary"]),), frozenset({"delegate", "alternate", "other-delegate"})),
        },
        "ballot": {
            "-": Row((str(votes["training"]), own, "yes", "letter", "mail"), frozenset({"secretary"}))
        },
        **{f"make {word}": {g: Row((g,), leads[g]) for g in GROUPS} for word in ("private", "open")},
        "membership-changes": {"-": Row(("training",), SEEING)},
        "follow": {g: Row((g,), leads[g]) for g in GROUPS},
        "ask-channel": {g: Row((g,), CONFIRMED) for g in GROUPS},
        "allow-channel": {g: Row((g, "1"), leads[g]) for g in GROUPS},
        "unfollow": {g: Row((g,), leads[g]) for g in GROUPS},
        "claims": {"own": Row((), frozenset({"delegate", "other-delegate", "child-delegate", "secretary"}))},
        "confirm": {
            "own": Row((f"#{world.claimants['own']}",), frozenset({"delegate", "secretary"})),
            "other": Row((f"#{world.claimants['other']}",), frozenset({"other-delegate", "secretary"})),
        },
        "confirm all": {
            "own": Row((), frozenset({"delegate", "other-delegate", "child-delegate", "secretary"}))
        },
        "close group": {g: Row((g,), frozenset({"secretary"})) for g in GROUPS},
        "refuse": {
            "own": Row((f"#{world.claimants['own']}",), frozenset({"delegate", "secretary"})),
            "other": Row((f"#{world.claimants['other']}",), frozenset({"other-delegate", "secretary"})),
        },
        "delegate": {
            "own": Row((own, f"#{world.members['person']}"), frozenset({"delegate", "secretary"})),
            "other": Row(
                (other, f"#{world.members['other-lead']}"), frozenset({"other-delegate", "secretary"})
            ),
            "parent without one": Row(
                (world.parent.name, f"#{world.members['child-delegate']}"),
                frozenset({"child-delegate", "secretary"}),
            ),
        },
        "delegates": {
            "own": Row((own,), frozenset({"person", "delegate", "alternate", "lead", "secretary"})),
            "other": Row((other,), frozenset({"other-delegate", "other-lead", "secretary"})),
            "parent": Row((world.parent.name,), frozenset({"child-delegate", "secretary"})),
        },
        "handover": {
            "own": Row((own,), frozenset({"person", "delegate", "alternate", "lead", "secretary"})),
            "other": Row((other,), frozenset({"other-delegate", "other-lead", "secretary"})),
            **{g: Row((g,), SEEING) for g in GROUPS},
        },
        "invite": {"-": Row((own, "Somebody New"), frozenset({"secretary"}))},
        "seat": {
            "fill": Row(("sag-ngo-2", f"#{world.members['person']}"), frozenset({"secretary"})),
            "vacate": Row(("sag-ngo-2", "vacant", "moved on"), frozenset({"secretary"})),
        },
        "offer": {"-": Row(("sag-ngo-2",), frozenset({"secretary"}))},
        "call-election": {"-": Row(("sag", "governmental", "until", "2026-10-01"), frozenset({"secretary"}))},
        "elect": {"-": Row(("Treasurer", "at", "now"), frozenset({"secretary"}))},
        "close-nominations": {"-": Row((election,), frozenset({"secretary"}))},
        "cancel-election": {"-": Row((election, "Another day"), frozenset({"secretary"}))},
        "election": {"all": Row((), SEEING), "one": Row((election,), SEEING)},
        "nominate": {
            "other": Row((election, f"#{world.members['other-delegate']}"), CONFIRMED),
            "oneself": Row((election, "me"), CONFIRMED),
        },
        "second": {"-": Row((election, f"#{world.members['alternate']}"), CONFIRMED)},
        "accept": {"-": Row((election,), CONFIRMED)},
        "decline": {"-": Row((election,), CONFIRMED)},
        "statement": {"-": Row((election, "I have done it before."), CONFIRMED)},
        "name": {"-": Row(("Ana Reyes",), EVERYONE)},
        "person": {
            "-": Row((f"#{world.members['person']}", "zone", "Europe/Rome"), frozenset({"secretary"}))
        },
        "invitations": {"-": Row((), frozenset({"secretary"}))},
        "keep-member": {"-": Row((f"#{world.members['person']}",), frozenset({"secretary"}))},
        "not-same": {"-": Row((f"#{world.members['person']}",), frozenset({"secretary"}))},
        "show-code": {"-": Row((f"#{world.members['person']}",), frozenset({"secretary"}))},
        "that-is-me": {"-": Row((), EVERYONE)},
        "somebody-else": {"-": Row((), EVERYONE)},
        "agree-change": {"-": Row(("1",), EVERYONE)},
        "decline-change": {"-": Row(("1",), EVERYONE)},
        "stop-change": {"-": Row(("1",), frozenset({"secretary"}))},
        "same": {
            "-": Row(
                (f"#{world.members['person']}", "as", f"#{world.members['lead']}"), frozenset({"secretary"})
            )
        },
        "vacate": {"-": Row(("sag-ngo-2", "moved on"), frozenset({"secretary"}))},
        "end offices": {"-": Row((f"#{world.members['chair']}",), frozenset({"secretary"}))},
        "office": {"-": Row((f"#{world.members['person']}", "as", "chair"), frozenset({"secretary"}))},
        "workspace": {"-": Row(("T-WAITING",), frozenset({"secretary"}))},
        "admit": {"-": Row(("T-WAITING",), frozenset({"secretary"}))},
        "end role": {
            "lead": Row(
                ("training", f"#{world.members['lead']}", "as", "lead", "yes"), frozenset({"secretary"})
            ),
            "remove": Row(("training", f"#{world.members['lead']}", "yes"), frozenset({"secretary"})),
        },
        "save-roles": {
            "lead": Row(("training", f"#{world.members['chair']}", "as", "lead"), frozenset({"secretary"})),
            "guest": Row(("training", f"#{world.members['chair']}", "as", "guest"), leads["training"]),
        },
        "role": {
            "member": Row(
                ("training", f"#{world.members['lead']}", "as", "member"), frozenset({"secretary"})
            ),
            "lead": Row(("training", f"#{world.members['person']}", "as", "lead"), frozenset({"secretary"})),
            "observer": Row(("training", f"#{world.members['person']}", "as", "observer"), leads["training"]),
            "focal-point": Row(
                ("training", f"#{world.members['person']}", "as", "focal-point"),
                frozenset({"secretary", "body-chair"}),
            ),
        },
    }
