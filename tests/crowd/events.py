"""What happens to a community besides presses. Each event returns its sentence for the story."""

from __future__ import annotations

from collections.abc import Callable
from datetime import timedelta

from bot.facts.client_secrets import ClientSecret, plan_secret_warnings
from bot.ports import Transaction
from bot.votes.restoring import begin_epoch
from tests.crowd import editing
from tests.crowd.chat import OTHER_WORKSPACE
from tests.crowd.crowd import Crowd
from tests.crowd.dice import Dice, NoChoice
from tests.crowd.founding import NAMES, add_person
from tests.crowd.moves import look_at_home
from tests.crowd.screens import CHANNELS
from tests.crowd.sitting import Sitting

Event = Callable[[Crowd, Dice], str]


def edit_file(crowd: Crowd, dice: Dice) -> str:
    world = crowd.world
    edit = dice.pick((edit.__name__, 1, edit) for edit in editing.EDITS)
    world.start(edit(world.file.read_text("utf-8"), dice, world.now))
    return f"The secretary edits the community file, and restarts Plenary: {edit.__name__.replace('_', ' ')}."


def bring_newcomer(crowd: Crowd, dice: Dice) -> str:
    if len(crowd.people) == len(NAMES):
        raise NoChoice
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
    person = dice.pick((one.name, not one.is_gone, one) for one in crowd.people[3:])
    crowd.world.post_office.closed.add(person.mail)
    if person.platform != "mail":
        crowd.chat.close_account(person)
    person.is_gone = True
    return f"The account and the mailbox of {person.name} are closed."


def stop_server(crowd: Crowd, dice: Dice) -> str:
    hours = dice.choice((3, 30, 80))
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
    return (
        f"The operator restores a fresh backup{', without the keys of sealed votes' if loses_keys else ''}."
    )


def date_secret(crowd: Crowd, _: Dice) -> str:
    secret = ClientSecret("mail", crowd.world.now.date() + timedelta(days=35))
    crowd.world.do(lambda tx: plan_secret_warnings(tx, [secret]))
    return f"The operator notes that the mail server's secret expires on {secret.expires_on}."


EVENTS: dict[Event, float] = {
    edit_file: 2,
    bring_newcomer: 6,
    invite_plenary: 1,
    close_account: 1,
    stop_server: 2,
    restore_backup: 0.6,
    date_secret: 0.4,
}
"""How often each happens in a half-year."""
