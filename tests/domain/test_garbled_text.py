"""The examples from a list show its wrong letters, wherever they are."""

import pytest

from bot.domain.garbled_text import MAX_EXAMPLES, list_accented_cells, list_cells_with_lost_letters

WESTERN = ["José", "Jürgen", "Søren", "Zoë", "Núria", "João", "Åsa", "François"]


@pytest.mark.parametrize("garbled", ["Ma³gorzata", "Jiøí Dvoøák", "Èâàí Ïåòðîâ"])
def test_a_garbled_name_is_shown_before_many_correct_ones(garbled: str) -> None:
    examples = list_accented_cells("\n".join(["name", *WESTERN, f'"{garbled}";x@example.org']))

    assert (examples[0], len(examples)) == (garbled, MAX_EXAMPLES)


def test_each_example_has_another_accent_and_names_come_before_headings() -> None:
    assert list_accented_cells("Prénom;Città\nAnn;Rome\nJosé;Paris\nRené;Lyon\n") == ["José", "Città"]


@pytest.mark.parametrize("cell", ["Ay?e", "?ukasz", "???? ??", "Zo\ufffd"])
def test_a_question_mark_in_a_word_is_a_lost_letter(cell: str) -> None:
    assert list_cells_with_lost_letters(f"name,mail\nAnn,a@example.org\n{cell},b@example.org") == [cell]


@pytest.mark.parametrize("cell", ["Coming?", "?", "Who? Ann", "https://example.org/form?id=3"])
def test_other_question_marks_are_not(cell: str) -> None:
    assert list_cells_with_lost_letters(f"name,note\nAnn,{cell}") == []
