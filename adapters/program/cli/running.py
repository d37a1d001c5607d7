"""The commands that run Plenary and watch it."""

from __future__ import annotations

from typing import TYPE_CHECKING, Annotated

import typer

if TYPE_CHECKING:
    from adapters.program.startup import Program


HostOption = Annotated[str, typer.Option(help="Address to listen on.")]
PortOption = Annotated[int, typer.Option(help="Port to listen on.", min=1, max=65535)]
DiagnosisOption = Annotated[bool, typer.Option("--json", help="Print JSON, for programs.")]
TryOption = Annotated[
    bool, typer.Option("--try", help="Also try the public URL, and send the secretary a test message.")
]
ToOption = Annotated[str, typer.Option(help="With --try: the secretary's name; by default the first one.")]
WaitOption = Annotated[
    int | None,
    typer.Option(help="With --try: seconds to wait for the button; by default 180.", min=1, max=3600),
]
WeeksOption = Annotated[int, typer.Option(help="Weeks to look ahead.", min=1, max=104)]
LinesOption = Annotated[bool, typer.Option("--json", help="Print one line of JSON per reminder.")]
MessagesOption = Annotated[bool, typer.Option("--json", help="Print one line of JSON per message.")]


def add_commands(app: typer.Typer, program: Program) -> None:
    @app.command()
    def serve(host: HostOption = "127.0.0.1", port: PortOption = 3978) -> None:
        """Run Plenary: the website, Slack, Teams, email and reminders."""
        program.serve(host, port)

    @app.command()
    def demo(port: PortOption = 3978) -> None:
        """Run a demo with invented people, open votes and a clock that you can move."""
        program.demo(port)

    @app.command()
    def chat(json: MessagesOption = False) -> None:
        """Talk to Plenary in this terminal, in the demo's invented community.

        It needs no setup, and sends and keeps nothing. With lines on standard input it prints the
        conversation and ends. The exit code is then 1 if a line was refused.
        """
        raise typer.Exit(program.chat(as_json=json))

    @app.command()
    def tick() -> None:
        """Run the scheduler once: close due votes, plan reminders and send the outbox."""
        program.tick()

    _add_checks(app, program)


def _add_checks(app: typer.Typer, program: Program) -> None:
    @app.command()
    def report(weeks: WeeksOption = 4, json: LinesOption = False) -> None:
        """List the coming reminders, and what will be erased; changes nothing."""
        from adapters.program import forecasts

        prompts = program.forecast_prompts(weeks)
        typer.echo(forecasts.write_json(prompts) if json else forecasts.describe_prompts(prompts))
        if not json:
            typer.echo(forecasts.describe_erasures(program.forecast_erasures(weeks)))

    @app.command()
    def doctor(
        json: DiagnosisOption = False, tries: TryOption = False, to: ToOption = "", wait: WaitOption = None
    ) -> None:
        """List every problem and its remedy; changes nothing. Exit code 1 if there are any."""
        if tries:
            from adapters.program.trial import run_trial

            diagnosis = run_trial(to, wait or 180, lambda line: typer.echo(line, err=True))
            text = diagnosis.as_checklist()
        elif to or wait:
            raise typer.BadParameter("--to and --wait need --try")
        else:
            diagnosis = program.doctor()
            text = diagnosis.as_text()
        typer.echo(diagnosis.as_json() if json else text)
        raise typer.Exit(1 if diagnosis.problems else 0)
