"""Renders the offer to a club's secretary to add the people in a chat channel as members.

A club is a community whose members are people, not organisations. The people in its channels cannot vote
until they are members. A person is "undecided" until a secretary has added them or left them out.

Plenary fetches the list of a channel's people from the platform. A channel `is_loading` until that list has
arrived, and `is_unreadable` if fetching it has failed. `person.hints` is the profile of a chat account, and
`person.code` is its short id in forms.
"""

from collections import Counter
from collections.abc import Sequence

from bot.domain.expecting import expect
from bot.domain.people.people import Platform
from bot.facts.channel_people import (
    Addition,
    can_add_members_from,
    find_channel_with_people_to_add,
    list_club_channels,
    list_undecided_people,
)
from bot.phrases import Localizer
from bot.ports import Transaction
from bot.ports.rosters import ChannelPerson, ClubChannel
from bot.requests import Request
from bot.views import Button, Several, Text

ADD_PEOPLE_COMMAND = "enrol-channel"
PAIRS_FIELD = "pairs"


def name_channel(name: str, l10n: Localizer) -> str:
    return name or l10n.words("the channel")


def build_add_people_button(tx: Transaction, request: Request, l10n: Localizer) -> Button | None:
    """Builds the button for the request's channel, or else for another channel with people to add.

    Returns None if there is nobody to add.
    """
    if button := _build_current_channel_button(tx, request, l10n):
        return button
    if found := find_channel_with_people_to_add(tx):
        other_channel, _ = found
        return _build_button(other_channel.id, other_channel.name, l10n)
    return None


def _build_current_channel_button(tx: Transaction, request: Request, l10n: Localizer) -> Button | None:
    """Builds the button for the request's channel, unless it is known to have nobody left to add."""
    if not can_add_members_from(tx, request.conversation):
        return None
    conversation = tx.conversations.get(request.conversation)
    if conversation is None:
        return None
    channel = next((known for known in list_club_channels(tx) if known.id == conversation.id), None)
    if channel is None:
        return _build_button(conversation.id, _read_channel_name(request), l10n)
    if channel.is_loading or channel.is_unreadable or list_undecided_people(tx, channel):
        return _build_button(conversation.id, channel.name or _read_channel_name(request), l10n)
    return None


def _read_channel_name(request: Request) -> str:
    name = request.channel_name
    return f"#{name}" if name and request.conversation.platform is Platform.SLACK else name


def _build_button(channel_id: int, name: str, l10n: Localizer) -> Button:
    label = l10n.words("Add people from {channel}", channel=name_channel(name, l10n))
    return Button(label, ADD_PEOPLE_COMMAND, (str(channel_id),), form=True)


def render_non_member_count(channel: ClubChannel, count: int, l10n: Localizer) -> Text:
    """Says how many people in the channel are not members yet, or that their list is still loading."""
    name = name_channel(channel.name, l10n)
    if channel.is_loading:
        return l10n.text(
            "The list of people in {channel} is still loading. Only members can vote.", channel=name
        )
    return l10n.count_text(
        "{count} other person in {channel} is not a member yet and cannot vote.",
        "{count} other people in {channel} are not members yet and cannot vote.",
        count,
        channel=name,
    )


def build_people_input(channel: ClubChannel, people: Sequence[ChannelPerson], l10n: Localizer) -> Several:
    """Builds a list of the people in which everybody is selected.

    People who share a name are shown with their email address.
    """
    name_counts = Counter(person.hints.name for person in people)
    options = []
    for person in people:
        name = person.hints.name or person.key.user
        needs_email = name_counts[name] != 1 and person.hints.mail
        options.append((person.code, f"{name} ({person.hints.mail})" if needs_email else name))
    return Several(
        "people",
        l10n.words("People in {channel}", channel=name_channel(channel.name, l10n)),
        tuple(options),
        tuple(person.code for person in people),
        l10n.words("Deselect anyone who is not a member. They can still ask to join later."),
        optional=True,
    )


def build_pairs_input(pairs: Sequence[Addition], l10n: Localizer) -> Several:
    """Builds a list of the people who look like a member without an account. Everybody is selected."""
    options = []
    for pair in pairs:
        listed = expect(pair.listed)
        label = l10n.words(
            "{person} in {platform} is the listed {member}",
            person=pair.person.hints.name or pair.person.key.user,
            platform=pair.person.key.platform.value.capitalize(),
            member=", ".join(dict.fromkeys(filter(None, (listed.name, listed.mail)))),
        )
        options.append((pair.code, label))
    return Several(
        PAIRS_FIELD,
        l10n.words("Already on the list of members"),
        tuple(options),
        tuple(pair.code for pair in pairs),
        l10n.words(
            "Each of these members gets the account, and keeps one vote. "
            "Deselect a pair to decide later, on the secretariat’s to-do list."
        ),
        optional=True,
    )
