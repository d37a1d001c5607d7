"""Spanish on every platform: joining, voting and reading the result."""

from tests.rigs.waiting import until
from tests.scenarios.town import Town


def test_a_delegate_reads_and_writes_spanish(stage: Town, platform: str) -> None:
    delegate, other = stage.delegate(platform, locale="es-419"), stage.delegate("slack")
    assert "¿Unirse a Formación?" in delegate.says("queremos unirnos a formación, por favor")
    assert "Le damos la bienvenida a Formación" in delegate.presses("Unirse al grupo", "¿Unirse a Formación?")
    number = stage.opens("training", f"Shall we meet, {platform}?", other)

    asked = delegate.says("¿qué votaciones hay abiertas?")
    assert f"Shall we meet, {platform}?" in asked
    assert "Ha votado Sí" in delegate.presses("Sí", f"Shall we meet, {platform}?")
    assert "Ha votado No" in delegate.says(f"votamos no en la {number}, gracias")
    assert "Puede cambiar su voto hasta" in delegate.says(f"votar {number} sí")
    assert "You voted No" in other.says(f"vote {number} no")
    assert "Lo que puede hacer" in delegate.says("ayuda")
    assert "Ver todas las votaciones" in delegate.presses("Ayuda para mi función")

    stage.later(days=5, hours=1)
    # Rejected, or without a quorum if others were in the group before.
    result = until(lambda: said if "en contra: 1" in (said := delegate.says(f"resultado {number}")) else "")
    assert "A favor: 1" in result
