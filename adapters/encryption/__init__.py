"""Encrypts ballots of sealed votes and stored tokens, and signs the record."""
