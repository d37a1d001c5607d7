"""A simulated crowd lives in Plenary, and a few laws find the faults. See README.md."""
