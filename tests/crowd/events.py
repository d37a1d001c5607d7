"""What happens to a community besides presses. Each event returns its sentence for the story."""

from collections.abc import Callable
from datetime import timedelta

from bot.domain.people.people import Platform
from bot.facts.client_secrets import ClientSecret, plan_secret_warnings
from bot.people import workspaces
from bot.ports import Transaction
from bot.ports.people import Installation
from bot.votes.restoring import begin_epoch
from tests.crowd import editing
from tests.crowd.chat import OTHER_WORKSPACE
from tests.crowd.crowd import Crowd
from tests.crowd.dice import Dice, NoChoice
from tests.crowd.founding import add_person
from tests.crowd.moves import look_at_home, sign_in
from tests.crowd.screens import CHANNELS, Screen
from tests.crowd.sitting import Sitting
from tests.crowd.writing import TEXTS

Event = Callable[[Crowd, Dice], str]


def edit_file(crowd: Crowd, dice: Dice) -> str:
    world = crowd.world
    edit = dice.pick((edit.__name__, 1, edit) for edit in editing.EDITS)
    world.start(edit(world.file.read_text("utf-8"), dice, world.now))
    return f"The secretary edits the community file, and restarts Plenary: {edit.__name__.replace('_', ' ')}."


def bring_newcomer(crowd: Crowd, dice: Dice) -> str:
    sitting = Sitting(crowd, add_person(crowd, dice, OTHER_WORKSPACE if dice.happens(0.3) else ""), dice)
    sitting.go_on(look_at_home(sitting))
    return ""


def invite_plenary(crowd: Crowd, dice: Dice) -> str:
    person = dice.pick((one.name, one.platform != "mail" and not one.is_gone, one) for one in crowd.people)
    sitting = Sitting(crowd, person, dice)
    sitting.go_on(
        sitting.act("invites Plenary to", CHANNELS[0], lambda: crowd.chat.invite(person, CHANNELS[0]))
    )
    return ""


def close_account(crowd: Crowd, dice: Dice) -> str:
    """A mailbox stays open while a partner or a second account still has its address."""
    person = dice.pick((one.name, not one.is_gone, one) for one in crowd.people[3:])
    is_shared = any(one.mail == person.mail and not one.is_gone for one in crowd.people if one is not person)
    if person.platform != "mail":
        crowd.chat.close_account(person)
    elif is_shared:
        raise NoChoice
    if not is_shared:
        crowd.world.post_office.closed.add(person.mail)
    person.is_gone = True
    return f"{person.human} ({person.platform}) loses the account{'' if is_shared else ' and the mailbox'}."


def delete_messages(crowd: Crowd, _: Dice) -> str:
    in_channels = [one for one in crowd.world.messages.values() if one.mark.startswith("slot")]
    for message in in_channels[-6:]:
        message.is_deleted = True
    return "An administrator deletes Plenary’s latest messages in the channels."


def stop_server(crowd: Crowd, dice: Dice) -> str:
    return _stop_for(crowd, dice.choice((3, 30, 80)))


def miss_close(crowd: Crowd, dice: Dice) -> str:
    """The server is down when a vote closes."""
    world = crowd.world
    closes = world.query("SELECT closes_at - ? FROM votes WHERE state = 'open'", world.microseconds)
    hours = (microseconds // 3_600_000_000 + 2 for (microseconds,) in closes)
    return _stop_for(crowd, dice.pick(("a close", 0 < one < 60, one) for one in hours))


def _stop_for(crowd: Crowd, hours: int) -> str:
    crowd.world.now += timedelta(hours=hours)
    crowd.world.start(crowd.world.file.read_text("utf-8"))
    crowd.world.rest()
    return f"Plenary starts again after an outage of {hours} hours."


def restore_backup(crowd: Crowd, dice: Dice) -> str:
    def restore(tx: Transaction) -> None:
        tx.epochs.mark_as_backup(tx.now)
        begin_epoch(tx)

    crowd.world.do(restore)
    if loses_keys := dice.happens(0.5):
        for vote in crowd.world.seals.list_votes():
            crowd.world.seals.destroy(vote)
    if dice.happens(0.7):
        _resume_votes(crowd, dice)
    return (
        f"The operator restores a fresh backup{', without the keys of sealed votes' if loses_keys else ''}."
    )


def _resume_votes(crowd: Crowd, dice: Dice) -> None:
    """The first secretary reads that votes are paused, and lets them go on."""
    crowd.world.rest()
    sitting = Sitting(crowd, crowd.people[0], dice)
    for (number,) in crowd.world.query("SELECT id FROM votes WHERE state = 'suspended'"):
        if not sitting.person.is_gone:
            sitting.agree(sitting.type(f"resume {number}"))


def lose_keys(crowd: Crowd, dice: Dice) -> str:
    vote = dice.pick(("a key", 1, vote) for vote in sorted(crowd.world.seals.list_votes()))
    crowd.world.seals.destroy(vote)
    return f"The operator loses the key of sealed vote {vote}."


def try_out_app(crowd: Crowd, _: Dice) -> str:
    """Does what Slack's adapter does when it hears of an installation or a removal."""
    world, connection = crowd.world, (Platform.SLACK, "T0CURIOUS")

    def install(tx: Transaction) -> None:
        workspaces.record_installation(
            tx, Installation(connection, "A0", "Curious", "U0", "", tx.now, "none")
        )

    for step in (install, lambda tx: workspaces.record_removal(tx, connection, tx.now), install):
        world.do(step)
        world.rest()
    return "Somebody installs Plenary in another workspace, removes it, and installs it again."


def write_at_length(crowd: Crowd, dice: Dice) -> str:
    """Somebody answers in a thread with more words than a reply can have."""
    person = dice.pick((one.name, one.platform != "mail" and not one.is_gone, one) for one in crowd.people)
    sitting = Sitting(crowd, person, dice)
    screens = [(look(), look) for look in crowd.chat.list_shared(person)[-12:]]
    read = sitting.read(dice.pick((screen.title, _has_thread(screen), look) for screen, look in screens))
    line = f"{sitting.writer.write(TEXTS[:1])}{' We have talked about this before.' * 60}"
    sitting.act("answers", line, lambda: read.screen.answer(line))
    return ""


def _has_thread(screen: Screen) -> bool:
    """Whether it shows an update or an open vote, whose threads Plenary reads."""
    return bool(screen.answer) and any(one.command in ("reply update", "vote") for one in screen.offers)


def post_from_old_page(crowd: Crowd, dice: Dice) -> str:
    """Somebody signs in again, and then writes into a page that was open already."""
    sitting = Sitting(crowd, dice.pick((one.name, not one.is_gone, one) for one in crowd.people), dice)
    sign_in(sitting)
    page = sitting.open(f"/groups/{dice.choice(crowd.list_groups(sitting.person))}")
    form = dice.pick((one.label, bool(one.boxes), one) for one in page.screen.offers)
    sitting.person.cookies.clear()
    sign_in(sitting)
    sitting.go_on(sitting.take(page, form, sitting.writer.fill(form, eagerness=0.5)))
    return ""


def date_secret(crowd: Crowd, _: Dice) -> str:
    secret = ClientSecret("mail", crowd.world.now.date() + timedelta(days=35))
    crowd.world.do(lambda tx: plan_secret_warnings(tx, [secret]))
    return f"The operator notes that the mail server's secret expires on {secret.expires_on}."


EVENTS: dict[Event, float] = {
    edit_file: 4,
    bring_newcomer: 4,
    invite_plenary: 1,
    close_account: 1,
    delete_messages: 3,
    stop_server: 1,
    miss_close: 4,
    restore_backup: 1,
    lose_keys: 3,
    try_out_app: 0.5,
    write_at_length: 3,
    post_from_old_page: 3,
    date_secret: 0.4,
}
"""How often each is tried in a half-year. Some need an open vote, and so happen less often."""
