"""Finds out which versions of outputs and mandates are endorsed.

An output is a document that a group publishes, and a mandate sets the group's objectives. Both have versions.
A final vote of the plenary can endorse one version, which is the vote's `EndorsementSubject`: "output:3:2" is
version 2 of output 3. The subject's `unversioned` form stands for all versions of that output or mandate.

An endorsement is not stored, but derived from the votes about its subject.
"""

from collections.abc import Iterable
from dataclasses import replace

from bot.domain.files import FileState, StoredFile
from bot.domain.groups.groups import Group
from bot.domain.groups.outputs import Output, Translation, list_translations
from bot.domain.keys import Key, split_key
from bot.domain.profiles import Profile
from bot.domain.votes.endorsements import Endorsement, EndorsementSubject, SubjectKind, determine_endorsement
from bot.domain.votes.votes import Vote
from bot.facts.usage import uses_mandates
from bot.ports import Transaction


def find_endorsement(tx: Transaction, subject: EndorsementSubject) -> Endorsement:
    """Returns the current state of a version's endorsement, which may be that it has none."""
    return determine_endorsement(
        subject, tx.votes.about_subject(subject.unversioned), tx.now, tx.community.zone
    )


def is_endorsing(tx: Transaction, vote: Vote) -> bool:
    """Whether an endorsement that is valid now is based on this vote."""
    if not vote.rule.subject:
        return False
    endorsement = find_endorsement(tx, EndorsementSubject.parse(vote.rule.subject))
    return endorsement.is_endorsed and endorsement.vote is not None and endorsement.vote.id == vote.id


def list_endorsed_versions(tx: Transaction) -> list[EndorsementSubject]:
    """Returns all versions that are endorsed now, the most recently requested first."""
    subjects = map(EndorsementSubject.parse, tx.votes.subjects())
    return [subject for subject in subjects if find_endorsement(tx, subject).is_endorsed]


def list_endorsements(tx: Transaction, output: Output) -> dict[EndorsementSubject, Endorsement]:
    """Returns the endorsement state of an output's latest version, and of earlier ones that are endorsed."""
    votes = tx.votes.about_subject(EndorsementSubject.of_output(output).unversioned)
    subjects = (EndorsementSubject.of_output(output, version.number) for version in reversed(output.versions))
    endorsements = {
        subject: determine_endorsement(subject, votes, tx.now, tx.community.zone) for subject in subjects
    }
    return {
        s: endorsement
        for s, endorsement in endorsements.items()
        if endorsement.is_endorsed or s.version == output.latest.number
    }


def filter_endorsed_versions(tx: Transaction, output: Output) -> Output | None:
    """Returns the output with only its endorsed versions, or None if it has none."""
    endorsements = list_endorsements(tx, output).items()
    numbers = {subject.version for subject, endorsement in endorsements if endorsement.is_endorsed}
    versions = tuple(version for version in output.versions if version.number in numbers)
    return replace(output, versions=versions) if versions else None


def find_version_file(tx: Transaction, output_id: int, version: int) -> StoredFile | None:
    """Returns the file of an output's version, even if its download is pending or it was removed.

    A file that could not be stored does not count.
    """
    attached = tx.files.list_attached(Key.OUTPUT.of(output_id, version))
    return next((file for file in attached if file.state is not FileState.NOT_KEPT), None)


def find_translation_file(tx: Transaction, translation: Translation) -> StoredFile | None:
    return next((file for file in tx.files.list_attached(translation.key) if file.is_kept_or_waiting), None)


def map_translation_files(tx: Transaction, output: Output, version: int) -> dict[str, StoredFile]:
    """Returns the files of a version's translations, by the codes of their languages."""
    files = {one.language: find_translation_file(tx, one) for one in list_translations(output, version)}
    return {language: file for language, file in files.items() if file}


def find_subject_file(tx: Transaction, subject: EndorsementSubject) -> StoredFile | None:
    """Returns the file of the version that a vote is about, if any. A mandate has no file."""
    is_output = subject.kind is SubjectKind.OUTPUT
    return find_version_file(tx, int(subject.key), subject.version) if is_output else None


def is_endorsed_file(tx: Transaction, file: StoredFile) -> bool:
    """Whether this is the stored file of a version that is endorsed now."""
    # The file is attached to a version under the same key as a vote's subject, such as "output:3:2".
    keys = [key for key in tx.files.list_subjects(file.id) if split_key(key)[0] == Key.OUTPUT]
    subjects = map(EndorsementSubject.parse, keys)
    return file.is_kept and any(find_endorsement(tx, subject).is_endorsed for subject in subjects)


def find_mandates_in_force(tx: Transaction, groups: Iterable[Group]) -> dict[int, EndorsementSubject]:
    """Returns the version of each group's mandate that is in force, by group id."""
    versions = tx.mandates.map_current_versions()
    return {g.id: EndorsementSubject.of_mandate(g, versions[g.id]) for g in groups if g.id in versions}


def select_offered_profiles(tx: Transaction, profiles: Iterable[Profile]) -> list[Profile]:
    """Returns the vote profiles (types of vote) that forms and buttons offer.

    Those that endorse are left out until the community uses mandates. People can still type their names.
    """
    return [profile for profile in profiles if not profile.endorses or uses_mandates(tx)]
