"""`plenary doctor` names a broken library, although Plenary would start with it."""

import asyncio
import json
import subprocess
import sys
from importlib.metadata import packages_distributions
from pathlib import Path

import grimp
import pytest

from adapters.program.doctor import diagnose
from adapters.program.library_checks import LAZY_LIBRARIES
from adapters.program.settings import Settings
from adapters.text import prose
from adapters.web.pages.screen import render_qr_code
from tests.rigs.server import INHERITED, ROOT

ENTRY_POINTS = {
    "alembic": "alembic.command.upgrade",
    "botbuilder-core": "botbuilder.schema.Activity.deserialize",
    "greenlet": "greenlet.greenlet",
    "icalendar": "icalendar.Calendar.to_ical",
    "linkify-it-py": "linkify_it.LinkifyIt.__init__",
    "markdown-it-py": "markdown_it.MarkdownIt.parseInline",
    "pillow": "PIL.Image.Image.save",
    "prompt_toolkit": "prompt_toolkit.completion.Completion.__init__",
    "rich": "rich.progress.Progress.add_task",
    "psycopg": "psycopg.adapt.AdaptersMap.__init__",
    "python-docx": "docx.document.Document.save",
    "segno": "segno.make_qr",
    "typst": "typst.compile",
    "xlsxwriter": "xlsxwriter.Workbook.close",
}


@pytest.mark.parametrize("library", [library.name for library in LAZY_LIBRARIES])
def test_a_library_whose_interface_has_changed_is_named(
    library: str, settings: Settings, monkeypatch: pytest.MonkeyPatch
) -> None:
    def reject(*arguments: object, **keywords: object) -> None:
        raise TypeError("unexpected argument")

    for cached in (prose._load_linkify, render_qr_code):
        cached.cache_clear()
    monkeypatch.setattr(ENTRY_POINTS[library], reject)

    (problem,) = asyncio.run(diagnose(settings)).problems

    assert (problem.code, problem.about) == ("library", library)
    assert f"{library} does not work (TypeError: unexpected argument)" in problem.what


def test_a_library_that_cannot_be_imported_is_named_without_a_traceback(tmp_path: Path) -> None:
    (tmp_path / "typst.py").write_text("raise ImportError('wrong architecture')")
    command = [sys.executable, "-m", "bot", "doctor", "--json"]
    environment = {**INHERITED, "PYTHONPATH": str(ROOT)}

    done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)

    assert (done.returncode, done.stderr) == (1, "")
    assert [problem["about"] for problem in json.loads(done.stdout)["problems"]] == ["typst"]


def test_every_library_that_the_start_does_not_import_has_a_probe() -> None:
    graph = grimp.build_graph("adapters", "bot", "store", include_external_packages=True, cache_dir=None)
    start = "import sys, adapters.program.startup, adapters.program.cli; print(*sys.modules)"
    loaded = subprocess.check_output([sys.executable, "-c", start], cwd=ROOT, text=True).split()
    distributions = packages_distributions()
    lazy = (graph.modules & distributions.keys()) - set(loaded)
    probed = {library.name for library in LAZY_LIBRARIES}

    assert "typst" in lazy
    assert [module for module in lazy if probed.isdisjoint(distributions[module])] == []
