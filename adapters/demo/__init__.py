"""The demo: a fictional community, a guided tour, and a clock that the visitor can move forward.

The demo runs the real commands and scheduled jobs, but sends nothing to Slack or Teams. The *cast* is the
list of fictional members, and each of them is a *persona*. The *story* is a script of the commands that they
type. The *stage* plays that script and moves the clock. The *visitor* is the real person who tries the demo.
"""
