"""The proxies that members of a club have given for meetings."""

from collections.abc import Sequence
from functools import partial

from bot.domain.meetings.proxies import Proxy
from store.schema.meetings import proxies
from store.statements.queries import read_row
from store.statements.subject import Subject, cached_read


class Proxies(Subject):
    def add(self, meeting_id: int, giver_id: int, holder_id: int, secretary_id: int | None = None) -> Proxy:
        row = self._sql.insert_returning(
            proxies,
            meeting_id=meeting_id,
            giver_id=giver_id,
            holder_id=holder_id,
            secretary_id=secretary_id,
            given_at=self._sql.now,
        )
        return _read_proxy(row)

    def confirm(self, proxy_id: int) -> None:
        self._sql.update(proxies, proxy_id, confirmed_at=self._sql.now)

    def end(self, proxy_id: int) -> None:
        self._sql.update(proxies, proxy_id, ended_at=self._sql.now)

    def mark_used(self, proxy_id: int) -> None:
        self._sql.update(proxies, proxy_id, was_used=True)

    def get(self, proxy_id: int) -> Proxy | None:
        return next(iter(self._list_by(_read_proxy, proxies.c.id, proxy_id)), None)

    @cached_read
    def of_meeting(self, meeting_id: int) -> Sequence[Proxy]:
        """Returns a meeting's proxies, oldest first, including those that have ended."""
        return self._list_by(_read_proxy, proxies.c.meeting_id, meeting_id)


_read_proxy = partial(read_row, Proxy)
