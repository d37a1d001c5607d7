"""A canvas or file inside a sentence keeps its place, even if Slack sends no URL for it."""

import pytest

from tests.scenarios.authors import Authors
from tests.standins.slack.attachments import write_rich


@pytest.mark.parametrize(
    ("element", "name"),
    [
        ({"type": "canvas", "file_id": "F0PLAN001", "label": "Plan for May"}, "Plan for May"),
        ({"type": "file", "file_id": "F0PLAN001"}, "F0PLAN001"),
    ],
    ids=["canvas", "file"],
)
def test_the_update_names_it(authors: Authors, element: dict[str, str], name: str) -> None:
    blocks = [write_rich("update training The plan is in ", element, " now.")]

    authors.write_in_slack("update training The plan is in F0PLAN001 now.", blocks=blocks)

    assert authors.list_updates()[-1].text == f"The plan is in {name} now."
