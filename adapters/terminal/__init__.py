"""`plenary chat`: the demonstration's community in a terminal."""
