"""Circles of imports that the contracts in `pyproject.toml` miss, because they skip `TYPE_CHECKING`."""

from __future__ import annotations

import grimp


def test_imports_for_type_checking_close_no_circle() -> None:
    graph = grimp.build_graph("adapters", cache_dir=None)

    assert graph.nominate_cycle_breakers("adapters.program") == set()
    assert not graph.chain_exists("adapters.web.visits", "adapters.web.stored_answers")
