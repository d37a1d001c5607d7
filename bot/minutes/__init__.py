"""Drafts, corrects, stores and renders the minutes of a meeting.

The minutes consist of parts, such as the attendance, the agenda and the votes. A version stores each part as
a card in each language (`content.py`). An edition is a version as rendered for one audience: members see the
names of people, and the public does not.
"""
