"""`plenary chat`: a chat with Plenary in a terminal, as a member of the demo's fictional community."""
