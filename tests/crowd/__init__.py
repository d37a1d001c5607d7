"""A simulated crowd lives in Plenary, and a few invariants find the faults. See README.md."""
