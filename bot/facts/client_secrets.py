"""When the secrets for Microsoft expire. The settings say so, and each one is stored as a timer."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import UTC, date, datetime, time, timedelta

from bot.domain.keys import join_key
from bot.ports import Transaction
from bot.ports.timers import TimerKind

WARNED_FOR = timedelta(days=30)


@dataclass(frozen=True, slots=True)
class ClientSecret:
    name: str
    """`mail`, or `teams:` with the id of the app"""
    expires_on: date

    @property
    def key(self) -> str:
        return join_key("secret", str(self.expires_on), self.name)

    @property
    def expires_at(self) -> datetime:
        """The end of its last day."""
        return datetime.combine(self.expires_on + timedelta(days=1), time(), UTC)

    @property
    def warning_at(self) -> datetime:
        return datetime.combine(self.expires_on, time(), UTC) - WARNED_FOR


def plan_secret_warnings(tx: Transaction, secrets: Iterable[ClientSecret]) -> None:
    """Replaces the stored secrets. The secretariat gets one warning for each date."""
    timers = {secret.key: max(secret.warning_at, tx.now) for secret in secrets}
    tx.timers.delete_all_except(TimerKind.SECRET_EXPIRES, timers)
    for key, due_at in timers.items():
        tx.timers.set(key, TimerKind.SECRET_EXPIRES, 0, due_at)


def list_expiring_secrets(tx: Transaction) -> list[ClientSecret]:
    """The secrets that expire within a month or have expired, the earliest first."""
    keys = (key.split(":", 2) for key in tx.timers.list_keys(TimerKind.SECRET_EXPIRES))
    secrets = (ClientSecret(name, date.fromisoformat(day)) for _, day, name in keys)
    return [secret for secret in secrets if secret.warning_at <= tx.now]
