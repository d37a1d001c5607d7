"""Runs `plenary serve` with a prepared database, and checks what it has stored."""

from collections.abc import Mapping
from pathlib import Path

from sqlalchemy import create_engine, text

from bench.processes import Server, free_port
from bench.seeding import without_prompts


def find_database(folder: Path) -> str:
    return f"sqlite:///{folder / 'plenary.sqlite'}"


def build_server(
    folder: Path, core: int | None, *settings: Mapping[str, str], source: str = "", module: str = "bot"
) -> Server:
    """The product with its data in `folder`. `source` is the community's file."""
    file = folder / "community.yaml"
    file.write_text(source or without_prompts())
    environment = {
        "PLENARY_DATA": str(folder),
        "PLENARY_DATABASE_URL": find_database(folder),
        "PLENARY_COMMUNITY": str(file),
        "PLENARY_BACKUPS": "off",
        "PLENARY_METRICS": f"127.0.0.1:{free_port()}",
    }
    for more in settings:
        environment |= more
    return Server(module, folder, core, environment, args=("serve", "--host", "127.0.0.1"))


def count_rows(database_url: str, table: str) -> int:
    engine = create_engine(database_url)
    try:
        with engine.connect() as connection:
            return int(connection.scalar(text(f"SELECT count(*) FROM {table}")))
    finally:
        engine.dispose()
