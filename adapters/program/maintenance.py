"""Carries out the operator's commands that do not run the bot, such as import, backup and export.

The modules in `cli/` parse the options, call a method of `Maintenance`, and print what it returns. In this
file, `source` is the text of a community file, and `label` is its name for messages.
"""

from datetime import timedelta
from pathlib import Path

from adapters.clock import Clock, list_occurrences
from adapters.encryption.key_folder import KeyFolder
from adapters.formats import community
from adapters.formats.record.files import Files, find_export_scope, sign_files, write_record
from adapters.program import highwater
from adapters.program.backup_rotation import rotate_backups
from adapters.program.community_changes import describe_loading
from adapters.program.counts import summarise_community
from adapters.program.database import describe_restored, open_checked_store, read_from_store, run_in_store
from adapters.program.doctor import diagnose
from adapters.program.organisation_lists import (
    ListOptions,
    check_spelling,
    describe_plan,
    list_warnings,
    plan_list_import,
)
from adapters.program.server import run_async
from adapters.program.settings import Settings, SettingsErrors
from adapters.program.settings_sources import read_settings
from adapters.text_files import DecodedFile, read_all_sheets, read_table_text
from bot.domain.people.list_plans import ImportPlan
from bot.domain.people.list_tables import MAX_LIST_LENGTH, TOO_LARGE_PROBLEM
from bot.domain.people.organisation_import import ParsedList
from bot.domain.tables import ListRefused
from bot.meetings.calendar import plan_calendar
from bot.people import founding, organisation_import
from bot.people.erasure import ErasureForecast, forecast_erasures
from bot.people.identity_rules import issue_operator_code
from bot.ports import Transaction
from bot.ports.viewed_store import ViewedStore, viewed_by
from bot.ports.viewers import COMMON, EVERYTHING
from bot.prompts.forecast import ForecastPrompt, forecast_prompts
from bot.service.diagnosis.findings import Diagnosis
from bot.votes.restoring import RestoreSummary, begin_epoch
from store import DatabaseIsNewer, DatabaseIsOlder, DatabaseUnusable, back_up
from store.engine.backup import Backup
from store.engine.copying import ProgressCallback

SECRETARY_CODE_LIFETIME = timedelta(hours=24)


class Maintenance:
    """The operator's commands. Each reads the settings, opens what it needs and closes it again."""

    def load_community(self, source: str, label: str) -> str:
        """Loads a community file into the database, and returns a summary.

        If `PLENARY_COMMUNITY` names another community, later starts keep this one until that setting changes.
        """
        file = community.read_community(source, label)
        settings = read_settings()
        replaced_setting = find_replaced_setting(settings, source)

        def load(tx: Transaction) -> None:
            founding.load_community(tx, file, source, replaced_setting)
            plan_calendar(tx, list_occurrences)

        run_async(run_in_store(settings, load))
        summary = f"Loaded {label}: {summarise_community(file)}."
        if replaced_setting:
            summary += (
                f"\nPLENARY_COMMUNITY is still set to {replaced_setting}. "
                "That community will not be loaded again until you change the setting."
            )
        return summary

    def compare_community(self, source: str, label: str) -> list[str]:
        """Returns one line for each change that loading the file would make.

        The list is empty if there is no database to compare it with yet.
        """
        file = community.read_community(source, label)
        try:
            return run_async(read_from_store(read_settings(), lambda tx: describe_loading(tx, file, source)))
        except (DatabaseIsNewer, DatabaseIsOlder) as other_schema:
            return [f"The file was not compared with the stored community. {other_schema}"]
        except DatabaseUnusable, LookupError, SettingsErrors:  # LookupError: no community is stored
            return []

    def load_organisations(self, file: Path, options: ListOptions) -> tuple[str, list[str]]:
        """Imports a list of organisations or people, and returns a summary and a list of warnings.

        `file` is a spreadsheet or a text file, such as CSV.
        """
        settings = read_settings()
        with file.open("rb") as source:
            content = source.read(MAX_LIST_LENGTH + 1)
        if len(content) > MAX_LIST_LENGTH:
            raise ListRefused([TOO_LARGE_PROBLEM])
        table = read_all_sheets(content) if options.joins_sheets else read_table_text(content)
        # The note says how the file was read, if it could have been read in another way.
        notes = [f"Check the list ({table.note})."] if table.note else []
        try:
            parsed_list, plan = run_async(_import_list(settings, table, options))
        except ListRefused as refusal:
            refusal.__notes__ = notes  # a wrong guess may be the cause
            raise
        lines = describe_plan(file.name, parsed_list, plan, is_done=not options.is_dry_run)
        return "\n".join((*lines, *notes)), list_warnings(plan)

    def invite_secretary(self, name: str) -> str:
        """Issues a code that makes the person who enters it a secretary, and returns it with instructions."""
        settings = read_settings()
        code, member = run_async(
            run_in_store(settings, lambda tx: issue_operator_code(tx, name, SECRETARY_CODE_LIFETIME))
        )
        profile_note = f" It opens the existing profile of {member.name}." if member else ""
        return (
            f"{code}\nThis code works once and expires in 24 hours.{profile_note} "
            f"Send “link {code}” to Plenary, or enter the code at {settings.url}/sign-in."
        )

    def migrate(self) -> str:
        # Opening the store migrates it, so the transaction has nothing to do.
        run_async(run_in_store(read_settings(), lambda tx: tx.now))
        return "The database schema is up to date."

    def forecast_prompts(self, weeks: int) -> list[ForecastPrompt]:
        period = timedelta(weeks=weeks)
        settings = read_settings()

        def forecast(tx: Transaction) -> list[ForecastPrompt]:
            return forecast_prompts(tx, tx.now + period, can_send_email=settings.sends_email)

        return run_async(read_from_store(settings, forecast))

    def forecast_erasures(self, weeks: int) -> ErasureForecast:
        period = timedelta(weeks=weeks)
        return run_async(read_from_store(read_settings(), lambda tx: forecast_erasures(tx, tx.now + period)))

    def doctor(self) -> Diagnosis:
        return run_async(diagnose(read_settings()))

    def backup(self, file: Path, progress: ProgressCallback) -> str:
        """Writes a backup while the bot may be running."""
        return _describe_backup(file, back_up(read_settings().database, file, progress))

    def rotate_backups(self, folder: Path, progress: ProgressCallback) -> str:
        """Writes a backup into the folder, and deletes the old ones there."""
        rotation = rotate_backups(read_settings().database, folder, Clock().now(), progress)
        summary = _describe_backup(rotation.file, rotation.backup)
        return f"{summary}\nOld backups deleted: {rotation.deleted_count}."

    def restore(self, file: Path, replace: bool, progress: ProgressCallback) -> str:
        """Restores a backup, and returns its consequences. `replace` allows overwriting a database."""
        # Imported here, because it loads both SQLite and PostgreSQL, and a normal start needs only one.
        from store.engine.restoring import restore_into  # noqa: PLC0415

        settings = read_settings()
        # On SQLite, `url` names a temporary file, which becomes the database only after this block.
        with restore_into(settings.database, file, replace=replace, progress=progress) as url:
            restored_settings = settings.model_copy(update={"database_url": url})
            restored = run_async(_begin_epoch(restored_settings))
            return describe_restored(restored, "Restored the backup from")

    def export(self, what: str, number: int, folder: Path) -> str:
        """Writes the signed record, as all members may see it, into a new folder. The bot may be running.

        `what` is "community", "meeting" or "vote", and `number` is the id of the meeting or vote. Returns a
        confirmation, or "" if there is no such meeting or vote.
        """
        settings = read_settings()
        signer = KeyFolder(settings.keys_folder).signer

        def write(tx: Transaction) -> Files | None:
            scope = find_export_scope(tx, what, number)
            return write_record(tx, scope, signer.public_key) if scope else None

        files = run_async(read_from_store(settings, viewed_by(COMMON, write)))
        if files is None:
            return ""
        # The record is for members, not for this machine's other users.
        folder.mkdir(mode=0o700, parents=True)
        for name, file_content in sign_files(files, signer).items():
            (folder / name).write_bytes(file_content)
        return f"Wrote {folder}. Anyone can verify it with: python3 verify.py {folder}"


def _describe_backup(file: Path, backup: Backup) -> str:
    return (
        f"Wrote and verified {file}: {sum(backup.rows.values())} rows as of "
        f"{backup.made_at:%Y-%m-%d %H:%M:%S} UTC. "
        "The backup does not include the keys of encrypted votes."
    )


def _ensure_community(tx: Transaction, settings: Settings) -> None:
    """Loads the community from the settings if there is none yet, as the first `serve` would do."""
    try:
        tx.community  # noqa: B018 - raises LookupError if there is none
    except LookupError:
        _load_community(tx, settings)


def _load_community(tx: Transaction, settings: Settings) -> None:
    source, label = community.load_community_text(settings.community)
    founding.load_community(tx, community.read_community(source, label), source)


def find_replaced_setting(settings: Settings, source: str) -> str:
    """Returns the value of `PLENARY_COMMUNITY` if loading `source` replaces that community.

    Returns "" if the setting names a file with the same text.
    """
    try:
        configured_source, _ = community.load_community_text(settings.community)
    except community.CommunityErrors:
        return settings.community
    return "" if configured_source == source else settings.community


async def _import_list(
    settings: Settings, file: DecodedFile, options: ListOptions
) -> tuple[ParsedList, ImportPlan]:
    """Imports a list unless it is a dry run, and returns the parsed list and the plan of its changes.

    The list is first checked in a read-only transaction, so that ballots wait only for the import itself.
    """
    keys = KeyFolder(settings.keys_folder)

    def load(tx: Transaction) -> tuple[ParsedList, ImportPlan]:
        parsed_list, plan = plan_list_import(tx, file.text, keys, options)
        organisation_import.apply_import_plan(tx, plan, actor_id=None)
        return parsed_list, plan

    async with open_checked_store(settings, Clock()) as opened_store:
        store = ViewedStore(opened_store, EVERYTHING)
        await store.run(lambda tx: _ensure_community(tx, settings))
        parsed_list, plan = await store.read(lambda tx: plan_list_import(tx, file.text, keys, options))
        if options.is_dry_run:
            return parsed_list, plan
        check_spelling(file, plan, options)
        return await store.run(load)


async def _begin_epoch(settings: Settings) -> RestoreSummary:
    """Makes a restored backup usable: begins its new epoch, and repeats the erasures since the backup.

    An epoch is the numbered period between two restores. The erasures are listed in the keys folder, which no
    backup contains.
    """
    async with open_checked_store(settings, Clock(), is_restoring=True) as store:
        restored = await store.run(viewed_by(EVERYTHING, begin_epoch))
        await highwater.repeat_erasures(store, settings.keys_folder)
        return restored
