"""Encrypts ballots and stored tokens, and signs the record, which is the community's log of events."""
