"""Guesses what a sentence means, whatever its subject."""
