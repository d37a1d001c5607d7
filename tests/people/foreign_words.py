"""The words that a community of people must not read, in all languages together."""

from __future__ import annotations

import re

OF_ORGANISATIONS = re.compile(
    r"organi[sz]a[tc]i|\bd[eé]l[eéè]g|\bclass(es)?\b|\bcat[eé]gor[ií]|\bstanding\b|\balternate", re.IGNORECASE
)
OF_MANDATES = re.compile(r"\bmandat|\bendors|\bnon approuv|\bapprobation|\brespald(?!ar)", re.IGNORECASE)
"""It reads these once it has a mandate or an endorsement."""
OF_WAITING = re.compile(r"\b14 (days|jours|días)")
