"""A community that has used every kind of vote for more than a year, and the exports of its record."""

import random
from collections.abc import Iterator
from pathlib import Path

from adapters.encryption.signer import Signer
from adapters.formats.record import files
from bot.args import Args
from bot.domain.expecting import expect
from bot.domain.profiles import BallotForm, Kind
from bot.domain.votes.votes import LIVE_STATES, Vote, VoteState
from bot.ports import Transaction
from tests.elections.electing import Harbour
from tests.rigs.office import Office
from tests.rigs.server import ROOT

YEARS = str(ROOT / "tests" / "fixtures" / "communities" / "years.yaml")
LETTERS = "abcdefgh"
OPTIONS = ("Dakar", "Hanoi", "Lima", "Quito", "Rabat")
SIGNER = Signer(bytes(range(32)))


class Years(Harbour):
    """Delegates, named by letters, vote at random under every profile of the file."""

    def __init__(self, folder: Path, seed: int = 1) -> None:
        super().__init__(folder, LETTERS, YEARS)
        self.random = random.Random(seed)
        self.member("chair")
        self.do(self._seat)

    @staticmethod
    def _seat(tx: Transaction) -> None:
        """Fills the board with a chair and four voting members."""
        tx.record.set_public_key(SIGNER.public_key)
        for name, seat in zip(
            ("chair", *reversed(LETTERS)), ("chair", *(f"steward-{n}" for n in range(1, 5))), strict=False
        ):
            tx.seats.fill(seat, tx.people.find_by_name(name)[0].id)

    def pass_by(self) -> None:
        """Lets more than a year pass, with votes under every profile and all that can happen to them."""
        self.elect()
        for profile in self.do(lambda tx: tx.community.profiles):
            if profile.election is None:
                self.hold(profile.slug, profile.kind)
        self.sequence()

    def hold(self, profile: str, kind: Kind) -> None:
        """Drafts and opens a vote, casts most ballots and lets it close."""
        group, mover = ("board", "chair") if profile == "board" else ("assembly", "clerk")
        named = (
            self.random.sample(OPTIONS, self.random.randint(2, 5))
            if kind.ballot_form != BallotForm.NOTHING
            else []
        )
        options = " ".join(f"“{name}”" for name in named) if kind is not Kind.MOTION else ""
        drafted = self.says(mover, f"motion {group} “=What about {profile}?” {options} as {profile}")
        (vote,) = self.do(lambda tx: tx.votes.list_in_state(states=(VoteState.DRAFT,)))
        assert str(vote.id) in drafted
        self.does(mover, f"open {vote.id}")
        opened = self.vote(vote.id)
        assert opened.state is VoteState.OPEN, (profile, self.says(mover, f"open {vote.id}"))
        if kind is Kind.CONSENSUS:
            if self.random.random() < 0.5:
                self.says("a", f"object {vote.id} I would rather not.")
        else:
            self.cast(opened, mover)
        self.sequence()
        self.later(days=16)
        self.sequence()
        self.settle(vote.id)

    def cast(self, vote: Vote, opener: str) -> None:
        """Most members vote, some twice. One may recuse their organisation, and the vote may be extended."""
        letters = self.random.sample(LETTERS, self.random.choice([3, 6, 7, 8, 8]))
        for letter in [*letters, *letters[:2]]:
            self.says(letter, f"vote {vote.id} {self.choice(vote)} because I say so")
            self.says(letter, f"vote {vote.id} {self.choice(vote)}")
        if self.random.random() < 0.3:
            question = self.asks(letters[0], "recuse", Args.from_form({"vote": str(vote.id)}))
            self.agrees(letters[0], question)
        if self.random.random() < 0.3:
            self.confirms(opener, f"extend {vote.id} by 2 days because Some are travelling.")

    def choice(self, vote: Vote) -> str:
        """A ballot as people could type it."""
        keys = [option.key for option in vote.rule.options]
        if self.random.random() < 0.1:
            return "abstain"
        match vote.rule.kind.ballot_form:
            case BallotForm.ONE:
                return self.random.choice([*keys, *keys[:1] * 2])
            case BallotForm.ANY:
                return ",".join(self.random.sample(keys, self.random.randint(1, len(keys))))
            case _:
                ranked = self.random.sample(keys, self.random.randint(1, len(keys)))
                return "".join(k + self.random.choice([">", ">", "="]) for k in ranked[:-1]) + ranked[-1]

    def settle(self, number: int) -> None:
        """Takes the decisions of the chair or the secretariat."""
        self.does("chair", f"tiebreak {number} yes")
        self.does("chair", f"lot {number} 48151623")
        self.later(days=4)
        self.does("clerk", f"certify {number}")

    def elect(self) -> None:
        """Elects members of the board, at most one per organisation."""
        rival = self.second_person("a")
        number = self.call("warden until “in 2d” as election")
        self.stand(number, "a", rival, "b", "c", "d")
        vote = self.opens(number)
        for letter in LETTERS:
            self.says(letter, f"vote {vote.id} {self.choice(vote)}")
        self.later(days=12)
        self.settle(vote.id)

    def vote(self, number: int) -> Vote:
        return expect(self.do(lambda tx: tx.votes.get(number)))

    def sequence(self) -> None:
        """Numbers the entries of the record."""
        while self.do(lambda tx: tx.log.number_events(1000)):
            pass

    def held(self) -> Iterator[Vote]:
        """All votes that were counted."""
        known = self.do(lambda tx: files.find_export_scope(tx, "community"))
        assert known
        return (vote for vote in known.votes if vote.state not in LIVE_STATES)

    def exported(self, what: str = "community", number: int = 0) -> dict[str, bytes]:
        return export_record(self, what, number)


def export_record(office: Office, what: str, number: int) -> dict[str, bytes]:
    def written(tx: Transaction) -> files.Files:
        found = files.find_export_scope(tx, what, number)
        assert found
        return files.write_record(tx, found, SIGNER.public_key)

    return dict(files.sign_files(office.do(written), SIGNER))
