"""Readers and writers of files: ballots, the community file, documents, the record and spreadsheets."""
