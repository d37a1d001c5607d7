"""All tables. Importing a module adds its tables to the metadata."""

from store.schema import archive, elections, files, groups, meetings, outgoing, people, record, tools, votes  # noqa: F401
from store.schema.types import metadata

__all__ = ["metadata"]
