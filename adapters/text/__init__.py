"""Translations, times and users' text, as every platform shows them."""
