"""Runs `plenary doctor --try`: sends a secretary test messages, and waits for their button presses.

There is a test message, called a probe or a trial, for each configured platform. `Platform.WEB` means email
here. This process sends the messages itself and only reads the database. The running bot receives the presses
and stores them, so a press proves that both directions work.

A finding is a `Success` or a `Problem(code, about, what, remedy)`. A note is a `Problem` that is worth
knowing, but does not make the installation unhealthy.
"""

import asyncio
from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from contextlib import AsyncExitStack, suppress
from dataclasses import dataclass, field, replace
from typing import cast

from adapters.chat.platform import real_now
from adapters.clock import Clock
from adapters.encryption.key_folder import KeyFolder
from adapters.formats import community
from adapters.program.chat_platforms import CHAT_PLATFORMS
from adapters.program.connections import open_platforms
from adapters.program.doctor import diagnose
from adapters.program.public_url import check_public_url
from adapters.program.refused_requests import count_refused
from adapters.program.server import run_async
from adapters.program.settings import Settings, SettingsErrors
from adapters.program.settings_sources import read_settings
from adapters.text.catalogues import load_localizers
from bot.domain.people.people import Member, Platform
from bot.domain.spelling import fold_text
from bot.home.commands.trial import is_trial_answered
from bot.ports import Store, Transaction, Undelivered
from bot.ports.viewed_store import viewed_by
from bot.ports.viewers import COMMON
from bot.requests import Reply, Request
from bot.service.diagnosis.findings import Diagnosis, Finding, Problem, Success
from bot.service.diagnosis.probes import ProbeMessage, prepare_probes
from bot.service.handler.service import NotForUs
from store import open_store

POLL_SECONDS = 0.25
"""Seconds between two checks for button presses."""


@dataclass(slots=True)
class _Report:
    """The findings that `--try` adds to the diagnosis, in the order in which they are shown."""

    findings: list[Finding] = field(default_factory=list)
    notes: list[Problem] = field(default_factory=list)
    working_platforms: set[Platform] = field(default_factory=set)
    """The platforms from which a button press has arrived."""

    def add_to(self, diagnosis: Diagnosis) -> Diagnosis:
        return replace(
            diagnosis,
            successes=(*diagnosis.successes, *(f for f in self.findings if isinstance(f, Success))),
            problems=(*diagnosis.problems, *(f for f in self.findings if isinstance(f, Problem))),
            notes=(*diagnosis.notes, *self.notes),
        )


def run_delivery_checks(to: str, wait_seconds: int, announce: Callable[[str], None]) -> Diagnosis:
    return run_async(diagnose_with_delivery(read_settings(), to, wait_seconds, announce))


async def diagnose_with_delivery(
    settings: Settings, to: str, wait_seconds: int, announce: Callable[[str], None]
) -> Diagnosis:
    """Runs all checks of `diagnose`, and then those that need the running bot.

    `to` is the name or email address of a secretary, or "" for the first one. Raises `SettingsErrors` if it
    is anybody else's. `announce` prints the line that explains the wait.
    """
    diagnosis = await diagnose(settings)
    # The remaining checks need a readable database and keys folder.
    is_database_unreadable = diagnosis.epoch is None
    if is_database_unreadable or _has_problem(diagnosis, "keys"):
        return diagnosis
    report = _Report()
    if settings.url:
        report.findings.append(await check_public_url(settings.url, KeyFolder(settings.keys_folder).signer))
    store = open_store(
        settings.database, parse=community.read_stored_community, clock=Clock().apply_offset, read_only=True
    )
    try:
        if secretary := await store.read(lambda tx: _choose_secretary(tx, to)):
            sent_probes = await _send_probes(settings, store, secretary, diagnosis, report)
            if sent_probes:
                announce(_describe_wait(secretary, sent_probes, wait_seconds))
            pressed_probes = await _wait_for_presses(store, sent_probes, wait_seconds)
            _report_presses(sent_probes, pressed_probes, secretary, report)
        elif not _has_problem(diagnosis, "secretary"):  # otherwise it is already reported
            what = "There is no secretary yet to send a test message to."
            report.findings.append(Problem("trial", "community", what, "Start Plenary: plenary serve"))
    finally:
        await store.close()
    _report_refused_requests(settings, report)
    return report.add_to(diagnosis)


def _has_problem(diagnosis: Diagnosis, code: str) -> bool:
    return any(problem.code == code for problem in diagnosis.problems)


def _describe_wait(secretary: Member, sent_probes: Sequence[ProbeMessage], wait_seconds: int) -> str:
    unique_platforms = dict.fromkeys(_describe_platform(probe.platform) for probe in sent_probes)
    return (
        f"Sent {secretary.name} a test message {' and '.join(unique_platforms)}. "
        f"Waiting up to {wait_seconds} s for them to press its button …"
    )


def _choose_secretary(tx: Transaction, name: str) -> Member | None:
    """Returns the secretary with this name or email address, or the first one if `name` is "".

    Returns None if there is no secretary at all.
    """
    secretaries = tx.people.list_with_role("secretary")
    if not secretaries:
        return None
    if not name:
        return secretaries[0]
    for secretary in secretaries:
        if fold_text(name) in (fold_text(secretary.name), fold_text(secretary.mail)):
            return secretary
    names = ", ".join(secretary.name for secretary in secretaries)
    raise SettingsErrors([f"--to: {name} is not a secretary; choose one of: {names}"])


def _describe_platform(platform: Platform) -> str:
    return "by email" if platform is Platform.WEB else f"in {platform.value.capitalize()}"


def _get_platform_key(platform: Platform) -> str:
    """Returns the platform's name as `Problem.about` has it."""
    return "mail" if platform is Platform.WEB else platform.value


def _list_configured_platforms(settings: Settings) -> Iterator[Platform]:
    """Yields the chat platforms in the settings, and `Platform.WEB` if email is set up."""
    yield from (chat.platform for chat in CHAT_PLATFORMS if settings.connections(chat))
    if settings.sends_email:
        yield Platform.WEB


async def _send_probes(
    settings: Settings, store: Store, secretary: Member, diagnosis: Diagnosis, report: _Report
) -> list[ProbeMessage]:
    """Sends the test messages, and returns those that were sent.

    A failure is added to `report`, unless `diagnosis` already says that the platform's connection is broken.
    """
    probes = await store.read(
        viewed_by(COMMON, lambda tx: prepare_probes(tx, secretary, load_localizers(), settings.url))
    )
    # `about` begins with the platform, as in "teams:APP_ID" or "mail".
    broken_platforms = {
        problem.about.partition(":")[0] for problem in diagnosis.problems if problem.code == "connection"
    }
    sent_probes = []
    for platform in _list_configured_platforms(settings):
        platform_probes = [probe for probe in probes if probe.platform is platform]
        if not platform_probes:
            report.notes.append(_explain_unreachable(platform, secretary))
        for probe in platform_probes:
            try:
                await _send_probe(settings, store, probe)
                sent_probes.append(probe)
            except Undelivered as error:
                if _get_platform_key(platform) not in broken_platforms:
                    report.findings.append(_explain_undelivered(platform, secretary, error))
    return sent_probes


def _explain_undelivered(platform: Platform, secretary: Member, error: Undelivered) -> Problem:
    what = f'Could not send {secretary.name} a message {_describe_platform(platform)}: "{error}".'
    remedy = (
        "Check that their account or email address still exists, and that Plenary can send messages to it."
    )
    return Problem("trial", _get_platform_key(platform), what, remedy)


def _explain_unreachable(platform: Platform, secretary: Member) -> Problem:
    what = (
        f"No message was sent {_describe_platform(platform)}, "
        f"because Plenary cannot reach {secretary.name} there."
    )
    remedy = "They can link their account there with “link”. Or choose another secretary with --to."
    if platform is Platform.WEB:
        remedy = "They can add their email address with “mail”. Or choose another secretary with --to."
    return Problem("untried", _get_platform_key(platform), what, remedy)


async def _send_probe(settings: Settings, store: Store, probe: ProbeMessage) -> None:
    """Sends one message. It connects only to that platform, so another's wrong token cannot stop it."""
    # The settings have one field for each chat platform, with its connections. Empty those of the others.
    disabled_platforms = {
        chat.platform.value: () for chat in CHAT_PLATFORMS if chat.platform is not probe.platform
    }
    async with AsyncExitStack() as stack:
        platforms = await open_platforms(
            settings.model_copy(update=disabled_platforms),
            cast("Store", _ReadOnlyStore(store)),
            _ignore_request,
            load_localizers(),
            stack,
        )
        messenger = platforms.messengers.get(probe.address.connection)
        if messenger is None:
            raise Undelivered("their workspace is not in the settings")
        await messenger.post(probe.address, probe.card, f"trial:{probe.code}", repeat=False)


class _ReadOnlyStore:
    """A store that silently drops writes.

    `open_platforms` may encrypt a stored token again, and try to save it. That write is not needed here,
    because the running bot does the same.
    """

    def __init__(self, store: Store) -> None:
        self.read = store.read

    async def run(self, _work: object) -> None:
        pass


async def _ignore_request(_request: Request) -> Reply:
    """A placeholder for the command handler. No request arrives, as this process opens no port or socket."""
    raise NotForUs


async def _wait_for_presses(
    store: Store, probes: Sequence[ProbeMessage], wait_seconds: int
) -> list[ProbeMessage]:
    """Returns the messages whose button was pressed, once all are pressed or the time is up."""
    pressed_probes: list[ProbeMessage] = []
    with suppress(TimeoutError):
        async with asyncio.timeout(wait_seconds):
            while len(pressed_probes) < len(probes):
                await asyncio.sleep(POLL_SECONDS)
                pressed_probes = await store.read(
                    lambda tx: [probe for probe in probes if is_trial_answered(tx, probe.code)]
                )
    return pressed_probes


_NO_PRESS_HINTS: Mapping[Platform, str] = {
    Platform.SLACK: "check that Plenary is running, and check the app's Request URL or Socket Mode.",
    Platform.TEAMS: "check that Plenary is running, and check the messaging endpoint of your Azure Bot.",
    Platform.WEB: "check the spam folder, and sign in on the page that the button opens.",
}


def _report_presses(
    sent_probes: Sequence[ProbeMessage],
    pressed_probes: Collection[ProbeMessage],
    secretary: Member,
    report: _Report,
) -> None:
    for probe in sent_probes:
        what = f"Sent {secretary.name} a message {_describe_platform(probe.platform)}."
        if probe in pressed_probes:
            report.findings.append(Success(f"{what} The button press was received."))
            report.working_platforms.add(probe.platform)
        else:
            hint = _NO_PRESS_HINTS.get(probe.platform, "check that Plenary is running.")
            remedy = f"If they only needed more time, use --wait. Otherwise {hint}"
            about = _get_platform_key(probe.platform)
            report.findings.append(Problem("trial", about, f"{what} No button press was received.", remedy))


def _report_refused_requests(settings: Settings, report: _Report) -> None:
    """Reports the platforms' requests that the bot has refused today because it could not authenticate them.

    If a press has arrived from that platform, either a wrong setting was corrected or the requests were
    forged. In that case the refusals are only a note.
    """
    for chat in CHAT_PLATFORMS:
        for cause, count in count_refused(settings.keys_folder, chat, real_now().date()).items():
            count_phrase = (
                "request arrived today, but it was" if count == 1 else "requests arrived today, but they were"
            )
            what = f"{chat.platform.value.capitalize()}: {count} {count_phrase} {cause.why}."
            if chat.platform in report.working_platforms:
                remedy = (
                    "The button press was received, so you only need to act if other "
                    "people still get no reply."
                )
                report.notes.append(Problem("refused", chat.platform.value, what, remedy))
            else:
                report.findings.append(Problem("refused", chat.platform.value, what, cause.remedy))
