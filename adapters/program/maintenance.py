"""The operator's commands that do not run the bot: loading lists, backup, restore and export."""

from __future__ import annotations

from datetime import timedelta
from pathlib import Path

from adapters.clock import Clock, list_occurrences
from adapters.encryption.key_folder import KeyFolder
from adapters.formats import community
from adapters.formats.record.files import Files, find_export_scope, sign_files, write_record
from adapters.program import highwater
from adapters.program.backup_rotation import delete_old_backups, name_backup
from adapters.program.counts import summarise_community
from adapters.program.database import describe_restored, open_checked_store, read_from_store, run_in_store
from adapters.program.doctor import diagnose
from adapters.program.file_changes import describe_loading
from adapters.program.organisation_lists import ListOptions, describe_plan, list_warnings, plan_list
from adapters.program.server import run
from adapters.program.settings import Settings, SettingsErrors, read_settings
from adapters.text_files import read_all_sheets, read_table_text
from bot.domain.people.list_plans import ImportPlan
from bot.domain.people.list_tables import MAX_LIST_LENGTH, TOO_LARGE_PROBLEM
from bot.domain.people.organisation_import import ParsedList
from bot.domain.tables import ListRefused
from bot.meetings.calendar import plan_calendar
from bot.people import founding, organisation_import
from bot.people.erasure import ErasureForecast, forecast_erasures
from bot.people.signing_in import make_code
from bot.ports import Transaction
from bot.prompts.forecast import ForecastPrompt, forecast_prompts
from bot.service.diagnosis.problems import Diagnosis
from bot.votes.restoring import RestoreSummary, begin_epoch
from store import BackupRefused, DatabaseIsOlder, DatabaseUnusable, back_up
from store.engine.copying import ProgressCallback

SECRETARY_CODE = timedelta(hours=24)


class Maintenance:
    """The commands for operators, except running the bot. Each opens what it needs and closes it again."""

    def load_community(self, source: str, label: str) -> str:
        """Loads a file. It stays at later starts, until the settings name another community than now."""
        loaded = community.read_community(source, label)
        settings = read_settings()
        instead_of = find_replaced_setting(settings, source)

        def load(tx: Transaction) -> None:
            founding.load_community(tx, loaded, source, instead_of)
            plan_calendar(tx, list_occurrences)

        run(run_in_store(settings, load))
        summary = f"Loaded {label}: {summarise_community(loaded)}."
        if instead_of:
            summary += (
                f"\nPLENARY_COMMUNITY is still set to {instead_of}. "
                "That community will not be loaded again until you change the setting."
            )
        return summary

    def compare_community(self, source: str, label: str) -> list[str]:
        """What loading a file would change, one line each. Empty if there is no database yet."""
        loaded = community.read_community(source, label)
        try:
            return run(read_from_store(read_settings(), lambda tx: describe_loading(tx, loaded, source)))
        except DatabaseIsOlder as older:
            return [f"The file was not compared with the stored community. {older}"]
        except (DatabaseUnusable, LookupError, SettingsErrors):
            return []

    def load_organisations(self, file: Path, options: ListOptions) -> tuple[str, list[str]]:
        """Returns what was loaded, and warnings."""
        settings = read_settings()
        with file.open("rb") as source:
            content = source.read(MAX_LIST_LENGTH + 1)
        if len(content) > MAX_LIST_LENGTH:
            raise ListRefused([TOO_LARGE_PROBLEM])
        table = read_all_sheets(content) if options.joins_sheets else read_table_text(content)
        listed, plan = run(_load_list(settings, table.text, options))
        lines = list(describe_plan(file.name, listed, plan, is_done=not options.is_dry_run))
        if table.note:
            lines.append(f"Check the list ({table.note}).")
        return "\n".join(lines), list_warnings(plan)

    def invite_secretary(self, name: str) -> str:
        """Issues a code. The person who enters it becomes a secretary."""
        settings = read_settings()
        code = make_code()

        def issue(tx: Transaction) -> None:
            payload = {"organisation": None, "name": name, "mail": "", "role": "secretary"}
            tx.codes.issue(code, "invitation", payload, tx.now + SECRETARY_CODE)

        run(run_in_store(settings, issue))
        where = f"{settings.url}/sign-in"
        return (
            f"{code}\nThis code works once and expires in 24 hours. "
            f"Send “link {code}” to Plenary, or enter the code at {where}."
        )

    def migrate(self) -> str:
        run(run_in_store(read_settings(), lambda tx: tx.now))
        return "The database schema is up to date."

    def forecast_prompts(self, weeks: int) -> list[ForecastPrompt]:
        ahead = timedelta(weeks=weeks)
        settings = read_settings()
        return run(
            read_from_store(
                settings, lambda tx: forecast_prompts(tx, tx.now + ahead, can_send_email=settings.mails)
            )
        )

    def forecast_erasures(self, weeks: int) -> ErasureForecast:
        ahead = timedelta(weeks=weeks)
        return run(read_from_store(read_settings(), lambda tx: forecast_erasures(tx, tx.now + ahead)))

    def doctor(self) -> Diagnosis:
        return run(diagnose(read_settings()))

    def backup(self, file: Path, progress: ProgressCallback) -> str:
        """Writes a backup while the bot may be running."""
        backup = back_up(read_settings().database, file, progress)
        return (
            f"Wrote and verified {file}: {sum(backup.rows.values())} rows as of "
            f"{backup.made_at:%Y-%m-%d %H:%M:%S} UTC. "
            "The backup does not include the keys of encrypted votes."
        )

    def rotate_backups(self, folder: Path, progress: ProgressCallback) -> str:
        """Writes a backup into a folder. Only if that works, it deletes old ones there."""
        now = Clock().now()
        try:
            folder.mkdir(mode=0o700, exist_ok=True)
            written = self.backup(folder / name_backup(now), progress)
            deleted = delete_old_backups(folder, now)
        except OSError as error:
            raise BackupRefused(f"{folder} cannot be used as a backup folder: {error.strerror}.") from None
        return f"{written}\nOld backups deleted: {deleted}."

    def restore(self, file: Path, replace: bool, progress: ProgressCallback) -> str:
        from store.engine.restoring import restore_into  # noqa: PLC0415 - it knows both engines; a start needs one

        settings = read_settings()
        with restore_into(settings.database, file, replace=replace, progress=progress) as url:
            restored = run(_begin_epoch(settings.model_copy(update={"database_url": url})))
            return describe_restored(restored, "Restored the backup from")

    def export(self, what: str, number: int, folder: Path) -> str:
        """Writes the members' view of the record into a new folder, while the bot may be running."""
        settings = read_settings()
        signer = KeyFolder(settings.keys_folder).signer

        def write(tx: Transaction) -> Files | None:
            scope = find_export_scope(tx, what, number)
            return write_record(tx, scope, signer.public_key) if scope else None

        content = run(read_from_store(settings, write))
        if content is None:
            return ""
        folder.mkdir(mode=0o700, parents=True)  # it is for members, not for every account here
        for name, file_content in sign_files(content, signer).items():
            (folder / name).write_bytes(file_content)
        return f"Wrote {folder}. Anyone can verify it with: python3 verify.py {folder}"


def _require_community(tx: Transaction, settings: Settings) -> None:
    """Loads the community from the settings if there is none yet, as the first `serve` would do."""
    try:
        tx.community  # noqa: B018 - raises LookupError if there is none
    except LookupError:
        _load_community(tx, settings)


def _load_community(tx: Transaction, settings: Settings) -> None:
    source, label = community.load_community_text(settings.community)
    founding.load_community(tx, community.read_community(source, label), source)


def find_replaced_setting(settings: Settings, source: str) -> str:
    """The community in the settings, if `source` is another file."""
    try:
        named, _ = community.load_community_text(settings.community)
    except community.CommunityErrors:
        return settings.community
    return "" if named == source else settings.community


async def _load_list(settings: Settings, text: str, options: ListOptions) -> tuple[ParsedList, ImportPlan]:
    """Reads a list on a snapshot and then loads it, so that votes wait only for the loading."""

    def load(tx: Transaction) -> tuple[ParsedList, ImportPlan]:
        listed, plan = plan_list(tx, text, options)
        organisation_import.apply_import_plan(tx, plan, None)
        return listed, plan

    async with open_checked_store(settings, Clock()) as store:
        await store.run(lambda tx: _require_community(tx, settings))
        preview = await store.read(lambda tx: plan_list(tx, text, options))
        return preview if options.is_dry_run else await store.run(load)


async def _begin_epoch(settings: Settings) -> RestoreSummary:
    async with open_checked_store(settings, Clock(), restoring=True) as store:
        restored = await store.run(begin_epoch)
        await highwater.erase_again(store, settings.keys_folder)
        return restored
