"""Defines all tables. Importing a module adds its tables to the metadata.

The names of tables and columns are stored, so some differ from the terms in the code. The docstring below
each table explains them. `types.py` has the helpers for tables and columns.
"""

from store.schema import archive, elections, files, groups, meetings, outgoing, people, record, tools, votes  # noqa: F401
from store.schema.types import metadata

__all__ = ["metadata"]
