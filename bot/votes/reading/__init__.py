"""Reads ballots and the ends of votes in plain words."""
