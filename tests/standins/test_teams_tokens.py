"""Each of the token cases notices a missing check."""

import json
from collections.abc import Mapping
from typing import Any

import jwt
import pytest
from jwt.types import Options

from tests.standins.teams import TOKEN_CASES, FakeTeams, TokenCase

SIGNATURE_ONLY: Options = {"verify_exp": False, "verify_nbf": False, "verify_aud": False, "verify_iat": False}


def gate(fake: FakeTeams, headers: Mapping[str, str], body: bytes, leaving_out: str = "") -> int:
    """The checks of a careful bot. One of them can be left out."""
    scheme, _, token = headers.get("Authorization", "").partition(" ")
    if scheme.lower() != "bearer" and leaving_out != "scheme":
        return 401
    try:
        endorsements, claims = verified(fake, token, leaving_out)
    except jwt.InvalidTokenError:
        return 401
    try:
        activity = json.loads(body)
    except ValueError:
        return 200 if leaving_out == "syntax" else 400
    if not isinstance(activity, dict):
        return 200 if leaving_out == "syntax" else 400
    claimed, named = claims.get("serviceurl", ""), activity.get("serviceUrl", "")
    if leaving_out != "serviceurl" and (not claimed or claimed.rstrip("/") != named.rstrip("/")):
        return 403
    if leaving_out != "channel" and activity["channelId"] != "msteams":
        return 403
    if leaving_out != "endorsement" and activity["channelId"] not in endorsements:
        return 403
    return 200 if activity.get("type") or leaving_out == "syntax" else 400


def verified(fake: FakeTeams, token: str, leaving_out: str) -> tuple[list[str], dict[str, Any]]:
    """The token's claims, and the endorsements of its key."""
    unverified = jwt.decode_complete(token, options={"verify_signature": False})
    claims = unverified["payload"]
    kid = unverified["header"].get("kid") or (fake.keys.teams.kid if leaving_out == "kid" else None)
    key = {key["kid"]: key for key in fake.keys.jwks()["keys"]}.get(kid)
    if leaving_out != "signature":
        if key is None:
            raise jwt.InvalidTokenError("unknown key")
        is_lenient = leaving_out == "algorithm" and unverified["header"]["alg"] == "RS384"
        algorithm = "RS384" if is_lenient else "RS256"
        jwt.decode(token, jwt.PyJWK(key, algorithm), algorithms=[algorithm], options=SIGNATURE_ONLY)
    audience, now = claims.get("aud", []), fake.keys.now()
    right = {
        "exp": claims.get("exp", 0) > now - 300,
        "nbf": claims.get("nbf", 0) < now + 300,
        "aud": fake.app.id in ([audience] if isinstance(audience, str) else audience),
        "iss": claims.get("iss") == "https://api.botframework.com",
    }
    if not all(holds for claim, holds in right.items() if claim != leaving_out):
        raise jwt.InvalidTokenError("claims")
    return key.get("endorsements", []) if key else ["msteams"], claims


@pytest.mark.parametrize("case", TOKEN_CASES, ids=lambda case: case.name)
def test_a_careful_gate_answers_each_case_as_expected(shared_teams: FakeTeams, case: TokenCase) -> None:
    status = gate(shared_teams, *case.build(shared_teams))

    assert case.allows(status), status


SLIPS = {
    "scheme": ["Basic scheme"],
    "exp": ["expired 1 h", "no exp"],
    "nbf": ["nbf in 1 h"],
    "aud": ["wrong audience", "no audience", "audience = the outbound one"],
    "iss": ["wrong issuer", "no issuer"],
    "kid": ["no kid"],
    "algorithm": ["RS384"],
    "signature": [
        "rogue key with known kid",
        "rogue key with unknown kid",
        "no kid",
        "alg none",
        "HS256 with the public key",
        "RS384",
    ],
    "serviceurl": ["serviceUrl other than the claim", "no serviceurl claim", "activity without serviceUrl"],
    "channel": ["webchat activity with its own key"],
    "endorsement": ["key not endorsed for msteams"],
    "syntax": ["body not JSON", "body a list", "no type"],
}


@pytest.mark.parametrize(("check", "names"), SLIPS.items())
def test_a_gate_that_leaves_one_check_out_lets_exactly_its_cases_in(
    shared_teams: FakeTeams, check: str, names: list[str]
) -> None:
    let_in = [
        case.name
        for case in TOKEN_CASES
        if case.expected != "accepted"
        and gate(shared_teams, *case.build(shared_teams), leaving_out=check) == 200
    ]

    assert let_in == names


def test_the_tokens_of_entra_are_signed_with_no_key_of_the_bot_framework(shared_teams: FakeTeams) -> None:
    words = ("emulator", "outbound token", "skill", "Entra")
    entra = [case for case in TOKEN_CASES if any(word in case.name for word in words)]
    kids = {
        jwt.get_unverified_header(case.build(shared_teams)[0]["Authorization"].removeprefix("Bearer "))["kid"]
        for case in entra
    }

    assert len(entra) == 5
    assert kids == {shared_teams.login.key.kid}
    assert shared_teams.login.key.kid not in {key["kid"] for key in shared_teams.keys.jwks()["keys"]}
