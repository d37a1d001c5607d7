"""Parses plain words about votes and polls: ballots, new questions and deadlines."""
