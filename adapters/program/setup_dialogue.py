"""Carries out `plenary setup`: asks the questions, writes the settings file, and says what to do next."""

from __future__ import annotations

import os
import shutil
import sys
from collections.abc import Mapping
from pathlib import Path
from urllib.parse import urlsplit

import typer

from adapters.community import CommunityErrors, find, read_community, require_spoken
from adapters.program.settings import (
    VARIABLES,
    SettingsErrors,
    hide_secrets,
    nest_variables,
    read_settings,
    strip_quotes,
    write_settings_file,
)
from adapters.program.setup_questions import QUESTIONS, Question, SetUp
from bot.service.diagnosis import Diagnosis
from manifest import list_communities

Answers = dict[str, str]
"""Answers by the variable that they set."""


def run(options: Mapping[str, str | None], file: Path, set_up: SetUp, *, yes: bool) -> None:
    """Asks everything that options and environment do not answer, writes `file` and creates the database."""
    given = {name: strip_quotes(os.environ[name]) for name in VARIABLES if os.environ.get(name)}
    given.pop("PLENARY_SETTINGS", None)
    given |= {name: answer for name, answer in options.items() if answer is not None}
    asks = sys.stdin.isatty() and not yes
    _confirm_overwriting(file, asks=asks, yes=yes)
    answers = _collect_answers(given, asks=asks, yes=yes)
    if answers["PLENARY_COMMUNITY"] not in list_communities():
        answers["PLENARY_COMMUNITY"] = str(Path(answers["PLENARY_COMMUNITY"]).absolute())
    answers.setdefault("PLENARY_DATA", str(file.parent / "data"))
    read_settings(answers)
    earlier = file.read_bytes() if file.exists() else None
    _write(file, answers)
    typer.echo("\nCreating the database and checking everything …")
    try:
        link, diagnosis = set_up(file)
    except Exception:
        if earlier is not None:  # the bot may be running with these settings
            file.write_bytes(earlier)
        raise
    _finish(file, _write_port_option(answers["PLENARY_URL"]), link, diagnosis)


def _confirm_overwriting(file: Path, *, asks: bool, yes: bool) -> None:
    if yes or not file.exists():
        return
    if not asks:
        raise SettingsErrors([f"--file: {file} already exists; --yes overwrites it"])
    typer.echo(f"{file} already exists:\n\n{hide_secrets(file.read_text('utf-8', 'replace'))}")
    typer.confirm("Overwrite it?", abort=True)


def _collect_answers(given: Answers, *, asks: bool, yes: bool) -> Answers:
    """Returns an answer for every question that applies; raises SettingsErrors with all errors."""
    answers = dict(given)
    problems: list[str] = []
    for option, question in QUESTIONS.items():
        name = question.variable
        if question.after and not answers.get(question.after):
            continue
        default = question.default
        if default:
            default = default.format(host=urlsplit(answers.get("PLENARY_URL", "")).hostname)
            if question.after and _check_answer(name, {**answers, name: default}):
                default = None  # a sender needs a domain, and the address may have only a number
        if name not in answers and asks:
            answers[name] = _ask(question, default, answers)
        elif name in answers or default == "" or (yes and default):
            answers.setdefault(name, default or "")
            problems += [f"--{option}: {problem}" for problem in _check_answer(name, answers)]
        else:
            instead = f", and --yes takes {default}" if default else ""
            problems.append(f"--{option}: is missing{instead}. {question.why}")
    if problems:
        raise SettingsErrors(problems)
    return answers


def _ask(question: Question, default: str | None, answers: Answers) -> str:
    def accept(answer: str) -> str:
        if problems := _check_answer(question.variable, {**answers, question.variable: answer.strip()}):
            raise typer.BadParameter("\n".join(problems))
        return answer.strip()

    typer.echo(f"\n{question.why}{' Press Enter to skip it.' if default == '' else ''}")
    reply: str = typer.prompt(
        question.asks, default, question.hidden, value_proc=accept, show_default=bool(default)
    )
    return reply


def _check_answer(name: str, answers: Mapping[str, str]) -> list[str]:
    """Returns what is wrong with one answer. Other answers may still be missing."""
    try:
        if name == "PLENARY_COMMUNITY":
            require_spoken(*find(answers[name]))
            read_community(*find(answers[name]))
        read_settings(answers)
    except CommunityErrors as errors:
        return [str(errors)]
    except SettingsErrors as errors:
        return [p.removeprefix(f"{name}: ") for p in errors.problems if p.startswith(f"{name}: ")]
    return []


def _write(file: Path, answers: Answers) -> None:
    try:
        write_settings_file(file, nest_variables(answers))
    except OSError as error:
        raise SettingsErrors([f"--file: {file} cannot be written ({error.strerror})"]) from None


def _write_port_option(url: str) -> str:
    """The option for a trial on another port than the usual one. It has no proxy in front."""
    parts = urlsplit(url)
    is_trial = parts.hostname in {"127.0.0.1", "localhost"} and url != QUESTIONS["url"].default
    return f" --port {parts.port}" if is_trial and parts.port else ""


def _finish(file: Path, port: str, link: str, diagnosis: Diagnosis) -> None:
    typer.echo(f"\nWrote {file}. Only you can read it.\n{diagnosis.as_text()}")
    if diagnosis.problems:
        typer.echo(f"\nCorrect this in {file}, and check it with “plenary doctor”. After that:")
    called = Path(sys.argv[0])  # in a checkout the program is not on the PATH
    program = called if called.name == "plenary" and not shutil.which("plenary") else "plenary"
    typer.echo(f"\n  export PLENARY_SETTINGS={file}\n  {program} serve{port}\n")
    if link:
        typer.echo(f"When Plenary runs, the secretary signs in here, within 24 hours:\n{link}")
    else:  # somebody is the secretary already, whatever the settings say
        typer.echo(f"To invite another secretary, use “{program} invite-secretary NAME”.")
    raise typer.Exit(1 if diagnosis.problems else 0)
